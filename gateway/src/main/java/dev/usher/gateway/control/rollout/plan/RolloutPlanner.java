package dev.usher.gateway.control.rollout.plan;

import dev.usher.foundation.address.VersionSyntax;
import dev.usher.gateway.control.rollout.plan.RolloutStep.State;
import dev.usher.gateway.core.config.cluster.RollingUpdateSettings;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.membership.protocol.DirectorQuorum;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides what a rollout does next, from its record, the cluster and the time. It remembers nothing, so any
/// gateway can go on where another has stopped. *Immutable.*
///
/// This class chooses the next Director, or ends the rollout; [OpenStepPlanner] takes a step to its end.
record RolloutPlanner(RolloutGates gates) {
    /// How long all gateways get to use a Director again before the next one is taken out.
    static final long RETURN_MILLIS = 2_000;

    /// A rollout fails after so many steps, cancelled ones included. Rolling back may take as many again.
    static final int STEPS_MAX = 100;

    static final String FROM_BACKUP = "the sidecars know of later steps, as after a restore of the store from a backup";

    /// The order in which Directors get their steps: unhealthy ones first, and then the one with the fewest
    /// exchanges in flight. Unhealthy Directors are only ever rolled back, and that is urgent.
    private static final Comparator<ObservedDirector> FIRST_TO_GO = Comparator.<ObservedDirector, Boolean>comparing(
                    director -> director.health() != ObservedDirector.Health.UNHEALTHY)
            .thenComparingInt(ObservedDirector::inFlight);

    /// Returns the rollout's next state, and the order to send for it.
    ///
    /// @param rollout a rollout that has not ended
    /// @param successorDue whether another version waits; Directors that cannot be updated are then left out,
    ///     provided that a majority serves the new version
    RolloutDecision next(Rollout rollout, ObservedCluster cluster, boolean successorDue, long now) {
        var step = rollout.openStep();
        if (rollout.isFromBackup(cluster)) {
            var closed = step == null ? rollout : rollout.withStep(step.enter(State.SKIPPED, now));
            return RolloutDecision.withoutOrder(giveUp(closed, FROM_BACKUP, now));
        }
        if (step == null) {
            var next = betweenSteps(rollout, cluster, successorDue, now);
            return new RolloutDecision(next, next.openStep() == null ? null : Update.Order.DRAIN);
        }
        var target = cluster.director(step.director());
        if (target == null) {
            var skipped = step.withProblem("it was removed from the cluster").enter(State.SKIPPED, now);
            return RolloutDecision.withoutOrder(rollout.withStep(skipped));
        }
        var duplicates = DuplicateSidecarGate.reason(List.of(target));
        if (duplicates != null
                && step.isDrained()
                && rollout.isUpdating()
                && !rollout.intent().skipped().contains(target.name())) {
            // The step and the version that are reported may be those of the other machine.
            return RolloutDecision.withoutOrder(rollout.waitingFor(duplicates));
        }
        return new OpenStepPlanner(gates, rollout.waitingFor(""), step, cluster, target, now).next();
    }

    private Rollout betweenSteps(Rollout rollout, ObservedCluster cluster, boolean successorDue, long now) {
        var possible = new LinkedHashMap<DirectorName, VersionChange>();
        var obstacles = new ArrayList<String>();
        for (var change : rollout.remainingChanges(cluster)) {
            var director = Objects.requireNonNull(cluster.director(change.director()));
            if (!cluster.enabled()) {
                return rollout.waitingFor("the cluster is disabled");
            }
            var obstacle = obstacle(director, change, rollout.options());
            if (director.enabled() && obstacle == null) {
                possible.put(director.name(), change);
            } else if (director.enabled()) {
                obstacles.add(obstacle);
            }
        }
        if (possible.isEmpty() && (obstacles.isEmpty() || (successorDue && mayLeaveRestOut(rollout, cluster)))) {
            return rollout.end(summary(rollout, cluster), now);
        }
        if (rollout.intent().isPaused() || isLastDirectorReturning(rollout, now)) {
            return rollout.waitingFor("");
        }
        var target = cluster.directors().stream()
                .filter(director -> possible.containsKey(director.name()))
                .min(FIRST_TO_GO)
                .orElse(null);
        if (target == null) {
            return rollout.waitingFor(String.join("; ", obstacles));
        }
        var change = Objects.requireNonNull(possible.get(target.name()));
        var closedGate = gates.beforeDrain(cluster, target, change.rollback());
        return closedGate == null ? beginStep(rollout, change, cluster, now) : rollout.waitingFor(closedGate);
    }

    /// Why this Director cannot make its change now, whatever the others do; null if it can.
    static @Nullable String obstacle(ObservedDirector director, VersionChange change, RolloutOptions options) {
        var sidecar = director.sidecar();
        if (sidecar == null) {
            return notConnected(director);
        }
        if (!sidecar.getCanUpdate()) {
            return noDriver(director);
        }
        if (change.rollback()) {
            return null;
        }
        if (!director.isAvailable()) {
            return director.name() + (director.takenOut() ? " is drained" : " is not healthy");
        }
        if (change.from().isEmpty()) {
            return "the version of " + director.name() + " is unknown";
        }
        if (!RollingUpdateSettings.isVersion(change.from())) {
            return "version of " + director.name() + ": " + change.from() + " (expected: "
                    + RollingUpdateSettings.VERSION_EXPECTED + ")";
        }
        if (!options.allowVersionSkip() && !VersionChange.areAdjacent(change.from(), change.to())) {
            return notAdjacent(director, change.to());
        }
        return noQuorum(director, sidecar);
    }

    static String notConnected(ObservedDirector director) {
        return "the sidecar of " + director.name() + " is not connected";
    }

    static String noDriver(ObservedDirector director) {
        return "the sidecar of " + director.name() + " has no update driver (expected: section update in its file)";
    }

    static String notAdjacent(ObservedDirector director, String version) {
        return "version: " + version + " (expected: a minor version next to " + director.version() + ", which "
                + director.name() + " runs, or allow_version_skip)";
    }

    static @Nullable String noQuorum(ObservedDirector director, Status sidecar) {
        return new DirectorQuorum(sidecar.getPresent(), sidecar.getConfigured()).reached()
                ? null
                : "the sidecar of " + director.name() + " has no quorum: " + sidecar.getPresent() + " of "
                        + sidecar.getConfigured() + " are present";
    }

    /// Whether the rollout may end without the Directors that it cannot update, because a majority serves the new
    /// version. That shows that the rest is really missing, and not that this gateway is cut off.
    private static boolean mayLeaveRestOut(Rollout rollout, ObservedCluster cluster) {
        return rollout.isUpdating()
                && !rollout.intent().isPaused()
                && cluster.isMajority(director -> director.servesVersion(rollout.to()));
    }

    private static boolean isLastDirectorReturning(Rollout rollout, long now) {
        if (rollout.steps().isEmpty()) {
            return false;
        }
        var last = rollout.steps().getLast();
        boolean soaked = last.state() == State.DONE
                && (rollout.isUpdating() || last.change().rollback());
        return !soaked && Math.abs(now - last.sinceMillis()) < RETURN_MILLIS;
    }

    private Rollout beginStep(Rollout rollout, VersionChange change, ObservedCluster cluster, long now) {
        int number = rollout.steps().size() + 1;
        if (number > (change.rollback() ? 2 * STEPS_MAX : STEPS_MAX)) {
            return giveUp(rollout, "given up after " + rollout.steps().size() + " steps", now);
        }
        var ports = change.rollback()
                ? Map.<ServiceName, Boolean>of()
                : cluster.ports().get(change.director());
        // The ports are tried as soon as the rollout waits for nothing else.
        return ports == null
                ? rollout.waitingFor("")
                : rollout.withStep(RolloutStep.begin(number, change, gates.requiredServices(ports), now));
    }

    /// Ends the rollout as failed, and takes no step back.
    private static Rollout giveUp(Rollout rollout, String reason, long now) {
        return rollout.withIntent(rollout.intent()
                        .withGoal(RolloutIntent.Goal.FAIL, rollout.steps().size() + 1))
                .end(reason, now);
    }

    /// Returns the text with which a rollout ends: why it failed, which Directors it left out, and which have
    /// changed their version since their step.
    private static String summary(Rollout rollout, ObservedCluster cluster) {
        var parts = new ArrayList<String>();
        if (rollout.intent().goal() == RolloutIntent.Goal.FAIL) {
            rollout.lastFailedStep().ifPresent(step -> parts.add(step.director() + ": " + step.problem()));
        }
        var leftOut = new HashSet<>(rollout.intent().skipped());
        leftOut.addAll(rollout.unfinishedDirectors(cluster));
        var names = cluster.names(director -> leftOut.contains(director.name()));
        if (!names.isEmpty()) {
            parts.add("left out: " + names);
        }
        var changed = cluster.names(director -> !leftOut.contains(director.name())
                && !director.version().isEmpty()
                && !VersionSyntax.isSame(director.version(), rollout.to()));
        if (rollout.isUpdating() && !changed.isEmpty()) {
            parts.add("at another version since their step: " + changed);
        }
        return String.join("; ", parts);
    }
}
