package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.data.balance.DirectorPicker;
import dev.usher.gateway.data.pipeline.UpstreamPools.EndpointPools;
import dev.usher.gateway.data.relay.http.HttpExchange;
import dev.usher.gateway.data.relay.http.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.data.state.ClusterBalancingState;
import dev.usher.gateway.data.state.DirectorChoice;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.EndpointOutlierDetector;
import dev.usher.gateway.data.state.LatencyHistogram;
import dev.usher.gateway.data.state.ServiceRotation;
import dev.usher.gateway.data.state.TrafficCounters;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A cluster of the current snapshot on one event loop: its balancing state, and the endpoints and
/// connection pools of each service.
///
/// *Confined to one event loop.*
final class ClusterConnectionPools {

    /// The same for all snapshots with this cluster; other threads may take its counts.
    final TrafficCounters traffic;

    private final ClusterBalancingState balancingState;
    private final Map<ServiceName, ServicePools> services = new HashMap<>();

    /// One service of the cluster.
    ///
    /// @param pools one for each Director, in the cluster's order; null where it does not offer the service
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record ServicePools(
            Protocol protocol,
            ServiceRotation rotation,
            DirectorPicker picker,
            @Nullable EndpointPools[] pools) {
        EndpointOutlierDetector endpoints() {
            return rotation.endpoints();
        }

        /// The endpoint that `consistent_hash` gives `key`, whatever its load; null with another policy.
        @Nullable
        EndpointHealth home(long key) {
            int index = picker.home(key);
            return index < 0 ? null : endpoints().endpoint(index);
        }

        /// The pool for `exchange` of the Director at `index`, which must offer the service.
        UpstreamConnectionPool pool(int index, HttpExchange exchange) {
            var both = Objects.requireNonNull(pools[index]);
            return usesHttp2(exchange) ? both.http2(exchange.isUnusual()) : both.http1();
        }

        /// Opens connections to `endpoint`, or is null if that is not one of this service.
        @Nullable
        UpstreamEndpoint connector(EndpointHealth endpoint) {
            long bit = endpoints().bitOf(endpoint);
            return bit == 0
                    ? null
                    : Objects.requireNonNull(pools[Long.numberOfTrailingZeros(bit)])
                            .endpoint();
        }

        LatencyHistogram latency(int index) {
            return Objects.requireNonNull(pools[index]).latency();
        }

        /// Those of `directors` that speak the protocol of `exchange`, as far as is known; both are bit sets of
        /// indexes.
        long withProtocol(long directors, HttpExchange exchange) {
            long result = directors;
            if (usesHttp2(exchange)) {
                boolean unusual = exchange.isUnusual();
                for (long remaining = directors; remaining != 0; remaining &= remaining - 1) {
                    var both = Objects.requireNonNull(pools[Long.numberOfTrailingZeros(remaining)]);
                    result &= both.http2(unusual).suspended() ? ~Long.lowestOneBit(remaining) : -1;
                }
            }
            return result;
        }

        /// WebSockets use HTTP/1.1, as few servers know them by HTTP/2.
        private boolean usesHttp2(HttpExchange exchange) {
            return switch (protocol) {
                case AUTO -> exchange.requestHead().isGrpc();
                case HTTP1 -> false;
                case H2C, H2 -> !exchange.requestHead().isWebSocketUpgrade();
            };
        }
    }

    /// Finds or creates the pools of an endpoint.
    interface PoolProvider {
        EndpointPools poolsOf(Director director, int port, @Nullable DirectorTls tls);
    }

    ClusterConnectionPools(
            ClusterBalancingState state,
            TrafficCounters traffic,
            RandomGenerator random,
            long nowNanos,
            PoolProvider provider) {
        this.traffic = traffic;
        this.balancingState = state;
        for (int i = 0; i < state.directorCount(); i++) {
            var director = state.director(i);
            for (var service : director.services().entrySet()) {
                services.computeIfAbsent(service.getKey(), name -> createService(name, random, nowNanos)).pools[i] =
                        provider.poolsOf(
                                director,
                                service.getValue(),
                                cluster().service(service.getKey()).tls());
            }
        }
    }

    private ServicePools createService(ServiceName name, RandomGenerator random, long nowNanos) {
        var rotation = new ServiceRotation(balancingState, name, nowNanos);
        rotation.updateShares(nowNanos);
        return new ServicePools(
                cluster().service(name).protocol(),
                rotation,
                new DirectorPicker(rotation, random),
                new EndpointPools[balancingState.directorCount()]);
    }

    void updateShares(long nowNanos) {
        services.values().forEach(service -> service.rotation.updateShares(nowNanos));
    }

    /// Why no Director could be picked.
    ///
    /// @param choice null if there was none, as no Director has the service
    RejectionCause noDirectorCause(@Nullable DirectorChoice choice) {
        if (choice != null && choice.hasOpenCircuit()) {
            return RejectionCause.OVERLOADED;
        }
        return balancingState.allUnchecked() ? RejectionCause.NOT_READY : RejectionCause.NO_HEALTHY_DIRECTOR;
    }

    Cluster cluster() {
        return balancingState.cluster();
    }

    ClusterBalancingState balancingState() {
        return balancingState;
    }

    /// Null when no Director offers the service.
    @Nullable
    ServicePools findService(ServiceName name) {
        return services.get(name);
    }
}
