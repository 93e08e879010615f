package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.SampleExchanges;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who may send, and what happens at each limit.
class UdpLimitsIT extends UdpFixture {
    @ParameterizedTest
    @ValueSource(strings = {"messages_per_second_per_source: 3", "bytes_per_second_per_source: 1KiB"})
    void datagramsAboveTheRateOfTheirSourceAreDroppedAndCounted(String rate) {
        try (var gateway = one("session: none, limits: {" + rate + "}").start()) {
            whileNotReading(gateway, () -> {
                IntStream.range(0, 10).forEach(_ -> device.send(gateway, "x".repeat(400)));
                peer("127.0.0.3", 0).send(gateway, "quiet");
            });

            a.await(3);
            assertThat(a.texts()).hasSize(4).contains("quiet");
            awaitRefused(gateway, "rate_limited", 7);
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(7);
        }
    }

    @Test
    void theAllowListRefusesEachDatagramOfAStranger() {
        try (var gateway = one("session: none").clusterAllowList("127.0.0.2").start()) {
            var stranger = peer("127.0.0.3", 0);
            stranger.send(gateway, "stranger");
            stranger.send(gateway, "stranger");
            device.send(gateway, "device");

            assertThat(a.await(0).text()).isEqualTo("device");
            awaitRefused(gateway, "acl_denied", 2);
            assertThat(gateway.logEntry(0).source()).hasToString("127.0.0.3");
        }
    }

    @Test
    void aChangedAllowListEndsTheSession() {
        try (var gateway = one("session: source").start()) {
            device.send(gateway, "allowed");
            a.await(0);

            gateway.changeCluster(cluster -> allowingOnly(cluster, "127.0.0.3"));

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ACL_DENIED);
            device.send(gateway, "denied");
            awaitRefused(gateway, "acl_denied", 1);
        }
    }

    @Test
    void beyondTheLimitOfSessionsSyslogIsRelayedWithoutOne() {
        try (var gateway =
                one("source_address: syslog_header, limits: {sessions: 2}").start()) {
            IntStream.range(10, 20).forEach(i -> peer("127.0.0." + i, 0).send(gateway, "a message"));

            a.await(9);
            assertThat(a.texts()).anyMatch(text -> text.contains("[origin ip=\"127.0.0.19\"]"));
            assertThat(metric(gateway, "usher_udp_sessions", "")).isEqualTo(2);
            assertThat(metric(gateway, "usher_udp_sessionless_datagrams_total", ""))
                    .isEqualTo(8);
        }
    }

    @Test
    void aFloodOfNewSourcesDisplacesOnlyNewSources() {
        try (var gateway =
                one("flow: ipfix, source_address: none, limits: {sessions: 3}").start()) {
            device.send(gateway, ipfix(0, 1));
            var socketOfDevice = a.await(0).sender();
            long start = Ticker.system().nanos();
            await(
                    "a second has passed",
                    () -> Ticker.system().nanos() - start
                            > Duration.ofSeconds(1).toNanos());
            device.send(gateway, ipfix(1, 1));
            a.await(1);

            IntStream.range(10, 30).forEach(i -> peer("127.0.0." + i, 0).send(gateway, ipfix(0, 1)));
            a.await(21);
            device.send(gateway, ipfix(2, 1));

            assertThat(a.await(22).sender()).isEqualTo(socketOfDevice);
            gateway.logEntry(17);
            awaitMetric(gateway, "usher_udp_sessions", 3);
            assertThat(gateway.logEntries())
                    .hasSize(18)
                    .noneMatch(entry -> entry.source().toString().equals("127.0.0.2"));
        }
    }

    @Test
    void oneSourceCannotTakeAllSessions() {
        try (var gateway = one("flow: ipfix, source_address: none, limits: {sessions_per_source: 2}")
                .start()) {
            IntStream.range(0, 2).forEach(domain -> device.send(gateway, ipfix(0, domain)));
            a.await(1);
            long start = Ticker.system().nanos();
            await(
                    "a second has passed",
                    () -> Ticker.system().nanos() - start
                            > Duration.ofSeconds(1).toNanos());
            IntStream.range(0, 5).forEach(domain -> device.send(gateway, ipfix(0, domain)));
            peer("127.0.0.3", 0).send(gateway, ipfix(0, 0));

            a.await(4);
            awaitRefused(gateway, "source_limit", 3);
        }
    }

    @Test
    void oneSessionCannotFillTheQueue() {
        try (var gateway = one("spool: off, limits: {queue_size: 512KiB}, timeouts: {queue: 1h}")
                .healthUnknown()
                .start()) {
            for (int i = 1; i <= 4; i++) {
                device.send(gateway, "x".repeat(60_000));
                int sent = i;
                await("it is read", () -> gateway.messages(Count.RECEIVED) == sent);
            }
            peer("127.0.0.3", 0).send(gateway, "other");
            await("it is read", () -> gateway.messages(Count.RECEIVED) == 5);

            gateway.setHealth("a", DirectorHealth.UP);

            a.await(2);
            assertThat(a.texts()).contains("other");
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(2);
        }
    }

    private static Cluster allowingOnly(Cluster cluster, String source) {
        return new Cluster(
                cluster.name(),
                true,
                cluster.directors(),
                SampleExchanges.sources(source),
                false,
                cluster.tokens(),
                List.of(),
                cluster.policies(),
                cluster.services());
    }
}
