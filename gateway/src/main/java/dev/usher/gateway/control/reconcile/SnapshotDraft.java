package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.channel.ServedClusters;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.control.publish.SnapshotPublisher;
import dev.usher.gateway.control.store.AssignedSenders;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.MissingServices;
import dev.usher.gateway.core.config.OtlpServiceCheck;
import dev.usher.gateway.core.config.TcpTenantCheck;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.lockout.JudgedKeys;
import dev.usher.gateway.core.lockout.ProposedChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds snapshots for a preview, without publishing them. It builds them as the [ConfigurationReconciler] does, from
/// the configuration and rows that the reconciler has last applied. *Confined to one thread.*
public final class SnapshotDraft {
    private final GatewayConfiguration configuration;
    private final StoreCopy copy;
    private final ClusterMerger merger;
    private final SnapshotBuilder builder;
    private final DeviceAssignments devices = new DeviceAssignments();

    SnapshotDraft(GatewayConfiguration configuration, StoreCopy copy, ClusterMerger merger, SnapshotBuilder builder) {
        this.configuration = configuration;
        this.copy = copy;
        this.merger = merger;
        this.builder = builder;
    }

    public ProposedChange with(ProposedRows rows) {
        return changeTo(configuration, rows.applyTo(copy));
    }

    public ProposedChange with(GatewayConfiguration next) {
        return changeTo(next, copy);
    }

    /// Returns the warnings about the configuration `next` in combination with the store's rows, such as routes
    /// that lead nowhere.
    ///
    /// @param complete whether the store was read, so that a cluster which is not known does not exist
    List<String> warningsOf(GatewayConfiguration next, boolean complete, Instant now) {
        var served = merger.merge(next.clusters(), copy);
        // Routes do not depend on the access lists, whose indexes can be large.
        var open = served.clusters().stream()
                .map(cluster -> cluster.withAccess(ClusterAccessSettings.OPEN))
                .toList();
        return Stream.of(
                        merger.shadowWarnings(),
                        routeWarnings(served, next.listeners()),
                        unservedSenders(served, next.listeners(), now),
                        SnapshotPublisher.routeWarnings(builder.build(next.listeners(), open, complete)))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> unservedSenders(ServedClusters served, List<ListenerSettings> listeners, Instant now) {
        var senders = new AssignedSenders(copy.devices());
        var warnings = new ArrayList<String>();
        for (var cluster : served.clusters()) {
            warnings.addAll(
                    new MissingServices(cluster, listeners, served.declared().contains(cluster.name()))
                            .unserved(
                                    () -> senders.devicesOf(cluster.name()),
                                    () -> MissingServices.validTokens(
                                            cluster.access().tokens().list(), now)));
        }
        return warnings;
    }

    /// Returns warnings about the routes that do not fit the services of stored clusters.
    static List<String> routeWarnings(ServedClusters served, List<ListenerSettings> listeners) {
        var stored = served.clusters().stream()
                .filter(cluster -> !served.declared().contains(cluster.name()))
                .toList();
        return listeners.stream()
                .flatMap(listener -> Stream.of(
                        TcpTenantCheck.warnings(listener, stored), OtlpServiceCheck.problems(listener, stored, true)))
                .flatMap(List::stream)
                .toList();
    }

    /// The names of the registered Devices, by their addresses.
    public Map<String, String> deviceNames() {
        var names = new HashMap<String, String>();
        for (var device : copy.devices()) {
            if (device.address() != null) {
                names.put(device.address(), device.name());
            }
        }
        return names;
    }

    private ProposedChange changeTo(GatewayConfiguration next, StoreCopy nextRows) {
        var oldClusters = merger.merge(configuration.clusters(), copy).clusters();
        var before = build(configuration, oldClusters, copy);
        var nextClusters = merger.merge(next.clusters(), nextRows).clusters();
        var after = build(next, nextClusters, nextRows);

        var unjudged = new ArrayList<>(describe("the file", JudgedKeys.unjudged(configuration, next)));
        for (var old : before.listeners()) {
            var successor = after.successorOf(old, before.listeners());
            if (successor != null) {
                unjudged.addAll(describe("listener " + old.name(), JudgedKeys.unjudged(old, successor)));
            }
        }
        var oldByName = oldClusters.stream().collect(Collectors.toMap(ClusterSettings::name, cluster -> cluster));
        for (var cluster : nextClusters) {
            var old = oldByName.get(cluster.name());
            if (old != null) {
                unjudged.addAll(describe("cluster " + old.name(), JudgedKeys.unjudged(old, cluster)));
            }
        }
        return new ProposedChange(before, after, unjudged);
    }

    private static List<String> describe(String subject, List<String> keys) {
        return keys.isEmpty() ? List.of() : List.of(subject + " changes its " + String.join(", ", keys));
    }

    private ProposedChange.Side build(GatewayConfiguration file, List<ClusterSettings> clusters, StoreCopy rows) {
        var snapshot = builder.build(file.listeners(), clusters, true);
        return new ProposedChange.Side(file.listeners(), devices.addTo(snapshot, file.listeners(), rows));
    }
}
