package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/// Runs a spool on daemon threads. *Thread-safe.*
final class PlatformSpoolThreads implements SpoolThreads {
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("spool").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final Timers timers = Timers.on(executor);

    PlatformSpoolThreads() {
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
        timers.after(delay, task);
    }

    @Override
    public void every(Duration period, Runnable task) {
        timers.every(period, task);
    }

    @Override
    public CompletableFuture<Void> submit(Runnable task) {
        return CompletableFuture.runAsync(task, executor);
    }

    @Override
    public Runnable startSync(Runnable sync) {
        var ended = new CompletableFuture<Boolean>();
        Thread.ofPlatform().daemon().name("spool-sync").start(() -> {
            try {
                sync.run();
            } finally {
                ended.complete(true);
            }
        });
        return ended::join;
    }

    @Override
    public void shutdown() {
        executor.shutdown();
    }

    @Override
    public boolean isShutdown() {
        return executor.isShutdown();
    }
}
