package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolChunk;
import dev.usher.gateway.data.spool.SpoolOrigin;
import dev.usher.gateway.data.spool.SpoolQueue;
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

    /// Runs tasks of the replay; if one fails, the replay begins again.
    public final Executor eventLoop;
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
    private boolean stopped;
    private int rewinds;

    /// @param routes returns null while an origin has no route
    public SpoolReader(SpoolQueue queue, Executor eventLoop, Function<SpoolOrigin, @Nullable DirectorSelector> routes) {
        this.queue = queue;
        this.eventLoop = eventLoop;
        this.routes = routes;
    }

    /// Sets what runs when a read has ended.
    public void onRead(Runnable action) {
        onRead = action;
    }

    /// Null while `origin` has no route.
    public @Nullable DirectorSelector route(SpoolOrigin origin) {
        return routes.apply(origin);
    }

    /// Whether its batches have no Director now.
    public boolean isBlocked() {
        var origin = batches.isEmpty() ? head : batches.getFirst().origin();
        var directors = origin == null ? null : route(origin);
        return origin != null && (directors == null || directors.selectable().isEmpty());
    }

    /// Null if none is in memory.
    public @Nullable SpoolBatch peek() {
        return batches.peekFirst();
    }

    public void remove() {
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
        if (reading || exhausted || stopped || chunkEnds.size() >= chunksMax || isBlocked()) {
            return reading;
        }
        reading = true;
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
        exhausted = chunk == null;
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

    /// Allows a read after one that found nothing, if the queue has messages.
    public void wake() {
        exhausted = queue.undeliveredMessages() == 0;
    }

    /// Those of the chunks whose batches have all been removed.
    public List<SpoolChunk.Receipt> takeReceipts() {
        var done = receipts.subList(0, receipts.size() - chunkEnds.size());
        var taken = List.copyOf(done);
        done.clear();
        return taken;
    }

    /// How many chunks were read since their receipts were taken.
    public int chunks() {
        return receipts.size();
    }

    public boolean isReading() {
        return reading;
    }

    public boolean isIdle() {
        return !reading && receipts.isEmpty();
    }

    /// Begins no more reads.
    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    /// Begins again at the first batch that is not confirmed.
    public void rewind() {
        rewinds++;
        reading = false;
        head = null;
        batches.clear();
        chunkEnds.clear();
        receipts.clear();
        queue.rewind();
    }
}
