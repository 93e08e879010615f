package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.pipeline.ClusterConnectionPools.ServicePools;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.data.state.DirectorChoice;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.TrafficCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Selects among the Directors of the service that a TCP connection or a UDP socket is routed to. *Confined to one
/// event loop.*
final class ServiceDirectorSelector implements DirectorSelector {
    private final EventLoopState state;
    private final boolean relaysMessages;
    private AuthenticatedExchange exchange;
    private @Nullable DirectorChoice lastChoice;

    /// @param relaysMessages whether it is for syslog or datagrams. These have queues of their own, so the circuit
    ///     breaker's limit does not apply; and they leave a Director that is not [#isSelectable], so none such is
    ///     picked.
    ServiceDirectorSelector(EventLoopState state, AuthenticatedExchange exchange, boolean relaysMessages) {
        this.relaysMessages = relaysMessages;
        this.state = state;
        this.exchange = exchange;
    }

    /// Selects from another cluster or service from now on.
    void reroute(AuthenticatedExchange next) {
        exchange = next;
    }

    /// Null before the first pick.
    @Nullable
    DirectorChoice lastChoice() {
        return lastChoice;
    }

    @Override
    public @Nullable EndpointHealth pick(Set<DirectorRuntimeState> avoided) {
        return pick(avoided, hashKey());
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
        var rotation = service.rotation();
        var choice = rotation.startChoice(0);
        if (relaysMessages) {
            rotation.applyPreferencesForMessages(choice);
        } else {
            rotation.applyCircuitBreaker(choice);
        }
        long preferred = -1;
        for (int i = 0; !avoided.isEmpty() && i < rotation.cluster().directorCount(); i++) {
            preferred &= avoided.contains(rotation.cluster().directorState(i)) ? ~(1L << i) : -1;
        }
        choice.prefer(preferred, ExclusionReason.ALREADY_TRIED);
        if (!relaysMessages) {
            rotation.applyPreferences(choice);
        }
        int index = relaysMessages
                ? service.picker().pickForLongLived(choice, key)
                : service.picker().pick(choice, key);
        lastChoice = choice;
        return index < 0 ? null : service.endpoints().endpoint(index);
    }

    long hashKey() {
        return HashKeys.of(exchange, ServerName.NONE);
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
        var service = service();
        return service != null && service.endpoints().bitOf(endpoint) != 0;
    }

    @Override
    public boolean hasUnchecked() {
        var cluster = cluster();
        return cluster != null && cluster.balancingState().anyUnchecked();
    }

    @Override
    public HealthSettings healthSettings() {
        var cluster = cluster();
        return (cluster == null ? exchange.routed().cluster() : cluster.cluster()).health();
    }

    @Override
    public RejectionCause noDirectorCause() {
        var cluster = cluster();
        if (cluster == null || !cluster.cluster().enabled()) {
            return RejectionCause.CLUSTER_DISABLED;
        }
        return cluster.noDirectorCause(lastChoice);
    }

    @Override
    public void count(TrafficCounters.Count count, long amount) {
        var cluster = cluster();
        if (cluster != null) {
            cluster.traffic.add(count, amount);
        }
    }

    /// Opens TCP connections to `endpoint`; null if that no longer belongs to the service.
    @Nullable
    UpstreamEndpoint connector(EndpointHealth endpoint) {
        var service = service();
        return service == null ? null : service.connector(endpoint);
    }

    private @Nullable ClusterConnectionPools cluster() {
        return state.cluster(exchange.routed().cluster());
    }

    private @Nullable ServicePools service() {
        return state.service(exchange.routed());
    }
}
