package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.condition.InventoryConditions;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.GaugeWriter;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Publishes what the control plane knows of each cluster: sidecars, discovery, conditions and certificates.
/// *Thread-safe.*
public record ClusterMetrics(
        ClusterStateTracker clusterStates,
        Supplier<@Nullable InventoryConditions> lastConditions,
        DataPlaneDirectorStatuses statuses,
        Supplier<@Nullable CertificateAuthority> authority)
        implements MetricSource {

    @Override
    public void writeMetrics(MetricWriter out) {
        for (var sidecars : clusterStates.clusterSidecars()) {
            ClusterStateGauges.write(clusterStates.view(sidecars), out);
        }
        clusterStates.settings().forEach(cluster -> writeDiscovery(cluster, out));
        var conditions = lastConditions.get();
        if (conditions != null) {
            ConditionGauges.write(conditions, statuses.directorStatuses(), out);
            writeCertificates(conditions, out);
        }
    }

    private void writeDiscovery(ClusterSettings cluster, GaugeWriter out) {
        var discovery = clusterStates.pools().discovery(cluster);
        if (discovery == null) {
            return;
        }
        var name = cluster.name().value();
        out.gauge("usher_discovery_failing", "1 if a pool's last look-up failed or was empty, else 0.")
                .add(discovery.problem() == null ? 0 : 1, "cluster", name);
        out.gauge("usher_discovery_directors", "Directors that a pool has by its last good answer.")
                .add(discovery.addresses().size(), "cluster", name);
        out.gauge("usher_discovery_ignored_addresses", "Addresses of that answer that are not in use.")
                .add(discovery.ignored(), "cluster", name);
    }

    private void writeCertificates(InventoryConditions conditions, GaugeWriter out) {
        var clusters = conditions.inventory().clusters().stream()
                .map(cluster -> cluster.view().settings())
                .toList();
        CertificateGauges.write(clusters, conditions.directors().keySet(), authority.get(), out);
    }
}
