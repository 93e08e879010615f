package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The request of one exchange on its way to a Director.
///
/// Its body is held in memory until a Director is connected, and until the response begins if the request may be
/// repeated: a short one because it is idempotent, and also a large one, within the [BodyCopyBudget], because the
/// Director can refuse to process it. *Confined to one event loop.*
final class RelayedRequest implements BodySink {

    /// The size of the units in which a held body takes memory from the [BodyCopyBudget]. The first unit is
    /// free.
    private static final int PIECE_BYTES = HeldBody.SHORT_BYTES;

    /// The size of the largest body that is kept for a repeat. It is the largest message that gRPC servers take
    /// by default, with its prefix.
    private static final int REPEATED_BYTES_MAX = 4 * 1024 * 1024 + 5;

    /// The longest time for which a large body is kept for a repeat after it was sent to a Director. A Director
    /// refuses a request when it reads the head, and streams that last for hours must not keep the budget.
    private static final long BUDGET_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    private final HttpEventLoopState loop;
    private final ByteBufAllocator allocator;
    private final @Nullable String tokenHeader;
    private final boolean idempotent;

    private @Nullable BodyObserver observer;

    private HttpHead head;
    private @Nullable BodySink director;
    private boolean keepsForRepeat;
    private @Nullable HeldBody body;
    private int budgetBytes;
    private long sentNanos;
    private byte[] trailer = NO_TRAILER;
    private boolean complete;
    private long completeNanos;

    /// Whether all of the body that was received so far is still held in memory, so that it can be sent again.
    private boolean held = true;

    /// Creates the request from the head that was parsed last on this event loop, takes that head over, and
    /// makes sure that it has a request ID.
    RelayedRequest(HttpEventLoopState loop, ByteBufAllocator allocator, @Nullable String tokenHeader) {
        this.loop = loop;
        this.allocator = allocator;
        this.tokenHeader = tokenHeader;
        this.head = loop.takeRequestHead();
        this.idempotent = head.isIdempotent();
        if (head.methodEnd > 0) {
            head.ensureRequestId(loop.random);
        }
    }

    HttpHead head() {
        return head;
    }

    /// Returns the request's ID, or null if its head could not be parsed.
    @Nullable
    String id() {
        return head.methodEnd > 0 ? head.requestId() : null;
    }

    /// Whether the client has sent the whole request.
    boolean complete() {
        return complete;
    }

    /// Returns the monotonic time at which the client had sent the whole request.
    long completeNanos() {
        return completeNanos;
    }

    /// Whether the request may be sent again after `failure`. Everything received so far must still be held,
    /// and either the Director has not processed the request, or the request is idempotent and complete.
    boolean mayRepeat(ResponseFailure failure) {
        return held && (failure.isUnprocessed() || idempotent && complete);
    }

    /// Whether the client has sent the whole request, and all of it is still in memory.
    boolean isWhole() {
        return held && complete;
    }

    /// Sends what was received of the body to a Director, and from now on what follows.
    ///
    /// @param mayBeReturned whether the Director's answer can lead to a repeat, whatever the request's method is
    void sendTo(BodySink stream, boolean mayBeReturned) {
        director = stream;
        keepsForRepeat = mayBeReturned;
        sentNanos = loop.clock.nanos();
        if (body != null) {
            body.writeTo(stream);
        }
        if (complete) {
            stream.end(head.identity.withoutReplaced(trailer, tokenHeader));
        }
        if (!tryKeep(0, 0)) {
            releaseCopy();
        }
    }

    /// Whether the body can be kept for a repeat although the Director has got it, even after it grows by the
    /// given amounts. If so, takes from the budget the memory that the body needs beyond the first
    /// `PIECE_BYTES`.
    private boolean tryKeep(int moreBytes, int moreMemoryBytes) {
        int bytes = (body == null ? 0 : body.bytes()) + moreBytes;
        if (!keepsForRepeat) {
            return idempotent && bytes <= PIECE_BYTES;
        }
        int missing = Math.max(0, (heldBytes() + moreMemoryBytes - 1) / PIECE_BYTES * PIECE_BYTES - budgetBytes);
        if ((bytes > PIECE_BYTES && Math.max(bytes, head.contentLength) > REPEATED_BYTES_MAX)
                || (missing > 0 && !loop.bodyCopies.tryTake(missing))) {
            return false;
        }
        budgetBytes += missing;
        return true;
    }

    @Override
    public void write(ByteBuf in, int count) {
        if (observer != null) {
            observer.onBytes(in, count);
        }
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
        if (body == null) {
            body = new HeldBody(allocator);
        }
        if (director != null
                && keepsForRepeat
                && body.mayShare(in, count)
                && loop.bodyCopies.isMostlyFree()
                && tryKeep(count, body.costOfSharing(in))) {
            body.share(in, count);
        } else if (director == null || tryKeep(count, count)) {
            body.copy(in, count);
        } else {
            releaseCopy();
        }
    }

    @Override
    public void end(byte[] newTrailer) {
        if (observer != null) {
            observer.onComplete();
        }
        complete = true;
        completeNanos = loop.clock.nanos();
        trailer = newTrailer;
        if (director != null) {
            director.end(head.identity.withoutReplaced(newTrailer, tokenHeader));
        }
    }

    /// Makes `next` the observer of the body, and first shows it what has arrived while the request waited for
    /// its authorisation.
    void observe(BodyObserver next) {
        observer = next;
        if (body != null) {
            body.showTo(next);
        }
        if (complete) {
            next.onComplete();
        }
    }

    /// Whether the gateway needs to see the bytes of the body, because it holds them for a repeat or an
    /// observer wants them.
    boolean needsBytes() {
        return held || observer != null;
    }

    boolean usesBudget() {
        return budgetBytes > 0;
    }

    int heldBytes() {
        return body == null ? 0 : body.memoryBytes();
    }

    void onDirectorLost() {
        director = null;
    }

    /// Releases a large body that was kept for a repeat, once its Director has had the request for ten seconds
    /// without refusing it.
    void expireCopy(long nowNanos) {
        if (budgetBytes > 0 && director != null && nowNanos - sentNanos >= BUDGET_NANOS_MAX) {
            releaseCopy();
        }
    }

    /// Releases the body that was held in memory, so that the request can no longer be sent again.
    void releaseCopy() {
        if (held) {
            releaseBody();
            if (!head.isReusable()) {
                compactHead();
            }
        }
    }

    private void releaseBody() {
        held = false;
        if (body != null) {
            body.release();
            body = null;
        }
        if (budgetBytes > 0) {
            loop.bodyCopies.release(budgetBytes);
            budgetBytes = 0;
        }
    }

    /// Reduces the memory that the head needs, for an exchange that may last for days.
    void compactHead() {
        var compact = head.compactCopy();
        loop.recycle(head);
        head = compact;
    }

    void release() {
        if (observer != null) {
            observer.onExchangeEnded();
            observer = null;
        }
        releaseBody();
        loop.recycle(head);
    }
}
