package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.EndpointOutlierDetector;
import dev.usher.gateway.data.state.TrafficCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Selects among the Directors of the service that a TCP connection or a UDP socket is routed to. *Confined to one
/// event loop.*
final class ServiceDirectorSelector implements DirectorSelector {
    private final EventLoopState state;
    private RoutedExchange routed;

    ServiceDirectorSelector(EventLoopState state, RoutedExchange routed) {
        this.state = state;
        this.routed = routed;
    }

    /// Selects from another cluster or service from now on.
    void reroute(RoutedExchange next) {
        routed = next;
    }

    @Override
    public @Nullable EndpointHealth pick(Set<DirectorRuntimeState> avoided) {
        var cluster = state.cluster(routed.cluster());
        var endpoints = endpoints(cluster);
        if (cluster == null || endpoints == null) {
            return null;
        }
        var balancing = cluster.balancingState();
        long all = endpoints.selectable(balancing.candidates());
        long preferred = all;
        for (int i = 0; !avoided.isEmpty() && i < balancing.directorCount(); i++) {
            preferred &= avoided.contains(balancing.directorState(i)) ? ~(1L << i) : -1;
        }
        int index = state.picker.pick(balancing, preferred == 0 ? all : preferred);
        return index < 0 ? null : endpoints.endpoint(index);
    }

    @Override
    public List<EndpointHealth> selectable() {
        var cluster = state.cluster(routed.cluster());
        var endpoints = endpoints(cluster);
        var found = new ArrayList<EndpointHealth>();
        if (cluster != null && endpoints != null) {
            for (long bits = endpoints.selectable(cluster.balancingState().candidates()); bits != 0; bits &= bits - 1) {
                found.add(endpoints.endpoint(Long.numberOfTrailingZeros(bits)));
            }
        }
        return found;
    }

    @Override
    public boolean isSelectable(EndpointHealth endpoint) {
        var cluster = state.cluster(routed.cluster());
        var endpoints = endpoints(cluster);
        return cluster != null
                && endpoints != null
                && (endpoints.selectable(cluster.balancingState().candidates()) & endpoints.bitOf(endpoint)) != 0;
    }

    @Override
    public boolean contains(EndpointHealth endpoint) {
        var endpoints = endpoints(state.cluster(routed.cluster()));
        return endpoints != null && endpoints.bitOf(endpoint) != 0;
    }

    @Override
    public boolean hasUnchecked() {
        var cluster = state.cluster(routed.cluster());
        return cluster != null && cluster.balancingState().anyUnchecked();
    }

    @Override
    public RejectionCause noDirectorCause() {
        var cluster = state.cluster(routed.cluster());
        if (cluster == null || !cluster.cluster().enabled()) {
            return RejectionCause.CLUSTER_DISABLED;
        }
        return cluster.balancingState().allUnchecked() ? RejectionCause.NOT_READY : RejectionCause.NO_HEALTHY_DIRECTOR;
    }

    @Override
    public void count(TrafficCounters.Count count, long amount) {
        var cluster = state.cluster(routed.cluster());
        if (cluster != null) {
            cluster.traffic.add(count, amount);
        }
    }

    /// Opens TCP connections to `endpoint`; null if that no longer belongs to the service.
    @Nullable
    UpstreamEndpoint connector(EndpointHealth endpoint) {
        var cluster = state.cluster(routed.cluster());
        var service = cluster == null ? null : cluster.findService(routed.service());
        return service == null ? null : service.connector(endpoint);
    }

    private @Nullable EndpointOutlierDetector endpoints(@Nullable ClusterConnectionPools cluster) {
        var service = cluster == null ? null : cluster.findService(routed.service());
        return service == null ? null : service.endpoints();
    }
}
