package dev.usher.gateway.fuzz;

import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.data.relay.tcp.ProxyHeader;
import dev.usher.gateway.data.relay.tcp.ProxyHeaderParser;
import io.netty.buffer.Unpooled;

/// Jazzer target: the parser decides within its limit, does not depend on the bytes after a header, and reads the same
/// addresses from the header that the gateway would write for them.
public final class ProxyHeaderFuzz {
    private ProxyHeaderFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        var in = Unpooled.wrappedBuffer(data);
        switch (ProxyHeaderParser.parse(in)) {
            case null -> check(in.readerIndex() == 0 && data.length < ProxyHeaderParser.V2_BYTES_MAX, "undecided");
            case ProxyHeader.Invalid _ -> {}
            case ProxyHeader.Local local -> checkEnd(data, in.readerIndex(), local);
            case ProxyHeader.Forwarded forwarded -> {
                checkEnd(data, in.readerIndex(), forwarded);
                var written = ProxyHeaderWriter.forStream(forwarded.source(), forwarded.destination(), new byte[0]);
                check(forwarded.equals(ProxyHeaderParser.parse(Unpooled.wrappedBuffer(written))), "changed by writing");
            }
        }
    }

    private static void checkEnd(byte[] data, int length, ProxyHeader header) {
        check(
                header.equals(ProxyHeaderParser.parse(Unpooled.wrappedBuffer(data, 0, length))),
                "depends on later bytes");
        check(ProxyHeaderParser.parse(Unpooled.wrappedBuffer(data, 0, length - 1)) == null, "decided too early");
    }

    private static void check(boolean condition, String problem) {
        if (!condition) {
            throw new AssertionError(problem);
        }
    }
}
