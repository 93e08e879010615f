package dev.usher.gateway.data.relay.socket;

import java.io.IOException;

/// Tells the handlers of a connection to a Director that [ConnectionWatchdog] gives it up. The watchdog then resets
/// the connection, unless a handler has called [#keepConnection].
public final class SilentConnectionException extends IOException {

    /// What the Director did, for the access log.
    public static final String REASON = "stopped acknowledging packets";

    private static final long serialVersionUID = 1;

    private boolean connectionKept;

    SilentConnectionException() {
        super(REASON);
    }

    /// Leaves the connection open, so that the bytes that were written to it still arrive if the network recovers.
    /// The handler must close the connection itself within a time limit.
    ///
    /// A handler calls this method only if the gateway does not send those bytes again, and if the Director cannot
    /// take a part of a message for a whole one.
    public void keepConnection() {
        connectionKept = true;
    }

    boolean isConnectionKept() {
        return connectionKept;
    }
}
