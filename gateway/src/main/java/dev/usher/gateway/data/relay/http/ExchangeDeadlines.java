package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import org.jspecify.annotations.Nullable;

/// Ends an exchange when a scheduled cut is due, or its client is too slow. *Confined to one event loop.*
final class ExchangeDeadlines {

    /// Null if the exchange may take as long as it needs.
    private @Nullable RejectionCause cause;

    private long nanos;
    private @Nullable SlowClientDetector slowClient;

    /// Changes the time of the cut, if one is scheduled.
    void postponeCutTo(long newNanos) {
        nanos = newNanos;
    }

    /// Schedules a cut, unless the exchange will be cut earlier.
    void scheduleCut(RejectionCause newCause, long newNanos) {
        if (cause == null || newNanos - nanos < 0) {
            cause = newCause;
            nanos = newNanos;
        }
    }

    /// Cancels the cut if it was scheduled for `expected`.
    void cancelCut(RejectionCause expected) {
        if (cause == expected) {
            cause = null;
        }
    }

    /// Cuts the exchange if its time is up; not while it only waits for its response, as the client would repeat a
    /// request that the Director is processing.
    void checkCut(HttpExchange exchange, RelayedRequest request, long now) {
        if (!exchange.isLive() || request.complete() && !exchange.responseStarted) {
            return;
        }
        var expired = takeExpired(now);
        if (exchange.isWebSocket() && exchange.summary().cause != null) {
            exchange.webSocket().checkDeadlines(now);
        } else if (exchange.isWebSocket() && expired != null) {
            exchange.webSocket().drain(expired);
        } else if (expired != null) {
            exchange.cut(expired);
        }
    }

    void checkClientSpeed(HttpExchange exchange, RelayedRequest request, @Nullable DirectorStream director, long now) {
        if (director != null && !exchange.isWebSocket()) {
            slowClient = slowClient == null
                    ? new SlowClientDetector(exchange.context.settings(), exchange.client(), now)
                    : slowClient;
            var problem = slowClient.check(request, director, now);
            if (problem != null) {
                exchange.summary().detail = problem;
                exchange.reject(RejectionCause.SLOW_CLIENT);
            }
        }
    }

    /// Returns the cause if the time has come, once; else null.
    private @Nullable RejectionCause takeExpired(long now) {
        var expired = cause == null || now - nanos < 0 ? null : cause;
        if (expired != null) {
            cause = null;
        }
        return expired;
    }
}
