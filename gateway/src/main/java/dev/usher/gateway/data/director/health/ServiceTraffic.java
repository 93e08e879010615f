package dev.usher.gateway.data.director.health;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RouteTarget;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.health.DatagramServiceProbe.UdpTest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Which services get connections from the listeners, and which get datagrams. Fallbacks and copies count.
/// *Immutable* after its constructor.
final class ServiceTraffic {
    private final Set<ServiceTarget> connections = new HashSet<>();
    private final Set<ServiceTarget> datagrams = new HashSet<>();
    /// The services whose datagrams have a Device's address, so that their ICMP errors do not reach the gateway.
    private final Set<ServiceTarget> transparent = new HashSet<>();

    ServiceTraffic(List<ListenerSettings> listeners, Collection<ClusterName> clusters) {
        for (var listener : listeners) {
            listener.withRoutesFor(clusters).routes().forEach(route -> add(listener, route.target()));
        }
    }

    private void add(ListenerSettings listener, RouteTarget target) {
        if (!listener.protocol().sendsDatagrams()) {
            target.services().forEach(connections::add);
            return;
        }
        target.services().forEach(datagrams::add);
        if (listener.protocol().sourceAddress() == SourceAddressMode.TRANSPARENT) {
            target.services().forEach(transparent::add);
        }
        var copy = target.copyTo();
        if (copy != null && copy.sourceAddress() == SourceAddressMode.TRANSPARENT) {
            transparent.add(copy.to());
        }
    }

    /// Returns when the check of `port` tests it by UDP; null if the port has to accept connections.
    ///
    /// @param gotDatagrams whether the port has got only datagrams so far. That holds on while it gets no traffic,
    ///     since a Director that has only lost its route has not failed.
    @Nullable
    UdpTest udpTest(Director director, int port, boolean gotDatagrams) {
        var all = director.services().keySet();
        var atPort = director.services().entrySet().stream()
                .filter(service -> service.getValue() == port)
                .map(Map.Entry::getKey)
                .toList();
        if (hasAny(connections, director, atPort) || !(gotDatagrams || hasAny(datagrams, director, atPort))) {
            return null;
        }
        // The check also decides about the Director's other services, and ICMP errors of traffic do not.
        return hasAny(transparent, director, atPort) || hasAny(connections, director, all)
                ? UdpTest.ALWAYS
                : UdpTest.AFTER_A_CHANGE;
    }

    private static boolean hasAny(Set<ServiceTarget> targets, Director director, Collection<ServiceName> services) {
        return services.stream().anyMatch(service -> targets.contains(new ServiceTarget(director.cluster(), service)));
    }
}
