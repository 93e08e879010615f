package dev.usher.membership.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.GatewayDrain;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.Update.Order;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SidecarUpdateStepTest {

    private final FakeTicker time = new FakeTicker();
    private final List<SidecarAction> actions = new ArrayList<>();
    private final List<UpdateStep> runs = new ArrayList<>();
    private final Update.Builder update = Update.newBuilder()
            .setRollout("r")
            .setStep(1)
            .setVersion("2.5.0")
            .setPreviousVersion("2.4.0")
            .setDrainTimeoutMillis(10_000)
            .setHealthTimeoutMillis(1_000);
    private SidecarStateMachine sidecar = start(SidecarState.newBuilder(), true);

    @Test
    void answerAndDriverWaitForTheDisk() {
        send(order(Order.DRAIN));

        assertThat(sidecar.on(received(order(Order.INSTALL)), time.nanos()))
                .hasExactlyElementsOfTypes(SidecarAction.LogDirectiveStart.class, SidecarAction.PersistState.class);
        assertThat(phase()).isEqualTo(Phase.DRAINING);
        on(new SidecarEvent.StatePersistFailed("disk full"));
        advance(1);
        assertThat(runs).isEmpty();

        assertThat(send(order(Order.INSTALL))).isEqualTo(Outcome.DONE);
        assertThat(send(order(Order.INSTALL))).isEqualTo(Outcome.ALREADY_DONE);
        assertThat(actions).hasSize(1);
        assertThat(runs).hasSize(1);
        assertThat(sidecar.currentState().getPastDirectivesList()).isEmpty();
    }

    @Test
    void anInstalledDirectorIsHealthyAtItsVersionAtOnce() {
        install();
        for (int flap = 0; flap < 4; flap++) {
            on(new SidecarEvent.DirectorUp());
            on(new SidecarEvent.DirectorDown());
        }
        assertThat(status().getState()).isEqualTo(DirectorState.UPDATING);

        endRun(0, null);

        assertThat(phase()).isEqualTo(Phase.INSTALLED);
        assertThat(status()).returns(DirectorState.HEALTHY, Status::getState).returns("2.5.0", Status::getVersion);
    }

    @Test
    void aCancelledInstallationGoesBackEvenIfItSucceeded() {
        install();
        send(order(Order.CANCEL));
        endRun(0, null);
        assertThat(phase()).isEqualTo(Phase.ROLLING_BACK);

        endRun(1, "exit code 1");

        assertThat(phase()).isEqualTo(Phase.ROLLBACK_FAILED);
        assertThat(status().getUpdateStep())
                .returns("cancelled; rollback: exit code 1", UpdateStep::getProblem)
                .returns("run 0;run 1;", UpdateStep::getOutput);
    }

    @Test
    void aResultSurvivesTheFailedWriteOfAnOrder() {
        install();
        sidecar.on(received(order(Order.CANCEL)), time.nanos());
        sidecar.on(new SidecarEvent.UpdatePhaseEnded(runs.getFirst(), "2.5.0", "", null), time.nanos());

        on(new SidecarEvent.StatePersistFailed("disk full"));
        advance(1);

        assertThat(phase()).isEqualTo(Phase.INSTALLED);
    }

    @Test
    void aRollbackStepNeedsNoQuorumAndIsNotTakenBack() {
        on(new SidecarEvent.MembersChanged(Set.of()));
        assertThat(send(order(Order.DRAIN))).isEqualTo(Outcome.NO_QUORUM);

        update.setRollback(true);
        install();
        endRun(0, "exit code 1");

        assertThat(phase()).isEqualTo(Phase.ROLLBACK_FAILED);
    }

    @Test
    void onlyAHeartbeatAboutThisStepFinishesItsDrain() {
        send(order(Order.DRAIN));
        List.of("a", "b", "c", "d").forEach(id -> on(new SidecarEvent.GatewayConnected(id, "gateway-" + id)));

        on(new SidecarEvent.InFlightReported("a", 0, true, "r/1"));
        on(new SidecarEvent.InFlightReported("b", 1, true, "r/1"));
        on(new SidecarEvent.InFlightReported("c", 0, false, "r/1"));
        on(new SidecarEvent.InFlightReported("d", 0, true, "q/1"));

        assertThat(status().getGatewayDrainsList())
                .hasSize(4)
                .filteredOn(GatewayDrain::getDrained)
                .extracting(GatewayDrain::getGateway)
                .containsExactly("gateway-a");
    }

    @Test
    void aDrainTimesOutAndIsCancelledAMinuteLater() {
        send(order(Order.DRAIN));
        advance(11);
        assertThat(status().getDrainTimedOut()).isFalse();
        send(order(Order.DRAIN).setTerm(6));
        advance(1);
        assertThat(status().getDrainTimedOut()).isTrue();

        advance(57);
        assertThat(phase()).isEqualTo(Phase.DRAINING);
        advance(1);
        assertThat(phase()).isEqualTo(Phase.CANCELLED);
    }

    @Test
    void releaseAndShutdownCancelADrain() {
        send(order(Order.DRAIN));
        send(order(Order.DRAIN).setRelease(Release.getDefaultInstance()));
        assertThat(phase()).isEqualTo(Phase.CANCELLED);

        sidecar = start(SidecarState.newBuilder(), true);
        send(order(Order.DRAIN));
        on(new SidecarEvent.StopRequested());
        assertThat(phase()).isEqualTo(Phase.CANCELLED);
    }

    @Test
    void termsStartAnewInEachEpochAndEstate() {
        send(order(Order.DRAIN));

        assertThat(send(order(Order.INSTALL).setTerm(4))).isEqualTo(Outcome.STALE_TERM);
        assertThat(send(order(Order.DRAIN).setEpoch(2).setTerm(2))).isEqualTo(Outcome.DONE);
        assertThat(send(order(Order.INSTALL).setTerm(9))).isEqualTo(Outcome.STALE_EPOCH);
        assertThat(sidecar.currentState().getTerm()).isEqualTo(2);
        on(new SidecarEvent.Enrolled("other"));
        assertThat(sidecar.currentState().getTerm()).isZero();
    }

    @Test
    void cancellingNeedsNeitherDriverNorState() {
        sidecar = start(SidecarState.newBuilder().setPreviousStateLost(true), false);

        assertThat(send(order(Order.CANCEL))).isEqualTo(Outcome.DONE);

        assertThat(sidecar.currentState().getPreviousStateLost()).isFalse();
        update.setStep(2);
        assertThat(send(order(Order.DRAIN))).isEqualTo(Outcome.NOT_POSSIBLE);
    }

    @Test
    void malformedOrdersAreRejected() {
        var valid = order(Order.DRAIN).getUpdate();

        assertThat(send(order(Order.DRAIN).setTerm(0))).isEqualTo(Outcome.NOT_POSSIBLE);
        for (var wrong : List.of(
                valid.toBuilder().setVersion("../x"),
                valid.toBuilder().setPreviousVersion("-rf"),
                valid.toBuilder().clearPreviousVersion(),
                valid.toBuilder().clearOrder(),
                valid.toBuilder().setDrainTimeoutMillis(-1),
                valid.toBuilder().setHealthTimeoutMillis(3_600_001))) {
            assertThat(send(order(Order.DRAIN).setUpdate(wrong))).isEqualTo(Outcome.NOT_POSSIBLE);
        }
    }

    private SidecarStateMachine start(SidecarState.Builder state, boolean canUpdate) {
        state.setEstate(Simulation.ESTATE).setCluster(SimulatedGateway.cluster("it", 1, 3));
        var started = new SidecarStateMachine(
                new SidecarStateMachine.Settings("director-0", null, Duration.ZERO, canUpdate), state.build());
        started.on(new SidecarEvent.MembersChanged(Set.of("director-0", "director-1")), time.nanos());
        return started;
    }

    private void install() {
        send(order(Order.DRAIN));
        send(order(Order.INSTALL));
    }

    private void endRun(int run, @Nullable String problem) {
        on(new SidecarEvent.UpdatePhaseEnded(runs.get(run), "2.5.0", "run " + run + ";", problem));
    }

    private void advance(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
        on(new SidecarEvent.Tick());
    }

    private Directive.Builder order(Order order) {
        return Directive.newBuilder()
                .setId("r/1/" + order)
                .setEstate(Simulation.ESTATE)
                .setEpoch(1)
                .setTerm(5)
                .setUpdate(update.setOrder(order));
    }

    private SidecarEvent received(Directive.Builder directive) {
        return new SidecarEvent.DirectiveReceived("a", directive.build(), time.nanos(), null);
    }

    private Outcome send(Directive.Builder directive) {
        actions.clear();
        on(received(directive));
        return actions.stream()
                .filter(SidecarAction.SendAck.class::isInstance)
                .map(action -> ((SidecarAction.SendAck) action).ack().getOutcome())
                .findFirst()
                .orElseThrow();
    }

    /// Also completes all writes.
    private void on(SidecarEvent event) {
        for (var action : sidecar.on(event, time.nanos())) {
            actions.add(action);
            if (action instanceof SidecarAction.RunUpdatePhase(var step)) {
                runs.add(step);
            }
        }
        if (sidecar.directives().writePurpose() != null) {
            on(new SidecarEvent.StatePersisted());
        }
    }

    private Status status() {
        return sidecar.hello().getStatus();
    }

    private Phase phase() {
        return status().getUpdateStep().getPhase();
    }
}
