package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import java.util.function.Consumer;

/// A client's connection, as its event loop sees it. *Confined to one event loop.*
public interface ClientConnection {

    /// Calls `action` with each exchange; some may have ended.
    void forEachExchange(Consumer<RelayedExchange> action);

    /// Bytes in buffers that were received and not yet sent on or processed.
    long pendingBytes();

    /// Closes the connection, or ends those of its exchanges, whose timeout has expired.
    ///
    /// @param memoryShort whether buffer memory is short, so that clients which do not read get less time
    void checkTimeout(long now, boolean memoryShort);

    /// Whether the connection is open, and the head of its first request has not arrived yet.
    boolean awaitsFirstRequest();

    /// Closes the connection without cutting an exchange. An HTTP/2 client gets a GOAWAY, and its streams may
    /// finish. An HTTP/1.1 connection is closed once it has been idle for a moment, because a busy client may be
    /// sending its next request just now. That request meets [AcceptedConnection#closesAfterResponse].
    ///
    /// @param cause the cause to record if an HTTP/1.1 connection is closed before its first request
    void closeWhenIdle(RejectionCause cause);

    /// Closes the connection without waiting for a last request, because its event loop ends.
    default void closeAtOnce(RejectionCause cause) {
        closeWhenIdle(cause);
    }

    /// Whether the connection is being closed, and still waits for a request that its client may send before it
    /// learns of that.
    default boolean awaitsLastRequest() {
        return false;
    }

    /// Closes the connection once it has no exchange, so that the client reconnects. It is used while the
    /// listener stays, so a new connection may still send its first request.
    default void askToReconnect() {
        closeWhenIdle(RejectionCause.REBALANCED);
    }
}
