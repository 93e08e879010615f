package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tells the listeners that route by `device_cluster` to which clusters the Devices are assigned. The index is built
/// again only when a Device has changed. *Confined to one thread at a time.*
final class DeviceAssignments {
    private List<DeviceRow> indexed = List.of();
    private Map<IpAddress, ClusterName> byAddress = Map.of();

    ConfigurationSnapshot addTo(ConfigurationSnapshot config, @Nullable StoreCopy copy) {
        var listeners = new HashMap<>(config.listeners());
        listeners.replaceAll((_, listener) -> copy != null && RoutingRule.matchDevices(listener.routes())
                ? listener.withDeviceClusters(index(copy.devices()))
                : listener);
        return new ConfigurationSnapshot(config.version(), listeners, config.clusters(), config.complete());
    }

    private Map<IpAddress, ClusterName> index(List<DeviceRow> devices) {
        if (!devices.equals(indexed)) {
            var next = new HashMap<IpAddress, ClusterName>();
            for (var device : devices) {
                if (device.address() != null && device.cluster() != null) {
                    next.put(IpRange.parse(device.address()).first(), device.cluster());
                }
            }
            byAddress = Collections.unmodifiableMap(next);
            indexed = devices;
        }
        return byAddress;
    }
}
