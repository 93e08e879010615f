package dev.usher.gateway.control.api.events;

import dev.usher.gateway.control.cluster.ClusterWithCurrentState;
import dev.usher.gateway.control.cluster.DirectorWithCurrentState;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.core.config.ClusterSettings;
import dev.usher.gateway.core.config.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// State of clusters and Directors that the API shows at one moment, without what changes all the time
/// (ages and counts); compared with the previous one to find changes. *Immutable.*
record ClusterStateForChangeEvents(
        Map<ClusterName, VisibleCluster> clusters, Map<DirectorName, VisibleDirector> directors) {

    static final ClusterStateForChangeEvents EMPTY = new ClusterStateForChangeEvents(Map.of(), Map.of());

    /// @param rosterConnected whether this gateway receives the cluster's roster now
    record VisibleCluster(
            ClusterSettings spec,
            int presentDirectors,
            boolean rosterConnected,
            @Nullable Long targetRevision,
            @Nullable Boolean hasDrift,
            ClusterUpdateStatus updateStatus,
            @Nullable IpAllowList allowList,
            boolean tokensRequired) {}

    /// @param drained false only while a draining Director has exchanges in flight
    record VisibleDirector(
            @Nullable ClusterName cluster,
            @Nullable DirectorSettings spec,
            Eligibility eligibility,
            @Nullable Long drainUntilEpochMillis,
            boolean drained,
            boolean connected,
            boolean rosterEntryFresh,
            @Nullable String rosterState,
            @Nullable String version,
            @Nullable String scheduledVersion,
            @Nullable Long configRevision,
            @Nullable String health,
            @Nullable String healthReason) {}

    ClusterStateForChangeEvents {
        clusters = Map.copyOf(clusters);
        directors = Map.copyOf(directors);
    }

    /// @param stored all Directors in the store, with their sidecars' latest reports
    static ClusterStateForChangeEvents of(
            List<ClusterWithCurrentState> views,
            List<DirectorStatus> statuses,
            ConfigurationSnapshot snapshot,
            Map<DirectorName, @Nullable SidecarStatusReport> stored) {
        var statusByName = statuses.stream()
                .collect(Collectors.toMap(DirectorStatus::director, status -> status, (first, _) -> first));
        var clusters = new HashMap<ClusterName, VisibleCluster>();
        var directors = new HashMap<DirectorName, VisibleDirector>();
        stored.forEach((name, report) -> directors.put(name, directorOutsideClusters(report)));
        for (var view : views) {
            clusters.put(view.settings().name(), visibleCluster(view, snapshot));
            for (var director : view.directors()) {
                var name = director.settings().name();
                directors.put(
                        name,
                        visibleDirector(
                                director,
                                statusByName.get(name),
                                view.updateStatus().scheduledVersions().get(name)));
            }
        }
        return new ClusterStateForChangeEvents(clusters, directors);
    }

    private static VisibleCluster visibleCluster(ClusterWithCurrentState view, ConfigurationSnapshot snapshot) {
        var roster = view.roster();
        var snapshotCluster = snapshot.cluster(view.settings().name());
        var spec = view.settings();
        return new VisibleCluster(
                spec.withAccess(spec.access().withTokens(List.of())),
                view.presentDirectors(),
                roster != null && roster.connected(),
                view.targetRevision(),
                view.hasDrift(),
                view.updateStatus(),
                snapshotCluster == null ? null : snapshotCluster.allowList(),
                snapshotCluster != null && snapshotCluster.tokensRequired());
    }

    private static VisibleDirector directorOutsideClusters(@Nullable SidecarStatusReport report) {
        return new VisibleDirector(
                null,
                null,
                Eligibility.ELIGIBLE,
                null,
                true,
                report != null,
                true,
                null,
                report == null ? null : report.version(),
                null,
                report == null ? null : report.configRevision(),
                null,
                null);
    }

    private static VisibleDirector visibleDirector(
            DirectorWithCurrentState view, @Nullable DirectorStatus status, @Nullable String scheduledVersion) {
        var drain = view.drain();
        var rosterEntry = view.rosterEntry();
        return new VisibleDirector(
                view.cluster(),
                view.settings(),
                view.eligibility(),
                drain == null ? null : drain.untilEpochMillis(),
                view.eligibility() != Eligibility.DRAINING || status == null || status.inFlight() == 0,
                view.connected(),
                view.rosterEntryFresh(),
                rosterEntry == null ? null : rosterEntry.state().label(),
                view.version(),
                scheduledVersion,
                view.configRevision(),
                status == null ? null : status.health(),
                status == null ? null : status.reason());
    }

    /// Reports each cluster and Director that was added, removed or changed since `previous`.
    void reportChanges(
            ClusterStateForChangeEvents previous,
            Consumer<ClusterName> onCluster,
            BiConsumer<DirectorName, @Nullable ClusterName> onDirector) {
        for (var name : changed(previous.clusters, clusters)) {
            onCluster.accept(name);
        }
        for (var name : changed(previous.directors, directors)) {
            var director = directors.getOrDefault(name, previous.directors.get(name));
            onDirector.accept(name, Objects.requireNonNull(director).cluster);
        }
    }

    private static <N extends Comparable<N>, T> Set<N> changed(Map<N, T> before, Map<N, T> after) {
        var names = new TreeSet<N>(after.keySet());
        names.addAll(before.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        return names;
    }
}
