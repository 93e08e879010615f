package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import java.time.Duration;

/// Keeps the requests that Directors leave unanswered from filling a listener, where they would lock out every other
/// sender. It works in the periodic check of timeouts, so that a prompt request costs nothing. *Stateless.*
public final class UnansweredRequests {
    /// The wait for an answer from which a request counts as a held place in the listener's bulkhead.
    private static final long HELD_NANOS = Duration.ofSeconds(1).toNanos();

    /// The least time that an upload waits for its Director before it may be ended to make room. It is the default
    /// timeout of OTLP exporters.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

    private UnansweredRequests() {}

    /// Counts `exchange` as a held place while it has waited a second for its Director. Ends it with
    /// `director_timeout` only if its client has left, its Director has had all of it for long, and the listener is
    /// nearly full. Call it with each check of timeouts.
    ///
    /// @param clientLeft whether the client has closed its side of the connection
    public static void check(RelayedExchange exchange, boolean clientLeft, long nowNanos) {
        if (!(exchange instanceof HttpExchange request)) {
            return;
        }
        long waited = request.unansweredNanos(nowNanos);
        request.setHoldsPlace(waited >= HELD_NANOS);
        if (clientLeft
                && waited >= PATIENCE_NANOS
                && isFullySent(request)
                && request.stages().connection().isListenerNearlyFull()) {
            request.client.closeAfterExchange();
            request.onTimeout(RejectionCause.DIRECTOR_TIMEOUT, false);
        }
    }

    private static boolean isFullySent(HttpExchange request) {
        return request.isRequestComplete() && request.director != null && request.director.pendingBytes() == 0;
    }
}
