package dev.usher.gateway.control.cluster;

import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import org.jspecify.annotations.Nullable;

/// Desired and current state of one Director at one moment.
///
/// @param drain null when it is not draining
/// @param rosterEntry its entry in the roster; null if there is none
/// @param rosterEntryFresh whether the entry is recent enough to count
/// @param channelOpen whether sidecars can connect to this gateway
/// @param sidecarReport its sidecar's latest report; null while it has no control stream to this gateway
public record DirectorWithCurrentState(
        ClusterName cluster,
        DirectorSettings settings,
        Eligibility eligibility,
        @Nullable DrainDeadline drain,
        @Nullable DirectorRosterEntry rosterEntry,
        boolean rosterEntryFresh,
        boolean channelOpen,
        @Nullable SidecarStatusReport sidecarReport) {

    /// Whether its sidecar has a control stream to this gateway; without a control channel, whether its
    /// member is in the Hazelcast cluster.
    public boolean connected() {
        return channelOpen ? sidecarReport != null : rosterEntry != null && rosterEntry.memberPresent();
    }

    /// The Director's version as reported by its sidecar, else as in the roster; null if unknown.
    public @Nullable String version() {
        if (sidecarReport != null && !sidecarReport.version().isEmpty()) {
            return sidecarReport.version();
        }
        return rosterEntry == null || rosterEntry.version().isEmpty() ? null : rosterEntry.version();
    }

    /// Revision of the configuration that its sidecar runs; null if unknown.
    public @Nullable Long configRevision() {
        if (sidecarReport != null) {
            return sidecarReport.configRevision();
        }
        return rosterEntry == null ? null : rosterEntry.configRevision();
    }
}
