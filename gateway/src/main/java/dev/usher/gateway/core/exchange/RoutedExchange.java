package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.ServiceHeaders;

/// An exchange whose cluster, service and source address are known.
///
/// @param peer the address at the other end of the socket, which may be a proxy's
/// @param source the address that allow-lists check: the peer's, or the one that a trusted proxy forwarded
/// @param route the index of the listener's route that matched
public record RoutedExchange(
        IpAddress peer, ListenerPolicy listener, IpAddress source, Cluster cluster, ServiceName service, int route) {
    /// What the gateway sets and removes in a request for this service.
    public ServiceHeaders headers() {
        return cluster.service(service).headers();
    }
}
