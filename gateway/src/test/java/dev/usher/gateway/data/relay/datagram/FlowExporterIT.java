package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static dev.usher.gateway.testkit.FlowDatagrams.netflow;
import static dev.usher.gateway.testkit.FlowDatagrams.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.UdpPeer.Datagram;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Exporters that send their sampling rate in one domain and their flows in another. The hash gives the Device to `a`.
@Tag("devices")
class FlowExporterIT extends UdpFixture {
    private static final String TEMPLATE = set(0, "0100 0001 0008 0004");
    private static final String DATA = set(256, "0a000001");
    private static final String OPTIONS_TEMPLATE = set(1, "0101 0004 0004 0001 0004 0022 0004 0000");
    private static final String OPTIONS = OPTIONS_TEMPLATE + set(257, "00000000 000003e8");

    @Test
    void theOptionsAndTheFlowsOfEachRouterMeetAtOneDirector() {
        try (var gateway = both("flow: auto, source_address: none").start()) {
            for (int i = 1; i <= 30; i++) {
                var router = peer("127.0.1." + i, 0);
                router.send(gateway, netflow(2, i, 6, OPTIONS));
                router.send(gateway, netflow(2, i, 256, TEMPLATE, DATA));
            }

            awaitArrived(60);
            assertThat(sequence(a, 6)).isNotEmpty().containsExactlyInAnyOrderElementsOf(sequence(a, 256));
            assertThat(sequence(b, 6)).isNotEmpty().containsExactlyInAnyOrderElementsOf(sequence(b, 256));
        }
    }

    @Test
    void theSubAgentsOfSflowHaveOneDirector() {
        try (var gateway = both("flow: sflow, source_address: none").start()) {
            for (int i = 0; i < 10; i++) {
                device.send(gateway, HexFormat.of().parseHex("00000005000000010a000001%08x%024x".formatted(i, 0)));
            }

            awaitArrived(10);
            assertThat(a.received().size()).isIn(0, 10);
        }
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "[::1], ::1"})
    void theNewDirectorGetsTheOptionsOfQuietDomainsFromAllPortsBeforeTheFlows(String listener, String host) {
        try (var gateway = both("flow: auto, source_address: none, address: '" + listener + ":0'")
                .eventLoops(2)
                .start()) {
            var address = new InetSocketAddress(host, gateway.port());
            IntStream.range(0, 10).forEach(domain -> peer(host, 0).send(address, text(netflow(2, 7, domain, OPTIONS))));
            var lineCard = peer(host, 0);
            lineCard.send(address, text(netflow(1, 1, 256, TEMPLATE)));
            awaitArrived(11);
            var next = a.received().isEmpty() ? a : b;

            drain(gateway, next.equals(a) ? "b" : "a");
            lineCard.send(address, text(netflow(1, 2, 256, DATA)));

            assertThat(next.await(11).bytes()).isEqualTo(netflow(1, 2, 256, DATA));
            IntStream.range(0, 10)
                    .forEach(domain -> assertThat(next.texts()).contains(text(netflow(2, 7, domain, OPTIONS))));
        }
    }

    @Test
    void aNewDomainFollowsAnExporterThatHasMoved() {
        var options = both("flow: auto, source_address: none")
                .rebalance(new RebalanceSettings(false, 10, Duration.ZERO, Duration.ZERO));
        try (var gateway = options.start()) {
            drain(gateway, "a");
            device.send(gateway, netflow(2, 1, 6, OPTIONS));
            b.await(0);
            gateway.changeDirector("a", director -> director.withEligibility(Eligibility.ELIGIBLE, 0));
            gateway.awaitReauthorised();

            IntStream.range(256, 266).forEach(domain -> device.send(gateway, netflow(2, 1, domain, TEMPLATE, DATA)));

            awaitArrived(11);
            assertThat(a.received()).isEmpty();
        }
    }

    @Test
    void flowsDoNotOvertakeOptionsThatWereReadWithThem() {
        try (var gateway = one("flow: auto, source_address: none").start()) {
            var sent = List.of(netflow(1, 1, 256, TEMPLATE), netflow(2, 1, 6, OPTIONS), netflow(1, 2, 256, DATA));

            whileNotReading(gateway, () -> sent.forEach(datagram -> device.send(gateway, datagram)));

            a.await(2);
            assertThat(a.received()).map(Datagram::bytes).containsExactlyElementsOf(sent);
        }
    }

    @Test
    void flowsDoNotOvertakeOptionsThatHaveWaitedWithThem() {
        try (var gateway =
                one("flow: auto, source_address: none, timeouts: {queue: 1h}").start()) {
            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            device.send(gateway, netflow(2, 1, 6, OPTIONS));
            IntStream.range(256, 276).forEach(domain -> device.send(gateway, netflow(2, 1, domain, TEMPLATE, DATA)));
            await("all are read", () -> gateway.messages(Count.RECEIVED) == 21);

            gateway.setHealth("a", DirectorHealth.UP);

            a.await(20);
            assertThat(a.await(0).bytes()).isEqualTo(netflow(2, 1, 6, OPTIONS));
        }
    }

    @Test
    void theRateFromBeforeARestartOfTheExporterIsNotReplayed() {
        try (var gateway = both("flow: auto, source_address: none").start()) {
            peer("127.0.0.2", 0).send(gateway, netflow(2, 900, 6, OPTIONS_TEMPLATE, set(257, "00000000 0000000a")));
            device.send(gateway, netflow(2, 1, 6, OPTIONS));
            awaitArrived(2);

            drain(gateway, "a");
            device.send(gateway, netflow(2, 1, 256, TEMPLATE, DATA));

            assertThat(b.await(0).bytes()).isEqualTo(netflow(2, 1, 6, OPTIONS));
            assertThat(b.await(1).bytes()).isEqualTo(netflow(2, 1, 256, TEMPLATE, DATA));
        }
    }

    @Test
    @Tag("soak")
    void optionsAreKeptLongerWhileAnyDomainSends() {
        try (var gateway =
                both("flow: auto, source_address: none, timeouts: {idle: 2s}").start()) {
            device.send(gateway, netflow(2, 1, 6, OPTIONS));
            device.send(gateway, netflow(1, 1, 7, TEMPLATE));
            await("the quiet domain without options has ended", () -> {
                device.send(gateway, netflow(1, 1, 256, DATA));
                return !gateway.logEntries().isEmpty();
            });

            assertThat(b.received()).isEmpty();
            drain(gateway, "a");
            device.send(gateway, netflow(1, 1, 256, DATA));

            assertThat(b.await(0).bytes()).isEqualTo(netflow(2, 1, 6, OPTIONS));
            await("the options end too", () -> {
                device.send(gateway, netflow(1, 1, 256, DATA));
                return gateway.logEntries().size() == 2;
            });
        }
    }

    @Test
    void refreshesOfNetflowLeaveNoGapInTheSequenceAndHideNone() {
        try (var gateway = one("flow: auto, source_address: none, templates: {refresh: 100ms}")
                .start()) {
            device.send(gateway, netflow(2, 0, 6, OPTIONS));
            device.send(gateway, netflow(1, 0, 256, TEMPLATE));
            int next = sendUntilRefreshedTwice(gateway);

            assertThat(steps(sequence(a, 6))).containsOnly(1);
            assertThat(steps(sequence(a, 256))).containsOnly(1);

            device.send(gateway, netflow(1, next + 5, 256, DATA));
            await("the loss shows", () -> steps(sequence(a, 256)).contains(6));
        }
    }

    @Test
    void aQuietDomainOfIpfixIsReplayedWithTheNumberAfterItsLastRecords() {
        var template = set(2, "0100 0001 0008 0004");
        try (var gateway = both("flow: auto, source_address: none").start()) {
            device.send(gateway, ipfix(10, 1, template, set(256, "0a000001 0a000002")));
            awaitArrived(1);

            drain(gateway, "a");
            device.send(gateway, ipfix(0, 2, template));

            assertThat(b.await(0).bytes()).isEqualTo(ipfix(12, 1, template));
        }
    }

    /// @return the exporter's next sequence number
    private int sendUntilRefreshedTwice(TestGateway gateway) {
        int[] next = {1};
        await("the options have come three times", () -> {
            device.send(gateway, netflow(1, next[0]++, 256, DATA));
            return sequence(a, 6).size() >= 3;
        });
        return next[0];
    }

    private void awaitArrived(int datagrams) {
        await(
                datagrams + " have arrived",
                () -> a.received().size() + b.received().size() == datagrams);
    }

    private static List<Integer> sequence(UdpPeer director, int sourceId) {
        return director.received().stream()
                .map(datagram -> ByteBuffer.wrap(datagram.bytes()))
                .filter(header -> header.getInt(16) == sourceId)
                .map(header -> header.getInt(12))
                .toList();
    }

    private static List<Integer> steps(List<Integer> numbers) {
        return IntStream.range(1, numbers.size())
                .mapToObj(i -> numbers.get(i) - numbers.get(i - 1))
                .toList();
    }

    private static String text(byte[] datagram) {
        return new String(datagram, StandardCharsets.ISO_8859_1);
    }
}
