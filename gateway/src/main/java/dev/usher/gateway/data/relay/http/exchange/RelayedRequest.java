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

    /// The budget is taken in pieces of this size. The first is free.
    private static final int PIECE_BYTES = HeldBody.SHORT_BYTES;

    /// The largest message that gRPC servers take by default, with its prefix.
    private static final int REPEATED_BYTES_MAX = 4 * 1024 * 1024 + 5;

    /// A Director refuses a request when it reads the head. Streams that last for hours must not keep the budget.
    private static final long BUDGET_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    private final HttpEventLoopState loop;
    private final ByteBufAllocator allocator;
    private final @Nullable String tokenHeader;
    private final boolean idempotent;

    private @Nullable BodyObserver observer;

    private HttpHead head;
    private @Nullable BodySink director;
    private boolean directorReportsUnprocessed;
    private @Nullable HeldBody body;
    private int budgetBytes;
    private long sentNanos;
    private byte[] trailer = NO_TRAILER;
    private boolean complete;
    private long completeNanos;

    /// Whether everything received so far is held.
    private boolean held = true;

    /// Takes over the head that was parsed last.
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

    /// Sends what was received of the body to a Director, and from now on what follows.
    void sendTo(BodySink stream, boolean reportsUnprocessed) {
        director = stream;
        directorReportsUnprocessed = reportsUnprocessed;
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

    /// Whether the body is kept although the Director has got it, also if it grows by so much; takes the budget for it.
    private boolean tryKeep(int moreBytes, int moreMemoryBytes) {
        int bytes = (body == null ? 0 : body.bytes()) + moreBytes;
        if (!directorReportsUnprocessed) {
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
                && directorReportsUnprocessed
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

    /// Also shows `next` what has arrived while the request waited for its authorisation.
    void observe(BodyObserver next) {
        observer = next;
        if (body != null) {
            body.showTo(next);
        }
        if (complete) {
            next.onComplete();
        }
    }

    /// Whether the body is held or observed.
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

    /// Releases a large body that its Director has not refused for long.
    void expireCopy(long nowNanos) {
        if (budgetBytes > 0 && director != null && nowNanos - sentNanos >= BUDGET_NANOS_MAX) {
            releaseCopy();
        }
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
