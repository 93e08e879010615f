package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.data.state.EndpointHealth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives each flow exporter a Director by rendezvous hashing: the same at every gateway, and after a restart. A gateway
/// that has just started has no templates to replay, so only that Director can decode the exporter's data. When a
/// Director leaves, only its own exporters move. *Stateless.*
///
/// Gateways of different versions must agree, so the function must never change.
final class ExporterHashing {
    private ExporterHashing() {}

    /// Ignores the exporter's port, as some change it.
    static @Nullable EndpointHealth choose(SessionKey exporter, List<EndpointHealth> selectable) {
        long hash = HashKeys.mix(HashKeys.of(exporter.source()) ^ exporter.domain());
        EndpointHealth chosen = null;
        long highest = Long.MIN_VALUE;
        for (var endpoint : selectable) {
            long score = HashKeys.mix(hash ^ endpoint.director().name().value().hashCode());
            if (score >= highest) {
                highest = score;
                chosen = endpoint;
            }
        }
        return chosen;
    }
}
