package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.RoutedExchange;
import org.jspecify.annotations.Nullable;

/// Where the traffic of a [TrafficCounter] goes at present. *Confined to one event loop.*
public interface CountedRoute {
    RoutedExchange routed();

    /// Null if the cluster no longer exists.
    @Nullable
    ClusterCounts clusterCounts();

    LoopTallies tallies();
}
