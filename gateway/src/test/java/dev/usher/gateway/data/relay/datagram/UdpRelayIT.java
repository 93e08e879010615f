package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.UdpPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Datagrams, their sizes and addresses, and replies, while all Directors are healthy.
@Tag("quick")
class UdpRelayIT extends UdpFixture {
    @Test
    void withoutSessionsTheDirectorsTakeTurns() {
        try (var gateway = both("session: none").start()) {
            whileNotReading(gateway, () -> IntStream.range(0, 10).forEach(i -> device.send(gateway, "m" + i)));

            a.await(4);
            b.await(4);
            await("all are counted", () -> gateway.messages(Count.RELAYED) == 10);
            assertThat(gateway.messages(Count.RECEIVED)).isEqualTo(10);
            assertThat(metric(gateway, "usher_bytes_total", "\"in\"")).isEqualTo(20);
        }
    }

    @Test
    void aSocketThatWasKeptWaitingCatchesUpInOneTurn() {
        var time = new ScaledTicker(0);
        int count = ListeningSocket.ROUND_DATAGRAMS + 1;
        var seenBetweenTurns = ConcurrentHashMap.<Long>newKeySet();
        try (var gateway = one("session: none").eventLoops(1).ticker(time).start()) {
            var loop = gateway.dataPlane().eventLoops().states().getFirst().eventLoop;
            var observer = loop.scheduleWithFixedDelay(
                    () -> seenBetweenTurns.add(gateway.messages(Count.RECEIVED)), 0, 1, TimeUnit.NANOSECONDS);

            whileNotReading(gateway, () -> {
                IntStream.range(0, count).forEach(_ -> device.send(gateway, "m"));
                time.skip(Duration.ofSeconds(1));
            });
            await("all are read", () -> seenBetweenTurns.contains((long) count));
            observer.cancel(false);
            time.setSpeed(1);

            assertThat(seenBetweenTurns).isSubsetOf(0L, (long) count);
        }
    }

    @Test
    void eachSourceStaysWithOneDirectorOnSeveralEventLoops() {
        try (var gateway = both("session: source").eventLoops(3).start()) {
            var devices =
                    IntStream.range(0, 16).mapToObj(_ -> peer("127.0.0.2", 0)).toList();

            for (int round = 0; round < 5; round++) {
                devices.forEach(each -> each.send(gateway, "from " + each.port()));
            }

            await("all arrive", () -> a.texts().size() + b.texts().size() == 80);
            assertThat(a.texts()).isNotEmpty().doesNotContainAnyElementsOf(b.texts());
            assertThat(metric(gateway, "usher_udp_sessions", "")).isEqualTo(16);
        }
    }

    @Test
    void aBurstKeepsItsOrderAndItsBoundariesWhateverTheSizes() {
        var random = new Random(1);
        var sizes = new ArrayList<>(List.of(0, 0, 9, 9, 0, 9, 8, 8, 1452, 1452, 1453, 1453));
        IntStream.range(0, 70).forEach(_ -> sizes.add(20));
        IntStream.range(0, 30).forEach(_ -> sizes.add(random.nextInt(3) * 100));
        var sent = sizes.stream()
                .map(size -> Character.toString('a' + random.nextInt(26)).repeat(size))
                .toList();
        try (var gateway = one("session: source").start()) {
            whileNotReading(gateway, () -> sent.forEach(text -> device.send(gateway, text)));

            a.await(sent.size() - 1);
            assertThat(a.texts()).isEqualTo(sent);
        }
    }

    @Test
    void theLargestDatagramPassesBothWays() {
        try (var gateway = one("session: request_reply").start()) {
            device.send(gateway, "q".repeat(65_507));
            a.send(a.await(0).sender(), "r".repeat(65_507));

            assertThat(a.await(0).text()).isEqualTo("q".repeat(65_507));
            assertThat(device.await(0).text()).isEqualTo("r".repeat(65_507));
        }
    }

    @Test
    void aDatagramThatItsHeaderMakesTooLongIsRefusedAndNotTruncated() {
        try (var gateway = one("source_address: proxy_v2").start()) {
            device.send(gateway, "x".repeat(65_507 - 27));
            device.send(gateway, "y".repeat(65_507 - 28));

            assertThat(a.await(0).text()).hasSize(65_507).endsWith("y");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.BODY_TOO_LARGE);
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(1);
        }
    }

    @Test
    void aWildcardListenerKnowsTheAddressThatWasAsked() {
        askAndAnswer("0.0.0.0", device, "127.0.0.9", 0);
        askAndAnswer("[::]", device, "127.0.0.10", 1);
        askAndAnswer("[::]", peer("::1", 0), "::1", 2);
        askAndAnswer("", peer("::1", 0), "::1", 3);
    }

    private void askAndAnswer(String wildcard, UdpPeer asker, String host, int index) {
        var yaml = "address: '" + wildcard + ":0', session: request_reply, source_address: proxy_v2";
        int replies = asker.received().size();
        try (var gateway = one(yaml).start()) {
            var asked = new InetSocketAddress(host, gateway.port());
            asker.send(asked, "inform");
            a.send(a.await(index).sender(), "response");

            var header = new String(ProxyHeaderWriter.forDatagram(asker.address(), asked), ISO_8859_1);
            assertThat(a.await(index).text()).isEqualTo(header + "inform");
            assertThat(asker.await(replies)).isEqualTo(new UdpPeer.Datagram("response", asked));
        }
    }

    @Test
    void theSyslogHeaderNamesEachDevice() {
        try (var gateway = one("session: none, source_address: syslog_header").start()) {
            device.send(gateway, "<13>1 - host app - - - one");
            peer("127.0.0.3", 0).send(gateway, "<13>Oct 11 22:14:15 host app: two");

            a.await(1);
            assertThat(a.texts())
                    .containsExactlyInAnyOrder(
                            "<13>1 - host app - - [origin ip=\"127.0.0.2\"] one",
                            "<13>Oct 11 22:14:15 host app: [origin ip=\"127.0.0.3\"] two");
        }
    }

    @Test
    void onlyTheDirectorThatWasAskedCanReply() {
        try (var gateway = both("session: request_reply").start()) {
            device.send(gateway, "inform");

            b.send(a.await(0).sender(), "forged");
            a.send(a.await(0).sender(), "response");

            assertThat(device.await(0).text()).isEqualTo("response");
        }
    }

    @Test
    void repliesAreCountedAndDroppedWithoutRequestReply() {
        try (var gateway = one("session: source").start()) {
            device.send(gateway, "message");

            a.send(a.await(0).sender(), "unwanted");

            awaitMetric(gateway, "usher_udp_replies_dropped_total", 1);
            assertThat(device.received()).isEmpty();
        }
    }

    @Test
    void aDirectorMayHaveAHostName() {
        try (var gateway = one("session: source").start()) {
            gateway.changeDirector(
                    "a",
                    one -> new Director(
                            one.cluster(),
                            DirectorSettings.of(one.name(), "localhost", 8081, one.services()),
                            one.eligibility(),
                            0,
                            false));

            device.send(gateway, "message");

            assertThat(a.await(0).text()).isEqualTo("message");
        }
    }

    @Test
    void aStreamThatIsReadAtIntervalsLosesNothing() {
        try (var gateway = one("batch_delay: 2ms").start()) {
            for (int burst = 1; burst <= 20; burst++) {
                IntStream.range(0, 10).forEach(_ -> device.send(gateway, "message"));
                a.await(10 * burst - 1);
            }

            assertThat(metric(gateway, "usher_refused_total", "internal_error")).isZero();
        }
    }

    @Test
    void anIdleSessionEndsWithALineInTheAccessLog() {
        try (var gateway = one("timeouts: {idle: 100ms}").start()) {
            device.send(gateway, "message");

            var entry = gateway.logEntry(0);
            assertThat(entry.source()).hasToString("127.0.0.2");
            assertThat(entry.director()).hasToString("a");
            assertThat(entry.bytesIn()).isEqualTo(7);
            assertThat(entry.cause()).isNull();
            gateway.awaitIdle();
        }
    }

    @Test
    void whatTheKernelDropsIsCounted() {
        try (var gateway = one("receive_buffer: 64KiB").start()) {
            whileNotReading(gateway, () -> IntStream.range(0, 500).forEach(_ -> device.send(gateway, "x".repeat(999))));

            await(
                    "each datagram is either received or dropped",
                    () -> gateway.messages(Count.RECEIVED) + metric(gateway, "usher_udp_drops_total", "") == 500);
            assertThat(metric(gateway, "usher_udp_drops_total", "")).isPositive();
            assertThat(metric(gateway, "usher_udp_receive_buffer_granted_bytes", ""))
                    .isEqualTo(65_536);
        }
    }

    @Test
    void aSecondGatewayCannotTakeAShareOfThePort() {
        try (var gateway = one("session: none").eventLoops(2).start()) {
            var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), gateway.port());

            assertThatThrownBy(() -> EpollUdpSocket.listen(address, true, 65_536))
                    .hasMessageContaining("in use");
        }
    }
}
