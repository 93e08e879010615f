package dev.usher.gateway.fuzz;

import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.Flows;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.DatagramCounters;
import dev.usher.gateway.data.relay.flow.FlowHeader;
import dev.usher.gateway.data.relay.flow.TemplateCache;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Feeds a template cache with datagrams, each after a byte with its length. The cache must read nothing beyond a
/// datagram, keep its limit, and replay well-formed datagrams from which another cache learns the same.
public final class TemplateParserFuzz {
    private static final Flows LIMITS = new Flows(FlowProtocol.AUTO, 4096, 1 << 20, Duration.ofMinutes(1));

    private TemplateParserFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        var datagrams = ofFirstExporter(Unpooled.wrappedBuffer(data));
        if (datagrams.isEmpty()) {
            return;
        }
        var counters = new DatagramCounters();
        var cache = new TemplateCache(LIMITS, counters, IpAddress.v4(1));
        for (var datagram : datagrams) {
            cache.learn(datagram, 0, datagram.readableBytes());
            check(counters.templateBytes.get() <= LIMITS.bytesPerExporter(), "the limit is kept");
        }

        var copyCounters = new DatagramCounters();
        var copy = new TemplateCache(LIMITS, copyCounters, IpAddress.v4(1));
        var next = datagrams.getLast();
        cache.replay(next, 0, datagram -> {
            check(domain(datagram) == domain(next), "a replay has the exporter's domain");
            copy.learn(datagram, 0, datagram.readableBytes());
        });
        check(copyCounters.malformedFlows.sum() + copyCounters.setsWithoutTemplate.sum() == 0, "a replay is whole");
        check(replay(copy, next).equals(replay(cache, next)), "a replay teaches the same");

        cache.clear();
        check(counters.templateBytes.get() == 0 && counters.templates.sum() == 0, "all memory is given back");
    }

    private static List<ByteBuf> ofFirstExporter(ByteBuf in) {
        var datagrams = new ArrayList<ByteBuf>();
        while (in.isReadable()) {
            var datagram = in.readSlice(Math.min(in.readUnsignedByte(), in.readableBytes()));
            long domain = domain(datagram);
            // The version is enough: the parser does not read the observation domain.
            if (FlowHeader.hasTemplates(domain)
                    && (datagrams.isEmpty() || domain >>> 32 == domain(datagrams.getFirst()) >>> 32)) {
                datagrams.add(datagram);
            }
        }
        return datagrams;
    }

    private static long domain(ByteBuf datagram) {
        return FlowHeader.domain(FlowProtocol.AUTO, datagram);
    }

    private static List<String> replay(TemplateCache cache, ByteBuf next) {
        var datagrams = new ArrayList<String>();
        cache.replay(next, 0, datagram -> datagrams.add(ByteBufUtil.hexDump(datagram)));
        return datagrams;
    }

    private static void check(boolean holds, String expectation) {
        if (!holds) {
            throw new AssertionError("expected: " + expectation);
        }
    }
}
