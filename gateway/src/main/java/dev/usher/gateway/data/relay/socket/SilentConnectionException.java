package dev.usher.gateway.data.relay.socket;

import java.io.IOException;

/// Tells the handlers of a connection to a Director that [ConnectionWatchdog] is about to reset it. A handler can
/// prevent the reset with [ConnectionWatchdog#keep].
public final class SilentConnectionException extends IOException {

    /// What the Director did, for the access log.
    public static final String REASON = "stopped acknowledging packets";

    private static final long serialVersionUID = 1;

    SilentConnectionException() {
        super(REASON);
    }
}
