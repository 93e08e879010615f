package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static dev.usher.gateway.testkit.FlowDatagrams.netflow;
import static dev.usher.gateway.testkit.FlowDatagrams.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.relay.datagram.FlowCollector.Program;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Routers send the same datagrams to one real collector directly, and through the gateway to two others, with
/// refreshes and a drain. They differ in protocol, sampling rate and the layout of template 256.
@Tag("full")
class FlowFiguresIT extends UdpFixture {
    private static final int ROUTERS = 12;
    private static final int OPTIONS_DOMAIN = 6;
    private static final int FLOW_DOMAIN = 256;

    private final Map<String, Long> expectedBytes = new TreeMap<>();
    private long sent;

    @ParameterizedTest
    @EnumSource
    void collectorsReportTheSameAsWithoutTheGateway(Program program, @TempDir Path folder) throws IOException {
        try (var direct = new FlowCollector(program, folder);
                var first = new FlowCollector(program, folder);
                var second = new FlowCollector(program, folder);
                var gateway = TestGatewayOptions.with()
                        .director("a", first.port)
                        .director("b", second.port)
                        .eventLoops(2)
                        .listener("protocol: udp, flow: auto, source_address: transparent, templates: {refresh: 200ms}")
                        .start()) {
            List.of(direct, first, second).forEach(FlowCollector::awaitReady);
            var routers = IntStream.rangeClosed(1, ROUTERS)
                    .mapToObj(i -> new Router(i, gateway, direct))
                    .toList();

            routers.forEach(Router::sendTemplates);
            sendFlows(gateway, routers);
            awaitRefreshTime();
            sendFlows(gateway, routers);
            assertThat(metric(gateway, "usher_flow_templates_replayed_total", ""))
                    .isPositive();
            drain(gateway, "a");
            sendFlows(gateway, routers);
            awaitRefreshTime();
            sendFlows(gateway, routers);

            awaitExpectedBytes(direct);
            awaitExpectedBytes(first, second);
            assertThat(FlowCollector.bytesByExporter(first)).isNotEmpty();
            if (program == Program.NFCAPD) {
                assertThat(first.sequenceErrors() + second.sequenceErrors())
                        .isEqualTo(direct.sequenceErrors())
                        .isZero();
            }
        }
    }

    private void sendFlows(TestGateway gateway, List<Router> routers) {
        routers.forEach(Router::sendFlow);
        await("all are relayed", () -> gateway.messages(Count.RELAYED) == sent);
    }

    private static void awaitRefreshTime() {
        long start = Ticker.system().nanos();
        await(
                "a refresh is due",
                () -> Ticker.system().nanos() - start > Duration.ofMillis(200).toNanos());
    }

    private void awaitExpectedBytes(FlowCollector... collectors) {
        try {
            Eventually.holds(
                    "all flows are printed",
                    FlowCollector.PATIENCE,
                    () -> FlowCollector.bytesByExporter(collectors).equals(expectedBytes));
        } catch (AssertionError _) {
            assertThat(FlowCollector.bytesByExporter(collectors)).isEqualTo(expectedBytes);
        }
    }

    private final class Router {
        private final UdpPeer socket;
        private final TestGateway gateway;
        private final InetSocketAddress direct;
        private final boolean usesIpfix;
        private final boolean packetsFirst;
        private final int rate;
        private final boolean scaled;
        private final Map<Integer, Integer> sequences = new HashMap<>();

        Router(int number, TestGateway gateway, FlowCollector direct) {
            this.socket = peer("127.0.2." + number, 0);
            this.gateway = gateway;
            this.direct = new InetSocketAddress(InetAddress.getLoopbackAddress(), direct.port);
            this.usesIpfix = number % 3 == 0;
            this.packetsFirst = number % 2 == 0;
            this.rate = 100 * number;
            this.scaled = direct.appliesSamplingRates();
        }

        /// The options have the sampler's id, mode and interval.
        void sendTemplates() {
            var sampler = "0030 0001 0031 0001 0032 0002";
            var options = usesIpfix
                    ? set(3, "0101 0004 0001 0090 0004" + sampler + "0000")
                    : set(1, "0101 0004 000c 0001 0004" + sampler + "0000");
            send(usesIpfix ? FLOW_DOMAIN : OPTIONS_DOMAIN, 1, options, set(257, "00000000 01 02 %04x".formatted(rate)));
            var counters = packetsFirst ? "0002 0004 0001 0004" : "0001 0004 0002 0004";
            send(FLOW_DOMAIN, 0, set(usesIpfix ? 2 : 0, "0100 0005 0008 0004 000c 0004" + counters + "0030 0001"));
        }

        /// One sampled packet of 1,500 bytes.
        void sendFlow() {
            var counters = packetsFirst ? "00000001 000005dc" : "000005dc 00000001";
            send(FLOW_DOMAIN, 1, set(256, "0a000001 0a000002" + counters + "01 000000"));
            expectedBytes.merge(socket.address().getHostString(), 1500L * (scaled ? rate : 1), Long::sum);
        }

        private void send(int domain, int dataRecords, String... sets) {
            int sequence = sequences.getOrDefault(domain, 1);
            sequences.put(domain, sequence + (usesIpfix ? dataRecords : 1));
            var datagram = usesIpfix ? ipfix(sequence, domain, sets) : netflow(sets.length, sequence, domain, sets);
            socket.send(gateway, datagram);
            socket.send(direct, new String(datagram, StandardCharsets.ISO_8859_1));
            sent++;
        }
    }
}
