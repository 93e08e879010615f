package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.IdentityFields;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether a changed configuration would send an exchange in flight differently, and how long the
/// exchange may then go on. *Stateless.*
final class RouteChange {
    /// The least time that a request, and then its response, may go on after a change of its route.
    static final long NANOS_MIN = Duration.ofMillis(300).toNanos();

    private RouteChange() {}

    /// Whether a request in flight is outdated, because `director` has left the cluster, or would now get other
    /// headers or another path than it was `sent`. A stream must not go on in the name of a tenant that its
    /// token no longer has.
    static boolean isOutdatedAt(
            DirectorName director, HttpHead sent, AuthenticatedExchange current, IdentityFields.Cache identities) {
        return current.routed().cluster().director(director) == null
                || !sent.identity.hasSameServiceHeaders(identities.of(current, sent))
                || !Objects.equals(sent.rewrite, PathRewrite.of(current, sent));
    }

    /// Returns the authorisation with which a request that has only lost its route may finish. Its Agent would
    /// discard the data after a 404.
    ///
    /// @param cause why the request would now be refused
    /// @return null if the request must end
    static @Nullable AuthenticatedExchange authoriseToFinish(
            RejectionCause cause,
            RelayedRequest request,
            ExchangeSummary summary,
            boolean isStream,
            RequestAuthoriser authoriser) {
        var previous = Objects.requireNonNull(summary.authenticated);
        boolean sameSender = previous.routed().source().equals(summary.source);
        boolean lostRoute = cause == RejectionCause.NO_ROUTE || cause == RejectionCause.NOT_INGEST;
        return lostRoute && sameSender && canFinish(request, summary, isStream)
                ? authoriser.authoriseWithoutRoute(previous)
                : null;
    }

    /// Returns how many nanoseconds an exchange may go on after its route has changed. A request that can
    /// finish gets `timeToFinish`, but at least [#NANOS_MIN]. A stream gets only that minimum.
    static long nanosLeft(RelayedRequest request, ExchangeSummary summary, boolean isStream, Duration timeToFinish) {
        return canFinish(request, summary, isStream) ? Math.max(NANOS_MIN, timeToFinish.toNanos()) : NANOS_MIN;
    }

    /// Whether the exchange will end by itself, so that it is worth waiting for. It is false for a stream, a
    /// WebSocket upgrade, and a gRPC call that is answered while its request is still open.
    private static boolean canFinish(RelayedRequest request, ExchangeSummary summary, boolean isStream) {
        boolean bidirectional = summary.isGrpc() && summary.status != 0 && !request.complete();
        return !isStream && !bidirectional && !request.head().isWebSocketUpgrade();
    }
}
