package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/// Runs a [Replay] for each queue of a spool that has messages, unless another event loop does. When the listener
/// or the gateway ends, it finishes what was read, and leaves the rest to their successor. *Confined to one event
/// loop.*
public final class Replays {
    private final Spool spool;
    private final Environment environment;
    private final Map<SpoolQueue, Replay> running = new LinkedHashMap<>();
    private boolean finishing;

    /// What replays need of the gateway. As an executor it is their event loop.
    public interface Environment extends Executor {
        Replay newReplay(SpoolQueue queue, Executor eventLoop);

        void onInternalError(Throwable error);
    }

    public Replays(Spool spool, Environment environment) {
        this.spool = spool;
        this.environment = environment;
    }

    public void runPeriodicTasks() {
        for (var queue : spool.queues()) {
            if (!finishing && queue.undeliveredMessages() > 0 && queue.replayPermit.tryAcquire()) {
                var replay = environment.newReplay(queue, task -> environment.execute(() -> guard(queue, task)));
                replay.reader.onRead(replay::step);
                running.put(queue, replay);
            }
        }
        check();
    }

    /// To be called when routes may have changed.
    public void check() {
        for (var replay : List.copyOf(running.values())) {
            var queue = replay.reader.queue;
            guard(queue, () -> {
                if (finishing
                        ? replay.isIdle() || replay.isStuck()
                        : replay.isIdle() && queue.undeliveredMessages() == 0) {
                    end(queue);
                } else {
                    replay.check();
                }
            });
        }
    }

    /// After an error the next periodic run begins at the last confirmed batch.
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
            queue.replayPermit.release();
        }
    }

    /// Leaves `director` at once.
    public void cut(DirectorRuntimeState director, RejectionCause cause) {
        running.values().forEach(replay -> replay.cut(director, cause));
    }

    /// Reads no more.
    public void finish() {
        finishing = true;
        running.values().forEach(replay -> replay.reader.stop());
    }

    public void close() {
        finishing = true;
        List.copyOf(running.keySet()).forEach(this::end);
    }

    /// How many replays a shutdown has to wait for.
    public int inFlight() {
        return finishing ? running.size() : 0;
    }

    public boolean hasEnded() {
        return finishing && running.isEmpty();
    }
}
