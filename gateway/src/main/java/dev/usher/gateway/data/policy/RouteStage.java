package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.IngestRequests;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RememberedRequest;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the cluster and service for a request in the listener's routes. The first route that matches
/// decides, even if its cluster is disabled or missing; those causes become a 503, so that Agents retry.
/// Devices cannot retry, so their messages are routed to a disabled cluster too, and wait for it. *Stateless.*
public final class RouteStage {

    private static final StageResult<RoutedExchange> NO_ROUTE = new StageResult.Rejected<>(RejectionCause.NO_ROUTE);

    private RouteStage() {}

    /// Finds the route for a request without regard to any token, so that no route with `cluster_of: token`
    /// takes it.
    public static StageResult<RoutedExchange> route(
            ConfigurationSnapshot snapshot,
            ListenerPolicy listener,
            IpAddress peer,
            IpAddress source,
            RoutableRequest request) {
        return route(snapshot, listener, peer, source, request, TokenOwner.MISSING);
    }

    /// Returns the first of the listener's routes that takes `request`, with its cluster and service, or else a
    /// rejection that says why there is none.
    ///
    /// @param listener the listener's policy in `snapshot`
    /// @param peer the address at the other end of the connection
    /// @param source the client's address, to be checked against the cluster's allow-list
    /// @param owner the cluster that the request's token chooses, or why it chooses none
    public static StageResult<RoutedExchange> route(
            ConfigurationSnapshot snapshot,
            ListenerPolicy listener,
            IpAddress peer,
            IpAddress source,
            RoutableRequest request,
            StageResult<TokenOwner> owner) {
        if (hasPathRoutes(listener) && request.pathHasParentSegment()) {
            return new StageResult.Rejected<>(RejectionCause.BAD_REQUEST);
        }
        var table = listener.table();
        var unmatched = NO_ROUTE;
        for (int i = 0, first = 0;
                i < table.written().size();
                first += table.widthOf(table.written().get(i++))) {
            var route = table.written().get(i);
            if (!sourceMatches(route.match(), listener, source) || !matches(route, request)) {
                continue;
            }
            int position = positionOfCluster(route, listener, source, owner);
            if (position >= 0) {
                return take(first + position, snapshot, listener, peer, source, request);
            }
            if (route.clusterOf() == ClusterOf.TOKEN
                    && owner
                            instanceof StageResult.Rejected(var cause, var _, var token, var detail, var unavailable)) {
                unmatched = new StageResult.Rejected<>(cause, null, token, detail, unavailable);
                if (!TokenOwner.isNone(owner)) {
                    break;
                }
            } else if (table.lacksClusters()) {
                unmatched = new StageResult.Rejected<>(RejectionCause.NOT_READY);
                if (listener.deviceClusters().containsKey(source)) {
                    break;
                }
            }
        }
        return unmatched.equals(NO_ROUTE) && missesOnlyIngest(listener, source, request)
                ? new StageResult.Rejected<>(IngestRequests.refusalOf(request))
                : unmatched;
    }

    /// Whether the request meets all conditions of some route but `ingest`.
    private static boolean missesOnlyIngest(ListenerPolicy listener, IpAddress source, RoutableRequest request) {
        return listener.table().written().stream()
                .anyMatch(route -> sourceMatches(route.match(), listener, source)
                        && matchesApartFromIngest(route, request)
                        && !ingestMatches(route.match(), request));
    }

    /// Returns the position of the sender's cluster among the routes that one configured route expands to. It
    /// is 0 for a route with a fixed cluster, and -1 if the sender has none of the clusters.
    private static int positionOfCluster(
            RoutingRule route, ListenerPolicy listener, IpAddress source, StageResult<TokenOwner> owner) {
        if (route.clusterOf() == null) {
            return 0;
        }
        var ofToken =
                owner instanceof StageResult.Passed(var found) ? found.cluster().name() : null;
        var cluster = route.clusterOf() == ClusterOf.TOKEN
                ? ofToken
                : listener.deviceClusters().get(source);
        return cluster == null ? -1 : listener.table().positions().getOrDefault(cluster, -1);
    }

    private static StageResult<RoutedExchange> take(
            int index,
            ConfigurationSnapshot snapshot,
            ListenerPolicy listener,
            IpAddress peer,
            IpAddress source,
            RoutableRequest request) {
        var route = listener.routes().get(index);
        var cluster = snapshot.cluster(route.cluster());
        if (cluster == null) {
            return unavailable(route, snapshot.complete() ? RejectionCause.UNKNOWN_CLUSTER : RejectionCause.NOT_READY);
        }
        if (!cluster.enabled() && !listener.keepsMessages()) {
            return unavailable(route, RejectionCause.CLUSTER_DISABLED);
        }
        // Some Directors store a body whatever its method, so a waiver for preflights would let anybody write.
        boolean tokenWaived = route.token() != null && !request.hasDataDespiteMethod();
        return new StageResult.Passed<>(new RoutedExchange(
                peer, listener, source, cluster, route.service(), index, tokenWaived, null, Map.of()));
    }

    private static StageResult<RoutedExchange> unavailable(RoutingRule route, RejectionCause cause) {
        return new StageResult.Rejected<>(cause, null, null, null, route.cluster());
    }

    private static boolean hasPathRoutes(ListenerPolicy listener) {
        var routes = listener.table().written();
        for (int i = 0; i < routes.size(); i++) {
            if (routes.get(i).match().pathPrefix() != null) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(RoutingRule route, RoutableRequest request) {
        if (request instanceof RememberedRequest remembered) {
            return remembered.matches(route);
        }
        return matchesApartFromIngest(route, request) && ingestMatches(route.match(), request);
    }

    private static boolean ingestMatches(RouteMatch match, RoutableRequest request) {
        return match.ingest().isEmpty() || IngestRequests.matches(request, match.ingest(), match.pathPrefix());
    }

    private static boolean matchesApartFromIngest(RoutingRule route, RoutableRequest request) {
        var match = route.match();
        var stripped = route.strippedPrefix();
        var prefix = match.pathPrefix();
        return (prefix == null || request.pathStartsWith(prefix))
                && methodMatches(match.methods(), request)
                && hostMatches(match.host(), request)
                && headersMatch(match.headers(), request)
                && (stripped == null || request.lengthOfSegments(stripped) >= 0);
    }

    private static boolean sourceMatches(RouteMatch match, ListenerPolicy listener, IpAddress source) {
        var sources = match.source();
        var assigned = match.deviceCluster();
        return (sources == null || sources.addresses().contains(source))
                && (assigned == null
                        || assigned.equals(listener.deviceClusters().get(source)));
    }

    private static boolean methodMatches(List<String> methods, RoutableRequest request) {
        for (int i = 0; i < methods.size(); i++) {
            if (request.methodIs(methods.get(i))) {
                return true;
            }
        }
        return methods.isEmpty();
    }

    private static boolean headersMatch(List<RouteMatch.HeaderValue> headers, RoutableRequest request) {
        for (int i = 0; i < headers.size(); i++) {
            if (!request.hasField(headers.get(i).name(), headers.get(i).value())) {
                return false;
            }
        }
        return true;
    }

    private static boolean hostMatches(RouteMatch.@Nullable HostPattern host, RoutableRequest request) {
        return host == null
                || (host.matchesSubdomains() ? request.hostEndsWith(host.name()) : request.hostIs(host.name()));
    }
}
