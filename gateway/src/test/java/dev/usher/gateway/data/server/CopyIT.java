package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.FlowDatagrams;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `copy_to`. Director `a` gets the originals, and `b` in `trial` the copies.
class CopyIT {

    private static final ClusterName TRIAL = new ClusterName("trial");
    private static final String TOKEN = "agents-own-value";
    private static final String SYSLOG = "protocol: tcp, framing: lf, ";

    private final ScaledTicker time = new ScaledTicker(1);

    enum Trouble {
        DEAD,
        HUNG,
        SLOW
    }

    @Test
    void aCopyHasItsOwnHeadersAndNoCredentials() throws IOException {
        var options = options("token_header: X-Mine, ", "")
                .token("agent", TOKEN, Long.MAX_VALUE)
                .forwardingCredentials()
                .service(withSecret("X-Main"));
        try (var a = StubDirector.answering("a");
                var b = StubDirector.answering("b");
                var gateway = start(options, a.port(), b.port());
                var client = RawClient.connect(gateway.port())) {
            client.send("""
                    POST /in?db=1&api%5Fkey=hidden&p=hidden&other=of-TOKEN&z=2 HTTP/1.1
                    Host: h
                    X-Mine: TOKEN
                    Authorization: Digest hidden
                    Cookie: hidden
                    X-Main: hidden
                    X-Request-Id: TOKEN
                    X-Kept: yes
                    Transfer-Encoding: chunked

                    2
                    hi
                    0
                    X-Late: hidden

                    """.replace("TOKEN", TOKEN).replace("\n", "\r\n"));

            assertThat(client.reply().status()).isEqualTo(200);
            await(gateway, "copied", 1);
            assertThat(a.received().toString()).contains("other=of-" + TOKEN, "Digest hidden", "X-Main-value");
            assertThat(b.received().toString())
                    .contains("POST /in?db=1&z=2 ", "X-Kept: yes", "X-Trial-value", "body=hi")
                    .doesNotContain(TOKEN, "hidden", "X-Main");
            assertThat(gateway.logEntries()).hasSize(1);
        }
    }

    @Test
    void allEventLoopsTogetherHave256CopiesInFlight() throws IOException {
        var release = new CountDownLatch(1);
        try (var a = StubDirector.answering("a");
                var b = StubDirector.scripted("b", stub -> {
                    while (stub.request() != null) {
                        release.await();
                        stub.ok("b");
                    }
                });
                var gateway = start(options("", "").eventLoops(16), a.port(), b.port())) {
            for (int i = 0; i < 300; i++) {
                try (var client = RawClient.connect(gateway.port())) {
                    post(client, 1);
                }
            }
            ConnectionFaults.await("the copies are in flight", () -> b.openConnections() >= 256);
            gateway.awaitPeriodicRun();
            int inFlight = b.openConnections();
            release.countDown();

            await(gateway, "copied", 300);
            assertThat(inFlight).isEqualTo(256);
        }
    }

    @Test
    void aCopyThatFindsNoDirectorDoesNotGoToTheFallback() throws IOException {
        var options = TestGatewayOptions.with().listener("""
                target: {cluster: eu-west, service: http, fallback: {cluster: standby, service: http},
                  copy_to: {cluster: trial, service: http}}""");
        try (var a = StubDirector.answering("a");
                var standby = StubDirector.answering("b");
                var gateway = RoutingIT.start(options, a.port(), standby.port(), Map.of());
                var client = RawClient.connect(gateway.port())) {
            var closed = SampleClusters.director("c", ConnectionFaults.closedPort());
            gateway.publish(before -> {
                var first = Objects.requireNonNull(before.cluster(SampleClusters.EU_WEST));
                var c = new Director(TRIAL, closed.settings(), Director.Eligibility.ELIGIBLE, 0, false);
                var clusters = new HashMap<>(before.clusters());
                clusters.put(
                        TRIAL,
                        new Cluster(
                                TRIAL,
                                true,
                                List.of(c),
                                null,
                                false,
                                first.tokens(),
                                List.of(),
                                first.policies(),
                                Map.of()));
                return new ConfigurationSnapshot(0, before.listeners(), clusters);
            });
            gateway.setHealth("c", DirectorHealth.UP);

            post(client, 1);

            ConnectionFaults.await("the copy ends", () -> count(gateway, "copied") + count(gateway, "dropped") == 1);
            assertThat(standby.received()).isEmpty();
        }
    }

    @Test
    void theCopyOfATraceGetsNoSecret() throws IOException {
        try (var a = StubDirector.answering("a");
                var b = StubDirector.answering("b");
                var gateway = start(options("", ""), a.port(), b.port());
                var client = RawClient.connect(gateway.port())) {
            client.send("TRACE / HTTP/1.1\r\nHost: h\r\nX-Trial: forged\r\n\r\n")
                    .reply();

            await(gateway, "copied", 1);
            assertThat(b.received().toString()).contains("TRACE /").doesNotContain("X-Trial");
        }
    }

    @Test
    void aGrpcCallIsCopiedAfterItsAnswerAndARefusalOfTheCopyIsOnlyCounted() throws IOException {
        time.setSpeed(0);
        var grpc = "content-type: application/grpc";
        var options = options("", "").token("agent", TOKEN, Long.MAX_VALUE);
        try (var a = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var b = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var gateway = start(options, a.getLocalPort(), b.getLocalPort());
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/a.Logs/Export", false, grpc, "te: trailers", "authorization: Bearer " + TOKEN)
                    .data(1, "\0\0\0\0\2h", false)
                    .data(1, "i", true);
            try (var main = RawHttp2Connection.accept(a)) {
                main.response(1);
                gateway.awaitPeriodicRun();
                assertThat(gateway.directorState("b").inFlight())
                        .as("after a periodic run")
                        .isZero();
                main.respond(1, 200, false, grpc).headers(1, true, "grpc-status: 0");
                assertThat(client.response(1).trailers()).containsEntry("grpc-status", "0");
            }

            try (var trial = RawHttp2Connection.accept(b)) {
                var copy = trial.response(1);
                trial.respond(1, 200, false, grpc).headers(1, true, "grpc-status: 3");

                await(gateway, "copied", 1);
                assertThat(count(gateway, "refused")).isOne();
                assertThat(copy.body()).isEqualTo("\0\0\0\0\2hi");
                assertThat(copy.headers().toString())
                        .contains(":path=/a.Logs/Export", "te=trailers", "application/grpc", "X-Trial-value")
                        .doesNotContain(TOKEN);
            }
        }
    }

    @Test
    void nothingOfARequestIsKeptForATargetWithoutDirector() throws IOException {
        try (var a = StubDirector.answering("a");
                var gateway = start(options("", ""), a.port(), a.port());
                var client = RawClient.connect(gateway.port())) {
            gateway.setHealth("b", DirectorHealth.DOWN);

            client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\n");

            await(gateway, "offered", 1);
            gateway.awaitReauthorised();
            assertThat(count(gateway, "dropped")).isOne();
            assertThat(client.send("x").reply().status()).isEqualTo(200);
        }
    }

    @Test
    void aBodyIsCopiedUpToOneMebibyte() throws IOException {
        try (var a = StubDirector.answering("a");
                var b = StubDirector.answering("b");
                var gateway = start(options("", ""), a.port(), b.port());
                var client = RawClient.connect(gateway.port())) {
            post(client, (1 << 20) + 1);
            client.send("POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n100001\r\n"
                            + "x".repeat(0x100001) + "\r\n0\r\n\r\n")
                    .reply();
            post(client, 1 << 20);
            client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n").reply();

            await(gateway, "copied", 2);
            assertThat(count(gateway, "dropped")).isEqualTo(2);
            assertThat(b.received()).extracting(each -> each.body().length()).containsExactlyInAnyOrder(1 << 20, 0);
            assertThat(gateway.explain("/").stages().toString()).contains("a copy to trial/http");
        }
    }

    @ParameterizedTest
    @EnumSource
    void requestsPassWhateverHappensToTheirCopies(Trouble trouble) throws IOException {
        var answers = new Semaphore(0);
        try (var a = StubDirector.answering("a");
                var b = StubDirector.scripted("b", connection -> {
                    while (trouble != Trouble.DEAD && connection.request() != null) {
                        answers.acquireUninterruptibly();
                        connection.ok("");
                    }
                });
                var gateway = start(options("", ", queue_size: 2MiB"), a.port(), b.port());
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 30; i++) {
                post(client, 100_000);
                answers.release(trouble == Trouble.SLOW && i % 10 == 0 ? 1 : 0);
            }

            assertThat(a.received()).hasSize(30);
            await(gateway, "copied", trouble == Trouble.SLOW ? 3 : 0);
            awaitBalance(gateway, 30);
            answers.release(30);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD", "HUNG"})
    void syslogPassesWhateverHappensToItsCopy(Trouble trouble) throws IOException {
        var text = IntStream.range(0, 3000)
                .mapToObj(i -> "<1>" + i + "x".repeat(1000) + "\n")
                .collect(Collectors.joining());
        try (var a = new SocketDirector("a");
                var b = new SocketDirector("b");
                var gateway = start(options(SYSLOG, ", queue_size: 2MiB"), a.port(), b.port());
                var device = RawClient.connect(gateway.port())) {
            if (trouble == Trouble.DEAD) {
                b.kill();
            }
            device.send(text).halfClose();
            var received = new StringBuilder();
            while (received.length() < text.length()) {
                received.append(a.readNextConnection());
            }

            assertThat(received.toString()).isEqualTo(text);
            assertThat(count(gateway, "dropped")).isPositive();
            gateway.logEntry(0);
            awaitBalance(gateway, 3000);
            assertThat(gateway.messages(Count.DROPPED)).isZero();
        }
    }

    @Test
    void anOpenSyslogConnectionFollowsTheCopyOfItsRoute() throws IOException {
        try (var a = StubDirector.scripted("a", StubDirectorConnection::readToEnd);
                var b = new SocketDirector("b");
                var gateway = start(options(SYSLOG, ""), a.port(), b.port());
                var device = RawClient.connect(gateway.port()).send("<1>one\n")) {
            await(gateway, "copied", 1);
            changeCopy(gateway, options(SYSLOG, ", source_address: proxy_v1"));
            device.send("<1>two\n").halfClose();

            assertThat(b.readNextConnection()).isEqualTo("<1>one\n");
            assertThat(b.readNextConnection())
                    .startsWith("PROXY TCP4 127.0.0.1")
                    .endsWith("\r\n<1>two\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "source", "request_reply"})
    void aShareOfSourcesIsCopiedWhole(String session) {
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var gateway = start(
                        options("protocol: udp, session: " + session + ", ", ", percent: 50"), a.port(), b.port())) {
            for (int i = 1; i <= 30; i++) {
                try (var device = new UdpPeer("127.0.0." + i, 0)) {
                    device.send(gateway, "from " + i);
                    device.send(gateway, "from " + i);
                }
            }
            a.await(59);
            gateway.awaitReauthorised();
            int offered = count(gateway, "offered");
            b.await(offered - 1);

            assertThat(offered).isBetween(20, 40);
            assertThat(Set.copyOf(b.texts())).hasSize(offered / 2);
            assertThat(gateway.messages(Count.RECEIVED)).isEqualTo(60);
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void datagramsAboveARateAreCopiedOnlyForTheirNewTemplates() {
        time.setSpeed(0);
        var listener =
                "protocol: udp, flow: ipfix, source_address: none, limits: {messages_per_second_per_source: 1}, ";
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start(options(listener, ""), a.port(), b.port())) {
            for (int i = 0; i < 20; i++) {
                var set = i < 18 ? FlowDatagrams.set(256, "0a000001") : FlowDatagrams.set(2, "0100000100080004");
                device.send(gateway, FlowDatagrams.ipfix(i, 1, set));
            }
            ConnectionFaults.await("all are read", () -> gateway.messages(Count.RECEIVED) == 20);
            gateway.awaitReauthorised();

            assertThat(count(gateway, "offered")).isEqualTo(gateway.messages(Count.RELAYED) + 1);
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void aNewCopyOfFlowsBeginsWithTheTemplatesAndADeadOneIsCounted() {
        var flows = "protocol: udp, flow: ipfix, source_address: none, ";
        var template = "0100000100080004";
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start(options(flows, ", percent: 0"), a.port(), b.port())) {
            device.send(gateway, FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(2, template)));
            a.await(0);
            changeCopy(gateway, options(flows, ""));
            var data = FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(256, "0a000001"));
            device.send(gateway, data);

            assertThat(HexFormat.of().formatHex(b.await(0).bytes())).endsWith(template);
            assertThat(b.await(1).bytes()).isEqualTo(data);
            gateway.setHealth("b", DirectorHealth.DOWN);
            device.send(gateway, data);
            a.await(2);
            awaitBalance(gateway, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"session: none", "session: source", "flow: ipfix, source_address: none"})
    void aTargetThatReturnsGetsTheTemplatesButNoBurstOfOldDatagrams(String mode) {
        time.setSpeed(0);
        var template = FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(2, "0100000100080004"));
        var data = FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(256, "0a000001"));
        var expected = mode.startsWith("flow") ? List.of(template, data) : List.of(data);
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start(options("protocol: udp, " + mode + ", ", ""), a.port(), b.port())) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            device.send(gateway, template);
            await(gateway, "offered", 1);
            gateway.awaitReauthorised();
            gateway.setHealth("b", DirectorHealth.UP);
            gateway.awaitReauthorised();
            device.send(gateway, data);
            b.await(expected.size() - 1);
            gateway.dataPlane().cutAll().join();

            assertThat(count(gateway, "dropped")).isOne();
            assertThat(count(gateway, "copied")).isOne();
            assertThat(b.received()).map(UdpPeer.Datagram::bytes).containsExactlyElementsOf(expected);
        }
    }

    private TestGatewayOptions options(String listener, String copy) {
        var target = "target: {cluster: eu-west, service: http, copy_to: {cluster: trial, service: http" + copy + "}}";
        // The copies get a secret, so a route for HTTP has to name its paths.
        var route = listener.contains("protocol:") ? target : "routes: [{match: {path_prefix: /}, " + target + "}]";
        return TestGatewayOptions.with().ticker(time).listener(listener + route);
    }

    private static Cluster.Service withSecret(String header) {
        var set = Map.<String, HeaderSource>of(header, new HeaderSource.PlainSecret(new SecretText(header + "-value")));
        return new Cluster.Service(
                ServiceSettings.Protocol.AUTO, null, ServiceHeaders.of(new HeaderSettings(set, List.of(), false)));
    }

    private static TestGateway start(TestGatewayOptions options, int portOfA, int portOfB) {
        var gateway = options.director("a", portOfA).start();
        var b = new Director(
                TRIAL, SampleClusters.director("b", portOfB).settings(), Director.Eligibility.ELIGIBLE, 0, false);
        gateway.publish(before -> {
            var first = Objects.requireNonNull(before.cluster(SampleClusters.EU_WEST));
            var trial = new Cluster(
                    TRIAL,
                    true,
                    List.of(b),
                    null,
                    false,
                    TokenDigestIndex.of(List.of()),
                    List.of(),
                    first.policies(),
                    Map.of(new ServiceName("http"), withSecret("X-Trial")));
            return new ConfigurationSnapshot(0, before.listeners(), Map.of(first.name(), first, TRIAL, trial));
        });
        gateway.setHealth("b", DirectorHealth.UP);
        return gateway;
    }

    private static void changeCopy(TestGateway gateway, TestGatewayOptions next) {
        gateway.changeListener(listener -> new ListenerPolicy(
                listener.name(),
                next.listenerSettings(listener.name()).routes(),
                null,
                listener.trustedProxies(),
                listener.tokenRequirement()));
        gateway.awaitReauthorised();
    }

    private static void post(RawClient client, int bytes) throws IOException {
        client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: " + bytes + "\r\n\r\n" + "x".repeat(bytes));
        assertThat(client.reply().status()).isEqualTo(200);
    }

    private void awaitBalance(TestGateway gateway, int offered) {
        await(gateway, "offered", offered);
        ConnectionFaults.await("all copies are counted", () -> {
            time.skip(Duration.ofMinutes(10));
            return count(gateway, "copied") + count(gateway, "dropped") == offered;
        });
        assertThat(count(gateway, "dropped")).isPositive();
    }

    private static void await(TestGateway gateway, String outcome, int expected) {
        ConnectionFaults.await(expected + " are " + outcome, () -> count(gateway, outcome) == expected);
    }

    private static int count(TestGateway gateway, String outcome) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith("usher_copies_total") && line.contains('"' + outcome + '"'))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
