package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/// Moves a rollout's step on without a gateway: says when the driver is due, applies its results, and cancels a
/// drain that nothing follows. *Confined to one thread.*
final class UpdateStepTracker {

    /// After the drain timeout, for gateways to cut what is still in flight.
    private static final Duration CUT_TIME = Duration.ofSeconds(2);

    /// After the drain timeout, for the coordinator or its successor to order the installation.
    private static final Duration ORDER_TIME = Duration.ofSeconds(60);

    /// The problems of an installation and of its rollback fit in the 1024 characters of a step.
    private static final int PROBLEM_LENGTH_MAX = 500;

    /// At most two: of an installation and of its rollback.
    private final Queue<SidecarEvent.UpdatePhaseEnded> results = new ArrayDeque<>();

    private UpdateStep begun = UpdateStep.getDefaultInstance();
    private long begunNanos;

    /// Notes when the phase on disk began in this run. Returns true, once, if it needs the driver.
    boolean beginPhase(UpdateStep persisted, long nanos) {
        if (samePhase(persisted, begun)) {
            return false;
        }
        begun = persisted;
        begunNanos = nanos;
        return persisted.getPhase() == Phase.INSTALLING || persisted.getPhase() == Phase.ROLLING_BACK;
    }

    void onPhaseEnded(SidecarEvent.UpdatePhaseEnded result) {
        results.add(result);
    }

    boolean drainTimedOut(UpdateStep step, long nanos) {
        return drainOverdue(step, CUT_TIME, nanos);
    }

    /// The step after all that has happened since the last call.
    ///
    /// @param leaving whether the sidecar shuts down or was released
    UpdateStep advance(UpdateStep current, boolean leaving, long nanos) {
        var step = current;
        while (!results.isEmpty()) {
            step = afterResult(step, results.remove());
        }
        if (step.getPhase() == Phase.DRAINING && (leaving || drainOverdue(step, ORDER_TIME, nanos))) {
            var problem = leaving ? "the sidecar was stopped or released" : "no order to install followed the drain";
            return step.toBuilder()
                    .setPhase(Phase.CANCELLED)
                    .setProblem(problem)
                    .build();
        }
        return step;
    }

    static boolean sameStep(Update one, Update other) {
        return one.getStep() == other.getStep() && one.getRollout().equals(other.getRollout());
    }

    static String printable(String text, int lengthMax) {
        return text.substring(0, Math.min(text.length(), lengthMax)).replaceAll("[^ -~]", "?");
    }

    private boolean drainOverdue(UpdateStep step, Duration extra, long nanos) {
        return samePhase(step, begun)
                && nanos - begunNanos
                        >= extra.plusMillis(step.getUpdate().getDrainTimeoutMillis())
                                .toNanos();
    }

    private static UpdateStep afterResult(UpdateStep step, SidecarEvent.UpdatePhaseEnded result) {
        var next = step.toBuilder().setOutput(step.getOutput() + result.output());
        if (!samePhase(step, result.step())) {
            return next.build(); // Cancelled meanwhile: the rollback follows, whatever the result.
        }
        var installing = step.getPhase() == Phase.INSTALLING;
        var problem = result.problem();
        if (problem == null) {
            return next.setPhase(installing ? Phase.INSTALLED : Phase.ROLLED_BACK)
                    .build();
        }
        var earlier = installing ? "" : step.getProblem() + "; rollback: ";
        return next.setPhase(installing && !step.getUpdate().getRollback() ? Phase.ROLLING_BACK : Phase.ROLLBACK_FAILED)
                .setProblem(earlier + printable(problem, PROBLEM_LENGTH_MAX))
                .build();
    }

    private static boolean samePhase(UpdateStep one, UpdateStep other) {
        return one.getPhase() == other.getPhase() && sameStep(one.getUpdate(), other.getUpdate());
    }
}
