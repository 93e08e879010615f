package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Paces, shares and limits hold for all sockets of a listener together. The clock stands still unless a test moves it.
class UdpManyLoopsIT extends UdpFixture {
    private static final RebalanceSettings AUTOMATIC = new RebalanceSettings(true, 10, Duration.ZERO, Duration.ZERO);

    private final ScaledTicker time = new ScaledTicker(0);

    @ParameterizedTest
    @ValueSource(strings = {"none", "source"})
    void aBacklogLeavesAtOnePace(String session) {
        try (var gateway = start(one("spool: off, session: " + session).healthUnknown(), 64)) {
            var devices = devices(40);
            send(gateway, devices, "1");
            send(gateway, devices, "2");

            gateway.setHealth("a", DirectorHealth.UP);
            a.await(0);
            gateway.awaitPeriodicRun();
            time.skip(Duration.ofMillis(9));
            a.await(4);
            gateway.awaitPeriodicRun();

            long relayed = gateway.messages(Count.RELAYED);
            time.setSpeed(10);
            assertThat(relayed).isEqualTo(5);
            a.await(79);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void datagramsInDoubtTakeAQuarterOfTheSpool(int senders, @TempDir Path dataDir) {
        try (var gateway = start(one("spool: {size: 1MiB}").dataDir(dataDir), 16)) {
            var devices = devices(senders);
            for (int i = 0; i < 150; i++) {
                devices.get(i % senders).send(gateway, "x".repeat(4096));
                if (i % 10 == 9) {
                    a.await(i);
                }
            }
            pass(gateway, Duration.ZERO);

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);

            await("all are counted", () -> gateway.ledger().spooled() + gateway.messages(Count.POSSIBLY_LOST) == 150);
            assertThat(gateway.ledger().spooled()).isBetween(32L, 64L);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 64})
    void sessionsReturnOneASecondUntilTheyAreEven(int loops) {
        try (var gateway = start(both("session: source").rebalance(AUTOMATIC), loops)) {
            var devices = devices(12);
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);
            send(gateway, devices, "before");
            gateway.setHealth("b", DirectorHealth.UP);

            for (int second = 1; second <= 8; second++) {
                pass(gateway, Duration.ofSeconds(1));
                assertThat(gateway.directorState("a").inFlight()).isEqualTo(Math.max(6, 12 - second));
            }

            send(gateway, devices, "after");
            b.await(5);
        }
    }

    @Test
    void aHundredHashedSessionsReturnInASecond() {
        var options = both("session: source").balancing("policy: consistent_hash, slow_start: 0s");
        try (var gateway = start(options.weights(1, 1000).rebalance(AUTOMATIC), 16)) {
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);
            send(gateway, devices(120), "before");
            gateway.setHealth("b", DirectorHealth.UP);

            pass(gateway, Duration.ofSeconds(1));

            assertThat(gateway.directorState("a").inFlight()).isEqualTo(20);
        }
    }

    @Test
    void theFirstDatagramsWithoutSessionsFollowTheWeights() {
        var options = both("session: none").balancing("policy: weighted, slow_start: 0s");
        try (var gateway = start(options.weights(10, 100), 64)) {
            send(gateway, devices(33), "first");

            await("all arrive", () -> a.texts().size() + b.texts().size() == 33);
            assertThat(a.texts()).hasSizeBetween(1, 11);
        }
    }

    @Test
    void theSecondIcmpErrorEjectsTheLastDirector() {
        try (var gateway = start(one("spool: off, session: source"), 64)) {
            a.close();
            device.send(gateway, "refused");
            await("it is refused", () -> gateway.messages(Count.POSSIBLY_LOST) == 1);
            gateway.awaitReauthorised();

            send(gateway, devices(1), "refused too");

            await("a is ejected", () -> !gateway.ejected().isEmpty());
        }
    }

    @Test
    void theOldestProvisionalSessionGivesWayOnAnyLoop() {
        try (var gateway = start(one("flow: ipfix, source_address: none, limits: {sessions: 2}"), 16)) {
            var devices = devices(10);
            for (int i = 0; i < devices.size(); i++) {
                devices.get(i).send(gateway, ipfix(0, 1));
                a.await(i);
                if (i >= 2) {
                    assertThat(gateway.logEntry(i - 2).source()).hasToString("127.0.1." + (i - 1));
                }
            }

            awaitMetric(gateway, "usher_udp_sessions", 2);
        }
    }

    @Test
    void copiesKeepToTheLimitOfSessions() {
        var cluster = "{name: %s, type: pool, health: {check: none},"
                + " directors: [{name: %<s, address: 127.0.0.1, services: {udp: %d}}]}";
        var options = one("flow: ipfix, source_address: none, limits: {sessions: 2},"
                        + " target: {cluster: a, service: udp, copy_to: {cluster: b, service: udp}}")
                .clusters("[" + cluster.formatted("a", a.port()) + ", " + cluster.formatted("b", b.port()) + "]");
        try (var gateway = start(options, 16)) {
            var devices = devices(10);
            for (int i = 0; i < devices.size(); i++) {
                devices.get(i).send(gateway, ipfix(0, 1));
                b.await(i);
            }

            await("two sockets are left", () -> gateway.directorState("b").inFlight() == 2);
            time.setSpeed(10);
        }
    }

    private TestGateway start(TestGatewayOptions options, int loops) {
        return options.eventLoops(loops).ticker(time).start();
    }

    private List<UdpPeer> devices(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> peer("127.0.1." + i, 0))
                .toList();
    }

    private static void send(TestGateway gateway, List<UdpPeer> devices, String text) {
        long expected = gateway.messages(Count.RECEIVED) + devices.size();
        devices.forEach(each -> each.send(gateway, text));
        await("all are read", () -> gateway.messages(Count.RECEIVED) == expected);
        gateway.awaitReauthorised();
    }

    /// Returns when each event loop has checked its sessions at the new time.
    private void pass(TestGateway gateway, Duration duration) {
        time.skip(duration);
        gateway.publish(same -> same);
        gateway.awaitReauthorised();
    }
}
