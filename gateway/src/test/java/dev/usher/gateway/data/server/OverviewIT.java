package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What real traffic does to the verdict and the list of senders. The tests end the steps themselves.
class OverviewIT {
    @AutoClose
    private final StubDirector director = StubDirector.answering("a");

    @Test
    void agentsAreListedByAddressTokenAndTenantAlsoWhenTheyAreRefused() {
        try (var gateway = TestGatewayOptions.with(director)
                .token("any", "any", Long.MAX_VALUE)
                .start()) {
            gateway.changeAccess(null, TokenDigestIndex.of(List.of(token("good", Long.MAX_VALUE), token("old", 1))));

            List.of("good", "good", "old").forEach(token -> post(gateway, token));

            assertThat(measure(gateway)).anyMatch(text -> text.contains("have an expired token: refusing"));
            assertThat(gateway.dataPlane().overview().topSenders())
                    .map(each -> each.name() + " " + each.cause())
                    .containsExactly("127.0.0.1 token_expired", "good null", "old token_expired", "blue token_expired");
        }
    }

    @Test
    void aStrangerColoursNothingButASenderThatWasServedDoes() {
        try (var gateway = TestGatewayOptions.with(director)
                .token("good", "good", Long.MAX_VALUE)
                .start()) {
            post(gateway, "guess");
            assertThat(measure(gateway)).noneMatch(text -> text.contains("token"));

            post(gateway, "good");
            post(gateway, "guess");
            assertThat(measure(gateway)).anyMatch(text -> text.contains("have an unknown token"));
        }
    }

    @Test
    void aRequestWithoutARouteBlamesNoClusterAndColoursNothingUnlessItHasData() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .listener("routes: [{match: {ingest: otlp_http}, target: {cluster: eu-west, service: http}}]")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx")
                    .reply();
            client.send("GET /favicon.ico HTTP/1.1\r\nHost: a\r\n\r\n").reply();
            assertThat(measure(gateway)).noneMatch(text -> text.contains("no route"));

            client.send("POST /v1/log HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx")
                    .reply();
            assertThat(measure(gateway)).anyMatch(text -> text.contains("no ingest protocol"));
            assertThat(gateway.dataPlane().overview().findings())
                    .filteredOn(each -> "not_ingest".equals(each.subject().code()))
                    .isNotEmpty()
                    .allMatch(each -> each.subject().clusters().isEmpty())
                    .allMatch(each -> each.words().nextStep().contains("match: {path_prefix: PATH}"));
        }
    }

    @ParameterizedTest
    @CsvSource({"404, losing", "500, losing", "503, refusing", "302, redirecting"})
    void aDirectorsErrorIsALossUnlessAgentsRepeat(int status, String effect) {
        try (var failing = StubDirector.scripted("a", connection -> {
                    connection.request();
                    Sockets.write(connection.socket(), "HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n");
                });
                var gateway = TestGatewayOptions.with(failing)
                        .token("good", "good", Long.MAX_VALUE)
                        .start()) {
            post(gateway, "good");

            assertThat(measure(gateway)).anyMatch(text -> text.contains("answer " + status + ": " + effect));
            assertThat(gateway.dataPlane().overview().findings())
                    .anyMatch(each -> each.words().nextStep().contains("The last Director involved was a."));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp"})
    void datagramsWithoutADirectorAreHeldAndThenLost(String protocol) {
        try (var device = new UdpPeer();
                var gateway = TestGatewayOptions.with(director)
                        .listener(
                                "protocol: udp, spool: off, timeouts: {queue: 2500ms}, director_protocol: " + protocol)
                        .start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            device.send(gateway, "one");

            awaitFinding(gateway, "holding 1 message in memory");
            awaitFinding(gateway, "(1 in the last minute)");
        }
    }

    @Test
    void syslogWithoutADirectorIsHeld() throws IOException {
        try (var collector = new LineCollector();
                var gateway = TestGatewayOptions.with()
                        .director("a", collector.port())
                        .listener("protocol: tcp, framing: lf, spool: off")
                        .start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            try (var device = Sockets.connect(gateway.port())) {
                Sockets.write(device, "<13>text\n".repeat(362));

                awaitFinding(gateway, "no Director left for agents: holding 362 messages in memory");
                gateway.setHealth("a", DirectorHealth.UP);
            }
        }
    }

    @Test
    void aWrongLengthIsBlamedOnItsSender() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .listener("protocol: tcp, framing: octet_counted")
                        .start();
                var device = Sockets.connect(gateway.port())) {
            Sockets.write(device, "<13>no length\n");
            gateway.logEntry(0);
            measure(gateway);

            assertThat(measure(gateway))
                    .anyMatch(text -> text.contains("its protocol: losing"))
                    .noneMatch(text -> text.contains("in time"));
        }
    }

    @Test
    void bytesThatAHungDirectorNeverTookAreALoss() throws IOException {
        try (var hung = new SocketDirector("a");
                var gateway = TestGatewayOptions.with()
                        .directors(hung)
                        .listener("protocol: tcp, timeouts: {idle: 1s}")
                        .start();
                var device = Sockets.connect(gateway.port())) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1000; i++) {
                            device.getOutputStream().write(new byte[1 << 20]);
                        }
                    })
                    .isInstanceOf(IOException.class);
            gateway.logEntry(0);

            assertThat(measure(gateway)).anyMatch(text -> text.contains("losing"));
            var flow = gateway.dataPlane()
                    .overview()
                    .listeners()
                    .getFirst()
                    .steps()
                    .getLast()
                    .flow();
            assertThat(List.of(flow.in().count(), flow.lost().count())).containsOnly(1.0);
        }
    }

    @Test
    void requestsThatAHungDirectorDoesNotAnswerAreHeld() throws IOException {
        try (var hung = new SocketDirector("a");
                var gateway = TestGatewayOptions.with()
                        .directors(hung)
                        .ticker(new ScaledTicker(4))
                        .start();
                var agent = Sockets.connect(gateway.port())) {
            Sockets.write(agent, "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\ndata");

            awaitFinding(gateway, "holding 1 request");
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void aCutOffUploadIsNotBlamedOnItsDirector() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                .token("good", "good", Long.MAX_VALUE)
                .start()) {
            try (var agent = Sockets.connect(gateway.port())) {
                Sockets.write(
                        agent,
                        "POST / HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer good\r\nContent-Length: 9\r\n\r\ndata");
                ConnectionFaults.await(
                        "the head arrives", () -> !director.received().isEmpty());
            }
            gateway.logEntry(0);
            measure(gateway);

            assertThat(gateway.dataPlane().overview().findings())
                    .filteredOn(each -> "abandoned".equals(each.subject().code()))
                    .singleElement()
                    .matches(each ->
                            each.subject().director() == null && each.text().contains("their uploads"));
        }
    }

    private static void awaitFinding(TestGateway gateway, String part) {
        ConnectionFaults.await(part, () -> measure(gateway).stream().anyMatch(text -> text.contains(part)));
    }

    private static List<String> measure(TestGateway gateway) {
        gateway.dataPlane().overview().measureNow();
        return gateway.dataPlane().overview().findings().stream()
                .map(Finding::text)
                .toList();
    }

    private void post(TestGateway gateway, String token) {
        int logged = gateway.logEntries().size();
        try (var agent =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            agent.sendAsync(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + "/v1/logs"))
                                    .header("Authorization", "Bearer " + token)
                                    .POST(HttpRequest.BodyPublishers.ofString("data"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .join();
        }
        gateway.logEntry(logged);
    }

    private static Token token(String name, long expires) {
        return new Token(
                new TokenName(name),
                TestGatewayOptions.digest(name),
                expires,
                Set.of(),
                null,
                Map.of("tenant", "blue"),
                0);
    }
}
