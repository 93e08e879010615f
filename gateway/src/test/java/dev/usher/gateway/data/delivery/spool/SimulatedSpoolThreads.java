package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Runs the tasks of a spool in their order on timers, and each a little late. *Confined to one thread.*
final class SimulatedSpoolThreads implements SpoolThreads {
    private static final int TASK_DELAY_MILLIS_MAX = 3;
    private static final int SYNC_DELAY_MILLIS_MAX = 300;

    private final Timers timers;
    private final RandomGenerator random;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean shutdown;

    SimulatedSpoolThreads(Timers timers, RandomGenerator random) {
        this.timers = timers;
        this.random = random;
    }

    @Override
    public void execute(Runnable task) {
        if (!shutdown) {
            tasks.add(task);
            timers.after(upTo(TASK_DELAY_MILLIS_MAX), () -> runFirst(tasks));
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        if (!shutdown) {
            timers.after(delay.plus(upTo(TASK_DELAY_MILLIS_MAX)), () -> runAfterQueued(task));
        }
    }

    @Override
    public void every(Duration period, Runnable task) {
        after(period, () -> {
            task.run();
            every(period, task);
        });
    }

    @Override
    public CompletableFuture<Void> submit(Runnable task) {
        runAfterQueued(task);
        return CompletableFuture.allOf();
    }

    @Override
    public Runnable startSync(Runnable sync) {
        var waiting = new ArrayDeque<>(List.of(sync));
        Runnable runOnce = () -> runFirst(waiting);
        timers.after(upTo(SYNC_DELAY_MILLIS_MAX), runOnce);
        return runOnce;
    }

    @Override
    public void shutdown() {
        shutdown = true;
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    private void runAfterQueued(Runnable task) {
        tasks.add(task);
        for (int left = tasks.size(); left > 0; left--) {
            runFirst(tasks);
        }
    }

    private void runFirst(ArrayDeque<Runnable> queue) {
        if (!shutdown && !queue.isEmpty()) {
            queue.remove().run();
        }
    }

    private Duration upTo(int millis) {
        return Duration.ofMillis(random.nextInt(millis + 1));
    }
}
