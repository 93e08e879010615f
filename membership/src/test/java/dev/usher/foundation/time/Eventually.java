package dev.usher.foundation.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits until a condition holds, within a time limit; for what other threads and processes do.
public final class Eventually {

    private Eventually() {}

    /// Returns how long it took; throws an AssertionError with `description` after `limit`.
    public static Duration holds(String description, Duration limit, BooleanSupplier condition) {
        var start = Ticker.system().nanos();
        while (!condition.getAsBoolean()) {
            var elapsed = Ticker.system().nanos() - start;
            if (elapsed > limit.toNanos()) {
                throw new AssertionError("not within " + limit + ": " + description);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return Duration.ofNanos(Ticker.system().nanos() - start);
    }
}
