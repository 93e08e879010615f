package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides whether an ICMP error, which anybody can forge, ejects an endpoint. The last selectable one is ejected only
/// when a socket that was opened after the first error, and so has a new port, gets one too. *Confined to one event
/// loop.*
final class IcmpErrorFilter {
    private static final long CONFIRM_NANOS = Duration.ofSeconds(10).toNanos();

    private @Nullable EndpointHealth spared;
    private long sparedNanos;

    /// @param openedNanos when the socket that got the error was opened
    boolean shouldEject(EndpointHealth endpoint, DirectorSelector directors, long openedNanos, long nowNanos) {
        if (!directors.selectable().equals(List.of(endpoint))) {
            return true;
        }
        if (endpoint.equals(spared) && nowNanos - sparedNanos < CONFIRM_NANOS) {
            return openedNanos - sparedNanos >= 0;
        }
        spared = endpoint;
        sparedNanos = nowNanos;
        return false;
    }
}
