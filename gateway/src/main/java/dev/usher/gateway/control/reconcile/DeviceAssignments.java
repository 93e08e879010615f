package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Adds the registered Devices to a snapshot: their attributes, their clusters for listeners that route by them,
/// and their names for those that export OTLP. *Confined to one thread at a time.*
final class DeviceAssignments {
    private final Index<ClusterName> clusters = new Index<>(DeviceRow::cluster);
    private final Index<String> names = new Index<>(DeviceRow::name);
    private final Index<Map<String, String>> attributes =
            new Index<>(device -> device.attributes().isEmpty() ? null : device.attributes());

    ConfigurationSnapshot addTo(
            ConfigurationSnapshot config, List<ListenerSettings> settings, @Nullable StoreCopy copy) {
        if (copy == null) {
            return config;
        }
        var listeners = new HashMap<>(config.listeners());
        var ofDevices = attributes.of(copy.devices());
        listeners.replaceAll((_, listener) -> listener.withDevices(
                RoutingRule.matchDevices(listener.table().written()) ? clusters.of(copy.devices()) : Map.of(),
                ofDevices));
        boolean needsNames =
                settings.stream().anyMatch(listener -> listener.protocol().exportsOtlp());
        return new ConfigurationSnapshot(
                config.version(),
                listeners,
                config.clusters(),
                config.complete(),
                needsNames ? names.of(copy.devices()) : Map.of());
    }

    /// Maps the addresses of the Devices to one of their properties, such as the cluster. The map is built again
    /// only when a Device has changed.
    private static final class Index<T> {
        private final Function<DeviceRow, @Nullable T> property;
        private List<DeviceRow> indexed = List.of();
        private Map<IpAddress, T> byAddress = Map.of();

        Index(Function<DeviceRow, @Nullable T> property) {
            this.property = property;
        }

        Map<IpAddress, T> of(List<DeviceRow> devices) {
            if (!devices.equals(indexed)) {
                var next = new HashMap<IpAddress, T>();
                // Equal values become one object, which saves memory and makes them quick to compare.
                var distinct = new HashMap<T, T>();
                for (var device : devices) {
                    var value = property.apply(device);
                    if (device.address() != null && value != null) {
                        next.put(IpRange.parse(device.address()).first(), distinct.computeIfAbsent(value, _ -> value));
                    }
                }
                byAddress = Collections.unmodifiableMap(next);
                indexed = devices;
            }
            return byAddress;
        }
    }
}
