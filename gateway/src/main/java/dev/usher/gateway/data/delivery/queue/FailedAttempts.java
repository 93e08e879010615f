package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// The connections of a [SyslogBacklog] that have failed in a row, and how careful the next one is.
/// *Confined to one event loop.*
public final class FailedAttempts {
    private static final int IMMEDIATE_ATTEMPTS = 3;
    private static final long BACKOFF_NANOS = Duration.ofMillis(100).toNanos();
    private static final int BACKOFF_DOUBLINGS_MAX = 4;
    private static final int TIMEOUT_DOUBLINGS_MAX = 6;

    /// After a break, nothing is written to the next connection for this long: a Director at its connection limit
    /// accepts and closes, which would look as if the messages had broken it.
    private static final long PROBATION_NANOS = Duration.ofMillis(250).toNanos();

    /// These are picked only if there is no other.
    final Set<DirectorRuntimeState> directors = new HashSet<>();

    private final long confirmTimeoutNanos;
    private int count;
    private long lastNanos;
    private long probationNanos;
    private int timeoutDoublings;

    FailedAttempts(Duration confirmTimeout) {
        this.confirmTimeoutNanos = confirmTimeout.toNanos();
    }

    void add(DirectorRuntimeState director, long nowNanos) {
        directors.add(director);
        count++;
        lastNanos = nowNanos;
    }

    void clear() {
        directors.clear();
        count = 0;
    }

    public boolean areRepeated() {
        return count >= IMMEDIATE_ATTEMPTS;
    }

    boolean isRecent(long nowNanos) {
        return isLastWithin(PROBATION_NANOS, nowNanos);
    }

    private boolean isLastWithin(long nanos, long nowNanos) {
        return count > 0 && nowNanos - lastNanos < nanos;
    }

    boolean delayNext(long nowNanos) {
        return areRepeated()
                && isLastWithin(BACKOFF_NANOS << Math.min(count - IMMEDIATE_ATTEMPTS, BACKOFF_DOUBLINGS_MAX), nowNanos);
    }

    public void onBroken() {
        probationNanos = PROBATION_NANOS;
    }

    /// Whether `transfer` has passed any probation.
    boolean mayWrite(Transfer transfer) {
        probationNanos = probationNanos > 0 && transfer.openNanos() < probationNanos ? probationNanos : 0;
        return probationNanos == 0;
    }

    /// How long a Director may neither read nor confirm.
    long timeoutNanos() {
        return confirmTimeoutNanos << timeoutDoublings;
    }

    /// Each attempt leaves a copy in a Director's socket, so they become rarer while all Directors are slow.
    void onTimeout() {
        timeoutDoublings = Math.min(timeoutDoublings + 1, TIMEOUT_DOUBLINGS_MAX);
    }

    /// Called when a Director has closed a connection in order, `idleNanos` after it was asked to.
    void onClosed(long idleNanos) {
        if (timeoutDoublings > 0 && idleNanos < timeoutNanos() / 4) {
            timeoutDoublings--;
        }
        probationNanos = 0;
    }
}
