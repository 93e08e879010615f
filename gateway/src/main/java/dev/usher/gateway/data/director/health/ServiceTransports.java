package dev.usher.gateway.data.director.health;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.EndpointHealth.Ejection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Says whether an ejected port is checked by UDP or by TCP. That is the protocol which it refused, unless a reload has
/// left only listeners that use the other: the port might refuse the old one for ever. *Thread-safe.*
final class ServiceTransports {
    private volatile Set<Use> uses = Set.of();

    private record Use(ServiceTarget service, boolean udp) {}

    void setListeners(List<ListenerSettings> listeners) {
        uses = listeners.stream()
                .flatMap(listener -> RoutingRule.servicesOf(listener.routes()).stream()
                        .map(service -> new Use(service, listener.protocol().sendsDatagrams())))
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean checksByUdp(EndpointHealth endpoint, Ejection ejection) {
        var current = uses;
        var service = new ServiceTarget(
                endpoint.director().cluster(), endpoint.address().service());
        boolean udp = current.contains(new Use(service, true));
        boolean tcp = current.contains(new Use(service, false));
        return udp == tcp ? ejection.udp() : udp;
    }
}
