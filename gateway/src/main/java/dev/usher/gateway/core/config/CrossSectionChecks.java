package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.OidcSettings;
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
    private final IssuerFileCheck issuerFiles;

    /// Creates the checks for one reading of a configuration file.
    ///
    /// @param dnsWait how long to wait for DNS to resolve Directors that could be the gateway's own listeners;
    ///     zero to ask no name server
    CrossSectionChecks(Duration dnsWait, IssuerFileCheck issuerFiles) {
        this.dnsWait = dnsWait;
        this.issuerFiles = issuerFiles;
    }

    static void addCluster(ClusterSettings cluster, Values values) {
        values.context(CrossSectionChecks.class).clusterSections.put(cluster.name(), values.source());
    }

    /// Returns the switches that the file leaves out in `clusters`.
    List<ImpliedSwitch> impliedSwitches(List<ClusterSettings> clusters) {
        return clusters.stream()
                .map(cluster -> ImpliedSwitch.in(Objects.requireNonNull(clusterSections.get(cluster.name())), cluster))
                .flatMap(List::stream)
                .toList();
    }

    static void addListener(ListenerSettings listener, Values values) {
        values.context(CrossSectionChecks.class).tokenChecks.add(new ListenerTokenCheck(values.source(), listener));
    }

    void report(Values root, List<ClusterSettings> clusters) {
        boolean hasStore = root.source().containsKey("store");
        if (root.has("control") && !hasStore) {
            root.mistake("store", "missing (expected: store, which holds the certificate authority of control)");
        }
        if (!root.has("control")) {
            reportNeedOfControl(root, clusters);
        }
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
        tokenChecks.forEach(check -> check.report(byName, hasStore));
        reportLoops(clusters);
        if (!hasStore
                && tokenChecks.stream()
                        .anyMatch(check ->
                                RoutingRule.matchDevices(check.listener().routes()))) {
            root.mistake(
                    "store",
                    "missing (expected: store, which holds the Devices that device_cluster matches, or cluster_of)");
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

    /// Adds the warnings about clusters, each at its place in the file.
    void warn(List<ClusterSettings> clusters, String zone, @Nullable OidcSettings oidc) {
        var listeners = tokenChecks.stream().map(ListenerTokenCheck::listener).toList();
        var warnings = new ClusterWarnings(listeners, clusters, zone, oidc);
        for (var cluster : clusters) {
            var section = Objects.requireNonNull(clusterSections.get(cluster.name()));
            warnings.of(cluster, ClusterWarnings.StoredTokens.NONE).forEach(warning -> add(warning, section));
            for (var implied : ImpliedSwitch.in(section, cluster)) {
                if (!implied.inForce()) {
                    section.addWarningBelow(
                            implied.keyInCluster(),
                            "missing, and the list is empty, so it refuses nobody (expected: entries, true or false)");
                }
            }
            var issuers = cluster.access().tokens().issuers();
            for (int i = 0; i < issuers.size(); i++) {
                var path = IssuerWarnings.pathOf(i);
                issuerFiles
                        .problems(issuers.get(i))
                        .forEach((key, problem) -> section.addWarningBelow(path + "." + key, problem));
            }
        }
    }

    private void add(ClusterWarning warning, ConfigSection cluster) {
        var at = warning.listenerKey();
        if (at == null) {
            cluster.addWarningBelow(warning.path(), warning.problem());
            return;
        }
        for (var check : tokenChecks) {
            if (check.listener().name().equals(at.listener())) {
                check.section().addWarning(check.writtenKey(at.key()), warning.problem());
            }
        }
    }
}
