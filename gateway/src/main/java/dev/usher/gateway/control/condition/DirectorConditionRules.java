package dev.usher.gateway.control.condition;

import dev.usher.gateway.control.condition.Condition.Severity;
import dev.usher.gateway.control.condition.Condition.State;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.RolloutProgress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What decides the condition of a Director. *Immutable.*
///
/// @param reported what its sidecar says of it now
/// @param status by this gateway's health checks; null if it is standalone, or not checked yet
/// @param starting whether it is too early to judge its health
/// @param drift whether its sidecar runs another configuration than it should by now
/// @param step its open step of a rollout, or a failed one that still matters
record DirectorConditionRules(
        Eligibility eligibility,
        SidecarLink link,
        @Nullable Long linkSinceEpochMillis,
        DirectorRosterEntry.State reported,
        @Nullable DirectorStatus status,
        boolean starting,
        boolean drift,
        RolloutProgress.@Nullable Step step) {
    enum SidecarLink {
        CONNECTED,
        /// It still has time to connect.
        AWAITED,
        LOST,
        NEVER_ENROLLED,
        /// It is standalone, and this gateway has no control channel.
        NO_CHANNEL,
        /// Its cluster runs without sidecars.
        UNUSED
    }

    /// As in `refused 10.0.0.1:9000, Connection refused`, whose first word says nothing that the rest does not.
    private static final Pattern ADDRESS_AND_DETAIL = Pattern.compile("^(?:refused|closed|reset|timeout) (\\S+), (.+)");

    /// What operators intend comes first: a Director may be down while it is updated or drained.
    Condition condition() {
        if (eligibility == Eligibility.DISABLED) {
            return new Condition(State.DISABLED, Severity.INACTIVE, "Gets no traffic until it is enabled.", null);
        }
        if (step != null && step.open()) {
            return new Condition(State.UPDATING, Severity.ACTIVE, step.text(), step.sinceEpochMillis());
        }
        if (reported == DirectorRosterEntry.State.UPDATING) {
            return new Condition(State.UPDATING, Severity.ACTIVE, "Its sidecar changes its version.", null);
        }
        if (eligibility == Eligibility.DRAINING
                || (eligibility == Eligibility.WITHDRAWN_BY_SIDECAR
                        && reported == DirectorRosterEntry.State.DRAINING)) {
            return status != null && status.inFlight() > 0
                    ? new Condition(
                            State.DRAINING, Severity.ACTIVE, "Finishes its requests and gets no new ones.", null)
                    : new Condition(State.DRAINED, Severity.INACTIVE, "Gets no traffic until the drain ends.", null);
        }
        if (starting) {
            return new Condition(State.STARTING, Severity.ACTIVE, "Waits for its health checks to pass.", null);
        }
        if (status != null && status.slow() && eligibility == Eligibility.ELIGIBLE) {
            return new Condition(
                    State.SLOW,
                    Severity.WARNING,
                    status.servesWhileSlow()
                            ? "Its health checks take too long. It gets traffic, as too few others are well."
                            : "Its health checks take too long. It gets no new traffic while others are well.",
                    status.healthSinceEpochMillis());
        }
        if (status != null && !status.healthy() && !status.slow()) {
            return new Condition(
                    State.DOWN,
                    Severity.ERROR,
                    Condition.sentence(
                            "Out of rotation",
                            ADDRESS_AND_DETAIL.matcher(status.reason()).replaceFirst("$2 ($1)")),
                    status.healthSinceEpochMillis());
        }
        if (reported == DirectorRosterEntry.State.UNHEALTHY) {
            return new Condition(State.DOWN, Severity.ERROR, "Fails the health checks of its sidecar.", null);
        }
        if (reported == DirectorRosterEntry.State.DISABLED) {
            return new Condition(State.DISABLED, Severity.INACTIVE, "Its sidecar reports it as disabled.", null);
        }
        return byLink();
    }

    private Condition byLink() {
        return switch (link) {
            case LOST ->
                status == null
                        ? new Condition(
                                State.NOT_CONNECTED,
                                Severity.ERROR,
                                "Its sidecar is not connected.",
                                linkSinceEpochMillis)
                        : new Condition(
                                State.NOT_CONNECTED,
                                Severity.WARNING,
                                "Its sidecar is not connected. It still gets traffic.",
                                linkSinceEpochMillis);
            case AWAITED -> new Condition(State.STARTING, Severity.ACTIVE, "Waits for its sidecar to connect.", null);
            case NEVER_ENROLLED ->
                new Condition(
                        State.NEVER_CONNECTED,
                        Severity.INACTIVE,
                        "Its sidecar has never connected.",
                        linkSinceEpochMillis);
            case NO_CHANNEL ->
                new Condition(State.NOT_CONNECTED, Severity.INACTIVE, "This gateway has no control channel.", null);
            case CONNECTED, UNUSED ->
                status == null && reported != DirectorRosterEntry.State.HEALTHY
                        ? new Condition(
                                State.CONNECTED, Severity.OK, "Its health is checked once it is in a cluster.", null)
                        : whileServing();
        };
    }

    private Condition whileServing() {
        if (step != null) {
            return new Condition(
                    State.ROLLED_BACK,
                    Severity.WARNING,
                    Condition.sentence("Its update failed", step.text()),
                    step.sinceEpochMillis());
        }
        return drift
                ? new Condition(
                        State.OUTDATED_CONFIGURATION,
                        Severity.WARNING,
                        "Its sidecar does not run the current configuration.",
                        null)
                : Condition.HEALTHY;
    }
}
