package dev.usher.gateway.data.relay.socket;

import dev.usher.gateway.core.exchange.RejectionCause;

/// Why there is no connection to a Director.
///
/// @param cause the Director's fault if [RejectionCause#directorFailed]; else the gateway's own, such as a
///     connection limit
/// @param timedOut whether the Director may be only slow
public record ConnectFailure(RejectionCause cause, String reason, boolean timedOut) {

    public ConnectFailure(RejectionCause cause, String reason) {
        this(cause, reason, false);
    }
}
