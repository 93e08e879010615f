package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.KnownHeader;
import dev.usher.gateway.data.relay.http.message.RequestRule;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Strict decoder for the chunked transfer coding (RFC 9112, 7.1).
///
/// Chunk extensions are dropped; each may have 1024 bytes. Data is passed on as it arrives, without waiting
/// for the end of its chunk. *Confined to one event loop.*
final class ChunkedBodyDecoder {

    private static final int SIZE_DIGITS_MAX = 15;
    private static final int EXTENSION_BYTES_MAX = 1024;
    private static final int TRAILER_BYTES_MAX = 8 * 1024;

    private enum State {
        SIZE,
        EXTENSION,
        SIZE_LF,
        DATA,
        DATA_CR,
        DATA_LF,
        TRAILER,
        DONE,
        BAD
    }

    private State state = State.SIZE;
    private State previousState = State.SIZE;
    private int digits;
    private long remaining;
    private int extensionBytes;
    private byte[] trailer = new byte[0];
    private int trailerBytes;

    /// Decodes `in` and writes the data to `out`; stops after the last byte of the body, and then ends
    /// `out`.
    ProxiedMessageBody.Progress decode(ByteBuf in, BodySink out) {
        while (in.isReadable() && state != State.DONE && state != State.BAD) {
            if (state == State.DATA) {
                relayData(in, out);
            } else {
                previousState = state;
                state = nextState(in.readByte());
            }
        }
        return switch (state) {
            case DONE -> end(out);
            case BAD -> ProxiedMessageBody.Progress.MALFORMED;
            default -> ProxiedMessageBody.Progress.INCOMPLETE;
        };
    }

    /// The rule that a malformed body has broken.
    RequestRule brokenRule() {
        return switch (previousState) {
            case SIZE, SIZE_LF -> RequestRule.CHUNK_SIZE;
            case EXTENSION -> RequestRule.CHUNK_EXTENSION;
            case DATA_CR, DATA_LF -> RequestRule.CHUNK_END;
            case TRAILER -> RequestRule.TRAILER;
            case DATA, DONE, BAD -> throw new IllegalStateException(previousState.name());
        };
    }

    private ProxiedMessageBody.Progress end(BodySink out) {
        var forwarded = forwardedTrailer();
        if (forwarded == null) {
            return ProxiedMessageBody.Progress.MALFORMED;
        }
        out.end(forwarded);
        return ProxiedMessageBody.Progress.COMPLETE;
    }

    /// The trailer fields that may be forwarded (RFC 9110, 6.5): not those that frame, route or
    /// authenticate. Null when a line is not a valid field.
    private byte @Nullable [] forwardedTrailer() {
        int length = trailerBytes - 2;
        if (length == 0) {
            return BodySink.NO_TRAILER;
        }
        var head = new HttpHead(true);
        head.fill(Unpooled.wrappedBuffer(trailer), length);
        var forwarded = new ByteArrayOutputStream(length);
        for (int position = 0; position < length; position = head.lineEnd[0]) {
            if (HttpHeadParser.parseField(head, position) <= 0) {
                return null;
            }
            if (head.field[0] == KnownHeader.OTHER) {
                forwarded.write(trailer, position, head.lineEnd[0] - position);
            }
        }
        return forwarded.toByteArray();
    }

    private void relayData(ByteBuf in, BodySink out) {
        int count = (int) Math.min(remaining, in.readableBytes());
        out.write(in, count);
        remaining -= count;
        if (remaining == 0) {
            state = State.DATA_CR;
        }
    }

    private State nextState(byte b) {
        return switch (state) {
            case SIZE -> readSize(b);
            case EXTENSION -> readExtension(b);
            case SIZE_LF -> b != '\n' ? State.BAD : afterSize();
            case DATA_CR -> b == '\r' ? State.DATA_LF : State.BAD;
            case DATA_LF -> b == '\n' ? State.SIZE : State.BAD;
            case TRAILER -> readTrailer(b);
            case DATA, DONE, BAD -> throw new IllegalStateException(state.name());
        };
    }

    private State readSize(byte b) {
        int digit = Character.digit(b, 16);
        if (digit >= 0) {
            digits++;
            remaining = remaining << 4 | digit;
            return digits > SIZE_DIGITS_MAX ? State.BAD : State.SIZE;
        }
        if (digits == 0) {
            return State.BAD;
        }
        return switch (b) {
            case '\r' -> State.SIZE_LF;
            case ';' -> State.EXTENSION;
            default -> State.BAD;
        };
    }

    private State readExtension(byte b) {
        if (b == '\r') {
            return State.SIZE_LF;
        }
        return HttpCharacters.isFieldValue(b) && ++extensionBytes <= EXTENSION_BYTES_MAX ? State.EXTENSION : State.BAD;
    }

    private State afterSize() {
        digits = 0;
        extensionBytes = 0;
        return remaining == 0 ? State.TRAILER : State.DATA;
    }

    private State readTrailer(byte b) {
        if (trailerBytes == TRAILER_BYTES_MAX) {
            return State.BAD;
        }
        if (trailerBytes == trailer.length) {
            trailer = Arrays.copyOf(trailer, Math.max(64, trailer.length * 2));
        }
        boolean afterCr = trailerBytes > 0 && trailer[trailerBytes - 1] == '\r';
        if (afterCr ? b != '\n' : b != '\r' && !HttpCharacters.isFieldValue(b)) {
            return State.BAD;
        }
        trailer[trailerBytes++] = b;
        boolean emptyLine = afterCr && (trailerBytes == 2 || trailer[trailerBytes - 3] == '\n');
        return emptyLine ? State.DONE : State.TRAILER;
    }
}
