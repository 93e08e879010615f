package dev.usher.gateway.data.delivery.simulation;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// The clock and the events of one schedule. The nanoseconds start next to overflow.
final class SimulatedTime implements Ticker {
    private static final long ORIGIN = Long.MAX_VALUE - 2_000_000_000L;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    LongSupplier wallClockError = () -> 0;
    private long elapsed;
    private long number;

    private record Event(long at, long number, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
        }
    }

    @Override
    public long nanos() {
        return ORIGIN + elapsed;
    }

    @Override
    public long epochMillis() {
        return 1_800_000_000_000L + millis() + wallClockError.getAsLong();
    }

    long millis() {
        return elapsed / 1_000_000;
    }

    void after(long millis, Runnable task) {
        events.add(new Event(elapsed + millis * 1_000_000, number++, task));
    }

    void pass(long millis) {
        var over = new AtomicBoolean();
        after(millis, () -> over.set(true));
        while (!over.get()) {
            step();
        }
    }

    /// Runs the next event.
    void step() {
        var next = events.remove();
        elapsed = next.at;
        next.task.run();
    }

    /// The timers of one process, which end with it.
    final class OfProcess implements Timers {
        boolean running = true;

        @Override
        public Timers.ScheduledTask after(Duration delay, Runnable task) {
            return new Timer(delay.toNanos(), false, task).schedule();
        }

        @Override
        public Timers.ScheduledTask every(Duration period, Runnable task) {
            return new Timer(period.toNanos(), true, task).schedule();
        }

        private final class Timer implements Timers.ScheduledTask, Runnable {
            private final long nanos;
            private final boolean repeats;
            private final Runnable task;
            private boolean cancelled;

            Timer(long nanos, boolean repeats, Runnable task) {
                this.nanos = nanos;
                this.repeats = repeats;
                this.task = task;
            }

            Timer schedule() {
                events.add(new Event(elapsed + nanos, number++, this));
                return this;
            }

            @Override
            public void run() {
                if (running && !cancelled) {
                    task.run();
                    if (repeats) {
                        schedule();
                    }
                }
            }

            @Override
            public void cancel() {
                cancelled = true;
            }
        }
    }
}
