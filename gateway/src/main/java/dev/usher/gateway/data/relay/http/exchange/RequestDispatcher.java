package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.RequestOutcome;
import java.time.Duration;

/// Finds a Director for an authorised request, and another one when that fails.
public interface RequestDispatcher {

    /// Picks a Director and connects to it. Calls [HttpExchange#onConnected] or [HttpExchange#reject], now or
    /// later, or [HttpExchange#sendTo] for an OTLP export that is split.
    void connectUpstream(HttpExchange exchange);

    /// Returns whether a request, or a part of a relay's export, is within its tenant's fair share, and charges it.
    /// [#onEnded] must follow.
    default boolean admitsShare(HttpExchange exchange) {
        return true;
    }

    /// Calls [#connectUpstream] after `pause`, unless the exchange has ended by then. Only a dispatcher that gives
    /// whole requests [FurtherOffers] needs it.
    default void connectUpstreamAfter(Duration pause, HttpExchange exchange) {
        throw new IllegalStateException("further offer of a request that has no sender");
    }

    /// Whether an exchange may be retried after its Director failed; if so, withdraws a retry from the
    /// budget.
    boolean tryWithdrawRetry(HttpExchange exchange);

    /// Called when the Director of `slot` has failed a request: it closed the connection early, refused or
    /// reset the request, sent a malformed response, timed out, or gave an answer that counts as a failure,
    /// such as 502.
    void onDirectorFailure(InFlightSlot slot, String reason);

    /// Called when a Director has not accepted a request that kept the sender's `Host` header, so that a hint
    /// about the setting `host` can be logged.
    void onRefusalOfSendersHost(HttpExchange exchange, int status);

    /// Whether the route of an authorised request has a fallback.
    default boolean hasFallback(HttpExchange exchange) {
        return false;
    }

    /// Called when a request whose route has a fallback has shown whether its service works.
    ///
    /// @param reason why the request failed, if it did
    default void onOutcome(HttpExchange exchange, RequestOutcome outcome, String reason) {}

    /// Called when an authorised request has ended, unless it has become a WebSocket.
    default void onEnded(HttpExchange exchange) {}

    /// Whether a session of the client at a Director is ending, so that the client must connect and authenticate
    /// again.
    ///
    /// @param challenge whether the current response is a step of a handshake, which may finish first
    default boolean endsSession(boolean challenge) {
        return false;
    }

    /// Called when the client's connection will bring no more requests.
    default void onConnectionEnd() {}
}
