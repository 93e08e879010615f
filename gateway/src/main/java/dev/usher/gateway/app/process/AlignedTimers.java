package dev.usher.gateway.app.process;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.foundation.time.Timers.ScheduledTask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs periodic tasks at multiples of their period, or of a second, so that one wake-up serves many of them. The pause
/// before a run is rounded to the nearest such moment; short periods stay exact. *Thread-safe.*
public record AlignedTimers(Timers timers, Ticker ticker) implements Timers {

    private static final Duration PERIOD_MIN = Duration.ofMillis(200);
    private static final long STEP_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    @Override
    public ScheduledTask after(Duration delay, Runnable task) {
        return timers.after(delay, task);
    }

    @Override
    public ScheduledTask every(Duration period, Runnable task) {
        if (period.compareTo(PERIOD_MIN) < 0) {
            return timers.every(period, task);
        }
        var cancelled = new AtomicBoolean();
        schedule(period.toNanos(), task, cancelled);
        return () -> cancelled.set(true);
    }

    private void schedule(long periodNanos, Runnable task, AtomicBoolean cancelled) {
        long stepNanos = Math.min(periodNanos, STEP_NANOS_MAX);
        long longestNanos = periodNanos + stepNanos / 2;
        timers.after(Duration.ofNanos(longestNanos - Math.floorMod(ticker.nanos() + longestNanos, stepNanos)), () -> {
            if (!cancelled.get()) {
                Timers.runAndLogExceptions(task);
                schedule(periodNanos, task, cancelled);
            }
        });
    }
}
