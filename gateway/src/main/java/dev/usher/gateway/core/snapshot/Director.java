package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;

/// A Director in the snapshot: a telemetry collector and whether it may be picked.
///
/// @param eligibility what operators and its own sidecar say of it; the gateway's own health checks are not
/// included
/// @param drainUntilNanos for [Eligibility#DRAINING], when exchanges still in flight are cut, by the
/// monotonic clock; 0 otherwise
/// @param inLocalZone whether it is in this gateway's zone
/// @param reportedUnhealthy whether it is [Eligibility#WITHDRAWN_BY_SIDECAR] only because of the sidecar's health
/// checks
public record Director(
        ClusterName cluster,
        DirectorSettings settings,
        Eligibility eligibility,
        long drainUntilNanos,
        boolean inLocalZone,
        Membership membership,
        boolean reportedUnhealthy) {

    /// A Director of a cluster with sidecars.
    public Director(
            ClusterName cluster,
            DirectorSettings settings,
            Eligibility eligibility,
            long drainUntilNanos,
            boolean inLocalZone) {
        this(cluster, settings, eligibility, drainUntilNanos, inLocalZone, Membership.CLUSTER, false);
    }

    public DirectorName name() {
        return settings.name();
    }

    public String address() {
        return settings.address();
    }

    public Map<ServiceName, Integer> services() {
        return settings.services();
    }

    public int weight() {
        return settings.weight();
    }

    /// This Director with another eligibility, which is not [Eligibility#DRAINING].
    public Director withEligibility(Eligibility other) {
        return withEligibility(other, 0);
    }

    /// This Director with another eligibility; the same object when nothing changes.
    public Director withEligibility(Eligibility other, long otherDrainUntilNanos) {
        return eligibility == other && drainUntilNanos == otherDrainUntilNanos
                ? this
                : new Director(cluster, settings, other, otherDrainUntilNanos, inLocalZone, membership, false);
    }

    public Director asReportedUnhealthy() {
        return new Director(cluster, settings, Eligibility.WITHDRAWN_BY_SIDECAR, 0, inLocalZone, membership, true);
    }

    /// Whether it belongs to a pool, or is leaving one.
    public boolean isOfPool() {
        return membership == Membership.POOL || membership == Membership.LEAVING_POOL;
    }

    public boolean isLeaving() {
        return membership == Membership.LEAVING_POOL || membership == Membership.LEAVING_CLUSTER;
    }

    public Director asLeaving() {
        var leaving = isOfPool() ? Membership.LEAVING_POOL : Membership.LEAVING_CLUSTER;
        return new Director(cluster, settings, eligibility, drainUntilNanos, inLocalZone, leaving, false);
    }

    public enum Membership {
        CLUSTER,
        POOL,
        /// It was removed from its pool, and stays in the snapshot until it is drained. Another cluster may have a
        /// Director of that name meanwhile.
        LEAVING_POOL,
        /// The same for a cluster with sidecars.
        LEAVING_CLUSTER
    }

    /// Whether operators and the Director's sidecar allow it to be picked.
    public enum Eligibility {
        /// It may be picked while the gateway's own checks find it healthy.
        ELIGIBLE,
        /// An operator drains it: it gets no new exchanges, those in flight finish.
        DRAINING,
        /// An operator disabled it.
        DISABLED,
        /// Its own sidecar recently reported it as draining, updating, disabled or unhealthy.
        WITHDRAWN_BY_SIDECAR
    }
}
