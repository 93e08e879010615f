package dev.usher.gateway.data.relay.flow;

import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static dev.usher.gateway.testkit.FlowDatagrams.netflow;
import static dev.usher.gateway.testkit.FlowDatagrams.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.Flows;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.DatagramCounters;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TemplateCacheTest {
    private static final String TEMPLATE = "0100 0001 0008 0004";
    private static final String WITH_ENTERPRISE_FIELD = "0101 0002 8001 ffff 00000009 0008 0004";
    private static final String IPFIX_OPTIONS = "0102 0002 0001 0095 0004 0022 0004";

    private final DatagramCounters counters = new DatagramCounters();
    private final TemplateCache cache = cache(1 << 20, 1 << 20);

    @Test
    void netflowTemplatesAreReplayedWithTheirOptionsDataButWithoutFlows() {
        var options = set(1, "0101 0004 0004 0001 0004 0022 0004 0000");
        var rates = set(257, "00000001 00000064 00000002 000000c8");
        learn(cache, netflow(5, 1, 7, set(0, TEMPLATE), options, rates, set(256, "0a000001")));

        assertThat(replay(cache, netflow(1, 50, 7)))
                .containsExactly(netflow(4, 49, 7, set(0, TEMPLATE), options, rates));
    }

    @Test
    void ipfixTemplatesOfOneSetAreToldApart() {
        learn(cache, ipfix(0, 7, set(2, WITH_ENTERPRISE_FIELD + TEMPLATE + "0000"), set(3, IPFIX_OPTIONS)));

        assertThat(replay(cache, ipfix(50, 7)))
                .containsExactly(ipfix(50, 7, set(2, WITH_ENTERPRISE_FIELD), set(2, TEMPLATE), set(3, IPFIX_OPTIONS)));
    }

    @Test
    void aChangedTemplateReplacesTheOldOneAndItsOptionsData() {
        learn(cache, ipfix(0, 7, set(3, IPFIX_OPTIONS), set(258, "00000001 00000064")));
        learn(cache, ipfix(1, 7, set(2, "0102 0001 000c 0004")));

        assertThat(replay(cache, ipfix(1, 7))).containsExactly(ipfix(1, 7, set(2, "0102 0001 000c 0004")));
    }

    @Test
    void withdrawalsAreIgnored() {
        learn(cache, ipfix(0, 7, set(2, TEMPLATE), set(3, IPFIX_OPTIONS)));

        learn(cache, ipfix(0, 7, set(2, "0100 0000 0002 0000" + WITH_ENTERPRISE_FIELD), set(3, "0102 0000 0003 0000")));

        assertThat(counters.malformedFlows.sum()).isZero();
        assertThat(replay(cache, ipfix(0, 7)))
                .containsExactly(ipfix(0, 7, set(2, TEMPLATE), set(2, WITH_ENTERPRISE_FIELD), set(3, IPFIX_OPTIONS)));
    }

    @Test
    void zerosAfterTheLastSetArePadding() {
        for (int bytes : List.of(1, 3, 4, 7, 1300)) {
            learn(cache, netflow(1, 0, 7, set(0, TEMPLATE), "00".repeat(bytes)));
            learn(cache, ipfix(0, 7, set(2, TEMPLATE), "00".repeat(bytes)));
        }
        assertThat(counters.malformedFlows.sum()).isZero();

        learn(cache, netflow(1, 0, 7, set(0, TEMPLATE), "0000000001"));
        assertThat(counters.malformedFlows.sum()).isEqualTo(1);
    }

    @Test
    void netflowOptionsTemplatesMayHavePaddingBetweenThem() {
        var fields = "0004 0004 0001 0004 0022 0004 0000";

        learn(cache, netflow(2, 0, 7, set(1, "0101" + fields + "0102" + fields)));

        assertThat(counters.malformedFlows.sum()).isZero();
        assertThat(counters.templates.sum()).isEqualTo(2);
    }

    @Test
    void ipfixOptionsRecordsOfAnyLengthLeadUpToTheNextSequenceNumber() {
        var template = set(3, "0102 0003 0001 000a 0004 8001 ffff 00000009 0004 0001");
        var threeRecords = set(258, "00000001 02 6530 06" + "00000002 00 06" + "00000003 ff0001 65 06" + "0000");
        learn(cache, ipfix(0, 7, template, threeRecords));

        assertThat(replay(cache, ipfix(50, 7))).containsExactly(ipfix(47, 7, template, threeRecords));
    }

    @Test
    void manyTemplatesAreReplayedInSmallDatagramsThatLeadUpToTheNextSequenceNumber() {
        learnTemplates(cache, 200);

        var datagrams = replay(cache, netflow(1, 50, 7));

        assertThat(datagrams).allMatch(datagram -> datagram.length <= 1180);
        assertThat(datagrams)
                .map(each -> Unpooled.wrappedBuffer(each).getInt(12))
                .containsExactly(47, 48, 49);
    }

    @Test
    void oneExporterCannotExceedItsLimit() {
        learnTemplates(cache(1024, 1 << 20), 10);

        assertThat(counters.templates.sum()).isEqualTo(7);
        assertThat(counters.templatesRefused.sum()).isEqualTo(3);
    }

    @Test
    void newExportersLeaveHalfOfTheMemoryToEstablishedOnes() {
        learnTemplates(cache(1 << 20, 2048), 100);
        assertThat(counters.templates.sum()).isEqualTo(7);

        var established = cache(1 << 20, 2048);
        established.markEstablished();
        learnTemplates(established, 100);
        assertThat(counters.templates.sum()).isEqualTo(15);
    }

    @Test
    void aChangedTemplateThatDoesNotFitStillRemovesTheOldOne() {
        var small = cache(1024, 1 << 20);
        learn(small, ipfix(0, 7, set(2, TEMPLATE)));

        learn(small, ipfix(0, 7, set(2, "0100 0100" + "00080004".repeat(256))));

        assertThat(replay(small, ipfix(0, 7))).isEmpty();
    }

    @Test
    void whatPrecedesAMistakeIsKept() {
        learn(cache, ipfix(0, 7, set(2, TEMPLATE), set(2, "0101 0005 0008 0004")));

        assertThat(counters.malformedFlows.sum()).isEqualTo(1);
        assertThat(replay(cache, ipfix(0, 7))).containsExactly(ipfix(0, 7, set(2, TEMPLATE)));
    }

    @Test
    void theDomainOfSflowIsItsSubAgent() {
        var ipv4 = HexFormat.of().parseHex("00000005" + "00000001" + "0a000001" + "00000003" + "00".repeat(12));
        var ipv6 = HexFormat.of().parseHex("00000005" + "00000002" + "11".repeat(16) + "00000004" + "00".repeat(12));

        assertThat(FlowHeader.domain(FlowProtocol.AUTO, Unpooled.wrappedBuffer(ipv4)))
                .isEqualTo(3);
        assertThat(FlowHeader.domain(FlowProtocol.SFLOW, Unpooled.wrappedBuffer(ipv6)))
                .isEqualTo(4);
        assertThat(FlowHeader.domain(FlowProtocol.IPFIX, Unpooled.wrappedBuffer(ipv4)))
                .isEqualTo(FlowHeader.NOT_A_FLOW);
    }

    private TemplateCache cache(int bytesPerExporter, long bytes) {
        return new TemplateCache(
                new Flows(FlowProtocol.AUTO, bytesPerExporter, bytes, Duration.ZERO), counters, IpAddress.v4(1));
    }

    private static void learnTemplates(TemplateCache target, int count) {
        for (int i = 0; i < count; i++) {
            learn(target, netflow(1, i, 7, set(0, "%04x 0001 0008 0004".formatted(256 + i))));
        }
    }

    private static void learn(TemplateCache target, byte[] datagram) {
        target.learn(Unpooled.wrappedBuffer(datagram), 0, datagram.length);
    }

    private static List<byte[]> replay(TemplateCache source, byte[] next) {
        var datagrams = new ArrayList<byte[]>();
        source.replay(Unpooled.wrappedBuffer(next), 0, datagram -> datagrams.add(ByteBufUtil.getBytes(datagram)));
        return datagrams;
    }
}
