package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// Keeps the requests that Directors leave unanswered from filling a listener, where they would lock out every other
/// sender. Nothing here applies unless the listener is nearly full. *Stateless.*
///
/// A Director *hangs* if it has left a request unanswered for ten seconds, and has accepted no other in that time. A
/// Director that only holds long polls looks the same, so a sender that still waits gives way only to other clusters.
public final class UnansweredRequests {
    /// The least time that a request waits for its Director before it may be ended to make room. It is the default
    /// timeout of OTLP exporters.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

    private UnansweredRequests() {}

    /// Ends `exchange` with `director_timeout` if it has long waited for its Director, and the listener needs the
    /// room. That happens if the Director hangs, or if it has the whole request of a client that has left. Call it
    /// with each check of timeouts.
    ///
    /// @param clientLeft whether the client has closed its side of the connection
    public static void giveWayIfNeeded(RelayedExchange exchange, boolean clientLeft, long nowNanos) {
        var connection = exchange.stages().connection();
        if (!(exchange instanceof HttpExchange request)
                || request.unansweredNanos(nowNanos) < PATIENCE_NANOS
                || !connection.isListenerNearlyFull()) {
            return;
        }
        var refusals = request.slot == null ? null : request.slot.endpoint().refusals;
        if (refusals != null && !refusals.accepts(nowNanos) && connection.isListenerShared()) {
            refusals.markHung(nowNanos);
        } else if (!clientLeft || !isFullySent(request)) {
            return;
        }
        request.client.closeAfterExchange();
        request.onTimeout(RejectionCause.DIRECTOR_TIMEOUT, false);
    }

    private static boolean isFullySent(HttpExchange request) {
        return request.isRequestComplete() && request.director != null && request.director.pendingBytes() == 0;
    }

    /// Whether a new request must not go to `endpoint`, because that was lately found to hang, and the request would
    /// take the room that others have just made. The requests that fit below the listener's last tenth still go
    /// there, and so find out when the Director has recovered.
    /// The gateway's own requests take no room, and are never kept away.
    public static boolean mustAvoid(HttpExchange request, EndpointHealth endpoint) {
        var connection = request.stages().connection();
        return endpoint.refusals.hangs(request.eventNanos())
                && !(request.client instanceof OwnRequest)
                && connection.isListenerNearlyFull()
                && connection.isListenerShared();
    }
}
