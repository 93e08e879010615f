package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.message.LoopMarks;
import org.jspecify.annotations.Nullable;

/// What the HTTP relay can ask a listener about one client connection, and how it counts the connection's
/// requests against the listener's limits.
public interface AcceptedConnection {

    /// Whether `listener` has accepted the connection. The relay does not know the type of listeners.
    boolean belongsTo(Object listener);

    /// The header line that tells Directors of the client's certificate; empty if it has none.
    byte[] clientCertificateLine();

    /// Returns the `CDN-Loop` marks by which the connection's listener recognises a request that it has relayed
    /// before.
    LoopMarks loopMarks();

    /// Whether the connection's listener is closed, or the connection began with settings or a certificate that
    /// no longer hold, so that the client should open another.
    boolean isOutdated();

    /// Whether the connection is to be closed after its current response: it is outdated, its turn has come in
    /// the gateway's shutdown, or the gateway is isolated and the client has no authenticated session at a
    /// Director.
    boolean closesAfterResponse();

    /// Whether it is this connection's turn to move to the process that has taken over.
    boolean movesToSuccessor();

    /// Why a WebSocket between this connection and `director` may not stay open; null if it may.
    @Nullable
    RejectionCause whyWebSocketCloses(DirectorRuntimeState director);

    /// Counts one more concurrent request on this connection against the listener's limits for connections, if
    /// they allow it.
    ///
    /// @return null if the request was counted; otherwise the limit that is reached
    @Nullable
    RejectionCause tryAddRequest();

    /// Whether the listener's connections, or the open files of all listeners, are within a tenth of their limit.
    boolean isListenerNearlyFull();

    /// Counts the place of a request that waits for its Director as held by the request's cluster and tenant.
    ///
    /// @return the action that ends this; null if nothing was counted, because the listener has no other holder
    @Nullable
    Runnable holdPlace(AuthenticatedExchange request);

    /// Counts a request that outlasts its connection against the listener's limits for connections, even if
    /// they are reached.
    void addRequest();

    /// Stops counting `count` requests of this connection against the listener's limits for connections.
    void removeRequests(int count);
}
