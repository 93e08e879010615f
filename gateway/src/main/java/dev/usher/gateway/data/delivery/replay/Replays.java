package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Runs a [Replay] for each queue of a spool that has messages, unless another event loop does. When the listener
/// or the gateway ends, it finishes what was read, and leaves the rest to their successor. *Confined to one event
/// loop.*
public final class Replays {
    private final Spool spool;
    private final Environment environment;
    private final Map<SpoolQueue, Replay> running = new LinkedHashMap<>();
    private boolean finishing;

    /// What replays need of the gateway. Its `execute` runs tasks on their event loop.
    public interface Environment extends Executor {
        Replay newReplay(SpoolQueue queue, Executor eventLoop);

        void onInternalError(Throwable error);

        /// Returns why no Director takes the messages of `origin` in `queue`; null if they simply wait for the
        /// queue's own cluster.
        default @Nullable BlockedReplay explain(SpoolQueue queue, SpoolOrigin origin) {
            return null;
        }
    }

    public Replays(Spool spool, Environment environment) {
        this.spool = spool;
        this.environment = environment;
    }

    public void runPeriodicTasks() {
        for (var queue : spool.queues()) {
            if (!finishing && tryBegin(queue)) {
                var replay = environment.newReplay(queue, task -> environment.execute(() -> guard(queue, task)));
                replay.reader.onRead(replay::step);
                running.put(queue, replay);
            }
        }
        check();
    }

    private boolean tryBegin(SpoolQueue queue) {
        if (queue.undeliveredMessages() == 0 || queue.replaySuspended || !queue.replayPermit.tryAcquire()) {
            return false;
        }
        boolean due = !queue.id.isAside() || spool.aside.tryBeginReplay(queue);
        if (!due) {
            queue.replayPermit.release();
        }
        return due;
    }

    /// Advances each running replay, and ends those that are finished, stuck or suspended. Each periodic run calls
    /// it; call it also when routes may have changed.
    public void check() {
        for (var replay : List.copyOf(running.values())) {
            guard(replay.reader.queue, () -> check(replay, replay.reader.queue));
        }
    }

    private void check(Replay replay, SpoolQueue queue) {
        if (queue.replaySuspended) {
            replay.suspend();
        }
        boolean stopped = replay.reader.isStopped();
        if (replay.isSuspensionDue()) {
            end(queue);
        } else if (replay.isIdle() && (stopped || queue.undeliveredMessages() == 0)) {
            spool.aside.endReplay(queue, !finishing && !spool.aside.needsRoom());
            end(queue);
        } else if (finishing && replay.isStuck()) {
            end(queue);
        } else if (queue.id.isAside()) {
            checkAsideReplay(replay, queue);
        } else {
            replay.check();
            var origin = replay.blockedOrigin();
            queue.blocked = origin == null ? null : environment.explain(queue, origin);
        }
    }

    /// Advances the aside replay. If waiting messages need room that the aside replay does not
    /// free, it ends the aside replay, and drops the queue's oldest segment if that is the one to give way.
    private void checkAsideReplay(Replay replay, SpoolQueue queue) {
        if (spool.aside.givesWay(queue) && replay.freesNoRoom()) {
            replay.close();
            queue.evictOldest(() -> spool.aside.givesWay(queue));
            end(queue);
        } else if (spool.aside.needsRoom() && replay.freesNoRoom()) {
            end(queue);
        } else {
            // An aside replay leaves what is set aside meanwhile to the next one, and makes way for that of older
            // messages.
            if (replay.reader.hasReachedEnd()
                    || (spool.aside.isLastTry(queue) || spool.aside.needsRoom()) && !spool.aside.givesWay(queue)) {
                replay.reader.stop();
            }
            replay.check();
        }
    }

    /// Runs `task`, and ends the replay of `queue` if the task throws. The next periodic run then begins again at
    /// the first unconfirmed batch.
    private void guard(SpoolQueue queue, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | OutOfMemoryError error) {
            environment.onInternalError(error);
            end(queue);
        }
    }

    private void end(SpoolQueue queue) {
        var ended = running.remove(queue);
        if (ended != null) {
            ended.close();
            queue.blocked = null;
            spool.aside.endReplay(queue, false);
            queue.replayPermit.release();
        }
    }

    /// Makes all running replays stop using `director` at once.
    public void cut(DirectorRuntimeState director, RejectionCause cause) {
        running.values().forEach(replay -> replay.cut(director, cause));
    }

    /// Makes all replays stop reading from the spool, and begins no new ones. What was read already is still sent.
    public void finish() {
        finishing = true;
        running.values().forEach(Replay::finish);
    }

    public void close() {
        finishing = true;
        List.copyOf(running.keySet()).forEach(this::end);
    }

    /// Returns how many replays a shutdown has to wait for; 0 until [#finish] is called.
    public int inFlight() {
        return finishing ? running.size() : 0;
    }

    public boolean hasEnded() {
        return finishing && running.isEmpty();
    }
}
