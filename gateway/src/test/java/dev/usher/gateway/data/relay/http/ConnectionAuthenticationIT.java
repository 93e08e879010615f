package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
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

    @Test
    void aDrainEndsASessionAndTheNextOneStays() throws IOException {
        try (var gateway = options(director("a"), director("b")).start();
                var client = RawClient.connect(gateway.port())) {
            authenticate(client, "NTLM old");
            var drained = directors.get(directors.getFirst().received().isEmpty() ? 1 : 0);

            gateway.drain(drained.name(), Duration.ofMinutes(1));
            await("the session ends", () -> openConnections() == 0);
            assertThat(client.post("/", "event").body()).isEqualTo(NOBODY);
            authenticate(client, "NTLM new");
            gateway.setEligibility(drained, Director.Eligibility.ELIGIBLE, 0);

            for (int i = 0; i < 4; i++) {
                assertThat(client.post("/", "event").body()).isEqualTo("NTLM new");
            }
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

    private static void authenticate(RawClient client, String credential) throws IOException {
        client.send("POST / HTTP/1.1\r\nHost: a\r\nAuthorization: " + credential + "\r\n\r\n")
                .reply();
    }

    private int openConnections() {
        return directors.stream().mapToInt(StubDirector::openConnections).sum();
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
