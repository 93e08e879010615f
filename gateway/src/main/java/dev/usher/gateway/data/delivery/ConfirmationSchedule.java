package dev.usher.gateway.data.delivery;

import java.time.Duration;

/// The times at which one [SyslogBacklog] asks for confirmations.
///
/// They are one interval apart whatever happens to its connections, so Devices that connect, burst or fail over
/// together do not confirm together. *Immutable.*
final class ConfirmationSchedule {
    /// Any number of its consecutive multiples is spread evenly, modulo 1.
    private static final double GOLDEN_RATIO = 0.6180339887498949;

    /// The first confirmation is brought forward by at most this part of the interval.
    private static final double ADVANCE_MAX = 0.95;

    private final long intervalNanos;
    private final long originNanos;

    /// @param number counts the schedules of an event loop
    ConfirmationSchedule(Duration interval, long number, long nowNanos) {
        this.intervalNanos = interval.toNanos();
        this.originNanos = nowNanos - (long) (((number * GOLDEN_RATIO) % 1) * ADVANCE_MAX * intervalNanos);
    }

    /// Whether one of the times has come within the last `ageNanos`.
    boolean isDue(long ageNanos, long nowNanos) {
        return Math.floorMod(nowNanos - originNanos, intervalNanos) < ageNanos;
    }
}
