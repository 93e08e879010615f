package dev.usher.gateway.control.cluster;

import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import org.jspecify.annotations.Nullable;

/// The roster and the updates of a cluster's sidecars at one moment.
///
/// @param roster null while none was read
/// @param atNanos the moment, by the monotonic clock
public record SidecarsWithCurrentState(
        ClusterSidecars settings,
        @Nullable LastReadClusterRoster roster,
        ClusterUpdateStatus updateStatus,
        long atNanos) {

    public boolean hasQuorum() {
        return roster != null && RosterBasedDirectorExclusion.hasQuorum(settings, roster);
    }
}
