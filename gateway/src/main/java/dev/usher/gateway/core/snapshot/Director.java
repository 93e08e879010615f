package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;

/// A Director in the snapshot: a telemetry collector and whether it may be picked.
///
/// @param address an IP address or a host name
/// @param services its data ports by name
/// @param eligibility what operators and its own sidecar say of it; the gateway's own health checks are not
/// included
/// @param drainUntilNanos for [Eligibility#DRAINING], when exchanges still in flight are cut, by the
/// monotonic clock; 0 otherwise
/// @param weight as configured
/// @param inLocalZone whether it is in this gateway's zone
public record Director(
        ClusterName cluster,
        DirectorName name,
        String address,
        Map<ServiceName, Integer> services,
        Eligibility eligibility,
        long drainUntilNanos,
        int weight,
        boolean inLocalZone) {

    public Director {
        services = Map.copyOf(services);
    }

    /// A Director with the default weight, in no zone.
    public Director(
            ClusterName cluster,
            DirectorName name,
            String address,
            Map<ServiceName, Integer> services,
            Eligibility eligibility,
            long drainUntilNanos) {
        this(cluster, name, address, services, eligibility, drainUntilNanos, DirectorSettings.DEFAULT_WEIGHT, false);
    }

    /// This Director with another eligibility, which is not [Eligibility#DRAINING].
    public Director withEligibility(Eligibility other) {
        return withEligibility(other, 0);
    }

    /// This Director with another eligibility; the same object when nothing changes.
    public Director withEligibility(Eligibility other, long otherDrainUntilNanos) {
        return eligibility == other && drainUntilNanos == otherDrainUntilNanos
                ? this
                : new Director(cluster, name, address, services, other, otherDrainUntilNanos, weight, inLocalZone);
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
