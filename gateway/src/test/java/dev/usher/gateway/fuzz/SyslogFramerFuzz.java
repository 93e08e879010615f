package dev.usher.gateway.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.core.config.listener.SyslogSettings.Framing;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.syslog.SyslogFramer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/// Jazzer target: the framer finds the same messages however the bytes are split, none longer than the limit, and each
/// gets the origin, or stays as it is and claims none.
public final class SyslogFramerFuzz {
    private static final int MESSAGE_BYTES_MAX = 96;
    private static final List<Framing> FRAMINGS = List.of(Framing.LF, Framing.OCTET_COUNTED, Framing.AUTO);

    private SyslogFramerFuzz() {}

    /// The first byte chooses the framing and the size of the pieces.
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length > 1) {
            int choice = Byte.toUnsignedInt(data[0]);
            var framing = FRAMINGS.get(choice % FRAMINGS.size());
            var whole = messages(framing, data, data.length);
            var inPieces = messages(framing, data, 1 + choice / FRAMINGS.size());
            if (!whole.equals(inPieces)) {
                throw new AssertionError(whole + " as a whole, but in pieces " + inPieces);
            }
        }
    }

    private static List<String> messages(Framing framing, byte[] data, int pieceBytes) {
        var messages = new ArrayList<String>();
        var framer = new SyslogFramer(
                framing, MESSAGE_BYTES_MAX, new UnpooledByteBufAllocator(false), (in, start, length, truncated) -> {
                    checkMessage(in.slice(start, length));
                    messages.add(in.toString(start, length, ISO_8859_1) + truncated);
                });
        boolean valid = true;
        for (int i = 1; valid && i < data.length; i += pieceBytes) {
            valid = framer.read(Unpooled.wrappedBuffer(data, i, Math.min(pieceBytes, data.length - i)));
        }
        framer.end(true);
        messages.add("valid: " + valid + ", held: " + framer.heldBytes());
        return messages;
    }

    private static void checkMessage(ByteBuf message) {
        int length = message.readableBytes();
        var inserter = new SyslogOriginInserter(IpAddress.v4(0xc0000201), () -> 0);
        var out = Unpooled.buffer();
        int announced = inserter.prepare(message, 0, length);
        inserter.write(message, 0, length, out);
        if (length == 0
                || length > MESSAGE_BYTES_MAX
                || announced != out.readableBytes()
                || !out.toString(ISO_8859_1).contains("192.0.2.1")
                        && (!out.equals(message) || message.toString(ISO_8859_1).contains("[origin ip"))) {
            throw new AssertionError(message.toString(ISO_8859_1) + " became " + out.toString(ISO_8859_1));
        }
    }
}
