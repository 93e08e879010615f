package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import org.jspecify.annotations.Nullable;

/// Finds the queue of a spool that belongs to a route. *Confined to one event loop.*
public final class RouteQueue {
    private final Spool spool;
    private @Nullable RoutedExchange lastRoute;
    private @Nullable SpoolQueue queue;

    public RouteQueue(Spool spool) {
        this.spool = spool;
    }

    @SuppressWarnings("ReferenceEquality") // It only saves the look-up.
    public SpoolQueue of(DirectorSelector directors) {
        var routed = directors.routed();
        if (queue == null || routed != lastRoute) {
            lastRoute = routed;
            queue = spool.queue(name(routed.listener(), routed.route()));
        }
        return queue;
    }

    /// The target of the route that matches everything has the queue `default`, so that its backlog follows when an
    /// operator replaces that target.
    public static String name(ListenerPolicy listener, int route) {
        var target = listener.routes().get(route).target().first();
        for (var rule : listener.table().written()) {
            if (rule.matchesEverything() && rule.target().first().equals(target)) {
                return "default";
            }
        }
        return target.cluster() + "@" + target.service();
    }

    /// Whether a target with `cluster_of` would lead to `queue`, if its cluster existed.
    public static boolean isOfAnyCluster(ListenerPolicy listener, String queue) {
        return listener.table().written().stream()
                .anyMatch(rule -> rule.clusterOf() != null && queue.endsWith("@" + rule.service()));
    }
}
