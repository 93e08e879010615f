package dev.usher.gateway.data.loop;

import java.time.Duration;

/// Decides when an isolated gateway, which reaches no Director although another gateway does, asks its senders
/// to reconnect.
///
/// A sender comes back if its load balancer has not noticed yet, or if it knows no other gateway. So senders
/// are asked again, each time after twice as long. *Thread-safe:* updates are synchronized, and readers use
/// volatile fields.
public final class IsolationSchedule {
    /// The least time, in nanoseconds, before an isolated gateway asks its senders to reconnect. It is needed
    /// because `ready_delay` may be 0 where something else delays a stop.
    private static final long DELAY_NANOS_MIN = Duration.ofSeconds(5).toNanos();

    private volatile boolean isolated;
    private volatile boolean closesAfterResponses;
    private long sinceNanos;
    private long waitNanos;

    /// Records whether the gateway is isolated, and returns whether all senders are to be asked now to
    /// reconnect.
    ///
    /// @param delay how long load balancers need to notice that a gateway is not ready
    public synchronized boolean update(boolean nowIsolated, Duration delay, long nowNanos) {
        if (nowIsolated != isolated) {
            isolated = nowIsolated;
            closesAfterResponses = false;
            sinceNanos = nowNanos;
            waitNanos = Math.max(DELAY_NANOS_MIN, delay.toNanos());
        }
        if (!isolated || nowNanos - sinceNanos < waitNanos) {
            return false;
        }
        if (!closesAfterResponses) {
            // Busy HTTP/1.1 clients leave first, with a response: a close could meet their next request.
            closesAfterResponses = true;
            return false;
        }
        waitNanos = 2 * (nowNanos - sinceNanos);
        return true;
    }

    public boolean isIsolated() {
        return isolated;
    }

    public boolean closesAfterResponses() {
        return closesAfterResponses;
    }
}
