package dev.usher.gateway.data.delivery.spool;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The thread of a spool, which runs tasks in their order, and the threads of its syncs. *Thread-safe.*
interface SpoolThreads {
    void execute(Runnable task);

    void after(Duration delay, Runnable task);

    void every(Duration period, Runnable task);

    /// As [#execute], for a caller that blocks on the result.
    CompletableFuture<Void> submit(Runnable task);

    /// Runs `sync` beside the spool's thread, and returns an action that waits for its end.
    Runnable startSync(Runnable sync);

    /// Discards delayed tasks, and all that come later.
    void shutdown();

    boolean isShutdown();
}
