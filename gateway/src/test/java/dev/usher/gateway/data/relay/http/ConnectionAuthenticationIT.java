package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Directors that authenticate a connection, and take its later requests for those of the same machine.
@Timeout(60)
class ConnectionAuthenticationIT {
    private static final String NOBODY = "nobody";

    private final List<StubDirector> directors = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"Negotiate ", "NTLM ", "Kerberos ", "nEGOTIATE\t"})
    void machinesThatSendInTurnKeepTheirSessionsThroughASilence(String scheme) throws IOException {
        try (var gateway = options(director("a"), director("b")).start();
                var first = RawClient.connect(gateway.port());
                var second = RawClient.connect(gateway.port());
                var stranger = RawClient.connect(gateway.port())) {
            authenticate(first, scheme + "first");
            authenticate(second, scheme + "second");

            for (int i = 0; i < 4; i++) {
                assertThat(stranger.post("/", "event").body()).isEqualTo(NOBODY);
                assertThat(second.post("/", "event").body()).isEqualTo(scheme + "second");
                assertThat(first.post("/", "event").body()).isEqualTo(scheme + "first");
                if (i == 1) {
                    gateway.passSilence(Duration.ofMinutes(2));
                    await("the stranger's connections expire", () -> openConnections() == 2);
                }
            }
        }
    }

    @Test
    void aSessionOutlastsAHeadRequestAndEndsWithItsClient() throws IOException {
        try (var gateway = options(director("a")).start()) {
            try (var client = RawClient.connect(gateway.port())) {
                client.send("HEAD / HTTP/1.1\r\nHost: a\r\nAuthorization: NTLM x\r\n\r\n")
                        .reply(true);

                assertThat(client.post("/", "event").body()).isEqualTo("NTLM x");
            }
            await("the session ends", () -> openConnections() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"drained", "down", "closed"})
    void theEndOfAnIdleSessionEndsItsClientsConnection(String event) throws IOException {
        var director = director("a");
        try (var gateway = options(director).start();
                var client = RawClient.connect(gateway.port());
                var http2 = RawHttp2Connection.connect(gateway.port())) {
            authenticate(client, "NTLM x");
            http2.request(1, "POST", "/", true, "authorization: Negotiate x").response(1);

            switch (event) {
                case "drained" -> gateway.drain("a", Duration.ofMinutes(1));
                case "down" -> gateway.markDown(director, RejectionCause.DIRECTOR_TIMEOUT);
                default -> director.connections().forEach(StubDirectorConnection::reset);
            }

            assertThat(client.readToEnd()).isEmpty();
            assertThat(http2.awaitFrame(Http2FrameTypes.GO_AWAY).errorCode()).isZero();
            await("the sessions end", () -> openConnections() == 0);
        }
    }

    @Test
    void anIsolatedGatewayKeepsTheSessionsAtADirectorThatItReaches() throws IOException {
        var director = challengingAtTheHead();
        try (var gateway = options(director).start();
                var client = RawClient.connect(gateway.port())) {
            authenticate(client, "NTLM hello");

            for (int i = 0; i < 3; i++) {
                gateway.dataPlane().updateIsolation(true, Duration.ZERO);
                gateway.passSilence(Duration.ofSeconds(5));
            }

            assertThat(authenticate(client, "NTLM right").status()).isEqualTo(200);
            try (var next = RawClient.connect(gateway.port())) {
                assertThat(next.post("/", "event").field("connection")).isEmpty();
                assertThat(authenticate(next, "NTLM hello").field("connection")).isEmpty();
                assertThat(authenticate(next, "NTLM right").field("connection")).isEmpty();
            }
            director.connections().getFirst().reset();
            assertThat(client.readToEnd()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShutdownOrAReloadClosesOnlyAfterTheHandshake(boolean shutdown) throws IOException {
        try (var gateway = options(challengingAtTheHead()).start();
                var client = RawClient.connect(gateway.port())) {
            client.post("/", "event");
            if (shutdown) {
                gateway.dataPlane().beginShutdown(Duration.ZERO);
            } else {
                gateway.updateListener(TestGatewayOptions.with().listener("protocol: http, timeouts: {response: 7m}"));
            }

            assertThat(authenticate(client, "NTLM hello").field("connection")).isEmpty();
            var last = authenticate(client, "NTLM right");

            assertThat(last.status()).isEqualTo(200);
            assertThat(last.field("connection")).isEqualTo("close");
        }
    }

    @Test
    void aDrainWaitsForTheHandshakeOfABusyClientAndTellsItWithTheLastAnswer() throws IOException {
        var director = challengingAtTheHead();
        try (var gateway = options(director).ticker(new FakeTicker()).start();
                var client = RawClient.connect(gateway.port())) {
            authenticate(client, "NTLM hello");

            gateway.drain("a", Duration.ofMinutes(1));

            assertThat(gateway.directorState(director).inFlight()).isPositive();
            assertThat(authenticate(client, "NTLM hello").field("connection")).isEmpty();
            var last = authenticate(client, "NTLM right");
            assertThat(last.status()).isEqualTo(200);
            assertThat(last.field("connection")).isEqualTo("close");
            client.halfClose();
            await("the drain ends", () -> gateway.endedDrains() == 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, b", "false, a"})
    void anUnhealthyDirectorGetsOnlyARequestThatNeedsItsSession(boolean hasCredential, String expected)
            throws IOException {
        try (var gateway = options(director("a"), director("b")).start();
                var client = RawClient.connect(gateway.port())) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            authenticate(client, "Kerberos a");
            gateway.setHealth("b", DirectorHealth.UP);
            gateway.setHealth("a", DirectorHealth.DOWN);

            var answer = hasCredential ? authenticate(client, "Kerberos b") : client.post("/", "event");

            assertThat(answer.body()).isEqualTo("Kerberos " + expected);
            assertThat(directors.getLast().connections()).hasSize(hasCredential ? 1 : 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nConnection: close", "HTTP/1.0 200 OK", "no HTTP"})
    void theLastAnswerOfASessionSaysSo(String head) throws IOException {
        var director = StubDirector.scripted("a", stub -> {
            stub.request();
            stub.send(head + "\r\nContent-Length: 0\r\n\r\n");
        });
        try (var gateway = options(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.post("/", "event").field("connection")).isEmpty();

            assertThat(authenticate(client, "Kerberos x").field("connection")).isEqualTo("close");
        }
    }

    @ParameterizedTest
    @CsvSource({"15000, false", "15000, true", "300000, false"})
    void aHandshakeOutlastsChallengesThatComeBeforeTheEndOfTheirUploads(int halfBytes, boolean chunked)
            throws IOException {
        var half = chunked ? "%x\r\n%s\r\n".formatted(halfBytes, "x".repeat(halfBytes)) : "x".repeat(halfBytes);
        var rest = chunked ? half + "0\r\n\r\n" : half;
        var head = "POST / HTTP/1.1\r\nHost: a\r\n"
                + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + 2 * halfBytes) + "\r\n";
        try (var gateway = options(challengingAtTheHead()).start();
                var client = RawClient.connect(gateway.port())) {
            for (var credential : List.of("", "Authorization: NTLM hello\r\n")) {
                var challenge = client.send(head + credential + "\r\n" + half).reply();
                assertThat(challenge.status()).isEqualTo(401);
                assertThat(challenge.field("connection")).isEmpty();
                client.send(rest);
            }

            client.send(head + "Authorization: NTLM right\r\n\r\n" + half + rest);

            assertThat(client.reply().status()).isEqualTo(200);
            assertThat(count(gateway, "lost")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDirectorThatBreaksOffAfterItsEarlyChallengeEndsTheConnection(boolean resets) throws IOException {
        var director = challengingAtTheHead();
        try (var gateway = options(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST / HTTP/1.1\r\nHost: a\r\nAuthorization: NTLM hello\r\nContent-Length: 2\r\n\r\nx")
                    .reply();

            if (resets) {
                director.connections().getFirst().reset();
            } else {
                director.connections().getFirst().socket().getOutputStream().write('x');
            }

            assertThat(client.readToEnd()).isEmpty();
            assertThat(gateway.logEntry(0).cause()).isNull();
        }
    }

    @Test
    void anHttp2ClientReturnsToItsSessionAfterRequestsAtTheSameTime() throws IOException {
        try (var gateway = options(director("a"), director("b")).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "authorization: Negotiate x").response(1);
            client.request(3, "POST", "/", false).request(5, "POST", "/", false);

            assertThat(client.data(3, "event", true).response(3).body()).isEqualTo("Negotiate x");
            assertThat(client.data(5, "event", true).response(5).body()).isEqualTo(NOBODY);
            assertThat(client.request(7, "POST", "/", true).response(7).body()).isEqualTo("Negotiate x");
        }
    }

    @Test
    void anHttp2ConnectionToADirectorIsNotSharedEither() throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = options()
                        .director("a", server.getLocalPort())
                        .service(ServiceSettings.Protocol.H2C, null)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port());
                var stranger = RawHttp2Connection.connect(gateway.port())) {
            server.setSoTimeout(10_000);
            client.request(1, "POST", "/", true, "authorization: Negotiate x");
            try (var session = RawHttp2Connection.accept(server)) {
                session.respond(session.nextRequest().streamId(), 200, true);
                client.response(1);
                stranger.request(1, "POST", "/", true);
                try (var shared = RawHttp2Connection.accept(server)) {
                    client.request(3, "POST", "/", true);
                    shared.respond(shared.nextRequest().streamId(), 401, true);
                    session.respond(session.nextRequest().streamId(), 200, true);

                    assertThat(stranger.response(1).status()).isEqualTo("401");
                    assertThat(client.response(3).status()).isEqualTo("200");

                    session.goAway(3, Http2Error.NO_ERROR);
                    assertThat(client.awaitFrame(Http2FrameTypes.GO_AWAY).errorCode())
                            .isZero();
                }
            }
        }
    }

    @Test
    void aPartOfATraceExportLeavesNoSessionToOthers() throws IOException {
        var spans = "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{}]}]}]}";
        try (var gateway = options(director("a"))
                        .balancing("policy: consistent_hash, hash_on: trace_id")
                        .start();
                var client = RawHttp2Connection.connect(gateway.port());
                var stranger = RawClient.connect(gateway.port())) {
            client.request(1, "POST", "/v1/traces", false, "content-type: application/json", "authorization: NTLM x")
                    .data(1, spans, true)
                    .response(1);

            assertThat(stranger.post("/", "event").body()).isEqualTo(NOBODY);
            assertThat(client.request(3, "POST", "/", true).response(3).body()).isEqualTo("NTLM x");
        }
    }

    /// Each request is its credential or `-`, a colon, and its body.
    @ParameterizedTest
    @CsvSource(textBlock = """
            -:x;NTLM hello:;NTLM right:x,                        0, 0
            -:x;NTLM hello:x;NTLM right:x,                       0, 0
            -:x;Negotiate right:;-:x,                            0, 0
            -:x;Basic right:x,                                   0, 0
            -:x;Basic wrong:x,                                   1, 1
            -:x;-:x;-:x,                                         2, 3
            -:x;Negotiate wrong:;-:x,                            1, 2
            NTLM wrong:x;NTLM wrong:x;NTLM wrong:x;NTLM wrong:x, 3, 4
            """)
    void aChallengeIsALossOnlyIfItStaysUnanswered(String requests, int lostWhileOpen, int lost) throws IOException {
        var director = StubDirector.scripted("a", stub -> {
            boolean known = false;
            for (var request = stub.request(); request != null; request = stub.request()) {
                known |= request.field("authorization").endsWith("right");
                stub.send("HTTP/1.1 %s\r\nContent-Length: 0\r\n\r\n"
                        .formatted(known ? "200 OK" : "401 Unauthorized\r\nWWW-Authenticate: NTLM"));
            }
        });
        try (var gateway = options(director).start()) {
            try (var client = RawClient.connect(gateway.port())) {
                var all = requests.split(";", -1);
                for (var request : all) {
                    var parts = request.split(":", -1);
                    var field = parts[0].equals("-") ? "" : "Authorization: " + parts[0] + "\r\n";
                    client.send("POST / HTTP/1.1\r\nHost: a\r\n%sContent-Length: %d\r\n\r\n%s"
                                    .formatted(field, parts[1].length(), parts[1]))
                            .reply();
                }
                gateway.logEntry(all.length - 1);

                assertThat(count(gateway, "lost")).isEqualTo(lostWhileOpen);
            }
            await(
                    "the connection is closed",
                    () -> gateway.metrics().contains("usher_listener_connections{listener=\"agents\"} 0.0"));
            assertThat(count(gateway, "lost")).isEqualTo(lost);
            assertThat(count(gateway, "refused")).isZero();
        }
    }

    private static double count(TestGateway gateway, String outcome) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith("usher_request_outcomes_total") && line.contains(outcome))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /// Only clients of the same event loop could share a connection.
    private static TestGatewayOptions options(StubDirector... stubs) {
        return TestGatewayOptions.with(stubs).listener("protocol: http").eventLoops(1);
    }

    private static ReceivedResponse authenticate(RawClient client, String credential) throws IOException {
        return client.send("POST / HTTP/1.1\r\nHost: a\r\nAuthorization: " + credential + "\r\n\r\n")
                .reply();
    }

    private int openConnections() {
        return directors.stream().mapToInt(StubDirector::openConnections).sum();
    }

    /// Accepts only the second step of a handshake, on the connection of the first.
    private static StubDirector challengingAtTheHead() {
        return StubDirector.scripted("a", stub -> {
            boolean begun = false;
            for (var request = stub.head(); request != null; request = stub.head()) {
                if (begun && request.field("authorization").endsWith("right")) {
                    stub.readBody(request);
                    stub.ok("");
                } else {
                    stub.send("HTTP/1.1 401 Unauthorized\r\nWWW-Authenticate: NTLM\r\nContent-Length: 0\r\n\r\n");
                    stub.readBody(request);
                }
                begun = request.field("authorization").endsWith("hello");
            }
        });
    }

    /// Answers with the credential that the connection has carried last.
    private StubDirector director(String name) {
        directors.add(StubDirector.scripted(name, stub -> {
            var machine = NOBODY;
            for (var request = stub.request(); request != null; request = stub.request()) {
                machine = request.field("authorization").isEmpty() ? machine : request.field("authorization");
                stub.ok(request.line().startsWith("HEAD") ? "" : machine);
            }
        }));
        return directors.getLast();
    }
}
