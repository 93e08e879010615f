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

    /// If the last request was refused only for a JWT that nobody has checked yet, has it checked.
    ///
    /// @param again runs later on the event loop, and must authorise the request anew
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

    /// How long a request may go on as it began, after its route or service has changed. Zero if the cluster that
    /// admitted it no longer does, or has changed the attributes of its token.
    default Duration timeToFinish(AuthenticatedExchange previous) {
        return Duration.ZERO;
    }

    /// A request that no route takes any more, if it may still finish; null if its sender may have lost its access.
    default @Nullable AuthenticatedExchange authoriseWithoutRoute(AuthenticatedExchange previous) {
        return null;
    }

    /// The same request at the fallback of its route; null if none can take it.
    @Nullable
    AuthenticatedExchange authoriseAtFallback(AuthenticatedExchange exchange);

    /// Why an exchange in flight is no longer allowed, for example as its token has expired; null while it is.
    @Nullable
    RejectionCause expiry(AuthenticatedExchange exchange, long nowMillis);
}
