package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// Datagrams that are not relayed.
///
/// @param routed null for a refusal of the source that was checked last
/// @param source null if they are those of several sources
/// @param detail explains the cause to people; null if there is nothing to add
public record DatagramDrop(
        @Nullable RoutedExchange routed,
        @Nullable IpAddress source,
        RejectionCause cause,
        int datagrams,
        @Nullable String detail) {
    /// The detail for the access log.
    public @Nullable String text() {
        return datagrams == 1 ? detail : datagrams + " datagrams" + (detail == null ? "" : ": " + detail);
    }
}
