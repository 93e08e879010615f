package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import org.jspecify.annotations.Nullable;

/// When an exchange will be cut, and why. *Confined to one event loop.*
final class ScheduledCut {

    /// Null if the exchange may take as long as it needs.
    private @Nullable RejectionCause cause;

    private long nanos;

    /// Changes its time, if it is set.
    void postponeTo(long newNanos) {
        nanos = newNanos;
    }

    /// Sets it, unless the exchange will be cut earlier.
    void setIfEarlier(RejectionCause newCause, long newNanos) {
        if (cause == null || newNanos - nanos < 0) {
            cause = newCause;
            nanos = newNanos;
        }
    }

    /// Cancels it if it was set for `expected`.
    void cancel(RejectionCause expected) {
        if (cause == expected) {
            cause = null;
        }
    }

    /// Returns the cause if the time has come, once; else null.
    @Nullable
    RejectionCause takeExpired(long now) {
        var expired = cause == null || now - nanos < 0 ? null : cause;
        if (expired != null) {
            cause = null;
        }
        return expired;
    }
}
