package dev.usher.gateway.data.relay.syslog;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.gateway.core.config.SyslogSettings.Framing;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Splits the bytes of a connection into syslog messages (RFC 6587). Only a message that spans two reads is copied.
///
/// The framing is the same for the whole connection. If it were detected for each message, a line of a multi-line
/// message that begins with a number would swallow the messages after it. *Confined to one event loop.*
public final class SyslogFramer {
    private static final int LENGTH_DIGITS_MAX = 9;
    private static final long ONE_IN_EACH_BYTE = 0x0101_0101_0101_0101L;

    private final int messageBytesMax;
    private final ByteBufAllocator allocator;
    private final Sink sink;
    /// With `auto` a NUL ends a line too, as some senders write nothing else.
    private final char otherLineEnd;

    private Framing framing;

    /// The beginning of the current message; null if it has none in an earlier read.
    private @Nullable ByteBuf held;

    private boolean truncated;

    /// Whether the current message was passed on already, without its end.
    private boolean skipping;

    /// The length that is being read; then how many bytes of the message are still to come.
    private int length;

    private int digits;
    private boolean inMessage;

    /// Receives the messages.
    public interface Sink {
        /// Gets a message that is not empty, without its length or line feed. `in` is valid only during the call.
        ///
        /// @param truncated whether its end is missing
        void onMessage(ByteBuf in, int start, int length, boolean truncated);
    }

    public SyslogFramer(Framing framing, int messageBytesMax, ByteBufAllocator allocator, Sink sink) {
        this.framing = framing;
        this.otherLineEnd = framing == Framing.AUTO ? '\0' : '\n';
        this.messageBytesMax = messageBytesMax;
        this.allocator = allocator;
        this.sink = sink;
    }

    /// Whether each message follows its length; known from the first message on.
    public boolean countsOctets() {
        return framing == Framing.OCTET_COUNTED;
    }

    /// The memory that an incomplete message takes.
    public int heldBytes() {
        return held == null ? 0 : held.capacity();
    }

    /// Reads all of `in`.
    ///
    /// @return false if a length was expected and something else came; no later message can be found then
    public boolean read(ByteBuf in) {
        if (framing == Framing.AUTO) {
            detectFraming(in);
        }
        while (in.isReadable()) {
            if (framing == Framing.LF) {
                readLines(in);
            } else if (inMessage) {
                readCounted(in);
            } else if (!readLength(in.readByte())) {
                return false;
            }
        }
        return true;
    }

    /// A connection that begins with a number and a space counts octets.
    private void detectFraming(ByteBuf in) {
        while (framing == Framing.AUTO && in.isReadable()) {
            if (readLength(in.getByte(in.readerIndex()))) {
                in.skipBytes(1);
                framing = inMessage ? Framing.OCTET_COUNTED : framing;
            } else {
                useLineFeeds();
            }
        }
    }

    /// The digits that were read are the beginning of the first line.
    private void useLineFeeds() {
        framing = Framing.LF;
        if (digits > 0) {
            hold(Unpooled.wrappedBuffer(Integer.toString(length).getBytes(US_ASCII)), digits);
        }
    }

    /// Reads one byte of a length. Line ends between messages are skipped, as some senders add them.
    private boolean readLength(byte next) {
        if (next >= (digits == 0 ? '1' : '0') && next <= '9' && digits < LENGTH_DIGITS_MAX) {
            length = length * 10 + next - '0';
            digits++;
            return true;
        }
        inMessage = next == ' ' && digits > 0;
        return inMessage || digits == 0 && (next == '\n' || next == '\r' || next == 0);
    }

    private void readLines(ByteBuf in) {
        int start = in.readerIndex();
        var bytes = in.nioBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
        while (in.isReadable()) {
            int end = start + findLineEnd(bytes, in.readerIndex() - start);
            if (end == in.writerIndex()) {
                hold(in, in.readableBytes());
            } else {
                complete(in, end - in.readerIndex());
                in.skipBytes(1);
            }
        }
    }

    /// Looks at eight bytes at a time, for both kinds of line end: searching for each in turn cost 40 % of the
    /// throughput.
    ///
    /// @return the limit of `bytes` if there is none
    private int findLineEnd(ByteBuffer bytes, int from) {
        int index = from;
        for (; index <= bytes.limit() - Long.BYTES; index += Long.BYTES) {
            long word = bytes.getLong(index);
            long matches = firstMatch(word, '\n') | firstMatch(word, otherLineEnd);
            if (matches != 0) {
                return index + Long.numberOfTrailingZeros(matches) / Byte.SIZE;
            }
        }
        while (index < bytes.limit() && bytes.get(index) != '\n' && bytes.get(index) != otherLineEnd) {
            index++;
        }
        return index;
    }

    /// The lowest set bit of the result is in the lowest byte of `word` that is `wanted`; 0 if none is.
    private static long firstMatch(long word, char wanted) {
        long difference = word ^ (wanted * ONE_IN_EACH_BYTE);
        return (difference - ONE_IN_EACH_BYTE) & ~difference & (ONE_IN_EACH_BYTE << 7);
    }

    private void readCounted(ByteBuf in) {
        if (in.readableBytes() < length) {
            length -= in.readableBytes();
            hold(in, in.readableBytes());
        } else {
            complete(in, length);
            length = 0;
            digits = 0;
            inMessage = false;
        }
    }

    /// The next `count` bytes end a message.
    private void complete(ByteBuf in, int count) {
        if (held != null || skipping) {
            hold(in, count);
            passOnHeld(truncated);
            skipping = false;
        } else if (count > 0) {
            sink.onMessage(in, in.readerIndex(), Math.min(count, messageBytesMax), count > messageBytesMax);
            in.skipBytes(count);
        }
    }

    private void hold(ByteBuf in, int count) {
        if (!skipping) {
            if (held == null) {
                held = allocator.buffer(Math.min(count, messageBytesMax), messageBytesMax);
            }
            int kept = Math.min(count, held.maxWritableBytes());
            held.writeBytes(in, in.readerIndex(), kept);
            truncated |= kept < count;
        }
        in.skipBytes(count);
    }

    /// Passes on the incomplete message, if there is one, and will skip the rest of it.
    public void truncateHeld() {
        skipping |= held != null;
        passOnHeld(true);
    }

    /// Passes on the incomplete message, if there is one, as the connection has ended.
    ///
    /// @param orderly whether the Device closed it: then a last line needs no line feed
    public void end(boolean orderly) {
        if (framing == Framing.AUTO) {
            useLineFeeds();
        }
        passOnHeld(truncated || !orderly || countsOctets());
    }

    private void passOnHeld(boolean withoutEnd) {
        var message = held;
        held = null;
        truncated = false;
        if (message != null) {
            try {
                sink.onMessage(message, 0, message.writerIndex(), withoutEnd);
            } finally {
                message.release();
            }
        }
    }
}
