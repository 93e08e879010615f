package dev.usher.foundation.time;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/// Clock and timers that a test advances. The nanoseconds start next to overflow. *Confined to one thread.*
public final class FakeTicker implements Ticker, Timers {

    private static final long ORIGIN = Long.MAX_VALUE - Duration.ofMillis(1).toNanos();

    private final PriorityQueue<ScheduledRun> timers =
            new PriorityQueue<>(Comparator.comparingLong(ScheduledRun::at).thenComparingLong(ScheduledRun::number));
    private long elapsed;
    private long nextNumber;
    private long steppedMillis;

    @Override
    public long nanos() {
        return ORIGIN + elapsed;
    }

    @Override
    public long epochMillis() {
        return 1_800_000_000_000L + Duration.ofNanos(elapsed).toMillis() + steppedMillis;
    }

    /// Changes only the time of day, in either direction.
    public void stepWallClock(Duration step) {
        steppedMillis += step.toMillis();
    }

    /// Advances the clock; tasks that come due run in order, each at its own time.
    public void advance(Duration duration) {
        var until = elapsed + duration.toNanos();
        while (!timers.isEmpty() && timers.element().at() <= until) {
            var run = timers.remove();
            elapsed = run.at();
            run.task().run();
        }
        elapsed = until;
    }

    /// The number of scheduled tasks.
    public int pending() {
        return timers.size();
    }

    @Override
    public ScheduledTask after(Duration delay, Runnable task) {
        var run = new ScheduledRun(elapsed + delay.toNanos(), nextNumber++, task);
        timers.add(run);
        return () -> timers.remove(run);
    }

    @Override
    public ScheduledTask every(Duration period, Runnable task) {
        var periodic = new PeriodicTask(period, task);
        periodic.scheduleNext();
        return periodic;
    }

    private record ScheduledRun(long at, long number, Runnable task) {}

    private final class PeriodicTask implements ScheduledTask {
        private final Duration period;
        private final Runnable task;
        private ScheduledTask timer = () -> {};
        private boolean cancelled;

        PeriodicTask(Duration period, Runnable task) {
            this.period = period;
            this.task = task;
        }

        void scheduleNext() {
            timer = after(period, () -> {
                task.run();
                if (!cancelled) {
                    scheduleNext();
                }
            });
        }

        @Override
        public void cancel() {
            cancelled = true;
            timer.cancel();
        }
    }
}
