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

/// Reads the batches of a spool queue and brings them to an event loop, but only while a Director can take them:
/// whatever was read counts as possibly duplicated if it is read again. *Confined to one event loop.*
public final class SpoolReader {
    public final SpoolQueue queue;

    final Spool spool;

    /// Runs the replay's tasks on its event loop. If a task throws, the replay begins again.
    public final Executor eventLoop;
    private final boolean isOfOneDevice;
    private final Receipt receipt;
    private final Function<SpoolOrigin, @Nullable DirectorSelector> routes;
    private final ArrayDeque<SpoolBatch> batches = new ArrayDeque<>();

    private final List<SpoolChunk.Receipt> receipts = new ArrayList<>();

    /// For each chunk that has batches left, the value that `removed` will have at its end. These chunks have the
    /// last entries of `receipts`.
    private final ArrayDeque<Long> chunkEnds = new ArrayDeque<>();

    private long removed;

    private Runnable onRead = () -> {};

    /// The origin of a batch near the head of the queue, whose route stands for that of the next chunk. It is
    /// null until a batch was read, and again after each rewind.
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

    /// Creates a reader of `queue`.
    ///
    /// @param routes returns the Directors for an origin, or null while that origin has no route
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

    /// Returns the Directors for the messages of `origin`; null while that origin has no route.
    @Nullable
    DirectorSelector route(SpoolOrigin origin) {
        return routes.apply(origin);
    }

    /// Whether the next batch has no route, or no Director that could take it now. False until a batch was read
    /// since the last rewind.
    public boolean isBlocked() {
        return blockedOrigin() != null;
    }

    /// Returns the origin of the next batch if the reader [is blocked][#isBlocked], and otherwise null.
    @Nullable
    SpoolOrigin blockedOrigin() {
        var origin = batches.isEmpty() ? head : batches.getFirst().origin();
        var directors = origin == null ? null : route(origin);
        return directors == null || !receipt.hasDirector(directors) && !readsPast(directors) ? origin : null;
    }

    /// Whether messages without a Director are read all the same, because they only lack their tenant. They then
    /// move to their Device's queue, and hold up no sender that has a tenant.
    private boolean readsPast(DirectorSelector directors) {
        return !isOfOneDevice && !queue.id.isAside() && directors.lacksAttribute();
    }

    /// Returns the next batch without removing it; null if no batch is in memory.
    public @Nullable SpoolBatch peek() {
        return batches.peekFirst();
    }

    /// Returns the [ClockRun] in which the batch that [#peek] has returned was written.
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
    /// @param chunksMax the most chunks that may be in memory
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

    /// Whether the reader has stopped, or has nothing more to read. A read that began before a barrier was lifted
    /// does not show the end, as the messages for which the barrier stood may have been appended since.
    boolean isAtEnd() {
        return stopped || exhausted && liftedBarriers == queue.liftedBarriers();
    }

    /// Whether the queue has messages that this reader is still going to read. False if the last read has come to
    /// the end, or the reader has stopped. For a Device's own queue, messages appended since the last read count
    /// too: it can grow while refused messages leave no room to read, and its search needs the newest message then.
    boolean hasUnread() {
        return !stopped && (foundMore || isOfOneDevice && queue.appendedMessages() > appendedAtRead);
    }

    /// Whether any read since the last rewind has come to the end of the queue.
    boolean hasReachedEnd() {
        return reachedEnd;
    }

    /// Allows another read after one that came to the end, if the queue has undelivered messages. A Device's
    /// own queue must also have new or unread messages.
    public void wake() {
        // Hundreds of Devices can wait in queues of their own, whose empty reads would keep the spool's thread busy.
        boolean unchanged = isOfOneDevice && queue.appendedMessages() == appendedAtRead && !queue.hasUnread();
        exhausted = queue.undeliveredMessages() == 0 || exhausted && unchanged;
        foundMore &= !exhausted;
    }

    /// Removes and returns the receipts of the chunks whose batches have all been removed.
    List<SpoolChunk.Receipt> takeReceipts() {
        var done = receipts.subList(0, receipts.size() - chunkEnds.size());
        var taken = List.copyOf(done);
        done.clear();
        return taken;
    }

    /// Returns how many chunks were read whose receipts have not been taken yet.
    int chunks() {
        return receipts.size();
    }

    boolean isReading() {
        return reading;
    }

    boolean isIdle() {
        return !reading && receipts.isEmpty();
    }

    /// Stops the reader, which begins no more reads.
    void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    /// Discards what was read, so that reading begins again at the first batch that is not confirmed.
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
