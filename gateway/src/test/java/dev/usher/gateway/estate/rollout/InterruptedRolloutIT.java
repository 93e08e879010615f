package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import dev.usher.gateway.estate.rollout.MixedProtocolLoad.Outcome;
import dev.usher.gateway.estate.rollout.MixedProtocolLoad.Protocol;
import dev.usher.gateway.estate.rollout.RolloutScenario.Phase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Interrupts rollouts of three Directors behind two gateways at every phase of every step, and by faults that take
/// long.
@Tag("soak")
@Tag("rollouts")
@Order(1)
class InterruptedRolloutIT {
    private static final System.Logger LOG = System.getLogger(InterruptedRolloutIT.class.getName());
    private static final String CLUSTER = "west";

    private static RolloutEstate estate;

    @BeforeAll
    static void startEstate(@TempDir Path folder) throws Exception {
        estate = new RolloutEstate(folder);
        estate.startTwoGatewaysOnPostgresql(CLUSTER);
        estate.addCluster(CLUSTER, 3, Driver.RELEASE_DIR);
    }

    @AfterAll
    static void closeEstate() throws IOException {
        estate.close();
    }

    /// Kills it nine times, and logs each. Drains and soaks end while there is no coordinator; the successor finds
    /// installations unfinished.
    @Test
    void theCoordinatorIsKilledInEveryPhaseOfEveryStep() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.soak(Duration.ofSeconds(3)).holdAll().start();
            var remaining = new ArrayList<>(rollout.machines());

            while (!remaining.isEmpty()) {
                var target = rollout.awaitDraining();
                remaining.remove(target);
                var killed = kill(rollout, rollout.coordinator());
                rollout.held().release(target);
                replace(rollout, killed);

                rollout.toInstalling(target);
                replace(rollout, kill(rollout, rollout.coordinator()));

                var coordinator = rollout.coordinator();
                remaining.forEach(machine -> rollout.held().hold(machine, estate.otherThan(coordinator)));
                rollout.toSoaking(target);
                replace(rollout, kill(rollout, coordinator));
            }

            rollout.complete();
        }
    }

    @Test
    void theCoordinatorIsKilledInALongDrainAtTheEndOfAnInstallationAndInARollback() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.soak(Duration.ofHours(1)).holdAll().start();
            var target = rollout.awaitDraining();
            replace(rollout, kill(rollout, rollout.coordinator()));

            rollout.toInstalling(target);
            var killed = kill(rollout, rollout.coordinator());
            rollout.toSoaking(target);
            replace(rollout, killed);

            target.setHealthy(rollout.from(), false);
            rollout.command("abort");
            rollout.awaitInstalling();
            killed = kill(rollout, rollout.coordinator());
            target.setHealthy(rollout.from(), true);
            replace(rollout, killed);

            rollout.finish("aborted", 0);
        }
    }

    @Test
    void aRolloutIsPausedAndResumedInEveryPhaseOfEveryStep() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.soak(Duration.ofSeconds(3)).holdAll().start();

            for (int step = 1; step <= rollout.machines().size(); step++) {
                rollout.awaitDraining();
                rollout.command("pause");
                rollout.awaitPaused("cancelled");
                rollout.command("resume");

                var target = rollout.nextStepTo(Phase.INSTALLING);
                rollout.command("pause");
                rollout.toSoaking(target);
                rollout.command("resume");

                rollout.command("pause");
                var status = rollout.await(
                        "the step ends", seen -> seen.lastStep("state").matches("done|cancelled"));
                rollout.assertNoRestartFor(Duration.ofSeconds(1));
                assertThat(rollout.status().stepStates()).isEqualTo(status.stepStates());
                if (!rollout.status().hasEnded()) {
                    rollout.command("resume");
                }
            }

            rollout.complete();
        }
    }

    @Test
    void aRolloutWaitsWhilePostgresqlIsGoneFor30Seconds() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdAll().start();
            var target = rollout.nextStepTo(Phase.INSTALLING);

            estate.postgresql().kill();
            rollout.awaitWaitingFor("store");
            rollout.releaseAll();
            rollout.await(
                    "the target runs the release", _ -> target.runningVersion().equals(rollout.to()));
            rollout.assertNoRestartFor(Duration.ofSeconds(30));
            estate.postgresql().startServer();

            rollout.complete();
        }
    }

    @Test
    void aVersionThatNeverBecomesHealthyIsRolledBack() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdInstallations().start(JsonObject.of("health_timeout", "10s"));

            var status = rollout.finish("failed", 0);

            assertThat(status.lastStep("state")).isEqualTo("rolled_back");
            assertThat(status.lastStep("problem")).contains("healthy");
        }
    }

    @Test
    void aLiveGatewayWithoutAStreamIsWaitedForAndNamed() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            var drainTimeout = Duration.ofSeconds(5);
            rollout.holdInstallations().start(JsonObject.of("drain_timeout", drainTimeout.toSeconds() + "s"));
            var first = rollout.awaitInstalling();
            var other = estate.otherThan(rollout.coordinator());
            var rest = rollout.machines().stream()
                    .filter(machine -> !machine.equals(first))
                    .toList();

            rest.forEach(machine -> machine.link(other).stall());
            rest.forEach(machine -> machine.link(other).resetConnections());
            long start = Ticker.system().nanos();
            rollout.toSoaking(first);
            rollout.awaitInstalling();

            assertThat(Duration.ofNanos(Ticker.system().nanos() - start)).isGreaterThan(drainTimeout);
            assertThat(rollout.status().lastStep("unconfirmed_gateways")).contains(other.name());
            rest.forEach(DirectorMachine::reconnect);
            rollout.command("undo");
            rollout.finish("undone", 0);
        }
    }

    @Test
    void grpcCallsThatOutlastADrainEndWithUnavailable() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.load().keepGrpcCallsOpen();
            rollout.start(JsonObject.of("drain_timeout", "5s"));

            rollout.complete();

            assertThat(rollout.load().count(Protocol.GRPC, Outcome.RETRYABLE)).isPositive();
        }
    }

    private static RestartableGateway kill(RolloutScenario rollout, RestartableGateway coordinator) {
        coordinator.kill();
        var status = rollout.status();
        LOG.log(
                Level.INFO,
                "killed {0} in step {1}, {2}",
                coordinator.name(),
                status.lastStep("number"),
                status.lastStep("state"));
        return coordinator;
    }

    private static void replace(RolloutScenario rollout, RestartableGateway killed) {
        rollout.awaitSuccessorOf(killed);
        killed.recover();
        // A successor without a stream to the target may cancel its drain, and choose another Director.
        RolloutEstate.await(
                "the sidecars are back",
                () -> killed.directors(CLUSTER),
                directors -> directors.stream().allMatch(RolloutEstate::isConnected));
    }
}
