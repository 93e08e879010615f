package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks what the process, the listeners and the clusters of one file need of each other, once all are read. Listeners
/// and clusters with mistakes of their own are left out. *Confined to one thread.*
final class CrossSectionChecks {
    private final List<ListenerTokenCheck> tokenChecks = new ArrayList<>();
    private final Map<ClusterName, ConfigSection> clusterSections = new HashMap<>();
    private final Duration dnsWait;

    /// @param dnsWait for the names of Directors that could be listeners; zero to ask no name server
    CrossSectionChecks(Duration dnsWait) {
        this.dnsWait = dnsWait;
    }

    static void addCluster(ClusterSettings cluster, Values values) {
        values.context(CrossSectionChecks.class).clusterSections.put(cluster.name(), values.source());
    }

    static void addListener(ListenerSettings listener, Values values) {
        values.context(CrossSectionChecks.class).tokenChecks.add(new ListenerTokenCheck(values.source(), listener));
    }

    void report(Values root, @Nullable GatewayProcessSettings gateway, List<ClusterSettings> clusters) {
        boolean hasStore = root.source().containsKey("store");
        if (root.has("control") && !hasStore) {
            root.mistake("store", "missing (expected: store, which holds the certificate authority of control)");
        }
        if (!root.has("control")) {
            reportNeedOfControl(root, clusters);
        }
        warnOfUnusedZonePreference(root, gateway == null ? "" : gateway.zone(), clusters);
        var registry = ConfigUniquenessChecker.of(root);
        var byName = new HashMap<ClusterName, ClusterSettings>();
        clusters.forEach(cluster -> byName.putIfAbsent(cluster.name(), cluster));
        for (var reference : registry.serviceReferences()) {
            var cluster = byName.get(reference.cluster());
            if (cluster != null) {
                cluster.checkService(reference.section(), "service", reference.service());
            } else if (!hasStore && !registry.isDeclared(reference.cluster())) {
                reference
                        .section()
                        .addMistake("cluster", reference.cluster() + " (expected: the name of a cluster in this file)");
            }
        }
        tokenChecks.forEach(check -> check.report(byName));
        reportLoops(clusters);
        if (!hasStore
                && tokenChecks.stream()
                        .anyMatch(check ->
                                RoutingRule.matchDevices(check.listener().routes()))) {
            root.mistake("store", "missing (expected: store, which holds the Devices that device_cluster matches)");
        }
    }

    private void reportLoops(List<ClusterSettings> clusters) {
        var listeners = tokenChecks.stream().map(ListenerTokenCheck::listener).toList();
        ListenerLoops.mistakes(listeners, clusters, _ -> true, dnsWait)
                .forEach((target, mistake) -> Objects.requireNonNull(
                                clusterSections.get(target.service().cluster()))
                        .addMistake("directors", mistake));
    }

    private static void reportNeedOfControl(Values root, List<ClusterSettings> clusters) {
        var sidecars = ClusterSettings.sidecarsOf(clusters);
        sidecars.stream()
                .filter(ClusterSidecars::usesIssuedCertificates)
                .forEach(cluster -> root.mistake(
                        "control",
                        "missing (expected: control, which issues the certificates of managed cluster " + cluster.name()
                                + ")"));
        sidecars.stream()
                .filter(cluster -> cluster.update() != null)
                .forEach(cluster -> root.mistake(
                        "control",
                        "missing (expected: control and store, for the rolling updates of cluster " + cluster.name()
                                + ")"));
    }

    private static void warnOfUnusedZonePreference(Values root, String zone, List<ClusterSettings> clusters) {
        for (var cluster : clusters) {
            boolean anyLocal = !zone.isEmpty()
                    && cluster.directors().stream().anyMatch(each -> each.zone().equals(zone));
            if (cluster.policies().balancing().prefersLocalZone() && !anyLocal) {
                root.warning(
                        "gateway",
                        "prefer_local_zone of cluster " + cluster.name() + " has no effect, as "
                                + (zone.isEmpty() ? "gateway.zone is missing" : "no Director is in zone " + zone));
            }
        }
    }
}
