package dev.usher.gateway.data.director.health;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.foundation.time.Timers.ScheduledTask;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Runs the tasks that are due within the same 100 ms together, at the start of that time, as waking threads costs
/// about as much as a health check. No task runs later for it, and short delays stay exact. *Thread-safe.*
record BatchingTimers(Timers timers, Ticker ticker) implements Timers {

    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long DELAY_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(250);

    @Override
    public ScheduledTask after(Duration delay, Runnable task) {
        long nanos = delay.toNanos();
        long earlyNanos = nanos < DELAY_NANOS_MIN ? 0 : Math.floorMod(ticker.nanos() + nanos, BATCH_NANOS);
        return timers.after(delay.minusNanos(earlyNanos), task);
    }

    @Override
    public ScheduledTask every(Duration period, Runnable task) {
        return timers.every(period, task);
    }
}
