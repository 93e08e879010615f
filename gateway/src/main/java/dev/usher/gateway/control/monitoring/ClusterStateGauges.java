package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.cluster.SidecarsWithCurrentState;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.GaugeWriter;
import java.util.concurrent.TimeUnit;

/// Writes what the control plane knows of a cluster's sidecars: quorum, update status, and the age of their roster.
final class ClusterStateGauges {
    private ClusterStateGauges() {}

    static void write(SidecarsWithCurrentState cluster, GaugeWriter out) {
        var name = cluster.settings().name().value();
        out.gauge(
                        "usher_cluster_quorum",
                        "1 if the gateway sees a majority of a cluster's configured Directors, else 0.")
                .add(cluster.hasQuorum() ? 1 : 0, "cluster", name);
        var roster = cluster.roster();
        if (roster != null) {
            out.gauge("usher_roster_age_seconds", "Time since a cluster's roster was last read.")
                    .add(TimeUnit.NANOSECONDS.toSeconds(cluster.atNanos() - roster.readAtNanos()), "cluster", name);
        }
        var updates = cluster.updateStatus();
        out.gauge("usher_rollout_step", "Number of the latest step of a cluster's rollout; 0 while none runs.")
                .add(updates.step(), "cluster", name);
        out.gauge("usher_rollout_pending_directors", "Directors that are going to get another version.")
                .add(updates.scheduledVersions().size(), "cluster", name);
        for (var state : ClusterUpdateStatus.State.values()) {
            out.gauge("usher_rollout_state", "1 for the state of a cluster's updates, 0 for the other states.")
                    .add(state == updates.state() ? 1 : 0, "cluster", name, "state", state.label());
        }
    }
}
