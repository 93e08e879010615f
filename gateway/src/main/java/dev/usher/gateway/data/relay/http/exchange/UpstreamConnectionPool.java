package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.socket.ConnectFailure;
import java.time.Duration;

/// Connections of one event loop to one port of one Director, for one protocol. *Confined to one event loop.*
public interface UpstreamConnectionPool {

    /// @param connections limit of open connections, idle ones included
    /// @param idleTimeout after which an unused connection is closed
    record Limits(int connections, Duration idleTimeout) {}

    /// Receives the outcome of [#connect].
    interface ConnectCallback {

        /// @param stream for one exchange, which must release it
        void onConnected(DirectorStream stream);

        void onConnectFailure(ConnectFailure failure);
    }

    /// Provides a stream to the Director: at once where an open connection can take it, else on a new one.
    ///
    /// @param timeout how long the Director may take to accept a connection
    void connect(Duration timeout, ConnectCallback callback);

    /// Whether the Director does not speak the protocol, as the last attempt has shown. Then it is not asked for some
    /// time.
    boolean suspended();

    /// How many connections are open or being opened.
    int connections();

    /// Closes connections that have been idle for longer than the limit.
    void closeExpired();

    /// Closes the idle connections. Others may serve further exchanges, or close after those that they have.
    void closeIdle();

    /// Closes the idle connections now and the others when they are released.
    void closeWhenReleased();
}
