package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.IdentityFields;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import java.time.Duration;
import java.util.Objects;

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

    /// A request gets `timeToFinish`. What is or becomes a stream would not finish, so waiting gains it nothing.
    static long nanosLeft(RelayedRequest request, ExchangeSummary summary, boolean isStream, Duration timeToFinish) {
        boolean bidirectional = summary.isGrpc() && summary.status != 0 && !request.complete();
        return isStream || bidirectional || request.head().isWebSocketUpgrade()
                ? NANOS_MIN
                : Math.max(NANOS_MIN, timeToFinish.toNanos());
    }
}
