package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Receipt;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.delivery.spool.ClockRun;
import dev.usher.gateway.data.delivery.spool.QueueName;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolChunk;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Brings the batches of a queue to an event loop, but only while a Director can take them: whatever was read counts
/// as possibly duplicated if it is read again. *Confined to one event loop.*
public final class SpoolReader {
    public final SpoolQueue queue;

    final Spool spool;

    /// Runs tasks of the replay; if one fails, the replay begins again.
    public final Executor eventLoop;
    private final boolean isOfOneDevice;
    private final Receipt receipt;
    private final Function<SpoolOrigin, @Nullable DirectorSelector> routes;
    private final ArrayDeque<SpoolBatch> batches = new ArrayDeque<>();

    private final List<SpoolChunk.Receipt> receipts = new ArrayList<>();

    /// For each chunk that has batches left, the value of `removed` at its end. These have the last receipts.
    private final ArrayDeque<Long> chunkEnds = new ArrayDeque<>();

    private long removed;

    private Runnable onRead = () -> {};

    /// Of a batch near the head of the queue; its route stands for that of the next chunk.
    private @Nullable SpoolOrigin head;

    private boolean reading;
    private boolean exhausted;
    private boolean reachedEnd;
    private boolean foundMore;
    private boolean stopped;
    private int rewinds;
    private long appendedAtRead;

    /// The queue's [SpoolQueue#liftedBarriers] when the last read began.
    private long liftedBarriers;

    /// @param routes returns null while an origin has no route
    public SpoolReader(
            Spool spool,
            SpoolQueue queue,
            Executor eventLoop,
            Receipt receipt,
            Function<SpoolOrigin, @Nullable DirectorSelector> routes) {
        this.spool = spool;
        this.queue = queue;
        this.eventLoop = eventLoop;
        this.isOfOneDevice = queue.id instanceof QueueName.OfDevice;
        this.receipt = receipt;
        this.routes = routes;
    }

    /// Sets what runs when a read has ended.
    void onRead(Runnable action) {
        onRead = action;
    }

    /// Null while `origin` has no route.
    @Nullable
    DirectorSelector route(SpoolOrigin origin) {
        return routes.apply(origin);
    }

    /// Whether its batches have no Director now.
    public boolean isBlocked() {
        var origin = batches.isEmpty() ? head : batches.getFirst().origin();
        var directors = origin == null ? null : route(origin);
        return origin != null && (directors == null || !receipt.hasDirector(directors));
    }

    /// Null if none is in memory.
    public @Nullable SpoolBatch peek() {
        return batches.peekFirst();
    }

    /// That of the batch that [#peek] has returned.
    ClockRun clockRun() {
        return receipts.get(receipts.size() - chunkEnds.size()).clockRun();
    }

    void remove() {
        batches.removeFirst();
        removed++;
        forgetEmptyChunks();
    }

    private void forgetEmptyChunks() {
        while (!chunkEnds.isEmpty() && chunkEnds.getFirst() <= removed) {
            chunkEnds.removeFirst();
        }
    }

    /// Begins a read if one is needed and can succeed, and returns whether one is under way.
    ///
    /// @param chunksMax how many may be in memory
    public boolean read(int chunksMax) {
        if (reading || isAtEnd() || chunkEnds.size() >= chunksMax || isBlocked()) {
            return reading;
        }
        reading = true;
        appendedAtRead = queue.appendedMessages();
        liftedBarriers = queue.liftedBarriers();
        boolean consume = head != null;
        int rewindsBefore = rewinds;
        queue.read(
                consume,
                chunk -> eventLoop.execute(() -> {
                    if (rewinds == rewindsBefore) {
                        onChunk(chunk, consume);
                        onRead.run();
                    }
                }));
        return true;
    }

    private void onChunk(@Nullable SpoolChunk chunk, boolean consumed) {
        reading = false;
        // Exports have bounds on their delay, and an empty read might never come while messages keep arriving.
        exhausted = chunk == null || chunk.isLast() && receipt instanceof SyslogTransport way && !way.isByteStream();
        reachedEnd |= exhausted;
        foundMore = !exhausted;
        if (chunk == null) {
            return;
        }
        head = chunk.batches().isEmpty() ? head : chunk.batches().getFirst().origin();
        if (consumed || chunk.batches().isEmpty()) {
            batches.addAll(chunk.batches());
            receipts.add(chunk.receipt());
            chunkEnds.add(removed + batches.size());
            forgetEmptyChunks();
        }
    }

    /// Whether it has nothing more to read. A read that began before a barrier was lifted does not show that, as the
    /// messages for which the barrier stood may have been appended since.
    boolean isAtEnd() {
        return stopped || exhausted && liftedBarriers == queue.liftedBarriers();
    }

    /// False if the last read has come to the end, or it reads no more. A Device's queue can also grow while refused
    /// messages leave no room to read, and its search needs the newest message then.
    boolean hasUnread() {
        return !stopped && (foundMore || isOfOneDevice && queue.appendedMessages() > appendedAtRead);
    }

    /// Whether a read has found nothing more, now or earlier.
    boolean hasReachedEnd() {
        return reachedEnd;
    }

    /// Allows a read after one that came to the end, if the queue has messages.
    public void wake() {
        // Hundreds of Devices can wait in queues of their own, whose empty reads would keep the spool's thread busy.
        boolean unchanged = isOfOneDevice && queue.appendedMessages() == appendedAtRead && !queue.hasUnread();
        exhausted = queue.undeliveredMessages() == 0 || exhausted && unchanged;
        foundMore &= !exhausted;
    }

    /// Those of the chunks whose batches have all been removed.
    List<SpoolChunk.Receipt> takeReceipts() {
        var done = receipts.subList(0, receipts.size() - chunkEnds.size());
        var taken = List.copyOf(done);
        done.clear();
        return taken;
    }

    /// How many chunks were read since their receipts were taken.
    int chunks() {
        return receipts.size();
    }

    boolean isReading() {
        return reading;
    }

    boolean isIdle() {
        return !reading && receipts.isEmpty();
    }

    /// Begins no more reads.
    void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    /// Begins again at the first batch that is not confirmed.
    public void rewind() {
        rewinds++;
        reachedEnd = false;
        reading = false;
        head = null;
        batches.clear();
        chunkEnds.clear();
        receipts.clear();
        queue.rewind();
    }
}
