package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Keeps one Director selector for each route of a UDP socket, or of a spool's queue that is replayed. A route
/// keeps its selector while its `match` stays the same (with `cluster_of: token`, also its cluster), so that
/// waiting messages follow a new target, but never that of another route. *Confined to one event loop.*
public final class RouteSelectors {
    private final EventLoopClusters clusters;
    private final ListenerProtocol protocol;
    private final Predicate<ConfigurationSnapshot> mayUseDirectors;
    private List<RoutingRule> routes = List.of();
    private Map<Integer, ServiceDirectorSelector> byIndex = new HashMap<>();

    public RouteSelectors(
            EventLoopClusters clusters, ListenerProtocol protocol, Predicate<ConfigurationSnapshot> mayUseDirectors) {
        this.clusters = clusters;
        this.protocol = protocol;
        this.mayUseDirectors = mayUseDirectors;
    }

    /// Finds or creates the Director selector for the route and the attributes of `exchange`, and makes it select
    /// from the exchange's cluster from now on.
    @SuppressWarnings("ReferenceEquality") // Unchanged routes are the same list in the next snapshot.
    public ServiceDirectorSelector of(AuthenticatedExchange exchange) {
        var routed = exchange.routed();
        if (routed.listener().routes() != routes) {
            renumber(routed.listener().routes());
        }
        var ofRoute = exchange.withoutSenderAttributes();
        var selector = byIndex.computeIfAbsent(
                routed.route(), _ -> new ServiceDirectorSelector(clusters, ofRoute, protocol, mayUseDirectors));
        selector.reroute(ofRoute);
        return selector.forSender(exchange.attributes());
    }

    private static Object conditionsOf(RoutingRule route) {
        return route.clusterOf() == ClusterOf.TOKEN ? List.of(route.match(), route.cluster()) : route.match();
    }

    private void renumber(List<RoutingRule> next) {
        var matches = next.stream().map(RouteSelectors::conditionsOf).toList();
        var kept = new HashMap<Integer, ServiceDirectorSelector>();
        byIndex.forEach((index, selector) -> kept.put(matches.indexOf(conditionsOf(routes.get(index))), selector));
        kept.remove(-1);
        byIndex = kept;
        routes = next;
    }
}
