package dev.usher.foundation.time;

/// Time source: a monotonic clock in nanoseconds, and the wall clock.
///
/// Only differences of nanoseconds have a meaning: compare with `now - start >= 0`, as the values may
/// overflow. *Thread-safe.*
public interface Ticker {

    /// Monotonic nanoseconds from an arbitrary origin.
    long nanos();

    /// Milliseconds since the epoch by the wall clock, which may jump either way.
    long epochMillis();

    /// The clocks of this machine.
    static Ticker system() {
        return new Ticker() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public long epochMillis() {
                return System.currentTimeMillis();
            }
        };
    }
}
