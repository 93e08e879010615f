package dev.usher.gateway.app;

import dev.usher.foundation.time.Eventually;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Repeats an action on a thread of its own until [#stop], or until it throws.
final class RepeatedAction implements AutoCloseable {
    private final AtomicInteger done = new AtomicInteger();
    private final CompletableFuture<Integer> result = new CompletableFuture<>();
    private volatile boolean stopped;

    interface Step {
        void run(int number) throws Exception;
    }

    RepeatedAction(Step step) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!stopped) {
                    step.run(done.get());
                    done.incrementAndGet();
                }
                result.complete(done.get());
            } catch (Exception | AssertionError failure) {
                result.completeExceptionally(failure);
            }
        });
    }

    /// Waits until it has run `count` more times.
    void awaitMore(int count) {
        int target = done.get() + count;
        Eventually.holds(count + " more runs", EdgeGateway.LIMIT, () -> done.get() >= target || result.isDone());
    }

    /// Returns how often it ran; throws if it failed.
    int stop() {
        stopped = true;
        return result.orTimeout(EdgeGateway.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
