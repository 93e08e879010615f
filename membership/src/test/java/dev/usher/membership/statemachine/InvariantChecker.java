package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Directive.ActionCase;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Update.Order;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Checks after each event of a simulated sidecar, by calculations of its own, that the rules listed in
/// [SidecarStateMachineSim] hold. *Confined to one thread.*
final class InvariantChecker {

    private static final Set<ActionCase> TAKES_OUT_OF_SERVICE =
            Set.of(ActionCase.DRAIN, ActionCase.DISABLE, ActionCase.UPDATE);
    private static final Set<Outcome> ANSWERED_WITH_EPOCH_ON_DISK = Set.of(
            Outcome.DONE,
            Outcome.ALREADY_DONE,
            Outcome.STALE_EPOCH,
            Outcome.STALE_TERM,
            Outcome.EXPIRED,
            Outcome.NO_QUORUM,
            Outcome.STALE_REVISION);

    private final Map<String, Directive> received = new HashMap<>();
    private final Map<String, Long> receivedNanos = new HashMap<>();
    private final Set<String> carriedOut = new HashSet<>();
    private final Map<Long, Long> answeredTermByEpoch = new HashMap<>();
    private long reportedEpoch;

    /// What an event may have changed.
    ///
    /// @param completing whether the outcome of a directive was being written to disk
    record StateBefore(SidecarState state, Set<String> presentDirectors, boolean completing) {

        static StateBefore of(SidecarStateMachine stateMachine) {
            return new StateBefore(
                    stateMachine.currentState(),
                    stateMachine.presentDirectors(),
                    stateMachine.directives().writePurpose()
                            instanceof DirectiveProcessor.WritePurpose.CompleteDirective);
        }
    }

    static final class ViolationError extends AssertionError {
        private static final long serialVersionUID = 1;

        ViolationError(String message) {
            super(message);
        }
    }

    void onDirective(Directive directive, long nanos) {
        received.put(key(directive), directive);
        receivedNanos.put(key(directive), nanos);
    }

    /// The sidecar's disk was lost: earlier answers no longer bind it.
    void onStateLost() {
        carriedOut.clear();
        answeredTermByEpoch.clear();
        reportedEpoch = 0;
    }

    void checkStart(SidecarStateMachine stateMachine) {
        require(
                stateMachine.currentState().getEpoch() >= reportedEpoch,
                "the epoch went down to " + stateMachine.currentState().getEpoch() + " from " + reportedEpoch);
    }

    /// @param disk the state on disk at this moment
    void checkTransition(
            StateBefore before, SidecarStateMachine after, List<SidecarAction> actions, SidecarState disk, long nanos) {
        require(
                after.currentState().getEpoch() >= before.state().getEpoch(),
                "the epoch went down to " + after.currentState().getEpoch());
        require(
                after.currentState().getPastDirectivesCount() <= SidecarStateUpdateFunctions.PAST_DIRECTIVES_MAX,
                "too many past directives");
        require(
                after.directives().queueSize() <= DirectiveProcessor.QUEUED_DIRECTIVES_MAX,
                "too many directives queued");
        Directive started = null;
        for (var action : actions) {
            if (action instanceof SidecarAction.LogDirectiveStart(var _, var directive)) {
                require(started == null, "two directives at once");
                started = directive;
                // An order starts without a write of its own, so also in the event that reverts another directive.
                var atStart = directive.hasUpdate() ? StateBefore.of(after) : before;
                checkStartedDirective(directive, atStart, after.settings().clusterFromFile(), disk, nanos);
            }
            if (action instanceof SidecarAction.RunUpdatePhase(var step)) {
                require(step.equals(disk.getUpdateStep()), "ran the driver before its phase was on disk");
            }
            if (action instanceof SidecarAction.SendAck(var _, var ack)) {
                checkAck(ack, disk, after);
            }
        }
        checkStateChange(before, after, started);
    }

    private void checkStartedDirective(
            Directive directive,
            StateBefore before,
            @Nullable ClusterConfiguration clusterFromFile,
            SidecarState disk,
            long nanos) {
        var id = directive.getId();
        require(directive.getEstate().equals(Simulation.ESTATE), "accepted estate " + directive.getEstate());
        var highest = Math.max(disk.getEpoch(), before.state().getEpoch());
        require(directive.getEpoch() >= highest, "accepted epoch " + directive.getEpoch() + " after " + highest);
        require(
                nanos - receivedNanos.getOrDefault(key(directive), nanos)
                        <= TimeUnit.MILLISECONDS.toNanos(directive.getValidForMillis()),
                "started after its expiry: " + id);
        if (directive.hasUpdate()) {
            require(
                    directive.getTerm() >= answeredTermByEpoch.getOrDefault(directive.getEpoch(), 0L),
                    "accepted an older term: " + id);
        } else {
            require(carriedOut.add(id), "carried out twice: " + id);
            require(disk.getBegunDirective().equals(id), "started before it was on disk: " + id);
        }
        if (takesOutOfService(directive)) {
            require(
                    directive.getUpdate().getRollback() || hasMajority(before, clusterFromFile),
                    "took the Director out without quorum");
            require(!before.state().getPreviousStateLost(), "took the Director out with its state lost");
        }
    }

    private static boolean takesOutOfService(Directive directive) {
        return TAKES_OUT_OF_SERVICE.contains(directive.getActionCase())
                && directive.getUpdate().getOrder() != Order.CANCEL;
    }

    private static boolean hasMajority(StateBefore before, @Nullable ClusterConfiguration clusterFromFile) {
        var cluster = clusterFromFile == null ? before.state().getCluster() : clusterFromFile;
        var present = cluster.getDirectorsList().stream()
                .filter(each -> before.presentDirectors().contains(each.getName()))
                .count();
        return 2 * present > cluster.getDirectorsCount();
    }

    private void checkAck(Ack ack, SidecarState disk, SidecarStateMachine after) {
        require(
                ack.getHighestEpoch() <= disk.getEpoch(),
                "reported epoch " + ack.getHighestEpoch() + " before it was on disk");
        reportedEpoch = Math.max(reportedEpoch, ack.getHighestEpoch());
        var answered = received.getOrDefault(Simulation.ESTATE + "/" + ack.getId(), Directive.getDefaultInstance());
        if (answered.hasUpdate() && ANSWERED_WITH_EPOCH_ON_DISK.contains(ack.getOutcome())) {
            require(
                    disk.getEpoch() > answered.getEpoch() || disk.getTerm() >= answered.getTerm(),
                    "answered before the term was on disk: " + ack.getId());
            answeredTermByEpoch.merge(answered.getEpoch(), answered.getTerm(), Math::max);
        } else if (ack.getOutcome() == Outcome.DONE) {
            require(
                    disk.getPastDirectivesList().stream()
                            .anyMatch(past -> past.getId().equals(ack.getId())),
                    "answered before it was on disk: " + ack.getId());
        }
        for (var directive : received.values()) {
            if (!directive.getId().equals(ack.getId()) || !directive.getEstate().equals(Simulation.ESTATE)) {
                continue;
            }
            if (ANSWERED_WITH_EPOCH_ON_DISK.contains(ack.getOutcome())) {
                require(
                        ack.getHighestEpoch() <= after.currentState().getEpoch()
                                && disk.getEpoch() >= directive.getEpoch(),
                        "answered before the epoch was on disk: " + ack.getId());
            }
            if (ack.getOutcome() == Outcome.NO_QUORUM) {
                require(
                        takesOutOfService(directive) && !directive.getUpdate().getRollback(),
                        "required a quorum for " + directive.getActionCase());
            }
        }
    }

    /// The state changes only by a directive, or by reverting one that could not be written to disk.
    private static void checkStateChange(StateBefore before, SidecarStateMachine after, @Nullable Directive started) {
        var actionCase = started == null ? ActionCase.ACTION_NOT_SET : started.getActionCase();
        var reverted = before.completing() && (started == null || started.hasUpdate());
        var previousState = before.state();
        var currentState = after.currentState();
        require(
                previousState.getDrained() || !currentState.getDrained() || actionCase == ActionCase.DRAIN || reverted,
                "drained without a directive");
        require(
                previousState.getDisabled()
                        || !currentState.getDisabled()
                        || actionCase == ActionCase.DISABLE
                        || reverted,
                "disabled without a directive");
        if (started != null && SidecarStateUpdateFunctions.revision(started) != 0) {
            require(
                    currentState.getConfiguredEpoch() > previousState.getConfiguredEpoch()
                            || currentState.getConfiguredRevision() > previousState.getConfiguredRevision(),
                    "an older configuration or release was accepted");
        }
    }

    private static String key(Directive directive) {
        return directive.getEstate() + "/" + directive.getId();
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new ViolationError(message);
        }
    }
}
