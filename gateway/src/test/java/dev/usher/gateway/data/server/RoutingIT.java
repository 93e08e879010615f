package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SampleExchanges;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fallbacks, routes by source and by Device, and waived tokens. Director `a` is in `eu-west`, and `b` in `standby`.
@Tag("quick")
class RoutingIT {
    private static final ClusterName STANDBY = new ClusterName("standby");
    static final String FALLBACK =
            "target: {cluster: eu-west, service: http, fallback: {cluster: standby, service: http}}";
    private static final String FALLBACK_OF_ALL_PATHS = "routes: [{match: {path_prefix: /}, " + FALLBACK + "}]";
    private static final String BY_SOURCE = """
            routes: [{match: {device_cluster: standby}, target: {cluster: standby, service: http}},
              {match: {source: [127.0.0.3]}, target: {cluster: standby, service: http}},
              {match: {source: [127.0.0.1-127.0.0.2]}, target: {cluster: eu-west, service: http}}]""";
    private static final String TOKEN = "Authorization: Bearer secret\r\n";

    private final ScaledTicker time = new ScaledTicker(1);

    @Test
    void requestsFallBackWithTheTokensOfTheFirstClusterAndReturn() throws IOException {
        try (var a = StubDirector.answering("a");
                var b = StubDirector.answering("b");
                var gateway = start(withToken(FALLBACK), a.port(), b.port())) {
            fail(gateway);

            assertThat(status(gateway, "GET /", TOKEN)).isEqualTo(200);
            assertThat(gateway.logEntry(0).cluster()).isEqualTo(STANDBY);
            assertThat(status(gateway, "GET /", "")).isEqualTo(401);

            recover(gateway);
            assertThat(status(gateway, "GET /", TOKEN)).isEqualTo(200);
            assertThat(a.received()).hasSize(1);
            assertThat(b.received()).hasSize(1);
        }
    }

    @Test
    void theRequestThatDiscoversAnOutageFallsBack() throws IOException {
        try (var b = StubDirector.answering("b");
                var gateway = start(withToken(FALLBACK), ConnectionFaults.closedPort(), b.port())) {
            assertThat(status(gateway, "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 4\r\n" + TOKEN + "\r\ndata"))
                    .isEqualTo(200);

            assertThat(b.connections()).anyMatch(each -> each.recordedBytes().endsWith("data"));
            assertThat(gateway.logEntry(0).cluster()).isEqualTo(STANDBY);
            gateway.awaitIdle();
        }
    }

    @Test
    void theFallbackGetsTheTokensTenantAndNoSecretOfTheFirstCluster() throws IOException {
        var service = setting(Map.of(
                "X-Tenant",
                new HeaderSource.Attribute("tenant"),
                "X-Key",
                new HeaderSource.PlainSecret(new SecretText("own"))));
        try (var b = StubDirector.answering("b");
                var gateway = start(
                        withToken(FALLBACK_OF_ALL_PATHS).service(service), ConnectionFaults.closedPort(), b.port())) {
            fail(gateway);
            assertThat(status(gateway, "GET /", TOKEN + "X-Tenant: forged\r\n")).isEqualTo(503);

            var token = new Token(
                    new TokenName("agent"),
                    TestGatewayOptions.digest("secret"),
                    Long.MAX_VALUE,
                    Set.of(),
                    null,
                    Map.of("tenant", "acme"),
                    0);
            gateway.changeAccess(null, TokenDigestIndex.of(List.of(token)));

            assertThat(status(gateway, "GET /", TOKEN + "X-Tenant: forged\r\nX-Key: forged\r\n"))
                    .isEqualTo(200);
            assertThat(b.received().getFirst().fields())
                    .contains("X-Tenant: acme")
                    .noneMatch(field -> field.contains("forged") || field.startsWith("X-Key"));
        }
    }

    @Test
    void aTokenNeedsTheAttributesOfTheFallback() throws IOException {
        var services = Map.of(new ServiceName("http"), setting(Map.of("X-Team", new HeaderSource.Attribute("team"))));
        try (var b = StubDirector.answering("b");
                var gateway =
                        start(withToken(FALLBACK_OF_ALL_PATHS), ConnectionFaults.closedPort(), b.port(), services)) {
            assertThat(status(gateway, "GET /", TOKEN)).isEqualTo(503);
            fail(gateway);

            var asked = new HypotheticalExchange(
                    new ListenerName("agents"),
                    IpAddress.v4(0x7f000001),
                    "h",
                    "/",
                    List.of(),
                    new HypotheticalExchange.SentToken(new TokenName("agent"), null));
            assertThat(gateway.dataPlane().explainer().explain(asked).join().toString())
                    .contains("has no attribute team");
        }
    }

    @Test
    void theListenersTokenHeaderIsWithheldFromTheTrailerToo() throws IOException {
        try (var a = StubDirector.answering("a");
                var gateway = withToken("token_header: X-Own, target: {cluster: eu-west, service: http}")
                        .director("a", a.port())
                        .start()) {
            var rest = "X-Own: secret\r\nTransfer-Encoding: chunked\r\n\r\n0\r\nX-Own: secret\r\nSum: 1\r\n";

            assertThat(status(gateway, "POST /", rest)).isEqualTo(200);
            assertThat(a.received().getFirst().trailers()).containsExactly("Sum: 1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWebSocketAtTheFallbackEndsWithTheOutageOrItsToken(boolean revoked) throws IOException {
        try (var a = StubDirector.answering("a");
                var b = StubDirector.scripted("b", connection -> {
                    connection.request();
                    connection.send(WebSocketFrames.ACCEPT + "\r\n");
                    connection.answerCloseFrame();
                });
                var gateway = start(withToken(FALLBACK + ", timeouts: {idle: 1h}"), a.port(), b.port());
                var client = RawClient.connect(gateway.port())) {
            fail(gateway);
            assertThat(client.send(WebSocketFrames.request("/", TOKEN))
                            .reply(true)
                            .status())
                    .isEqualTo(101);

            if (revoked) {
                gateway.changeAccess(null, TokenDigestIndex.of(List.of()));
            } else {
                recover(gateway);
            }

            var frame =
                    revoked ? WebSocketFrames.close(1008, "token_revoked") : WebSocketFrames.close(1012, "rebalanced");
            assertThat(client.read(frame.length())).isEqualTo(frame);
        }
    }

    @Test
    void aByteStreamStaysAtTheFallbackUntilItEnds() throws IOException {
        try (var a = new SocketDirector("a");
                var b = new SocketDirector("b");
                var gateway = start(options("protocol: tcp, " + FALLBACK), a.port(), b.port())) {
            fail(gateway);
            assertThat(gateway.explain("/").stages().toString()).contains("the fallback of eu-west");
            try (var client = RawClient.connect(gateway.port()).send("1");
                    var relayed = b.accept()) {
                assertThat(relayed.getInputStream().read()).isEqualTo('1');

                recover(gateway);
                client.send("2");

                assertThat(relayed.getInputStream().read()).isEqualTo('2');
            }
        }
    }

    @Test
    void aSyslogConnectionFallsBackAndReturns() throws IOException {
        try (var a = new SocketDirector("a");
                var b = new SocketDirector("b");
                var gateway = start(syslog(FALLBACK), a.port(), b.port());
                var device = RawClient.connect(gateway.port()).send("<1>one\n")) {
            assertThat(a.accept().getInputStream().read()).isEqualTo('<');

            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);
            assertThat(b.readNextConnection()).isEqualTo("<1>one\n");

            recover(gateway);
            device.send("<1>two\n").halfClose();
            assertThat(a.readNextConnection()).isEqualTo("<1>two\n");
        }
    }

    @Test
    void aSyslogConnectionFollowsItsDevice() throws IOException {
        try (var a = new SocketDirector("a");
                var b = new SocketDirector("b");
                var gateway = start(syslog(BY_SOURCE), a.port(), b.port());
                var device = RawClient.connect(gateway.port()).send("<1>one\n")) {
            try (var first = a.accept()) {
                assertThat(first.getInputStream().read()).isEqualTo('<');

                assignToStandby(gateway);
                device.send("<1>two\n").halfClose();

                assertThat(first.getInputStream()).hasContent("1>one\n");
            }
            assertThat(b.readNextConnection()).isEqualTo("<1>two\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "none"})
    void datagramsFallBackAndReturn(String session) {
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start(udp(session, FALLBACK), a.port(), b.port())) {
            device.send(gateway, "one");
            a.await(0);

            fail(gateway);
            device.send(gateway, "two");
            b.await(1);
            assertThat(b.texts()).as("what a may not have read goes first").containsExactly("one", "two");

            recover(gateway);
            device.send(gateway, "three");
            assertThat(a.await(1).text()).isEqualTo("three");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "none"})
    void eachSourceOfOneSocketHasItsRouteAndFollowsItsDevice(String session) {
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var moved = new UdpPeer();
                var staying = new UdpPeer("127.0.0.2", 0);
                var other = new UdpPeer("127.0.0.3", 0);
                var unrouted = new UdpPeer("127.0.0.4", 0);
                var gateway = start(udp(session, BY_SOURCE), a.port(), b.port())) {
            moved.send(gateway, "m1");
            other.send(gateway, "o1");
            staying.send(gateway, "s1");
            unrouted.send(gateway, "u1");
            a.await(1);

            assignToStandby(gateway);
            moved.send(gateway, "m2");
            staying.send(gateway, "s2");
            a.await(2);
            b.await(1);

            assertThat(a.texts()).containsExactlyInAnyOrder("m1", "s1", "s2");
            assertThat(b.texts()).containsExactlyInAnyOrder("o1", "m2");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.NO_ROUTE);
            assertThat(gateway.logEntry(0).cluster()).isNull();
        }
    }

    @Test
    void aWaiverCoversOnlyItsMethodAndPathAndKeepsTheAllowList() throws IOException {
        var routes = """
                routes: [{match: {method: OPTIONS}, token: not_required, %1$s},
                  {match: {method: [GET], path_prefix: /health}, token: not_required, %1$s}, {%1$s}]""".formatted("target: {cluster: eu-west, service: http}");
        try (var a = StubDirector.answering("a");
                var gateway = withToken(routes).director("a", a.port()).start()) {
            assertThat(status(gateway, "OPTIONS /v1/logs", "")).isEqualTo(200);
            assertThat(status(gateway, "GET /health", "")).isEqualTo(200);
            assertThat(status(gateway, "GET /health", TOKEN)).isEqualTo(200);
            assertThat(a.connections()).noneMatch(each -> each.recordedBytes().contains("secret"));
            assertThat(status(gateway, "OPTIONS /", "Content-Length: 0\r\n")).isEqualTo(200);
            assertThat(status(gateway, "OPTIONS /", "Content-Length: 2\r\n\r\n"))
                    .isEqualTo(401);
            assertThat(status(gateway, "GET /health", "Transfer-Encoding: chunked\r\n\r\n0\r\n"))
                    .isEqualTo(401);
            try (var client = RawHttp2Connection.connect(gateway.port())) {
                client.request(1, "OPTIONS", "/", true);
                assertThat(client.response(1).status()).isEqualTo("200");
                client.request(3, "OPTIONS", "/", false).data(3, "x", true);
                assertThat(client.response(3).status()).isEqualTo("401");
            }
            assertThat(status(gateway, "POST /health", "")).isEqualTo(401);
            assertThat(status(gateway, "GET /v1/logs", "")).isEqualTo(401);
            assertThat(status(gateway, WebSocketFrames.request("/health", ""))).isEqualTo(401);

            gateway.changeAccess(SampleExchanges.sources("127.0.0.9"), TokenDigestIndex.of(List.of()));
            assertThat(status(gateway, "OPTIONS /v1/logs", "")).isEqualTo(403);
        }
    }

    private TestGatewayOptions options(String listener) {
        return TestGatewayOptions.with().ticker(time).listener(listener);
    }

    private TestGatewayOptions withToken(String listener) {
        return options(listener).token("agent", "secret", Long.MAX_VALUE);
    }

    private TestGatewayOptions syslog(String routes) {
        return options("protocol: tcp, framing: lf, messages: {confirm_timeout: 10m}, " + routes);
    }

    private TestGatewayOptions udp(String session, String routes) {
        return options("protocol: udp, timeouts: {idle: 1h}, session: " + session + ", " + routes);
    }

    private static Cluster.Service setting(Map<String, HeaderSource> headers) {
        return new Cluster.Service(
                ServiceSettings.Protocol.AUTO, null, ServiceHeaders.of(new HeaderSettings(headers, List.of(), false)));
    }

    private static TestGateway start(TestGatewayOptions options, int portOfA, int portOfB) {
        return start(options, portOfA, portOfB, Map.of());
    }

    static TestGateway start(
            TestGatewayOptions options, int portOfA, int portOfB, Map<ServiceName, Cluster.Service> servicesOfB) {
        var gateway = options.director("a", portOfA).start();
        var b = new Director(
                STANDBY, SampleClusters.director("b", portOfB).settings(), Director.Eligibility.ELIGIBLE, 0, false);
        gateway.publish(before -> {
            var first = Objects.requireNonNull(before.cluster(SampleClusters.EU_WEST));
            var standby = new Cluster(
                    STANDBY,
                    true,
                    List.of(b),
                    null,
                    false,
                    TokenDigestIndex.of(List.of()),
                    List.of(),
                    first.policies(),
                    servicesOfB);
            return new ConfigurationSnapshot(0, before.listeners(), Map.of(first.name(), first, STANDBY, standby));
        });
        gateway.setHealth("b", DirectorHealth.UP);
        return gateway;
    }

    private static void fail(TestGateway gateway) {
        gateway.setHealth("a", DirectorHealth.DOWN);
    }

    private void recover(TestGateway gateway) {
        gateway.setHealth("a", DirectorHealth.UP);
        gateway.awaitReauthorised();
        time.skip(Duration.ofSeconds(30));
        ConnectionFaults.await(
                "the fallback is left",
                () -> gateway.metrics().lines().anyMatch(line -> line.matches("usher_fallback_active.* 0.0")));
        gateway.awaitPeriodicRun();
    }

    private static void assignToStandby(TestGateway gateway) {
        gateway.changeListener(listener -> listener.withDevices(Map.of(IpAddress.v4(0x7f000001), STANDBY), Map.of()));
        gateway.awaitReauthorised();
    }

    private static int status(TestGateway gateway, String line, String fields) throws IOException {
        return status(gateway, line + " HTTP/1.1\r\nHost: h\r\n" + fields + "\r\n");
    }

    private static int status(TestGateway gateway, String request) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            return client.send(request).reply().status();
        }
    }
}
