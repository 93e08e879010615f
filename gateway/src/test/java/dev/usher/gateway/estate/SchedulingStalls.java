package dev.usher.gateway.estate;

import dev.usher.foundation.time.Ticker;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Measures how long the machine delays runnable threads, so that tests can subtract this from the delays
/// that they measure. *Thread-safe.*
public final class SchedulingStalls implements AutoCloseable {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RECORDED_MILLIS_MIN = 10;

    private final Queue<Stall> stalls = new ConcurrentLinkedQueue<>();
    private final Ticker ticker = Ticker.system();
    private final Thread thread;

    private record Stall(long endMillis, long millis) {}

    public SchedulingStalls() {
        thread = Thread.ofPlatform().daemon().name("stall-recorder").start(this::run);
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            long before = ticker.nanos();
            LockSupport.parkNanos(INTERVAL_NANOS);
            long delay = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - before - INTERVAL_NANOS);
            if (delay >= RECORDED_MILLIS_MIN) {
                stalls.add(new Stall(ticker.epochMillis(), delay));
            }
        }
    }

    /// The longest stall that overlaps this period, in milliseconds.
    public long longestMillis(long fromMillis, long toMillis) {
        return stalls.stream()
                .filter(stall -> stall.endMillis >= fromMillis && stall.endMillis - stall.millis <= toMillis)
                .mapToLong(Stall::millis)
                .max()
                .orElse(0);
    }

    /// The sum of all stalls in this period, in milliseconds: how much they may delay a chain of steps.
    public long totalMillis(long fromMillis, long toMillis) {
        return stalls.stream()
                .filter(stall -> stall.endMillis >= fromMillis && stall.endMillis - stall.millis <= toMillis)
                .mapToLong(Stall::millis)
                .sum();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
