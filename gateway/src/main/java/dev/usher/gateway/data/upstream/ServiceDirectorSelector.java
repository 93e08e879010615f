package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.data.count.ClusterCounts;
import dev.usher.gateway.data.count.LoopTallies;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.data.upstream.ClusterConnectionPools.ServicePools;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Selects among the Directors of the service that a TCP connection or a route of a UDP socket leads to. *Confined to
/// one event loop.*
public final class ServiceDirectorSelector implements DirectorSelector {
    private final EventLoopClusters clusters;
    private final Traffic traffic;
    private final boolean exportsOtlp;
    private final Predicate<ConfigurationSnapshot> mayUseDirectors;

    private final Route route;

    /// The attributes that were given to [#withAttributes]; null if the selector has those of its route.
    private final @Nullable Map<String, String> attributes;

    private final int hash;

    private @Nullable DirectorChoice lastChoice;

    /// The route of a selector, which those from [#withAttributes] share with it.
    private static final class Route {
        /// The exchange whose route names the cluster and the service. It is kept without its allow-lists and
        /// deny lists, because queues, shared connections and judges of closes keep a selector for longer than
        /// any snapshot.
        AuthenticatedExchange exchange;

        Map<String, String> attributes;

        Route(AuthenticatedExchange exchange, Map<String, String> attributes) {
            this.exchange = exchange;
            this.attributes = attributes;
        }
    }

    /// Creates a selector for the service to which `exchange` is routed.
    ///
    /// @param mayUseDirectors returns false for a snapshot whose ports are not meant for `protocol`; no
    ///     Director is selected then
    public ServiceDirectorSelector(
            EventLoopClusters clusters,
            AuthenticatedExchange exchange,
            ListenerProtocol protocol,
            Predicate<ConfigurationSnapshot> mayUseDirectors) {
        this.clusters = clusters;
        this.traffic = Traffic.ofDevices(protocol);
        this.exportsOtlp = protocol.exportsOtlp();
        this.mayUseDirectors = mayUseDirectors;
        this.route = new Route(exchange.withoutLists(), exportsOtlp ? exchange.attributes() : Map.of());
        this.attributes = null;
        this.hash = route.hashCode();
    }

    private ServiceDirectorSelector(
            ServiceDirectorSelector model,
            EventLoopClusters clusters,
            Route route,
            @Nullable Map<String, String> attributes) {
        this.clusters = clusters;
        this.traffic = model.traffic;
        this.exportsOtlp = model.exportsOtlp;
        this.mayUseDirectors = model.mayUseDirectors;
        this.route = route;
        this.attributes = attributes;
        this.hash = route.hashCode() + Objects.hashCode(attributes);
    }

    @Override
    public ServiceDirectorSelector copy() {
        return copyFor(clusters);
    }

    /// Returns a copy of this selector for use on the event loop that owns `ofEventLoop`.
    public ServiceDirectorSelector copyFor(EventLoopClusters ofEventLoop) {
        return new ServiceDirectorSelector(this, ofEventLoop, new Route(route.exchange, attributes()), null);
    }

    @Override
    public ServiceDirectorSelector withAttributes(Map<String, String> others) {
        return others.equals(attributes()) ? this : new ServiceDirectorSelector(this, clusters, route, others);
    }

    /// Returns the selector for a sender with `all` these attributes, if many senders share this selector's route.
    /// Senders get equal selectors, and so share their backlogs, if their messages can share a request.
    public ServiceDirectorSelector forSender(Map<String, String> all) {
        return exportsOtlp ? withAttributes(routed().attributesInRequest(all)) : this;
    }

    @Override
    public Map<String, String> attributes() {
        return attributes == null ? route.attributes : attributes;
    }

    /// Makes this selector pick from the cluster and service of `next` from now on. It keeps its attributes, since
    /// messages that have arrived with them may still wait, and adds those of `next` that it lacks.
    public void reroute(AuthenticatedExchange next) {
        route.exchange = next.withoutLists();
        if (exportsOtlp) {
            route.attributes = SenderAttributes.merge(route.attributes, next.attributes());
        }
    }

    @Override
    public RoutedExchange routed() {
        return route.exchange.routed();
    }

    /// Returns the result of the last pick, which says why other Directors were excluded; null before the first
    /// pick.
    public @Nullable DirectorChoice lastChoice() {
        return lastChoice;
    }

    @Override
    public @Nullable EndpointHealth pick(Set<DirectorRuntimeState> avoided) {
        return pick(avoided, HashKeys.of(route.exchange, ServerName.NONE));
    }

    @Override
    public @Nullable EndpointHealth pickFor(IpAddress source) {
        return pick(Set.of(), HashKeys.of(source));
    }

    private @Nullable EndpointHealth pick(Set<DirectorRuntimeState> avoided, long key) {
        var service = service();
        if (service == null) {
            return null;
        }
        long lastResort = service.rotation().cluster().bitsOf(avoided);
        long target = traffic == Traffic.BYTES && avoided.isEmpty()
                ? clusters.reconnectTargets.takeForTcp(
                        routed(), service.rotation().cluster())
                : 0;
        lastChoice = service.picker()
                .choose(service.picker()
                        .query(traffic, key)
                        .tried(0, lastResort)
                        .reconnectingTo(target));
        int index = lastChoice.picked();
        return index < 0 ? null : service.endpoints().endpoint(index);
    }

    @Override
    public @Nullable EndpointHealth home(IpAddress source) {
        var service = service();
        return service == null ? null : service.home(HashKeys.of(source));
    }

    @Override
    public int share(@Nullable EndpointHealth endpoint) {
        var service = service();
        long bit = service == null || endpoint == null ? 0 : service.endpoints().bitOf(endpoint);
        return service == null || bit == 0 ? 1 : service.rotation().shares()[Long.numberOfTrailingZeros(bit)];
    }

    @Override
    public int nextFirstTurn() {
        var cluster = cluster();
        return cluster == null ? 0 : cluster.balancingState().nextFirstTurn();
    }

    @Override
    public List<EndpointHealth> selectable() {
        var service = service();
        var found = new ArrayList<EndpointHealth>();
        if (service != null) {
            for (long bits = service.rotation().inRotation(); bits != 0; bits &= bits - 1) {
                found.add(service.endpoints().endpoint(Long.numberOfTrailingZeros(bits)));
            }
        }
        return found;
    }

    @Override
    public boolean isSelectable(EndpointHealth endpoint) {
        var service = service();
        return service != null
                && (service.rotation().inRotation() & service.endpoints().bitOf(endpoint)) != 0;
    }

    @Override
    public boolean contains(EndpointHealth endpoint) {
        var cluster = cluster();
        return cluster != null
                && endpoint.director().cluster().equals(cluster.cluster().name())
                && endpoint.address().service().equals(routed().service())
                && endpoint.belongsTo(cluster.cluster());
    }

    @Override
    public boolean hasUnchecked() {
        var cluster = cluster();
        return cluster != null && cluster.balancingState().anyUnchecked();
    }

    @Override
    public boolean isClusterGone() {
        return cluster() == null;
    }

    @Override
    public HealthSettings healthSettings() {
        var cluster = cluster();
        return (cluster == null ? routed().cluster() : cluster.cluster()).health();
    }

    @Override
    public RejectionCause noDirectorCause() {
        var cluster = cluster();
        if (cluster == null || !cluster.cluster().enabled()) {
            return RejectionCause.CLUSTER_DISABLED;
        }
        return lacksTenantAt(cluster.cluster())
                ? RejectionCause.TOKEN_ATTRIBUTE_MISSING
                : cluster.noDirectorCause(lastChoice);
    }

    @Override
    public @Nullable ClusterCounts clusterCounts() {
        var cluster = cluster();
        return cluster == null ? null : cluster.traffic;
    }

    @Override
    public LoopTallies tallies() {
        return clusters.tallies;
    }

    /// Returns the object that opens TCP connections to `endpoint`, or null if the endpoint no longer belongs
    /// to the service.
    public @Nullable UpstreamEndpoint connector(EndpointHealth endpoint) {
        var service = service();
        long bit = service == null ? 0 : service.endpoints().bitOf(endpoint);
        return service == null || bit == 0 ? null : service.poolsOf(Long.numberOfTrailingZeros(bit)).endpoint;
    }

    private @Nullable ClusterConnectionPools cluster() {
        return clusters.cluster(routed().cluster());
    }

    /// Whether the exports of Devices would lack a tenant. No Director is selected then, so their messages wait.
    private boolean lacksTenantAt(Cluster cluster) {
        // A fallback takes over the query of the first service, which may need further attributes.
        return exportsOtlp
                && (cluster.service(routed().service()).lacksTenant(attributes())
                        || routed().headers().query().missingAttribute(attributes()) != null);
    }

    @Override
    public boolean lacksAttribute() {
        var cluster = exportsOtlp ? cluster() : null;
        return cluster != null && cluster.cluster().service(routed().service()).lacksAttribute(attributes());
    }

    private @Nullable ServicePools service() {
        var service = clusters.service(routed());
        return service != null
                        && service.rotation().cluster().cluster().enabled()
                        && !lacksTenantAt(service.rotation().cluster().cluster())
                        && mayUseDirectors.test(clusters.appliedSnapshot())
                ? service
                : null;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof ServiceDirectorSelector other
                && route.equals(other.route)
                && Objects.equals(attributes, other.attributes);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
