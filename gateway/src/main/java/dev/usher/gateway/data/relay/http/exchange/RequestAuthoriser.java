package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.data.relay.http.message.AccessTokenExtractor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Decides whether the requests of one connection are allowed, and to which cluster they go.
public interface RequestAuthoriser {

    /// The proxies whose forwarding fields are believed on this listener.
    IpAllowList trustedProxies();

    /// Authorises one request: route, allow-list of the cluster, token.
    ///
    /// @param source the client's address, as reported by trusted proxies
    /// @param request valid during the call only
    /// @param credential valid during the call only
    StageResult<AuthenticatedExchange> authorise(IpAddress source, RoutableRequest request, PresentedToken credential);

    /// Starts the check of a JWT and returns true, if `last` refused a request only because that JWT has not
    /// been checked yet. Otherwise returns false.
    ///
    /// @param again runs on the event loop after the check, and must authorise the request anew
    default boolean tryAwaitJwtCheck(StageResult.Rejected<?> last, Runnable again) {
        return false;
    }

    default AccessTokenExtractor.OwnJwts ownJwts(RoutedExchange routed) {
        return AccessTokenExtractor.OwnJwts.NONE;
    }

    /// Checks after a change of the configuration whether a request in flight would still be authorised.
    ///
    /// @param previous the result of the last check
    StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, RoutableRequest request, PresentedToken credential);

    /// Returns how long a request may go on as it began, after its route or service has changed. It is zero if
    /// the cluster that admitted the request no longer does, or has changed the attributes of its token.
    default Duration timeToFinish(AuthenticatedExchange previous) {
        return Duration.ZERO;
    }

    /// Returns the authorisation with which a request may still finish although no route takes it any more;
    /// null if its sender may have lost its access.
    default @Nullable AuthenticatedExchange authoriseWithoutRoute(AuthenticatedExchange previous) {
        return null;
    }

    /// Returns `exchange` rerouted to the fallback of its route, or null if no fallback can take it.
    @Nullable
    AuthenticatedExchange authoriseAtFallback(AuthenticatedExchange exchange, RoutableRequest request);

    /// Why an exchange in flight is no longer allowed, for example as its token has expired; null while it is.
    @Nullable
    RejectionCause expiry(AuthenticatedExchange exchange, long nowMillis);
}
