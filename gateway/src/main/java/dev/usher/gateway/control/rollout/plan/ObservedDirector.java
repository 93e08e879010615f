package dev.usher.gateway.control.rollout.plan;

import dev.usher.foundation.address.VersionSyntax;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.UpdateStepRules;
import dev.usher.membership.protocol.proto.Status;
import org.jspecify.annotations.Nullable;

/// One Director as a gateway sees it now. *Immutable.*
///
/// @param version empty if unknown
/// @param health by the gateway's own checks, live traffic and the sidecar's checks together
/// @param takenOut whether a drain or a step of a rollout keeps it out of rotation
/// @param inFlight its exchanges at this gateway
/// @param availableMillis how long it has been available without a break other than an ejection
/// @param sidecar the latest status; null without a control stream to this gateway
/// @param duplicateSidecars the addresses of the sidecars that share its key, at any gateways; empty if none do
public record ObservedDirector(
        DirectorName name,
        String version,
        boolean enabled,
        Health health,
        boolean takenOut,
        int inFlight,
        long availableMillis,
        TrafficSinceReturn traffic,
        @Nullable Status sidecar,
        String duplicateSidecars) {

    public enum Health {
        UNKNOWN,
        HEALTHY,
        UNHEALTHY
    }

    /// Whether it takes traffic.
    public boolean isAvailable() {
        return enabled && health == Health.HEALTHY && !takenOut;
    }

    /// Whether its sidecar reports a step without a result yet.
    public boolean isHeldBySidecar() {
        return sidecar != null
                && UpdateStepRules.holdsDirector(sidecar.getUpdateStep().getPhase());
    }

    /// A drained Director that is dead or disabled is only missing.
    boolean isOutOnPurpose() {
        return isHeldBySidecar() || (takenOut && enabled && health != Health.UNHEALTHY);
    }

    ObservedDirector asEnabled() {
        return new ObservedDirector(
                name, version, true, health, takenOut, inFlight, availableMillis, traffic, sidecar, duplicateSidecars);
    }

    boolean servesVersion(String expected) {
        return sidecar != null && isAvailable() && VersionSyntax.isSame(version, expected);
    }

    boolean passesChecks() {
        return health == Health.HEALTHY || traffic.ejected();
    }

    /// By the checks of its sidecar, which do not depend on a gateway's network.
    boolean failsOwnChecks() {
        return sidecar != null && sidecar.getChecksFail();
    }
}
