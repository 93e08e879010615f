package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.observability.DecisionRecord;

/// Counts and logs the exchanges of one connection, and its end.
public interface ExchangeRecorder {

    /// Whether the access log is on, which needs exact times.
    boolean accessLogEnabled();

    /// Whether method, path and request id are needed when an exchange ends.
    boolean recordsRequests();

    /// Whether a tap is running, for which the content type and encoding of each request must be kept too.
    default boolean isTapped() {
        return false;
    }

    /// Logs an error of the gateway itself.
    ///
    /// @return the cause by which the exchange ends
    RejectionCause onInternalError(Throwable error);

    /// Adds requests and bytes to the traffic of the exchange's token, and returns whether the token is now
    /// above its limit of bytes.
    boolean countForToken(AuthenticatedExchange exchange, int requests, long bytes);

    /// Does the same as [#countForToken] for an export that was split by tenant, but charges no tenant.
    default boolean countForRelay(AuthenticatedExchange exchange, int requests, long bytes) {
        return false;
    }

    /// Counts an ended `part` of a relay's `export` as a request of the part's tenant, and shows it to the taps.
    default void onTenantPart(ExchangeSummary part, ExchangeSummary export) {}

    /// Counts, for the sender's figures, the bytes that an exchange which is still open has brought so far.
    ///
    /// @param completeNanos for how long the exchange's request has been complete; 0 if it is not complete
    default void onOpen(ExchangeSummary summary, long bytesIn, long completeNanos) {}

    /// Counts and logs an ended exchange.
    void onEnded(ExchangeSummary summary);

    /// Called when the gateway closed a connection outside a request.
    void onEnded(RejectionCause cause);

    /// Called when the connection turns out to speak HTTP/2.
    default void onHttp2() {}

    /// Counts a connection that has brought the head of its first request.
    default void onFirstRequest() {}

    /// Called when the gateway closes a connection on which no request has begun in time.
    default void onFirstRequestOverdue() {}

    /// Counts a closed connection.
    void onDisconnected();

    /// Returns the record of what was decided so far about an exchange in flight, for `explain`.
    DecisionRecord liveRecord(ExchangeSummary summary);
}
