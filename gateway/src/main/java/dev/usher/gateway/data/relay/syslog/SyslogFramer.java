package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.SyslogSettings.Framing;
import dev.usher.gateway.data.relay.device.SyslogSyntax;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Splits the bytes of a connection into syslog messages (RFC 6587). Only a message that spans two reads is copied.
///
/// Whether octets are counted is decided once for the whole connection. If it were detected for each message, a line of
/// a multi-line message that begins with a number would swallow the messages after it.
///
/// With `auto`, lines may lack their ends ([UnterminatedReader]). That is examined only for the first line, and for a
/// line that is overdue or too long, so it costs other Devices nothing. *Confined to one event loop.*
public final class SyslogFramer {
    private static final long ONE_IN_EACH_BYTE = 0x0101_0101_0101_0101L;

    private final ByteBufAllocator allocator;
    private final Sink sink;
    private final MessageAssembler message;
    private final boolean auto;

    /// With `auto` a NUL ends a line too, as some senders write nothing else.
    private final char otherLineEnd;

    private Framing framing;

    /// Null unless the Device seems to send no line ends.
    private @Nullable UnterminatedReader unterminated;

    /// Bytes whose meaning depends on those that follow.
    private @Nullable ByteBuf undecided;

    private boolean sawLineEnd;
    private boolean overdueExamined;
    private boolean invalid;

    /// The length that is being read; then how many bytes of the message are still to come.
    private int length;

    private int digits;
    private boolean inMessage;

    /// Whether a line is being read among counted messages.
    private boolean inLine;

    /// Receives all bytes but those of the framing.
    public interface Sink {
        /// Gets a message that is not empty, without its length or line end. `in` is valid only during the call.
        ///
        /// @param truncated whether its end is missing
        void onMessage(ByteBuf in, int start, int length, boolean truncated);

        /// Counts bytes that are in no message.
        ///
        /// @param messages 1 if the framing broke off with them; 0 if they continue what was reported before
        default void onDiscarded(long bytes, int messages) {}
    }

    public SyslogFramer(Framing framing, int messageBytesMax, ByteBufAllocator allocator, Sink sink) {
        this.framing = framing;
        this.auto = framing == Framing.AUTO;
        this.otherLineEnd = auto ? '\0' : '\n';
        this.allocator = allocator;
        this.sink = sink;
        this.message = new MessageAssembler(messageBytesMax, allocator, sink);
    }

    /// Whether each message follows its length; known from the first message on.
    public boolean countsOctets() {
        return framing == Framing.OCTET_COUNTED;
    }

    /// Whether it waits for the rest of a message.
    public boolean isWithinMessage() {
        return message.hasBegun() || undecided != null;
    }

    /// The memory that an incomplete message takes.
    public int heldBytes() {
        return message.heldBytes() + (undecided == null ? 0 : undecided.capacity());
    }

    /// Reads all of `in`.
    ///
    /// @return false if a length was expected and something else came; no later message can be found then
    public boolean read(ByteBuf in) {
        overdueExamined = false;
        if (undecided == null) {
            frame(in, false);
        }
        if (in.isReadable()) {
            undecided = undecided == null ? allocator.buffer(in.readableBytes()) : undecided;
            undecided.writeBytes(in);
        }
        frameUndecided(false);
        return !invalid;
    }

    /// Stops waiting for the bytes that would show the framing, as no message was found for a while.
    ///
    /// @param silent whether no byte came either; that ends a message of a Device that sends no line ends
    public void flush(boolean silent) {
        if (framing == Framing.AUTO && undecided != null) {
            framing = FramingDetector.detect(undecided, true);
            frameUndecided(false);
        }
        if (!overdueExamined) {
            overdueExamined = true;
            examineLine(false);
        }
        frameUndecided(silent);
        if (silent && unterminated != null) {
            message.end(false);
        }
    }

    /// Passes on the incomplete message, if there is one, and will skip the rest of it.
    public void truncateHeld() {
        message.truncate();
    }

    /// Passes on the incomplete message, if there is one, as the connection has ended.
    ///
    /// @param orderly whether the Device closed it: then a last line needs no line feed
    public void end(boolean orderly) {
        try {
            flush(false);
            framing = framing == Framing.AUTO ? Framing.LF : framing;
            frameUndecided(true);
            if (digits > 0 && !message.hasBegun()) {
                sink.onDiscarded(digits + (inMessage ? 1 : 0), 1);
            }
            message.end(!orderly || countsOctets() && !inLine);
        } finally {
            // Something is left only if memory ran out.
            message.clear();
            if (undecided != null) {
                sink.onDiscarded(undecided.readableBytes(), 1);
                undecided.release();
                undecided = null;
            }
        }
    }

    private void frameUndecided(boolean all) {
        for (boolean again = true; again && undecided != null; ) {
            var in = undecided;
            undecided = null;
            try {
                frame(in, all);
            } finally {
                again = undecided != null;
                keepRest(in);
            }
        }
    }

    /// Takes over `in`. A few last bytes do not keep the memory of a whole read.
    private void keepRest(ByteBuf in) {
        try {
            if (undecided != null) {
                undecided.writeBytes(in);
            } else if (in.isReadable()) {
                undecided = in.readerIndex() == 0 ? in.retain() : in.copy();
            }
        } finally {
            in.release();
        }
    }

    /// Stops where it needs more bytes, or has put a line back into `undecided`.
    ///
    /// @param all whether no more bytes are to be expected for now
    private void frame(ByteBuf in, boolean all) {
        if (framing == Framing.AUTO) {
            while (in.isReadable() && SyslogSyntax.isLineEnd(in.getByte(in.readerIndex()))) {
                in.skipBytes(1);
            }
            framing = FramingDetector.detect(in, false);
        }
        if (unterminated != null && !unterminated.read(in, all)) {
            unterminated = null;
            sawLineEnd = true;
        }
        if (countsOctets()) {
            readFrames(in);
        } else if (framing == Framing.LF && unterminated == null) {
            readLines(in);
        }
    }

    private void readFrames(ByteBuf in) {
        message.keepCarriageReturns();
        while (in.isReadable()) {
            if (inMessage) {
                readCounted(in);
            } else if (inLine || auto && digits == 0 && in.getByte(in.readerIndex()) == '<') {
                readLineAmongFrames(in);
            } else if (!readLength(in.readByte())) {
                invalid = true;
                sink.onDiscarded(digits + 1L + in.readableBytes(), 1);
                in.skipBytes(in.readableBytes());
                digits = 0;
            }
        }
    }

    /// A priority in the place of a length begins a line, as it does for rsyslog.
    private void readLineAmongFrames(ByteBuf in) {
        int end = findLineEnd(in.nioBuffer().slice().order(ByteOrder.LITTLE_ENDIAN), 0);
        inLine = end == in.readableBytes();
        if (inLine) {
            message.add(in, end);
        } else {
            message.complete(in, end);
            in.skipBytes(1);
        }
    }

    /// Reads one byte of a length. Line ends between messages are skipped, as some senders add them.
    private boolean readLength(byte next) {
        if (next >= (digits == 0 ? '1' : '0') && next <= '9' && digits < FramingDetector.LENGTH_DIGITS_MAX) {
            length = length * 10 + next - '0';
            digits++;
            return true;
        }
        inMessage = next == ' ' && digits > 0;
        return inMessage || digits == 0 && SyslogSyntax.isLineEnd(next);
    }

    private void readLines(ByteBuf in) {
        int start = in.readerIndex();
        var bytes = in.nioBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
        while (in.isReadable()) {
            int end = start + findLineEnd(bytes, in.readerIndex() - start);
            boolean ended = end < in.writerIndex();
            boolean tooLong = end - in.readerIndex() > message.room();
            if (auto && (tooLong || ended && !sawLineEnd)) {
                message.add(in, Math.min(end - in.readerIndex(), message.room()));
                examineLine(!tooLong);
                if (unterminated != null) {
                    return;
                }
            }
            if (ended) {
                message.complete(in, end - in.readerIndex());
                in.skipBytes(1);
                sawLineEnd = true;
            } else {
                message.add(in, in.readableBytes());
            }
        }
    }

    /// Puts the current line back if it seems to be messages without line ends, to be read again as such.
    private void examineLine(boolean ended) {
        var line = auto && framing == Framing.LF && unterminated == null ? message.beginning() : null;
        if (line != null && (!ended && !sawLineEnd || MessageStart.areSeveralIn(line))) {
            undecided = allocator.buffer(line.readableBytes()).writeBytes(line);
            message.clear();
            unterminated = new UnterminatedReader(message);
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
            message.add(in, in.readableBytes());
        } else {
            message.complete(in, length);
            length = 0;
            digits = 0;
            inMessage = false;
        }
    }
}
