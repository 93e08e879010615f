package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The routes of a listener, as written and as they apply.
///
/// @param routes in place of each route with `cluster_of`, one for each cluster
/// @param positions of the clusters among the routes that stand for one written route; empty without `cluster_of`
/// @param tokenOwners null unless a route has `cluster_of: token`
/// @param lacksClusters whether a sender without a cluster may belong to a stored one that is not known yet
public record RouteTable(
        List<RoutingRule> written,
        List<RoutingRule> routes,
        Map<ClusterName, Integer> positions,
        @Nullable TokenOwners tokenOwners,
        boolean lacksClusters) {

    /// For routes that all name their clusters.
    public static RouteTable of(List<RoutingRule> routes) {
        var copy = List.copyOf(routes);
        return new RouteTable(copy, copy, Map.of(), null, false);
    }

    public static RouteTable of(
            List<RoutingRule> written,
            List<ClusterName> clusters,
            @Nullable TokenOwners tokenOwners,
            boolean lacksClusters) {
        if (written.stream().allMatch(route -> route.clusterOf() == null)) {
            return of(written);
        }
        var positions = new HashMap<ClusterName, Integer>();
        clusters.forEach(cluster -> positions.put(cluster, positions.size()));
        var routes =
                written.stream().flatMap(route -> route.forClusters(clusters)).toList();
        return new RouteTable(
                written,
                routes,
                Collections.unmodifiableMap(positions),
                RoutingRule.matchTokens(written) ? tokenOwners : null,
                lacksClusters);
    }

    /// Keeps the list of `before` if it is equal, since the data plane compares routes by reference.
    public RouteTable reusing(RouteTable before) {
        return routes.equals(before.routes)
                ? new RouteTable(written, before.routes, positions, tokenOwners, lacksClusters)
                : this;
    }

    /// For how many of its routes a written one stands.
    public int widthOf(RoutingRule writtenRoute) {
        return writtenRoute.clusterOf() == null ? 1 : positions.size();
    }

    /// The place in the file of the route with this index.
    public int writtenIndex(int route) {
        int index = 0;
        for (int rest = route; index < written.size() && rest >= widthOf(written.get(index)); index++) {
            rest -= widthOf(written.get(index));
        }
        return index;
    }
}
