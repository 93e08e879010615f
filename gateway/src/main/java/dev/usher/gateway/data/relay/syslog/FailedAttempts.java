package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.data.state.DirectorRuntimeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// The connections of a [SyslogForwarder] that have failed in a row, and the pause before the next. *Confined to one
/// event loop.*
final class FailedAttempts {
    private static final int IMMEDIATE_ATTEMPTS = 3;
    private static final long BACKOFF_NANOS = Duration.ofMillis(100).toNanos();
    private static final int BACKOFF_DOUBLINGS_MAX = 4;

    /// These are picked only if there is no other.
    final Set<DirectorRuntimeState> directors = new HashSet<>();

    private int count;
    private long lastNanos;

    void add(DirectorRuntimeState director, long nowNanos) {
        directors.add(director);
        count++;
        lastNanos = nowNanos;
    }

    void clear() {
        directors.clear();
        count = 0;
    }

    boolean areRepeated() {
        return count >= IMMEDIATE_ATTEMPTS;
    }

    boolean isLastWithin(long nanos, long nowNanos) {
        return count > 0 && nowNanos - lastNanos < nanos;
    }

    boolean delayNext(long nowNanos) {
        return areRepeated()
                && isLastWithin(BACKOFF_NANOS << Math.min(count - IMMEDIATE_ATTEMPTS, BACKOFF_DOUBLINGS_MAX), nowNanos);
    }
}
