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

/// Decides whether an exchange in flight would now be sent otherwise, and how long it may then go on. *Stateless.*
final class RouteChange {
    /// A request, and then its response, get at least this time.
    static final long NANOS_MIN = Duration.ofMillis(300).toNanos();

    private RouteChange() {}

    /// Whether its Director has left the cluster, or would now get other headers or another path. A stream must not go
    /// on in the name of a tenant that its token no longer has.
    static boolean isOutdatedAt(
            DirectorName director, HttpHead sent, AuthenticatedExchange current, IdentityFields.Cache identities) {
        return current.routed().cluster().director(director) == null
                || !sent.identity.hasSameServiceHeaders(identities.of(current, sent))
                || !Objects.equals(sent.rewrite, PathRewrite.of(current, sent));
    }

    /// A request that has only lost its route may finish, as its Agent would discard it after a 404.
    ///
    /// @param cause why it would now be refused
    /// @return null if it must end
    static @Nullable AuthenticatedExchange authoriseToFinish(
            RejectionCause cause,
            RelayedRequest request,
            ExchangeSummary summary,
            boolean isStream,
            RequestAuthoriser authoriser) {
        var previous = Objects.requireNonNull(summary.authenticated);
        boolean sameSender = previous.routed().source().equals(summary.source);
        return cause == RejectionCause.NO_ROUTE && sameSender && canFinish(request, summary, isStream)
                ? authoriser.authoriseWithoutRoute(previous)
                : null;
    }

    /// A request gets `timeToFinish`.
    static long nanosLeft(RelayedRequest request, ExchangeSummary summary, boolean isStream, Duration timeToFinish) {
        return canFinish(request, summary, isStream) ? Math.max(NANOS_MIN, timeToFinish.toNanos()) : NANOS_MIN;
    }

    /// What is or becomes a stream would not finish, so waiting gains it nothing.
    private static boolean canFinish(RelayedRequest request, ExchangeSummary summary, boolean isStream) {
        boolean bidirectional = summary.isGrpc() && summary.status != 0 && !request.complete();
        return !isStream && !bidirectional && !request.head().isWebSocketUpgrade();
    }
}
