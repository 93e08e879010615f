package dev.usher.gateway.control.authentication;

import dev.usher.gateway.core.model.PasswordHash;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Verifies passwords on two threads of its own; not on more, as each verification takes much memory.
/// *Thread-safe.*
final class PasswordVerifier implements AutoCloseable {

    static final int THREADS = 2;
    static final int QUEUE_MAX = 16;

    private static final long IDLE_SECONDS = 10;

    private final Argon2Memory memory = new Argon2Memory();
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE_MAX),
            Thread.ofPlatform().daemon().name("passwords-", 0).factory());

    PasswordVerifier() {
        executor.allowCoreThreadTimeOut(true);
    }

    /// @throws RejectedExecutionException if too many passwords are waiting
    CompletableFuture<Boolean> verify(String password, PasswordHash hash) {
        return CompletableFuture.supplyAsync(() -> Argon2.matches(password, hash, memory), executor);
    }

    /// Verifications that are still waiting never complete.
    @Override
    public void close() {
        executor.shutdownNow();
    }
}
