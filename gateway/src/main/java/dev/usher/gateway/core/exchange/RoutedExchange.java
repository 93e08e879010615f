package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.CopyTarget;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.config.listener.RouteTarget;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An exchange whose cluster, service and source address are known.
///
/// @param peer the address at the other end of the socket, which may be a proxy's
/// @param source the address that allow-lists check: the peer's, or the one that a trusted proxy forwarded
/// @param route the index of the listener's route that matched
/// @param tokenWaived whether that route lets it pass without a token
/// @param fallbackFrom the route's first cluster if `cluster` and `service` are its fallback; else null
/// @param senderAttributes the attributes from the sender's certificate and Device, which count unless it has a
///     token
public record RoutedExchange(
        IpAddress peer,
        ListenerPolicy listener,
        IpAddress source,
        Cluster cluster,
        ServiceName service,
        int route,
        boolean tokenWaived,
        @Nullable Cluster fallbackFrom,
        Map<String, String> senderAttributes) {
    /// Creates an exchange that goes to the route's first cluster, and whose token is not waived.
    public RoutedExchange(
            IpAddress peer,
            ListenerPolicy listener,
            IpAddress source,
            Cluster cluster,
            ServiceName service,
            int route) {
        this(peer, listener, source, cluster, service, route, false, null, Map.of());
    }

    public RoutedExchange withSenderAttributes(Map<String, String> attributes) {
        return new RoutedExchange(
                peer, listener, source, cluster, service, route, tokenWaived, fallbackFrom, attributes);
    }

    /// Returns those of `attributes` that go into a request to this exchange's service. Messages can share a
    /// request if these are equal.
    public Map<String, String> attributesInRequest(Map<String, String> attributes) {
        if (attributes.isEmpty()) {
            return attributes;
        }
        var used = new HashMap<String, String>();
        headers().fromAttributes().forEach(each -> used.put(each.attribute(), attributes.get(each.attribute())));
        headers().query().attributes().forEach(name -> used.put(name, attributes.get(name)));
        var prefix = pathPrefix();
        if (prefix != null && prefix.attribute() != null) {
            used.put(prefix.attribute(), attributes.get(prefix.attribute()));
        }
        used.values().removeIf(Objects::isNull);
        return used.size() == attributes.size() ? attributes : Map.copyOf(used);
    }

    public RouteTarget target() {
        return listener.routes().get(route).target();
    }

    public boolean isChosenByToken() {
        return listener.table().tokenOwners() != null && target().clusterOf() == ClusterOf.TOKEN;
    }

    /// Returns the cluster whose allow-list and tokens apply: the route's first cluster, even if the exchange
    /// goes to the fallback.
    public Cluster accessCluster() {
        return fallbackFrom == null ? cluster : fallbackFrom;
    }

    public RoutedExchange toFallback(Cluster fallback, ServiceName fallbackService) {
        return new RoutedExchange(
                peer,
                listener,
                source,
                /* cluster= */ fallback,
                fallbackService,
                route,
                tokenWaived,
                /* fallbackFrom= */ cluster,
                senderAttributes);
    }

    /// Returns a copy of this exchange that goes to the route's first cluster, not to its fallback.
    public RoutedExchange toFirst() {
        return toFirst(accessCluster());
    }

    /// Returns a copy of this exchange that goes to the route's first cluster, using `first` as that cluster's
    /// version, which may be from another snapshot.
    public RoutedExchange toFirst(Cluster first) {
        return new RoutedExchange(
                peer, listener, source, first, target().first().service(), route, tokenWaived, null, senderAttributes);
    }

    /// Returns this exchange without the allow-lists and deny lists of its snapshot, which can take many
    /// megabytes. An exchange that is not authorised again with each snapshot must be kept in this form. The
    /// result must not be used for access checks.
    public RoutedExchange withoutLists() {
        if (!listener.hasLists() && !cluster.hasLists() && !accessCluster().hasLists()) {
            return this;
        }
        var first = fallbackFrom == null ? null : fallbackFrom.withoutLists();
        return new RoutedExchange(
                peer,
                listener.withoutLists(),
                source,
                cluster.withoutLists(),
                service,
                route,
                tokenWaived,
                first,
                senderAttributes);
    }

    /// Returns the headers that the gateway sets and removes in a request to this exchange's service.
    public ServiceHeaders headers() {
        var own = cluster.service(service).headers();
        return fallbackFrom == null
                ? own
                : own.asFallbackOf(
                        fallbackFrom.service(target().first().service()).headers());
    }

    /// Returns the prefix that this exchange's service puts before a request's path, or null if it has none.
    public @Nullable PathPrefix pathPrefix() {
        return cluster.service(service).pathPrefix();
    }

    /// Returns the prefix that the route removes from a request's path, or null if it removes none.
    public @Nullable String strippedPrefix() {
        return listener.routes().get(route).strippedPrefix();
    }

    /// Whether a prefix is added to or removed from the request's path, and the Director could see a segment
    /// `..` in that path.
    public boolean mayLeavePrefix(RoutableRequest request) {
        return (pathPrefix() != null || strippedPrefix() != null) && request.pathMayLeavePrefix();
    }

    /// Whether the service sets query arguments, and the request has so many that a Director might ignore them all.
    public boolean mayCrowdOutQuery(RoutableRequest request) {
        return !headers().query().isEmpty() && request.queryArguments() > ServiceQuery.SENDER_ARGUMENTS_MAX;
    }

    /// Whether the HTTP request would get the service's secret or tenant although it may do more than send data,
    /// and the route does not name its paths. A preflight without a token gets no secret, and can do nothing.
    public boolean wouldMisuseIdentity(RoutableRequest request) {
        return !listener.routes().get(route).match().namesPaths()
                && headers().lendIdentity(pathPrefix())
                && !(tokenWaived && request.methodIs("OPTIONS"))
                && !IngestRequests.matches(request, IngestProtocol.SEND_ONLY, null);
    }

    /// Whether this exchange's service may get an HTTP request that was admitted for another service.
    public boolean mayTake(RoutableRequest request) {
        return !mayLeavePrefix(request) && !mayCrowdOutQuery(request) && !wouldMisuseIdentity(request);
    }

    /// Returns where a copy of this exchange's traffic goes (`copy_to`), or null if the traffic of its source
    /// address is not copied. A fallback that already gets the traffic gets no copy besides.
    public @Nullable CopyTarget copyTarget() {
        var copy = target().copyTo();
        // The key is mixed again, so that this choice is independent of that of a Director.
        return copy != null
                        && !copy.to().cluster().equals(cluster.name())
                        && Math.floorMod(HashKeys.mix(HashKeys.of(source)), 100) < copy.percent()
                ? copy
                : null;
    }

    public RoutedExchange toCopy(Cluster copy, ServiceName copyService) {
        return new RoutedExchange(
                peer, listener, source, copy, copyService, route, tokenWaived, null, senderAttributes);
    }
}
