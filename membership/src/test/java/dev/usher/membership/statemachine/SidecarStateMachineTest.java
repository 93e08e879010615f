package dev.usher.membership.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Disable;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Undrain;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.statemachine.SidecarEvent.DirectorDown;
import dev.usher.membership.statemachine.SidecarEvent.DirectorUp;
import dev.usher.membership.statemachine.SidecarEvent.MembersChanged;
import dev.usher.membership.statemachine.SidecarEvent.StopRequested;
import dev.usher.membership.statemachine.SidecarEvent.Tick;
import dev.usher.membership.statemachine.SidecarEvent.VersionRead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SidecarStateMachineTest {

    private static final ClusterConfiguration CLUSTER = SimulatedGateway.cluster("it", 7, 3);
    private static final Set<String> ALL_PRESENT = Set.of("director-0", "director-1", "director-2");
    private static final Set<String> ONLY_ITSELF = Set.of("director-0");

    private final FakeTicker time = new FakeTicker();
    private final List<SidecarAction> actions = new ArrayList<>();
    private SidecarStateMachine stateMachine = start(CLUSTER, Duration.ZERO, SidecarState.getDefaultInstance());

    @Test
    void reportsStartingBeforeTheFirstHealthCheck() {
        assertThat(report().getState()).isEqualTo(DirectorState.STARTING);
        assertThat(report())
                .returns("director-0", DirectorReport::getDirector)
                .returns("it", DirectorReport::getCluster)
                .returns(7L, DirectorReport::getConfigRevision);
    }

    @Test
    void reportsHealthAndVersion() {
        on(new VersionRead("2.5.0"));
        on(new DirectorUp());
        assertThat(report())
                .returns(DirectorState.HEALTHY, DirectorReport::getState)
                .returns("2.5.0", DirectorReport::getVersion);

        on(new DirectorDown());
        assertThat(report().getState()).isEqualTo(DirectorState.UNHEALTHY);
    }

    @Test
    void aFlappingDirectorStaysUnhealthyForAWhile() {
        for (int n = 0; n < 3; n++) {
            on(new DirectorUp());
            on(new DirectorDown());
        }
        on(new DirectorUp());
        assertThat(report().getState()).isEqualTo(DirectorState.UNHEALTHY);

        time.advance(Duration.ofSeconds(2));
        on(new Tick());

        assertThat(report().getState()).isEqualTo(DirectorState.HEALTHY);
    }

    @Test
    void joiningDirectorsNeitherGiveNorCostTheQuorum() {
        var newcomers = SimulatedGateway.cluster("it", 7, 5).getDirectorsList().subList(3, 5);
        stateMachine = start(
                CLUSTER.toBuilder().addAllJoining(newcomers).build(), Duration.ZERO, SidecarState.getDefaultInstance());

        on(new MembersChanged(Set.of("director-0", "director-1")));
        assertThat(report().getQuorum()).isTrue();

        on(new MembersChanged(Set.of("director-0", "director-3")));
        assertThat(report().getQuorum()).isFalse();
        assertThat(stateMachine.hello().getStatus().getJoiningMap())
                .isEqualTo(Map.of("director-3", true, "director-4", false));
    }

    @Test
    void lossOfQuorumDoesNotChangeTheReportedState() {
        on(new DirectorUp());
        on(new MembersChanged(ALL_PRESENT));
        assertThat(report()).returns(3, DirectorReport::getPresent).returns(true, DirectorReport::getQuorum);

        on(new MembersChanged(Set.of("director-0", "unknown-director")));

        assertThat(report())
                .returns(DirectorState.HEALTHY, DirectorReport::getState)
                .returns(1, DirectorReport::getPresent)
                .returns(false, DirectorReport::getQuorum);
    }

    @Test
    void answersOnceTheEpochAndTheOutcomeAreOnDisk() {
        on(new MembersChanged(ALL_PRESENT));

        on(received(drain("a", 5)));
        assertThat(lastPersistedState())
                .returns(5L, SidecarState::getEpoch)
                .returns("a", SidecarState::getBegunDirective);
        assertThat(report().getState()).isEqualTo(DirectorState.STARTING);

        on(new SidecarEvent.StatePersisted());
        assertThat(lastPersistedState())
                .returns(true, SidecarState::getDrained)
                .returns("", SidecarState::getBegunDirective);
        assertThat(report().getState()).isEqualTo(DirectorState.DRAINING);
        assertThat(acks()).isEmpty();

        on(new SidecarEvent.StatePersisted());
        assertThat(acks())
                .containsExactly(Ack.newBuilder()
                        .setId("a")
                        .setOutcome(Outcome.DONE)
                        .setHighestEpoch(5)
                        .build());
        assertThat(stateMachine.hello().getHighestEpoch()).isEqualTo(5);
    }

    @Test
    void eachRejectionHasAReason() {
        on(new MembersChanged(ALL_PRESENT));
        outcomeOf(drain("a", 5));

        assertThat(outcomeOf(drain("a", 5))).isEqualTo(Outcome.ALREADY_DONE);
        assertThat(outcomeOf(drain("b", 4))).isEqualTo(Outcome.STALE_EPOCH);
        assertThat(outcomeOf(drain("c", 5).toBuilder().setEstate("other").build()))
                .isEqualTo(Outcome.WRONG_ESTATE);
        assertThat(outcomeOf(directive("d", 5)
                        .setUpdate(Update.newBuilder().setVersion("3"))
                        .build()))
                .isEqualTo(Outcome.NOT_POSSIBLE);
        assertThat(outcomeOf(
                        directive("", 5).setDrain(Drain.getDefaultInstance()).build()))
                .isEqualTo(Outcome.NOT_POSSIBLE);
        assertThat(outcomeOf(directive("e", 5).build())).isEqualTo(Outcome.NOT_POSSIBLE);
        assertThat(outcomeOf(directive("f", 5)
                        .setConfigure(Configure.newBuilder().setCluster(CLUSTER))
                        .build()))
                .isEqualTo(Outcome.NOT_POSSIBLE);
        assertThat(acks()).allSatisfy(ack -> assertThat(ack.getHighestEpoch()).isEqualTo(5));
        assertThat(acks().subList(1, acks().size()))
                .allSatisfy(ack -> assertThat(ack.getReason()).isNotEmpty());
    }

    @Test
    void withoutQuorumADirectorCanBeConfiguredButNotDrained() {
        stateMachine = start(null, Duration.ZERO, SidecarState.getDefaultInstance());
        on(new MembersChanged(ONLY_ITSELF));

        assertThat(outcomeOf(configure("a", 5, CLUSTER))).isEqualTo(Outcome.DONE);
        assertThat(outcomeOf(drain("b", 5))).isEqualTo(Outcome.NO_QUORUM);
        assertThat(outcomeOf(directive("c", 5)
                        .setDisable(Disable.getDefaultInstance())
                        .build()))
                .isEqualTo(Outcome.NO_QUORUM);
        assertThat(outcomeOf(directive("d", 5)
                        .setUndrain(Undrain.getDefaultInstance())
                        .build()))
                .isEqualTo(Outcome.DONE);
        assertThat(outcomeOf(directive("e", 5)
                        .setRelease(Release.getDefaultInstance())
                        .build()))
                .isEqualTo(Outcome.DONE);
        assertThat(stateMachine.desiredRosterEntry()).isNull();
    }

    @Test
    void eachConfigurationIsAppliedOnce() {
        stateMachine = start(null, Duration.ZERO, SidecarState.getDefaultInstance());
        var next = CLUSTER.toBuilder().setRevision(8).build();

        outcomeOf(configure("a", 5, CLUSTER));
        outcomeOf(configure("b", 5, next));
        outcomeOf(configure("c", 5, next));

        assertThat(actions)
                .filteredOn(SidecarAction.Reconfigure.class::isInstance)
                .containsExactly(new SidecarAction.Reconfigure(CLUSTER), new SidecarAction.Reconfigure(next));
    }

    @Test
    void configurationsAreOrderedByEpochThenRevision() {
        stateMachine = start(null, Duration.ZERO, SidecarState.getDefaultInstance());
        var other = CLUSTER.toBuilder().setPlaintextAccepted(true);

        assertThat(outcomeOf(configure("a", 5, CLUSTER))).isEqualTo(Outcome.DONE);
        assertThat(outcomeOf(configure("b", 5, CLUSTER))).isEqualTo(Outcome.ALREADY_DONE);
        assertThat(outcomeOf(configure("c", 5, other.build()))).isEqualTo(Outcome.STALE_REVISION);
        assertThat(outcomeOf(configure("d", 5, other.setRevision(6).build()))).isEqualTo(Outcome.STALE_REVISION);
        assertThat(outcomeOf(configure("e", 6, other.build()))).isEqualTo(Outcome.DONE);
    }

    /// So a sidecar that was disconnected while its cluster was deleted moves straight to the next one, and
    /// no late directive moves it back.
    @Test
    void revisionsOrderConfigurationsAndReleasesAcrossClusters() {
        stateMachine = start(null, Duration.ZERO, SidecarState.getDefaultInstance());
        var old = CLUSTER.toBuilder().setRevision(7).build();
        var next = CLUSTER.toBuilder().setName("next").setRevision(8).build();
        assertThat(outcomeOf(configure("a", 5, old))).isEqualTo(Outcome.DONE);
        assertThat(outcomeOf(configure("b", 5, next))).isEqualTo(Outcome.DONE);
        assertThat(stateMachine.hello().getStatus().getHighestRevision()).isEqualTo(8);

        assertThat(outcomeOf(configure("c", 5, old))).isEqualTo(Outcome.STALE_REVISION);
        assertThat(outcomeOf(release("d", 8))).isEqualTo(Outcome.STALE_REVISION);
        assertThat(stateMachine.hello().getCluster()).isEqualTo("next");
        assertThat(outcomeOf(release("e", 9))).isEqualTo(Outcome.DONE);
        assertThat(stateMachine.hello().getCluster()).isEmpty();
        assertThat(stateMachine.hello().getStatus().getHighestRevision()).isEqualTo(9);
        assertThat(outcomeOf(configure("f", 5, next))).isEqualTo(Outcome.STALE_REVISION);
        assertThat(outcomeOf(configure("g", 5, old.toBuilder().setRevision(10).build())))
                .isEqualTo(Outcome.DONE);
    }

    private static Directive release(String id, long revision) {
        return directive(id, 5)
                .setRelease(Release.newBuilder().setRevision(revision))
                .build();
    }

    @Test
    void aDirectiveIsRevertedWhenItsStateCannotBeWritten() {
        on(new MembersChanged(ALL_PRESENT));
        on(received(drain("a", 5)));
        on(new SidecarEvent.StatePersisted());
        assertThat(report().getState()).isEqualTo(DirectorState.DRAINING);

        on(new SidecarEvent.StatePersistFailed("disk full"));

        assertThat(report().getState()).isEqualTo(DirectorState.STARTING);
        assertThat(acks()).singleElement().returns(Outcome.FAILED, Ack::getOutcome);
        on(new Tick());
        assertThat(lastPersistedState())
                .returns(false, SidecarState::getDrained)
                .returns(5L, SidecarState::getEpoch);
    }

    @Test
    void aDrainSurvivesARestart() {
        on(new MembersChanged(ALL_PRESENT));
        outcomeOf(drain("a", 5));

        stateMachine = start(CLUSTER, Duration.ZERO, stateMachine.currentState());

        assertThat(report().getState()).isEqualTo(DirectorState.DRAINING);
        on(new MembersChanged(ALL_PRESENT));
        assertThat(outcomeOf(drain("a", 5))).isEqualTo(Outcome.ALREADY_DONE);
        assertThat(stateMachine.currentState().getRun()).isEqualTo(2);
    }

    @Test
    void rejectsDirectivesWhileTheQueueIsFull() {
        on(new MembersChanged(ALL_PRESENT));
        for (int n = 0; n <= DirectiveProcessor.QUEUED_DIRECTIVES_MAX; n++) {
            on(received(drain("n" + n, 5)));
        }
        assertThat(acks()).isEmpty();

        on(received(drain("one more", 5)));

        assertThat(acks())
                .singleElement()
                .returns("one more", Ack::getId)
                .returns(Outcome.NOT_POSSIBLE, Ack::getOutcome);
    }

    @Test
    void remembersALimitedNumberOfOutcomes() {
        on(new MembersChanged(ALL_PRESENT));
        for (int n = 0; n <= SidecarStateUpdateFunctions.PAST_DIRECTIVES_MAX; n++) {
            outcomeOf(drain("n" + n, 5));
        }

        assertThat(stateMachine.currentState().getPastDirectivesCount())
                .isEqualTo(SidecarStateUpdateFunctions.PAST_DIRECTIVES_MAX);
        assertThat(outcomeOf(drain("n1", 5))).isEqualTo(Outcome.ALREADY_DONE);
    }

    @Test
    void leavesTheClusterOnceAllGatewaysSentGoodbye() {
        on(new SidecarEvent.GatewayConnected("g1", "g1"));
        on(new SidecarEvent.GatewayConnected("g2", "g2"));

        on(new StopRequested());
        on(new SidecarEvent.GoodbyeReceived("g1"));
        assertThat(actions).containsExactly(new SidecarAction.AnnounceShutdown(false));
        assertThat(stateMachine.desiredRosterEntry()).isNull();

        on(new SidecarEvent.GoodbyeReceived("g2"));
        on(new SidecarEvent.ClusterLeft());
        assertThat(actions)
                .containsExactly(
                        new SidecarAction.AnnounceShutdown(false),
                        new SidecarAction.LeaveCluster(),
                        new SidecarAction.Stop());
    }

    @Test
    void waitsForNoMoreGatewaysThanTheLimit() {
        for (int n = 0; n <= SidecarStateMachine.GATEWAYS_MAX; n++) {
            on(new SidecarEvent.GatewayConnected("g" + n, "g" + n));
        }
        on(new StopRequested());

        for (int n = 0; n < SidecarStateMachine.GATEWAYS_MAX; n++) {
            assertThat(actions).hasSize(1);
            on(new SidecarEvent.GoodbyeReceived("g" + n));
        }

        assertThat(actions).contains(new SidecarAction.LeaveCluster());
    }

    @Test
    void leavesAtOnceWithoutGateways() {
        on(new StopRequested());

        assertThat(actions)
                .containsExactly(new SidecarAction.AnnounceShutdown(false), new SidecarAction.LeaveCluster());
    }

    @Test
    void aDrainIsUndrainableUntilTheSidecarStops() {
        stateMachine = start(
                CLUSTER,
                Duration.ofSeconds(30),
                SidecarState.newBuilder().setDrained(true).build());
        on(new MembersChanged(ALL_PRESENT));
        assertThat(report().getUndrainable()).isTrue();

        on(new StopRequested());

        assertThat(report().getState()).isEqualTo(DirectorState.DRAINING);
        assertThat(report().getUndrainable()).isFalse();
    }

    @Test
    void drainsBeforeLeavingIfConfiguredAndWithQuorum() {
        stateMachine = start(CLUSTER, Duration.ofSeconds(30), SidecarState.getDefaultInstance());
        on(new MembersChanged(ALL_PRESENT));
        on(new SidecarEvent.GatewayConnected("g1", "g1"));

        on(new StopRequested());
        assertThat(actions).containsExactly(new SidecarAction.AnnounceShutdown(true));
        assertThat(report().getState()).isEqualTo(DirectorState.DRAINING);
        on(new SidecarEvent.InFlightReported("g1", 2, true, ""));
        assertThat(actions).hasSize(1);

        on(new SidecarEvent.InFlightReported("g1", 0, true, ""));
        assertThat(actions).contains(new SidecarAction.LeaveCluster());
    }

    @Test
    void doesNotDrainWithoutQuorumOrBeyondTheTimeout() {
        stateMachine = start(CLUSTER, Duration.ofSeconds(30), SidecarState.getDefaultInstance());
        on(new MembersChanged(ALL_PRESENT));
        on(new SidecarEvent.GatewayConnected("g1", "g1"));
        on(new StopRequested());

        time.advance(Duration.ofSeconds(30));
        on(new Tick());
        assertThat(actions).contains(new SidecarAction.LeaveCluster());

        stateMachine = start(CLUSTER, Duration.ofSeconds(30), SidecarState.getDefaultInstance());
        on(new MembersChanged(ONLY_ITSELF));
        on(new StopRequested());
        assertThat(actions).contains(new SidecarAction.AnnounceShutdown(false));
    }

    @Test
    void warnsOnceOfGatewaysThatHaveNotDrainedAtTheTimeout() {
        stateMachine = start(CLUSTER, Duration.ofSeconds(4), SidecarState.getDefaultInstance());
        on(new MembersChanged(ALL_PRESENT));
        on(new SidecarEvent.GatewayConnected("g1", "g1"));
        on(new SidecarEvent.GatewayConnected("g2", "g2"));
        on(new StopRequested());
        on(new SidecarEvent.InFlightReported("g1", 0, true, ""));
        on(new SidecarEvent.InFlightReported("g2", 2, true, ""));

        time.advance(Duration.ofSeconds(4));
        on(new Tick());
        on(new Tick());

        assertThat(actions)
                .containsExactly(
                        new SidecarAction.AnnounceShutdown(true),
                        new SidecarAction.LogDrainTimeout(List.of("g2")),
                        new SidecarAction.LeaveCluster());
    }

    @Test
    void enrolmentInAnotherEstateResetsTheEpoch() {
        on(new MembersChanged(ALL_PRESENT));
        outcomeOf(drain("a", 5));

        on(new SidecarEvent.Enrolled("new"));
        completeWrites();

        assertThat(stateMachine.hello())
                .returns("new", hello -> hello.getEstate())
                .returns(0L, hello -> hello.getHighestEpoch());
        assertThat(outcomeOf(drain("b", 9))).isEqualTo(Outcome.WRONG_ESTATE);
        assertThat(outcomeOf(directive("c", 1)
                        .setEstate("new")
                        .setUndrain(Undrain.getDefaultInstance())
                        .build()))
                .isEqualTo(Outcome.DONE);
    }

    // ---- Helpers.

    private SidecarStateMachine start(
            @Nullable ClusterConfiguration clusterFromFile, Duration drainTimeout, SidecarState stored) {
        var state = SidecarStateMachine.stateForNewRun(stored).toBuilder()
                .setEstate(Simulation.ESTATE)
                .build();
        return new SidecarStateMachine(
                new SidecarStateMachine.Settings("director-0", clusterFromFile, drainTimeout, false), state);
    }

    private void on(SidecarEvent event) {
        actions.addAll(stateMachine.on(event, time.nanos()));
    }

    /// Sends a directive, completes all writes, and returns its outcome.
    private Outcome outcomeOf(Directive directive) {
        var earlierAcks = acks().size();
        on(received(directive));
        completeWrites();
        return acks().size() == earlierAcks
                ? Outcome.OUTCOME_UNSPECIFIED
                : acks().getLast().getOutcome();
    }

    private void completeWrites() {
        while (stateMachine.directives().writePurpose() != null) {
            on(new SidecarEvent.StatePersisted());
        }
    }

    private SidecarEvent.DirectiveReceived received(Directive directive) {
        return new SidecarEvent.DirectiveReceived("gateway", directive, time.nanos(), null);
    }

    private static Directive drain(String id, long epoch) {
        return directive(id, epoch).setDrain(Drain.getDefaultInstance()).build();
    }

    private static Directive configure(String id, long epoch, ClusterConfiguration cluster) {
        return directive(id, epoch)
                .setConfigure(Configure.newBuilder().setCluster(cluster))
                .build();
    }

    private static Directive.Builder directive(String id, long epoch) {
        return Directive.newBuilder()
                .setId(id)
                .setEstate(Simulation.ESTATE)
                .setEpoch(epoch)
                .setValidForMillis(1_000);
    }

    private DirectorReport report() {
        return Objects.requireNonNull(stateMachine.desiredRosterEntry(), "no roster entry");
    }

    private SidecarState lastPersistedState() {
        return actions.stream()
                .filter(SidecarAction.PersistState.class::isInstance)
                .map(action -> ((SidecarAction.PersistState) action).state())
                .reduce((_, last) -> last)
                .orElseThrow();
    }

    private List<Ack> acks() {
        return actions.stream()
                .filter(SidecarAction.SendAck.class::isInstance)
                .map(action -> ((SidecarAction.SendAck) action).ack())
                .toList();
    }
}
