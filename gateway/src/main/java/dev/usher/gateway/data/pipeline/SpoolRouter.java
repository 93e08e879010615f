package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.ListenerContext;
import dev.usher.gateway.data.loop.RouteSelectors;
import dev.usher.gateway.data.loop.ServiceDirectorSelector;
import org.jspecify.annotations.Nullable;

/// Finds the Directors for the batches of one queue. They were authorised when they arrived, so allow-lists and tokens
/// are not checked again. *Confined to one event loop.*
final class SpoolRouter {
    private final ListenerContext listener;
    private final EventLoopState state;
    private final String queue;
    private final RouteSelectors selectors;

    SpoolRouter(ListenerContext listener, EventLoopState state, String queue) {
        this.listener = listener;
        this.state = state;
        this.queue = queue;
        this.selectors = new RouteSelectors(state.clusters, listener.settings().protocol(), listener::mayUseDirectors);
    }

    /// Null while there is no route, or its cluster is missing or disabled.
    @Nullable
    ServiceDirectorSelector route(SpoolOrigin origin) {
        var snapshot = state.clusters.currentSnapshot();
        var policy = listener.policy(snapshot);
        var routed = policy == null ? null : route(snapshot, policy, origin);
        return routed == null
                ? null
                : selectors.of(state.fallbacks.apply(new AuthenticatedExchange(routed, null), null));
    }

    /// Messages stay with the target of their queue while any route leads there, and follow their source otherwise.
    private @Nullable RoutedExchange route(ConfigurationSnapshot snapshot, ListenerPolicy policy, SpoolOrigin origin) {
        var source = origin.source();
        var current = Authoriser.routeSpooled(snapshot, policy, source, new ServerName(origin.serverName()));
        if (current != null && RouteQueue.name(policy, current.route()).equals(queue)) {
            return current;
        }
        for (int i = 0; i < policy.routes().size(); i++) {
            if (RouteQueue.name(policy, i).equals(queue)) {
                var rule = policy.routes().get(i);
                var cluster = snapshot.cluster(rule.cluster());
                return cluster == null || !cluster.enabled()
                        ? null
                        : new RoutedExchange(source, policy, source, cluster, rule.service(), i);
            }
        }
        // The messages of a cluster that is gone, or not yet known, are not for a route that takes the rest.
        boolean reassigned = current != null && current.target().clusterOf() != null;
        return reassigned || !RouteQueue.isOfAnyCluster(policy, queue) ? current : null;
    }
}
