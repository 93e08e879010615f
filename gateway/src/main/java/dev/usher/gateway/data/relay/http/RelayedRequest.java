package dev.usher.gateway.data.relay.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/// The request of one exchange on its way to a Director.
///
/// Its body is held in memory until a Director is connected, and a short one until the response begins if the request
/// may be repeated: because it is idempotent, or because the Director can refuse to process it. *Confined to one event
/// loop.*
final class RelayedRequest implements BodySink {

    /// Longer bodies are not held after a Director is connected.
    private static final int REPEATED_BYTES_MAX = 64 * 1024;

    private final HttpEventLoopState loop;
    private final ByteBufAllocator allocator;
    private final boolean idempotent;
    private HttpHead head;
    private @Nullable DirectorStream director;
    private @Nullable ByteBuf heldBody;
    private byte[] trailer = HttpOutputBuffer.NO_TRAILER;
    private boolean complete;
    private long completeNanos;

    /// Whether everything received so far is held.
    private boolean held = true;

    /// Takes over the head that was parsed last.
    RelayedRequest(HttpEventLoopState loop, ByteBufAllocator allocator) {
        this.loop = loop;
        this.allocator = allocator;
        this.head = loop.takeRequestHead();
        this.idempotent = head.isIdempotent();
        if (head.methodEnd > 0) {
            head.ensureRequestId(loop.random);
        }
    }

    HttpHead head() {
        return head;
    }

    /// Null if its head could not be parsed.
    @Nullable
    String id() {
        return head.methodEnd > 0 ? head.requestId() : null;
    }

    /// Whether the client has sent all of it.
    boolean complete() {
        return complete;
    }

    /// When it became [#complete].
    long completeNanos() {
        return completeNanos;
    }

    /// Whether it may be sent to another Director: always if the last one has not processed it, as far as everything
    /// received so far is held.
    boolean mayRepeat(ResponseFailure failure) {
        return held && (failure.isUnprocessed() || idempotent && complete);
    }

    /// Sends what was received to a Director, and from now on what follows.
    ///
    /// @param bodyBytesHere how many bytes of the body follow at once
    void sendTo(DirectorStream stream, HttpExchange exchange, int bodyBytesHere) {
        director = stream;
        var body = heldBody;
        stream.startRequest(exchange, head, body == null ? bodyBytesHere : body.readableBytes());
        if (body != null) {
            stream.write(body.duplicate(), body.readableBytes());
        }
        if (complete) {
            stream.end(trailer);
        }
        if (!mayBeRepeated(stream)) {
            releaseCopy();
        }
    }

    private boolean mayBeRepeated(DirectorStream stream) {
        return idempotent || stream.reportsUnprocessed();
    }

    @Override
    public void write(ByteBuf in, int count) {
        if (held && count > 0) {
            hold(in, count);
        }
        if (director == null) {
            in.skipBytes(count);
        } else {
            director.write(in, count);
        }
    }

    private void hold(ByteBuf in, int count) {
        int total = heldBytes() + count;
        if (director != null && (!mayBeRepeated(director) || total > REPEATED_BYTES_MAX)) {
            releaseCopy();
            return;
        }
        if (heldBody == null) {
            heldBody = allocator.directBuffer(count);
        }
        heldBody.writeBytes(in, in.readerIndex(), count);
    }

    @Override
    public void end(byte[] newTrailer) {
        complete = true;
        completeNanos = loop.lastNanos();
        trailer = newTrailer;
        if (director != null) {
            director.end(newTrailer);
        }
    }

    int heldBytes() {
        return heldBody == null ? 0 : heldBody.readableBytes();
    }

    void onDirectorLost() {
        director = null;
    }

    /// Releases what was kept for sending it again.
    void releaseCopy() {
        if (held) {
            releaseBody();
            if (!head.hasFullSize()) {
                compactHead();
            }
        }
    }

    private void releaseBody() {
        held = false;
        if (heldBody != null) {
            heldBody.release();
            heldBody = null;
        }
    }

    /// Reduces the memory that the head needs, for an exchange that may last for days.
    void compactHead() {
        var compact = head.compactCopy();
        loop.recycle(head);
        head = compact;
    }

    void release() {
        releaseBody();
        loop.recycle(head);
    }
}
