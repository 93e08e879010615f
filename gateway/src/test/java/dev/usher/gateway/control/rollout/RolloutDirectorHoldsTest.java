package dev.usher.gateway.control.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.rollout.plan.ObservedCluster;
import dev.usher.gateway.control.rollout.plan.ObservedDirector;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Holds, ledgers and the planner's view at a gateway that has lost its store.
class RolloutDirectorHoldsTest {
    private final FakeTicker time = new FakeTicker();
    private final ClusterSettings cluster = ClusterFixtures.cluster(3);
    private final List<DirectorName> names =
            cluster.directors().stream().map(DirectorSettings::name).toList();
    private final ClusterStateTracker states = new ClusterStateTracker(List.of(cluster), time);
    private final Set<DirectorName> dead = new HashSet<>();
    private final ClusterObserver observer = new ClusterObserver("g1", states, this::statuses, time);

    @Test
    void aHoldLastsAsLongAsTheSidecarsStep() {
        report(0, step(Phase.DRAINING));
        assertThat(held()).containsExactly(names.get(0));

        report(0, step(Phase.INSTALLED));
        assertThat(held()).isEmpty();
    }

    @Test
    void withoutItsSidecarAHoldLastsUntilTheNextStep() {
        report(0, step(Phase.INSTALLING));
        states.removeSidecarReport(names.get(0));
        assertThat(held()).containsExactly(names.get(0));

        report(1, step(Phase.DRAINING));
        assertThat(held()).containsExactly(names.get(1));
    }

    @Test
    void aGatewayThatMissedTheEndOfAStepReleasesBeforeItHoldsTheNext() {
        report(2, step(Phase.INSTALLING));
        var published = new ArrayList<List<DirectorName>>();
        states.onChanged(() -> published.add(heldNow()));

        receive(2, step(Phase.INSTALLED));
        report(0, step(Phase.DRAINING));

        assertThat(published).containsExactly(List.of(), List.of(names.get(0)));
    }

    @Test
    void aLateReportKeepsItsDirectorHeldBesideTheNext() {
        report(2, step(Phase.INSTALLING));

        report(0, step(Phase.DRAINING));
        assertThat(held()).containsExactly(names.get(0), names.get(2));

        report(2, step(Phase.INSTALLED));
        assertThat(held()).containsExactly(names.get(0));
    }

    @Test
    void theLastHealthyDirectorIsNotHeldForADeadSidecar() {
        report(0, step(Phase.DRAINING));
        states.removeSidecarReport(names.get(0));

        dead.addAll(names.subList(1, 3));

        assertThat(held()).isEmpty();
    }

    @Test
    void aHoldThatBeganLateCutsWhenTheSidecarsTimeoutHasPassed() {
        report(0, step(Phase.DRAINING));

        report(0, step(Phase.DRAINING).setDrainTimedOut(true));

        assertThat(states.deadline(names.get(0), HoldReason.ROLLOUT)
                        .orElseThrow()
                        .untilNanos())
                .isEqualTo(time.nanos());
    }

    @Test
    void theStateUpdatingDoesNotHideTheSidecarsFailingChecks() {
        report(0, step(Phase.DRAINING).setChecksFail(true));

        assertThat(observe().directors().getFirst().health()).isEqualTo(ObservedDirector.Health.UNHEALTHY);
    }

    @Test
    void clonesAtOtherGatewaysAreObservedBesideThoseAtThisOne() {
        states.setDuplicateSidecars(Map.of(names.get(0), "a and b"));
        receive(1, Status.newBuilder().setDuplicates("c and d"));

        assertThat(observe().directors())
                .extracting(ObservedDirector::duplicateSidecars)
                .containsExactly("a and b", "c and d", "");
    }

    @Test
    void trafficIsCountedForTheStepThatASidecarReports() {
        var ledgers = new UnsavedStepLedgers();
        var traffic = new TrafficLedger(1, 0, 1, 0, 0, 0, 0, new TrafficLedger.Messages(3, 2, 1, 0));
        var status = step(Phase.DRAINING);
        status.getUpdateStepBuilder().getUpdateBuilder().setRollout("7-1000").setStep(2);
        report(0, status);

        ledgers.addWithoutStore(TrafficLedger.EMPTY, observe());
        ledgers.addWithoutStore(traffic, observe());

        assertThat(ledgers.unsaved()).isEqualTo(Map.of(new UnsavedStepLedgers.StepKey(7, 2), traffic));
    }

    private static Status.Builder step(Phase phase) {
        return Status.newBuilder()
                .setUpdateStep(UpdateStep.newBuilder()
                        .setPhase(phase)
                        .setUpdate(Update.newBuilder().setDrainTimeoutMillis(60_000)));
    }

    private void report(int index, Status.Builder status) {
        receive(index, status);
        new RolloutDirectorHolds(states).apply(observe(), null);
    }

    private void receive(int index, Status.Builder status) {
        states.putSidecarReport(
                names.get(index),
                new SidecarStatusReport(DirectorRosterEntry.State.UPDATING, "", 0, 3, 3, status.build(), time.nanos()));
    }

    private List<DirectorName> held() {
        new RolloutDirectorHolds(states).apply(observe(), null);
        return heldNow();
    }

    private List<DirectorName> heldNow() {
        return names.stream()
                .filter(name -> states.deadline(name, HoldReason.ROLLOUT).isPresent())
                .toList();
    }

    private ObservedCluster observe() {
        return observer.observe(cluster, Set.of(), observer.directorStatuses(), Set.of());
    }

    private List<DirectorStatus> statuses() {
        return names.stream()
                .map(name -> new DirectorStatus(
                        cluster.name(),
                        name,
                        !dead.contains(name),
                        "",
                        "",
                        0,
                        0,
                        0,
                        0,
                        0,
                        new DirectorRotationStatus(100, null, "", null)))
                .toList();
    }
}
