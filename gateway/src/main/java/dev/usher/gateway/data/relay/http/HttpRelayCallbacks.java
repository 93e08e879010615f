package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.data.state.InFlightSlot;
import org.jspecify.annotations.Nullable;

/// How the HTTP relay has requests authorised, balanced, counted and logged. One for each
/// connection; all calls come on its event loop.
public interface HttpRelayCallbacks {

    /// Whether the access log is on, which needs exact times.
    boolean accessLogEnabled();

    /// Whether method, path and request id are needed when an exchange ends.
    boolean recordsRequests();

    /// The header line that tells Directors of the client's certificate; empty if it has none.
    byte[] clientCertificateLine();

    /// Whether the connection began with settings or a certificate that no longer hold, so that the client should
    /// open another.
    boolean isConnectionOutdated();

    /// The proxies whose forwarding fields are believed on this listener.
    IpAllowList trustedProxies();

    /// Counts one more request at the same time on this connection against the limits for connections.
    ///
    /// @return null, or which limit is reached
    @Nullable
    RejectionCause tryAddRequest();

    /// Called when fewer requests share the connection.
    void removeRequests(int count);

    /// Authorises one request: route, allow-list of the cluster, token.
    ///
    /// @param source the client's address, as reported by trusted proxies
    /// @param request valid during the call only
    /// @param credential valid during the call only
    StageResult<AuthenticatedExchange> authorise(IpAddress source, HttpHead request, AccessTokenExtractor credential);

    /// Checks after a change of the configuration whether a request in flight would still be authorised.
    ///
    /// @param previous the result of the last check
    StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, HttpHead request, AccessTokenExtractor credential);

    /// Picks a Director and connects to it. Calls [HttpExchange#onConnected] or
    /// [HttpExchange#reject], now or later.
    void connectUpstream(HttpExchange exchange);

    /// Whether an exchange may be retried after its Director failed; if so, withdraws a retry from the
    /// budget.
    boolean tryWithdrawRetry(HttpExchange exchange);

    /// Called when a Director closed the connection early, sent a malformed response, timed out, or
    /// answered 502 to 504.
    void onDirectorFailure(InFlightSlot slot, String reason);

    /// Logs an error of the gateway itself.
    ///
    /// @return the cause by which the exchange ends
    RejectionCause onInternalError(Throwable error);

    /// Counts and logs an ended exchange.
    void onEnded(HttpExchange exchange);

    /// Called when the gateway closed a connection outside a request.
    void onEnded(RejectionCause cause);

    /// Counts a closed connection.
    void onDisconnected();

    /// Whether the connection is outdated, or the gateway is shutting down.
    boolean closesAfterResponse();
}
