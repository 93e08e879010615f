package dev.usher.gateway.data.delivery.replay;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.Backlog;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolChunk;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads one queue of a spool in rounds, and feeds the messages to backlogs that send them. Once Directors have read a
/// round, new messages can no longer overtake it. Once no backlog may have to send it again, the spool deletes it. A
/// subclass sets the size and the pace of the rounds. *Confined to one event loop.*
public abstract class Replay {

    /// How long the last try of messages that were set aside may free no room, while waiting messages need that
    /// room.
    private static final long LAST_TRY_NANOS = Duration.ofSeconds(5).toNanos();
    protected final SpoolReader reader;
    protected final Ticker ticker;

    /// The overflow of this replay's backlogs. Their messages are on disk already, so they lose nothing by waiting,
    /// and are simply forgotten when a backlog ends.
    protected final Overflow overflow = new Overflow() {
        @Override
        public boolean isDurable() {
            return true;
        }

        @Override
        public boolean isBehind(Backlog backlog) {
            return state == State.FAILED;
        }

        @Override
        public boolean mayUse(Backlog backlog, EndpointHealth endpoint) {
            return backlog.receipt().isGivenBy(endpoint);
        }

        @Override
        public void release(Backlog backlog) {
            backlog.forget();
        }
    };

    /// The rounds that were given to backlogs and may have to be sent again, the oldest first. Subclasses limit
    /// their number.
    private final ArrayDeque<Round> sent = new ArrayDeque<>();

    /// The latest of the sent rounds, which Directors may not have read yet, so that new messages could still
    /// overtake them.
    private final ArrayDeque<Round> unread = new ArrayDeque<>();

    /// The rounds that need not be sent again. They wait for their deletion until the copies of their moved
    /// messages are synced.
    private final ArrayDeque<Settled> settled = new ArrayDeque<>();

    private final List<Runnable> drops = new ArrayList<>();
    private long offeredBytes;
    private long deletedBytes;

    /// The last time at which the replay deleted messages, or at which nobody needed room in the spool.
    private long deletedNanos;

    private @Nullable Long suspendedNanos;
    private State state = State.GATHERING;

    private enum State {
        GATHERING,
        SENDING,
        /// The replay is beginning again: the reader is rewound, and the backlogs send nothing until the
        /// next step has emptied them.
        FAILED
    }

    private record Settled(Round round, long lastMove) {}

    private record Round(long endNanos, List<SpoolChunk.Receipt> chunks, List<Runnable> drops, long endBytes) {}

    protected Replay(SpoolReader reader, Ticker ticker) {
        this.reader = reader;
        this.ticker = ticker;
        this.deletedNanos = ticker.nanos();
    }

    /// Checks the timeouts and the Directors of the replay's backlogs.
    protected abstract void runPeriodicTasks();

    /// Called before batches are offered; returns whether to offer any.
    protected abstract boolean prepare();

    /// Gives `batch` to a backlog. Returns false if the backlogs cannot take all of it now; the batch is then
    /// offered again.
    protected abstract boolean offer(SpoolBatch batch, DirectorSelector directors);

    /// Asks the reader for more batches, and returns whether the batches that were offered should be sent now.
    protected abstract boolean readOn();

    /// Has the backlogs send the batches that were offered, and returns whether the round is complete.
    protected abstract boolean send();

    /// Returns the earlier of `nanos` and the time at which the replay took the oldest message that it may have to
    /// send again.
    protected abstract long earliestUnsettled(long nanos);

    /// Returns the earlier of `nanos` and the time at which the replay took the oldest message that new messages
    /// must not overtake.
    protected long earliestUnread(long nanos) {
        return nanos;
    }

    /// Returns the serial number of the replay's last move of messages to another queue; 0 if there was none.
    long lastMove() {
        return 0;
    }

    /// Stops reading from the spool, because the listener ends. What was read already is still sent.
    void finish() {
        reader.stop();
    }

    /// Stops reading as [#finish] does, and starts the grace period after which [#isSuspensionDue] ends the replay.
    final void suspend() {
        if (suspendedNanos == null) {
            suspendedNanos = ticker.nanos();
            finish();
        }
    }

    /// Whether the replay is suspended and should end now, because it is idle or stuck, or its grace period is
    /// over.
    final boolean isSuspensionDue() {
        return suspendedNanos != null
                && (isIdle() || isStuck() || ticker.nanos() - suspendedNanos >= SpoolQueue.SUSPENSION_GRACE.toNanos());
    }

    /// Ends all backlogs.
    protected abstract void clear();

    /// Makes all backlogs stop using `director` at once.
    protected abstract void cut(DirectorRuntimeState director, RejectionCause cause);

    /// Runs the periodic tasks, deletes settled rounds, and reads and sends further batches. It is called ten times
    /// a second, and when routes may have changed.
    final void check() {
        if (!reader.spool.aside.needsRoom()) {
            deletedNanos = ticker.nanos();
        }
        runPeriodicTasks();
        deleteSettled();
        reader.wake();
        step();
    }

    protected void step() {
        if (state == State.FAILED) {
            clear();
            state = State.GATHERING;
        }
        if (state == State.SENDING && !endRound() || !prepare()) {
            return;
        }
        for (var batch = reader.peek(); batch != null; batch = reader.peek()) {
            var directors = reader.route(batch.origin());
            if (directors == null || !offer(batch, directors) || state == State.FAILED) {
                break;
            }
            reader.remove();
            offeredBytes += batch.payload().limit();
        }
        if (state == State.GATHERING && readOn()) {
            state = State.SENDING;
            endRound();
        }
    }

    private boolean endRound() {
        if (!send() || state == State.FAILED) {
            return false;
        }
        state = State.GATHERING;
        var chunks = reader.takeReceipts();
        if (!chunks.isEmpty()) {

            sent.add(new Round(ticker.nanos(), chunks, List.copyOf(drops), offeredBytes));
            unread.add(sent.getLast());
            drops.clear();
            deleteSettled();
            reader.wake();
        }
        return true;
    }

    final void deleteSettled() {
        long unreadNanos = earliestUnread(ticker.nanos() + 1);
        while (!unread.isEmpty() && unread.getFirst().endNanos - unreadNanos < 0) {
            reader.queue.markDelivered(unread.removeFirst().chunks);
        }
        long earliestNanos = earliestUnsettled(ticker.nanos() + 1);
        var chunks = new ArrayList<SpoolChunk.Receipt>();
        while (!sent.isEmpty() && sent.getFirst().endNanos - earliestNanos < 0) {
            settled.add(new Settled(sent.removeFirst(), lastMove()));
        }
        while (!settled.isEmpty() && reader.spool.sideQueues.isSynced(settled.getFirst().lastMove)) {
            var round = settled.removeFirst().round;
            chunks.addAll(round.chunks);
            deletedBytes = round.endBytes;
            round.drops.forEach(Runnable::run);
        }
        if (!chunks.isEmpty()) {
            reader.queue.confirm(chunks);
            deletedNanos = ticker.nanos();
        }
    }

    /// Defers the report of a message that can never be sent until the spool deletes its round.
    ///
    /// @param report counts the message as dropped
    protected final void dropLater(Runnable report) {
        drops.add(report);
    }

    /// Returns the bytes that were given to backlogs and are not deleted yet. They would be replayed again if the
    /// process ended now.
    final long undeletedBytes() {
        return offeredBytes - deletedBytes;
    }

    protected final int sentRounds() {
        return sent.size() + settled.size();
    }

    /// Makes the replay begin again at the first batch that is not deleted. A backlog may be the caller, since the
    /// backlogs are only emptied in the next step.
    protected final void rewind() {
        state = State.FAILED;
        sent.clear();
        settled.clear();
        unread.clear();
        deletedBytes = offeredBytes;
        drops.clear();
        reader.rewind();
    }

    /// Whether the spool has deleted all that the replay has read.
    protected boolean isIdle() {
        return sentRounds() == 0 && reader.isIdle();
    }

    /// Whether a listener that ends gains nothing by waiting for this replay.
    protected boolean isStuck() {
        return reader.isBlocked();
    }

    /// Returns the origin of messages that have no route or no Director, and so hold up this replay; null if there
    /// are none.
    @Nullable
    SpoolOrigin blockedOrigin() {
        return reader.blockedOrigin();
    }

    final boolean freesNoRoom() {
        return reader.isBlocked() || ticker.nanos() - deletedNanos >= LAST_TRY_NANOS;
    }

    /// Ends the replay and releases all that it holds. Messages that are not deleted stay in the spool.
    final void close() {
        reader.stop();
        if (!isIdle()) {
            rewind();
        }
        clear();
    }
}
