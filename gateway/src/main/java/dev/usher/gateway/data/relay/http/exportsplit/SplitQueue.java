package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Schedules the work of splitting the OTLP exports of one event loop, and holds their memory allowance. Of all
/// exports that need several steps, only one step runs in each round of the event loop, so that other requests
/// wait for at most that step. Only memory limits the number of exports. *Confined to one event loop.*
public final class SplitQueue {
    private static final int FIRST_STEPS_MAX = 4;

    final RefusedExports refused;
    private final MemoryAllowance memory;
    private final ClusterExportBytes clusters;
    private final EventLoop eventLoop;
    private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
    private int firstSteps;

    public SplitQueue(
            EventLoop eventLoop, MemoryAllowance memory, ClusterExportBytes clusters, RefusedExports refused) {
        this.eventLoop = eventLoop;
        this.memory = memory;
        this.clusters = clusters;
        this.refused = refused;
    }

    /// Returns the account of a new export.
    ///
    /// @param cluster the export's cluster; null if the gateway has no other
    ExportAccount newAccount(@Nullable ClusterName cluster) {
        return new ExportAccount(memory, clusters, cluster);
    }

    /// Runs `task` after the current event, whose handlers do not expect an exchange to begin or end.
    void afterEvent(Runnable task) {
        eventLoop.execute(task);
    }

    void after(Duration pause, Runnable task) {
        var _ = eventLoop.schedule(task, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Runs the first step of a split after the current event, without waiting for a turn, since most exports
    /// need no other step. If `FIRST_STEPS_MAX` first steps are pending already, the step waits for a turn.
    void firstStep(Runnable step) {
        if (firstSteps == FIRST_STEPS_MAX) {
            inTurn(step);
            return;
        }
        firstSteps++;
        eventLoop.execute(() -> {
            firstSteps--;
            step.run();
        });
    }

    void inTurn(Runnable step) {
        steps.add(step);
        if (steps.size() == 1) {
            scheduleNext();
        }
    }

    private void runNext() {
        try {
            steps.getFirst().run();
        } finally {
            steps.removeFirst();
            if (!steps.isEmpty()) {
                scheduleNext();
            }
        }
    }

    /// Schedules the next waiting step for a later round of the event loop. Netty looks for scheduled tasks
    /// only before it runs the plain ones, so the sockets are served in between.
    private void scheduleNext() {
        eventLoop.execute(() -> {
            var _ = eventLoop.schedule(this::runNext, 0, TimeUnit.NANOSECONDS);
        });
    }
}
