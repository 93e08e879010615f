package dev.usher.gateway.data.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Weights, hashing and the circuit breaker with real requests, syslog messages and datagrams.
@Tag("quick")
class BalancingIT {
    @Test
    void requestsFollowTheWeightsAndTheirChange() throws IOException {
        var options = TestGatewayOptions.with(StubDirector.answering("a"), StubDirector.answering("b"));
        try (var gateway =
                        options.balancing("policy: weighted").weights(300, 100).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(Collections.frequency(answers(client, 100), "b")).isCloseTo(25, within(2));

            gateway.changeDirector("a", director -> SampleClusters.placed(director, 0, false));

            assertThat(answers(client, 20)).containsOnly("b");
        }
    }

    @Test
    void anUndrainedDirectorStartsSlowly() throws IOException {
        var options = TestGatewayOptions.with(StubDirector.answering("a"), StubDirector.answering("b"));
        try (var gateway =
                        options.balancing("policy: round_robin, slow_start: 1h").start();
                var client = RawClient.connect(gateway.port())) {
            gateway.drain("b", Duration.ofHours(1));

            gateway.changeDirector("b", director -> director.withEligibility(Director.Eligibility.ELIGIBLE));

            assertThat(Collections.frequency(answers(client, 110), "b")).isCloseTo(10, within(2));
        }
    }

    @ParameterizedTest
    @CsvSource({"source, ''", "token, Authorization: Bearer token-%d", "header:X-Tenant, x-tenant: %d"})
    void eachKeyStaysWithOneDirectorOnAllEventLoops(String hashOn, String header) throws IOException {
        var options = TestGatewayOptions.with(
                StubDirector.answering("a"), StubDirector.answering("b"), StubDirector.answering("c"));
        if (hashOn.equals("token")) {
            IntStream.range(0, 20).forEach(key -> options.token("t" + key, "token-" + key, Long.MAX_VALUE));
        }
        try (var gateway = options.balancing("policy: consistent_hash, hash_on: '" + hashOn + "'")
                .eventLoops(2)
                .start()) {
            var used = new HashSet<String>();
            for (int key = 0; key < 20; key++) {
                var directors = new HashSet<String>();
                for (int again = 0; again < 4; again++) {
                    try (var client = RawClient.connectFrom(
                            "127.0.1." + (1 + (header.isEmpty() ? key : again)), gateway.port())) {
                        var line = header.isEmpty() ? "" : header.formatted(key) + "\r\n";
                        directors.add(client.send("GET / HTTP/1.1\r\nHost: a\r\n" + line + "\r\n")
                                .reply()
                                .body());
                    }
                }
                assertThat(directors).hasSize(1);
                used.addAll(directors);
            }
            assertThat(used).containsExactlyInAnyOrder("a", "b", "c");
        }
    }

    @Test
    void anOpenCircuitBreakerAsksToRetryUntilThereIsRoom() throws IOException {
        var release = new CountDownLatch(1);
        var director = StubDirector.answeringAfter(release, "a");
        try (var gateway = TestGatewayOptions.with(director)
                        .balancing("circuit_breaker: {max_in_flight: 1}")
                        .start();
                var first = RawClient.connect(gateway.port());
                var second = RawClient.connect(gateway.port())) {
            first.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
            ConnectionFaults.await(
                    "the first is in flight", () -> director.received().size() == 1);

            var refused = second.get("/");
            assertThat(refused.code()).isEqualTo("overloaded");
            assertThat(refused.field("retry-after")).isNotEmpty();

            release.countDown();
            assertThat(first.reply().status()).isEqualTo(200);
            assertThat(second.get("/").status()).isEqualTo(200);
        }
    }

    @Test
    void datagramsWithoutSessionsFollowTheWeights() {
        try (var a = new UdpPeer();
                var b = new UdpPeer();
                var device = new UdpPeer();
                var gateway = TestGatewayOptions.with()
                        .director("a", a.port())
                        .director("b", b.port())
                        .listener("protocol: udp, session: none")
                        .balancing("policy: weighted")
                        .weights(300, 100)
                        .start()) {
            IntStream.range(0, 100).forEach(i -> device.send(gateway, "m" + i));

            ConnectionFaults.await(
                    "all arrive", () -> a.texts().size() + b.texts().size() == 100);
            assertThat(b.texts().size()).isCloseTo(25, within(3));
        }
    }

    @Test
    void spreadSyslogMessagesFollowTheWeights() throws IOException {
        try (var a = new SocketDirector("a");
                var b = new SocketDirector("b");
                var gateway = TestGatewayOptions.with()
                        .directors(a, b)
                        .listener("protocol: tcp, framing: lf, spread: true")
                        .balancing("policy: weighted")
                        .weights(300, 100)
                        .start()) {
            try (var device = RawClient.connect(gateway.port())) {
                device.send("message\n".repeat(100));
            }

            long atB = b.readNextConnection().lines().count();
            assertThat(atB).isCloseTo(25, within(2L));
            assertThat(a.readNextConnection().lines().count()).isEqualTo(100 - atB);
        }
    }

    @Test
    void withConsistentHashOnlyConnectionsThatBelongToAReturningDirectorMoveThere() throws IOException {
        var a = StubDirector.scripted("a", StubDirectorConnection::readToEnd);
        var b = StubDirector.scripted("b", StubDirectorConnection::readToEnd);
        var options = TestGatewayOptions.with(a, b)
                .listener("protocol: tcp, framing: lf")
                .balancing("policy: consistent_hash");
        var devices = new ArrayList<RawClient>();
        try (var gateway = options.rebalance(new RebalanceSettings(false, 100, Duration.ZERO, Duration.ZERO))
                .start()) {
            var explainer = gateway.dataPlane().explainer();
            gateway.setHealth(b, DirectorHealth.DOWN);
            for (int i = 1; i <= 40; i++) {
                devices.add(
                        RawClient.connectFrom("127.0.1." + i, gateway.port()).send("message\n"));
            }
            ConnectionFaults.await("all are at a", () -> liveAt(explainer, "a").size() == 40);

            gateway.setHealth(b, DirectorHealth.UP);
            gateway.rebalanceWhenUneven();

            Eventually.holds(
                    "many have moved",
                    Duration.ofSeconds(60),
                    () -> liveAt(explainer, "b").size() >= 12);
            for (var moved : liveAt(explainer, "b")) {
                var again = new HypotheticalExchange(moved.listener(), moved.source(), "", "/", List.of(), null);
                assertThat(explainer.explain(again).join().exchange().director())
                        .hasToString("b");
            }
            for (var device : devices) {
                device.close();
            }
        }
    }

    private static List<AccessLogEntry> liveAt(ExchangeExplainer explainer, String director) {
        return explainer.find(new ExplainQuery(true, false, false, null, null, null, null), 100).join().stream()
                .map(Explanation::exchange)
                .filter(exchange -> director.equals(String.valueOf(exchange.director())))
                .toList();
    }

    private static List<String> answers(RawClient client, int count) throws IOException {
        var names = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            names.add(client.get("/").body());
        }
        return names;
    }
}
