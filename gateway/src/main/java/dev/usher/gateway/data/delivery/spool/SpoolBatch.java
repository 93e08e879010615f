package dev.usher.gateway.data.delivery.spool;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Messages of one origin that are stored together, under one checksum.
///
/// @param arrivalMillis when the first of them arrived, since the epoch
/// @param sentBefore whether a Director may have got them already
/// @param messages the number of messages; 0 for flow templates
/// @param payload the framed messages, from index 0 to the buffer's limit
/// @param export their timestamps and whether they were refused; null unless they were on their way by OTLP
public record SpoolBatch(
        SpoolOrigin origin,
        Kind kind,
        long arrivalMillis,
        boolean sentBefore,
        int messages,
        ByteBuffer payload,
        @Nullable Export export) {

    public SpoolBatch(
            SpoolOrigin origin, Kind kind, long arrivalMillis, boolean sentBefore, int messages, ByteBuffer payload) {
        this(origin, kind, arrivalMillis, sentBefore, messages, payload, null);
    }

    /// What the spool keeps for messages that were on their way by OTLP.
    ///
    /// @param stamp the time of the first message in nanoseconds since the epoch; each further message is one
    ///     nanosecond later
    /// @param refused whether a Director has refused the messages; it may have stored some of them all the same
    public record Export(long stamp, boolean refused) {}

    /// How the messages in the payload are framed.
    public enum Kind {
        /// A line feed ends each message.
        LINES,
        /// Each message is preceded by its length in digits and a space.
        OCTET_COUNTED,
        /// Each datagram is preceded by its length in two bytes.
        DATAGRAMS,
        /// The flow templates that later batches need. The gateway has made these datagrams, and frames
        /// them like [#DATAGRAMS].
        TEMPLATES
    }

    /// Receives the position and the length of each message in the payload, without its framing.
    public interface MessageVisitor {
        void visit(int start, int length);
    }

    public boolean mayBeAtDirector() {
        return sentBefore || export != null && export.refused;
    }

    /// Returns a batch with a copy of only the last message, which stays valid after this batch's payload is
    /// released.
    SpoolBatch lastMessage() {
        var last = new int[2];
        forEachMessage((start, length) -> {
            last[0] = last[1];
            last[1] = start + length + (kind == Kind.LINES ? 1 : 0);
        });
        var copy = new byte[last[1] - last[0]];
        payload.get(last[0], copy);
        var ofLast = export == null ? null : new Export(export.stamp + messages - 1, export.refused);
        return new SpoolBatch(origin, kind, arrivalMillis, sentBefore, 1, ByteBuffer.wrap(copy), ofLast);
    }

    public void forEachMessage(MessageVisitor visitor) {
        int start = 0;
        while (start < payload.limit()) {
            int length = 0;
            switch (kind) {
                case LINES -> {
                    while (payload.get(start + length) != '\n') {
                        length++;
                    }
                }
                case OCTET_COUNTED -> {
                    while (payload.get(start) != ' ') {
                        length = 10 * length + payload.get(start++) - '0';
                    }
                    start++;
                }
                case DATAGRAMS, TEMPLATES -> {
                    length = payload.getChar(start);
                    start += Character.BYTES;
                }
            }
            visitor.visit(start, length);
            start += kind == Kind.LINES ? length + 1 : length;
        }
    }
}
