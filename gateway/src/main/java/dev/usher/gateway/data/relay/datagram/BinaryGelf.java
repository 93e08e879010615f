package dev.usher.gateway.data.relay.datagram;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/// Recognises chunked and compressed GELF by its first two bytes. Only GELF by UDP has these forms. *Stateless.*
final class BinaryGelf {
    private static final int CHUNK = 0x1e0f;
    private static final int GZIP = 0x1f8b;

    private BinaryGelf() {}

    static boolean matches(ByteBuf datagram) {
        if (datagram.readableBytes() < Short.BYTES) {
            return false;
        }
        return switch (datagram.getUnsignedShort(datagram.readerIndex())) {
            case CHUNK, GZIP -> true;
            // zlib has a header for each level of compression, and one of them reads "x^".
            case 0x7801, 0x785e, 0x789c, 0x78da -> !ByteBufUtil.isText(datagram, StandardCharsets.UTF_8);
            default -> false;
        };
    }
}
