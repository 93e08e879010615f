package dev.usher.gateway.data.director.health;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.foundation.time.Timers.ScheduledTask;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs tasks up to 100 ms early, so that repeated ones meet at the multiples of `step`: a health check that follows
/// another costs far less than one that wakes the process. No task runs later, and short delays stay exact.
/// *Thread-safe.*
record BatchingTimers(Timers timers, Ticker ticker, Supplier<Duration> step) implements Timers {

    static final Duration EARLY_MAX = Duration.ofMillis(100);
    private static final long DELAY_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(250);

    @Override
    public ScheduledTask after(Duration delay, Runnable task) {
        long nanos = delay.toNanos();
        long earlyNanos = nanos < DELAY_NANOS_MIN
                ? 0
                : Math.min(
                        EARLY_MAX.toNanos(),
                        Math.floorMod(ticker.nanos() + nanos, step.get().toNanos()));
        return timers.after(delay.minusNanos(earlyNanos), task);
    }

    @Override
    public ScheduledTask every(Duration period, Runnable task) {
        return timers.every(period, task);
    }
}
