package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.testkit.BreakableTcpProxy;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@Tag("soak")
@Tag("rollouts")
@ResourceLock("log of the control channel")
class DirectivesIT {

    private static final DirectorName DIRECTOR = new DirectorName("director-1");

    @TempDir
    Path folder = Path.of("");

    private TestControlChannel control;

    @BeforeEach
    void open() {
        control = TestControlChannel.open(folder, "edge-1");
    }

    @AfterEach
    void close() {
        control.close();
    }

    @Test
    void anAnswerIsMatchedToItsDirective() {
        try (var sidecar = connected(control)) {
            sidecar.outcomeFor = directive -> directive.hasDrain() ? Outcome.NO_QUORUM : Outcome.DONE;

            var drain = control.server().sendDrain(DIRECTOR);
            var undrain = control.server().sendUndrain(DIRECTOR);

            assertThat(await(drain)).isEqualTo(new DirectiveResult.Answered(Outcome.NO_QUORUM, ""));
            assertThat(await(undrain)).isEqualTo(new DirectiveResult.Answered(Outcome.DONE, ""));
        }
    }

    @Test
    void aDirectiveToADisconnectedSidecarIsNotSent() {
        assertThat(await(control.server().sendDrain(DIRECTOR))).isEqualTo(new DirectiveResult.NotConnected());
    }

    @Test
    void anUnansweredDirectiveIsResentOnTheNextStream() {
        try (var proxy = BreakableTcpProxy.to(control.port());
                var sidecar = sidecarBehind(proxy)) {
            sidecar.awaitConnected("127.0.0.1:" + proxy.port());
            sidecar.outcomeFor = _ -> null;
            var result = control.server().sendDirective(DIRECTOR, drain(), Duration.ofSeconds(30));
            ConnectionFaults.await("the directive", () -> sidecar.directives.size() == 1);

            sidecar.outcomeFor = _ -> Outcome.DONE;
            proxy.resetConnections();

            assertThat(await(result)).isEqualTo(new DirectiveResult.Answered(Outcome.DONE, ""));
            var first = sidecar.directives.getFirst();
            var again = sidecar.directives.getLast();
            assertThat(again.getId()).isEqualTo(first.getId());
            assertThat(again.getEpoch()).isEqualTo(first.getEpoch());
            assertThat(again.getValidForMillis()).isLessThan(first.getValidForMillis());
        }
    }

    /// It was undrained while its sidecar was away, which keeps its drain on disk.
    @Test
    void aSidecarWhoseDrainHasEndedIsUndrainedWhenItConnects() {
        control.drainTargets.store(false);
        try (var sidecar = RecordingSidecar.of(
                "director-1", folder, control.newEnrolmentKey("director-1"), DirectivesIT::draining, control)) {
            ConnectionFaults.await("the directive", () -> sidecar.directives.size() == 1);

            assertThat(sidecar.directives.getFirst().hasUndrain()).isTrue();
        }
    }

    @Test
    void aSidecarWhoseDrainIsStoredStaysDrained() {
        control.drainTargets.store(true);
        try (var sidecar = RecordingSidecar.of(
                "director-1", folder, control.newEnrolmentKey("director-1"), DirectivesIT::draining, control)) {
            sidecar.awaitConnected(control);
            await(control.server().sendDrain(DIRECTOR));

            assertThat(sidecar.directives).hasSize(1);
            assertThat(sidecar.directives.getFirst().hasDrain()).isTrue();
        }
    }

    private static Hello.Builder draining(Hello.Builder hello) {
        return hello.setStatus(hello.getStatus().toBuilder().setState(DirectorState.DRAINING));
    }

    @Test
    void anExpiredDirectiveIsNotSentAgain() {
        try (var proxy = BreakableTcpProxy.to(control.port());
                var sidecar = sidecarBehind(proxy)) {
            sidecar.awaitConnected("127.0.0.1:" + proxy.port());
            sidecar.outcomeFor = _ -> null;
            var result = control.server().sendDirective(DIRECTOR, drain(), Duration.ofMillis(100));

            assertThat(await(result)).isEqualTo(new DirectiveResult.Expired());
            sidecar.outcomeFor = _ -> Outcome.DONE;
            proxy.resetConnections();
            ConnectionFaults.await("reconnected", () -> sidecar.welcomes.get() == 2);
            control.awaitConnected("director-1");

            assertThat(await(control.server().sendUndrain(DIRECTOR)))
                    .isEqualTo(new DirectiveResult.Answered(Outcome.DONE, ""));
            assertThat(sidecar.directives).hasSize(2);
            assertThat(sidecar.directives.getLast().hasUndrain()).isTrue();
        }
    }

    @Test
    void theEpochIsRaisedAboveTheSidecarsBeforeTheFirstDirective() {
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);
        }
        control.awaitNotConnected("director-1");
        var estateName = control.authority.estateName();
        try (var sidecar = RecordingSidecar.of(
                "director-1", folder, null, hello -> hello.setEstate(estateName).setHighestEpoch(41), control)) {
            sidecar.awaitConnected(control);

            assertThat(control.epoch()).isEqualTo(42);
            await(control.server().sendDrain(DIRECTOR));
            assertThat(sidecar.directives.getFirst().getEpoch()).isEqualTo(42);
            assertThat(sidecar.directives.getFirst().getEstate()).isEqualTo(control.authority.estateName());
        }
    }

    @Test
    void anEpochOfAnotherEstateIsIgnored() {
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.changeHello(hello -> hello.setEstate("another").setHighestEpoch(41));
            sidecar.awaitConnected(control);

            assertThat(control.epoch()).isEqualTo(1);
        }
    }

    @Test
    void aHigherEpochInAStatusRaisesTheEpoch() {
        try (var sidecar = connected(control)) {
            sidecar.changeStatus(status -> status.setHighestEpoch(7));

            ConnectionFaults.await("the epoch raised", () -> control.epoch() == 8);
            ConnectionFaults.await("a directive of it", () -> {
                await(control.server().sendDrain(DIRECTOR));
                return sidecar.directives.getLast().getEpoch() == 8;
            });
        }
    }

    @Test
    void tooManyPendingDirectivesAreRejected() {
        try (var sidecar = connected(control)) {
            sidecar.outcomeFor = _ -> null;
            for (int i = 0; i < PendingDirectives.PENDING_MAX; i++) {
                control.server().sendDrain(DIRECTOR);
            }

            assertThat(await(control.server().sendDrain(DIRECTOR))).isEqualTo(new DirectiveResult.TooManyPending());
        }
    }

    @Test
    void aSidecarThatDoesNotReadIsDisconnected() {
        var identity = connected(control).readAndClose(RecordingSidecar::identity);
        control.awaitNotConnected("director-1");
        try (var log = CapturedWarnings.of("dev.usher.gateway.control.channel");
                var client = new MisbehavingSidecar(control, identity)) {
            client.send(hello());
            control.awaitConnected("director-1");
            ConnectionFaults.await("a welcome", () -> !client.received.isEmpty());
            client.stopReading();
            var large = Directive.newBuilder()
                    .setConfigure(Configure.newBuilder()
                            .setCluster(ClusterConfiguration.newBuilder().setName("x".repeat(200_000))));

            ConnectionFaults.await("the end", () -> {
                await(control.server().sendDirective(DIRECTOR, large.clone(), Duration.ofMillis(1)));
                client.send(FromSidecar.newBuilder()
                        .setStatus(Status.getDefaultInstance())
                        .build());
                return !control.view("director-1").connected();
            });
            log.await("does not read");
        }
    }

    @Test
    void aSidecarShutdownDrainsItsDirectorAndEndsWithGoodbyeWhenNothingIsInFlight() {
        try (var sidecar = connected(control)) {
            control.setTraffic("director-1", new DirectorTrafficForSidecar(2, false, true));

            sidecar.client().announceShutdown(true);

            ConnectionFaults.await("draining", () -> control.view("director-1").eligibility() == Eligibility.DRAINING);
            control.setTraffic("director-1", new DirectorTrafficForSidecar(2, true, true));
            ConnectionFaults.await(
                    "two in flight",
                    () -> sidecar.heartbeats.stream()
                            .anyMatch(beat -> beat.getOutOfRotation() && beat.getInFlight() == 2));
            assertThat(sidecar.goodbyes).isEmpty();
            control.setTraffic("director-1", new DirectorTrafficForSidecar(0, true, true));
            ConnectionFaults.await("goodbye", () -> sidecar.goodbyes.contains("drained"));
            assertThat(control.view("director-1").eligibility()).isEqualTo(Eligibility.DRAINING);
        }
        try (var back = RecordingSidecar.of("director-1", folder, null, control)) {
            back.awaitConnected(control);

            assertThat(control.view("director-1").eligibility()).isEqualTo(Eligibility.ELIGIBLE);
        }
    }

    @Test
    void aSidecarShutdownWithoutDrainLeavesItsDirectorEligible() {
        try (var sidecar = connected(control)) {
            sidecar.client().announceShutdown(false);

            ConnectionFaults.await("goodbye", () -> sidecar.goodbyes.contains("sidecar shut down"));
            assertThat(control.view("director-1").eligibility()).isEqualTo(Eligibility.ELIGIBLE);
        }
    }

    @Test
    void aSidecarShutdownDoesNotDrainADirectorThatIsNeeded() {
        try (var sidecar = connected(control)) {
            control.setTraffic("director-2", new DirectorTrafficForSidecar(0, false, false));

            sidecar.client().announceShutdown(true);

            ConnectionFaults.await("goodbye", () -> !sidecar.goodbyes.isEmpty());
            assertThat(sidecar.goodbyes.getFirst()).startsWith("not drained: 1 others");
            assertThat(control.view("director-1").eligibility()).isEqualTo(Eligibility.ELIGIBLE);
        }
    }

    private static Hello.Builder managed(Hello.Builder hello, long revision) {
        var status = hello.getStatus().toBuilder().setConfigRevision(revision);
        return hello.setManaged(true).setStatus(status);
    }

    @Test
    void aManagedSidecarIsSentEachNewConfiguration() {
        control.close();
        var database = folder.resolve("managed.db");
        long first;
        try (var gateway = TestControlChannel.openWithDatabase(folder, database, "edge-1", TestControlChannel.MANAGED);
                var sidecar = RecordingSidecar.of(
                        "director-1",
                        folder,
                        gateway.newEnrolmentKey("director-1"),
                        hello -> hello.setManaged(true),
                        gateway)) {
            ConnectionFaults.await("configured", () -> !sidecar.directives.isEmpty());

            var configuration = sidecar.directives.getFirst().getConfigure().getCluster();
            first = configuration.getRevision();
            assertThat(configuration.getName()).isEqualTo("eu-west");
            assertThat(configuration.getDirectorsList()).hasSize(3);
            assertThat(configuration.getProbe().getService()).isEqualTo("http");
            var cluster = gateway.clusterStates.clusters().getFirst();
            assertThat(cluster.hasDrift()).isTrue();
            assertThat(cluster.directors())
                    .extracting(director -> String.valueOf(cluster.hasDrift(director)))
                    .containsExactly("true", "null", "null");
            sidecar.changeStatus(status -> status.setConfigRevision(first));
            ConnectionFaults.await(
                    "no drift",
                    () -> Boolean.FALSE.equals(
                            gateway.clusterStates.clusters().getFirst().hasDrift()));
        }
        var changed = TestControlChannel.MANAGED.replace("{http: 8080}", "{http: 8080, syslog: 514}");
        try (var gateway = TestControlChannel.openWithDatabase(folder, database, "edge-2", changed);
                var sidecar =
                        RecordingSidecar.of("director-1", folder, null, hello -> managed(hello, first), gateway)) {
            ConnectionFaults.await(
                    "configured anew",
                    () -> sidecar.directives.stream()
                            .anyMatch(directive ->
                                    directive.getConfigure().getCluster().getRevision() == first + 1));
        }
    }

    @Test
    void aSidecarWithoutClusterIsReleasedAndOneWithoutDirectorIsDisconnected() throws Exception {
        control.close();
        try (var gateway = TestControlChannel.openWithDatabase(
                        folder, folder.resolve("managed.db"), "edge-1", TestControlChannel.MANAGED);
                var sidecar = RecordingSidecar.of(
                        "director-1",
                        folder,
                        gateway.newEnrolmentKey("director-1"),
                        hello -> hello.setManaged(true),
                        gateway)) {
            gateway.awaitConnected("director-1");

            sidecar.changeStatus(status -> status.setConfigRevision(1));

            gateway.server()
                    .updateServedClusters(ServedClusters.declared(List.of(), Set.of(new DirectorName("director-1"))));
            ConnectionFaults.await("released", () -> sidecar.directives.stream().anyMatch(Directive::hasRelease));

            sidecar.directives.clear();
            sidecar.changeStatus(status -> status.setConfigRevision(0));
            gateway.server().updateServedClusters(ServedClusters.declared(gateway.clusters(), Set.of()));
            ConnectionFaults.await(
                    "configured", () -> sidecar.directives.stream().anyMatch(Directive::hasConfigure));

            gateway.server().updateServedClusters(ServedClusters.declared(List.of(), Set.of()));
            ConnectionFaults.await("gone", () -> sidecar.connected.isEmpty());
        }
    }

    /// The decisions on two streams wait for the store, and may end in any order.
    @Test
    void anOlderStreamNeverReplacesANewerOne() {
        var identity = connected(control).readAndClose(RecordingSidecar::identity);
        var store = control.restartWithPausableStore();
        try (var older = new MisbehavingSidecar(control, identity);
                var newer = new MisbehavingSidecar(control, identity)) {
            store.pauseNextRead();
            older.send(hello());
            ConnectionFaults.await("the decision on it waits", store::isPaused);
            newer.send(hello());
            control.awaitConnected("director-1");

            store.resume();

            ConnectionFaults.await(
                    "goodbye to the older one", () -> older.received.stream().anyMatch(FromGateway::hasGoodbye));
            assertThat(control.view("director-1").connected()).isTrue();
            assertThat(newer.hasEnded()).isFalse();
        }
    }

    /// A sidecar that connects without a status is rejected, and retries only after half a minute.
    @Test
    void aSidecarConnectsOnlyOnceItHasAStatus() {
        connected(control).close();
        control.awaitNotConnected("director-1");
        try (var log = CapturedWarnings.ofSidecarsAt(control);
                var sidecar = RecordingSidecar.withoutStatus("director-1", folder, control)) {
            ConnectionFaults.await("its identity is loaded", () -> !sidecar.identities.isEmpty());
            ConnectionFaults.pause(Duration.ofMillis(500));

            sidecar.changeHello(hello -> hello);

            sidecar.awaitConnected(control);
            assertThat(log.lines()).noneMatch(line -> line.contains("rejects"));
        }
    }

    @Test
    void assignmentsAreRenumberedAboveASidecarsHigherRevision() {
        control.close();
        try (var gateway = TestControlChannel.openWithDatabase(
                        folder, folder.resolve("managed.db"), "edge-1", TestControlChannel.MANAGED);
                var sidecar = RecordingSidecar.of(
                        "director-1",
                        folder,
                        gateway.newEnrolmentKey("director-1"),
                        hello -> managed(hello, 90),
                        gateway)) {
            ConnectionFaults.await("configured above", () -> {
                updateServedClusters(gateway);
                return sidecar.directives.stream()
                        .anyMatch(directive ->
                                directive.getConfigure().getCluster().getRevision() == 91);
            });
        }
    }

    /// Updates the served clusters, as a gateway does when its store has changed.
    private static void updateServedClusters(TestControlChannel gateway) {
        try {
            gateway.server().updateServedClusters(ServedClusters.declared(gateway.clusters(), Set.of()));
        } catch (IOException | GeneralSecurityException problem) {
            throw new AssertionError(problem);
        }
    }

    private RecordingSidecar connected(TestControlChannel gateway) {
        var sidecar = RecordingSidecar.of("director-1", folder, gateway.newEnrolmentKey("director-1"), gateway);
        sidecar.awaitConnected(gateway);
        return sidecar;
    }

    private RecordingSidecar sidecarBehind(BreakableTcpProxy proxy) {
        return RecordingSidecar.withGateways(
                "director-1",
                folder,
                control.newEnrolmentKey("director-1"),
                List.of(new ControlChannelClientSettings.GatewayAddress("127.0.0.1", proxy.port(), control.caFile())));
    }

    private static FromSidecar hello() {
        return FromSidecar.newBuilder()
                .setHello(Hello.newBuilder().setDirector("director-1"))
                .build();
    }

    private static Directive.Builder drain() {
        return Directive.newBuilder().setDrain(Drain.getDefaultInstance());
    }

    private static DirectiveResult await(CompletionStage<DirectiveResult> result) {
        return result.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
    }
}
