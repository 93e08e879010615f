package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ServiceSettings.Protocol;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.data.pipeline.UpstreamPools.EndpointPools;
import dev.usher.gateway.data.relay.http.HttpExchange;
import dev.usher.gateway.data.relay.http.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.data.state.ClusterBalancingState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.EndpointOutlierDetector;
import dev.usher.gateway.data.state.LatencyHistogram;
import dev.usher.gateway.data.state.TrafficCounters;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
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
            EndpointOutlierDetector endpoints,
            @Nullable EndpointPools[] pools) {

        /// The pool for `exchange` of the Director at `index`, which must offer the service.
        UpstreamConnectionPool pool(int index, HttpExchange exchange) {
            var both = Objects.requireNonNull(pools[index]);
            return usesHttp2(exchange) ? both.http2(exchange.isUnusual()) : both.http1();
        }

        /// Opens connections to `endpoint`, or is null if that is not one of this service.
        @Nullable
        UpstreamEndpoint connector(EndpointHealth endpoint) {
            long bit = endpoints.bitOf(endpoint);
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

    ClusterConnectionPools(ClusterBalancingState state, TrafficCounters traffic, PoolProvider provider) {
        this.traffic = traffic;
        this.balancingState = state;
        for (int i = 0; i < state.directorCount(); i++) {
            var director = state.director(i);
            for (var service : director.services().entrySet()) {
                services.computeIfAbsent(service.getKey(), this::createService).pools[i] = provider.poolsOf(
                        director,
                        service.getValue(),
                        cluster().service(service.getKey()).tls());
            }
        }
    }

    private ServicePools createService(ServiceName name) {
        return new ServicePools(
                cluster().service(name).protocol(),
                new EndpointOutlierDetector(balancingState, name),
                new EndpointPools[balancingState.directorCount()]);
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
