package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.RequestRule;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tracks framing and progress of one message body while relaying it. *Confined to one event loop.*
final class ProxiedMessageBody {

    enum Progress {
        INCOMPLETE,
        COMPLETE,
        MALFORMED
    }

    private final boolean hasUnknownLength;
    private final @Nullable ChunkedBodyDecoder chunks;
    private long remaining;
    private long receivedBytes;

    private ProxiedMessageBody(long remaining, @Nullable ChunkedBodyDecoder chunks) {
        this.hasUnknownLength = remaining == Long.MAX_VALUE;
        this.remaining = remaining;
        this.chunks = chunks;
    }

    /// Determines where the body after `head` ends (RFC 9112, 6.3).
    static ProxiedMessageBody of(HttpHead head) {
        if (head.chunked) {
            return ofChunks();
        }
        if (head.contentLength != HttpHead.NO_LENGTH) {
            return ofLength(head.contentLength);
        }
        return head.isRequest ? ofLength(0) : untilClose();
    }

    static ProxiedMessageBody ofLength(long bytes) {
        return new ProxiedMessageBody(bytes, null);
    }

    static ProxiedMessageBody ofChunks() {
        return new ProxiedMessageBody(Long.MAX_VALUE, new ChunkedBodyDecoder());
    }

    static ProxiedMessageBody untilClose() {
        return new ProxiedMessageBody(Long.MAX_VALUE, null);
    }

    /// Moves the bytes of this body from `in` to `out`, and ends `out` when the body is complete.
    Progress relay(ByteBuf in, BodySink out) {
        int available = in.readableBytes();
        if (chunks != null) {
            var progress = chunks.decode(in, out);
            receivedBytes += available - in.readableBytes();
            return progress;
        }
        int count = (int) Math.min(remaining, available);
        out.write(in, count);
        advance(count);
        if (remaining > 0) {
            return Progress.INCOMPLETE;
        }
        out.end(BodySink.NO_TRAILER);
        return Progress.COMPLETE;
    }

    /// Counts bytes that were relayed.
    void advance(long count) {
        receivedBytes += count;
        remaining -= count;
    }

    /// The rule that a malformed body has broken; only a chunked body can be malformed.
    RequestRule brokenRule() {
        return Objects.requireNonNull(chunks).brokenRule();
    }

    /// Whether the end of the connection is the regular end of this body.
    boolean endsWithConnection() {
        return hasUnknownLength && chunks == null;
    }

    /// Whether the message's head does not say how long the body is.
    boolean hasUnknownLength() {
        return hasUnknownLength;
    }

    /// Number of bytes received so far, framing included.
    long receivedBytes() {
        return receivedBytes;
    }

    /// Number of bytes still to come; a huge one if unknown.
    long remaining() {
        return remaining;
    }
}
