package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import org.jspecify.annotations.Nullable;

/// How a relayed TCP connection ended, for the access log.
///
/// @param cause null if it ended in order
/// @param detail explains the end to people
/// @param director the one that was used last
/// @param retries how often another attempt followed a failure of a Director
public record TcpRelayResult(
        @Nullable RejectionCause cause,
        @Nullable String detail,
        @Nullable DirectorRuntimeState director,
        int retries) {}
