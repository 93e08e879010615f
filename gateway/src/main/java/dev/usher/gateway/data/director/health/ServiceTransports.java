package dev.usher.gateway.data.director.health;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.EndpointHealth.Ejection;
import java.util.Collection;
import java.util.List;

/// Says whether an ejected port is checked by UDP or by TCP. That is the protocol which it refused, unless a reload has
/// left only listeners that use the other: the port might refuse the old one for ever. *Thread-safe.*
final class ServiceTransports {
    private volatile List<ListenerSettings> listeners = List.of();

    void setListeners(List<ListenerSettings> next) {
        listeners = next;
    }

    ServiceTraffic trafficOf(Collection<ClusterName> clusters) {
        return new ServiceTraffic(listeners, clusters);
    }

    private boolean isUsed(ServiceTarget service, boolean udp) {
        return listeners.stream()
                .filter(listener -> listener.protocol().sendsDatagrams() == udp)
                .anyMatch(listener -> RoutingRule.servicesOf(listener.withRoutesFor(List.of(service.cluster()))
                                .routes())
                        .contains(service));
    }

    boolean checksByUdp(EndpointHealth endpoint, Ejection ejection) {
        var service = new ServiceTarget(
                endpoint.director().cluster(), endpoint.address().service());
        boolean udp = isUsed(service, true);
        boolean tcp = isUsed(service, false);
        return udp == tcp ? ejection.udp() : udp;
    }
}
