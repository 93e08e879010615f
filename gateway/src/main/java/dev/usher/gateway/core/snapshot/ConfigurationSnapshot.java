package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Configuration of all listeners and clusters, as the data plane reads it. *Immutable;* shares unchanged
/// parts with the snapshot before it.
///
/// @param version grows with each snapshot
/// @param complete whether it has all clusters; otherwise the store was not read yet and may hold more
/// @param deviceNames unmodifiable; empty unless a listener exports OTLP
public record ConfigurationSnapshot(
        long version,
        Map<ListenerName, ListenerPolicy> listeners,
        Map<ClusterName, Cluster> clusters,
        boolean complete,
        Map<IpAddress, String> deviceNames) {

    public static final ConfigurationSnapshot EMPTY = new ConfigurationSnapshot(0, Map.of(), Map.of());

    public ConfigurationSnapshot {
        listeners = Map.copyOf(listeners);
        clusters = Map.copyOf(clusters);
    }

    /// Without names of Devices.
    public ConfigurationSnapshot(
            long version,
            Map<ListenerName, ListenerPolicy> listeners,
            Map<ClusterName, Cluster> clusters,
            boolean complete) {
        this(version, listeners, clusters, complete, Map.of());
    }

    /// A complete snapshot.
    public ConfigurationSnapshot(
            long version, Map<ListenerName, ListenerPolicy> listeners, Map<ClusterName, Cluster> clusters) {
        this(version, listeners, clusters, true);
    }

    /// By listener, the clusters that its routes name and that do not exist; empty while the snapshot is
    /// incomplete.
    public SortedMap<ListenerName, SortedSet<ClusterName>> unknownClusters() {
        var unknown = new TreeMap<ListenerName, SortedSet<ClusterName>>();
        if (complete) {
            for (var listener : listeners.values()) {
                for (var route : RoutingRule.servicesOf(listener.routes())) {
                    if (!clusters.containsKey(route.cluster())) {
                        unknown.computeIfAbsent(listener.name(), _ -> new TreeSet<>())
                                .add(route.cluster());
                    }
                }
            }
        }
        return unknown;
    }

    /// By cluster, the services that routes name and that none of its Directors has.
    public Map<ClusterName, Set<ServiceName>> missingServices() {
        var missing = new HashMap<ClusterName, Set<ServiceName>>();
        for (var listener : listeners.values()) {
            for (var route : RoutingRule.servicesOf(listener.table().written())) {
                var cluster = clusters.get(route.cluster());
                if (cluster != null && !cluster.hasDirectorWith(route.service())) {
                    missing.computeIfAbsent(cluster.name(), _ -> new HashSet<>())
                            .add(route.service());
                }
            }
        }
        return missing;
    }

    /// The Directors of all clusters.
    public List<Director> directors() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.directors().stream())
                .toList();
    }

    public @Nullable ListenerPolicy listener(ListenerName name) {
        return listeners.get(name);
    }

    public @Nullable Cluster cluster(ClusterName name) {
        return clusters.get(name);
    }

    /// The name of the Device that is registered with `address`; null for none.
    public @Nullable String deviceName(IpAddress address) {
        return deviceNames.get(address);
    }
}
