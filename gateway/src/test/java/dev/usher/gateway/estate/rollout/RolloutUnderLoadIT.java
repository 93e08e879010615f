package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import dev.usher.gateway.estate.rollout.MixedProtocolLoad.Outcome;
import dev.usher.gateway.estate.rollout.MixedProtocolLoad.Protocol;
import dev.usher.gateway.estate.rollout.RolloutScenario.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests rollouts of five Directors behind two gateways on PostgreSQL: a plain one, and the most important faults.
@Tag("soak")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("rollouts")
@Isolated("loads the machine")
class RolloutUnderLoadIT {
    private static final String CLUSTER = "west";

    private static RolloutEstate estate;

    @BeforeAll
    static void startEstate(@TempDir Path folder) throws Exception {
        estate = new RolloutEstate(folder);
        estate.startTwoGatewaysOnPostgresql(CLUSTER);
        estate.addCluster(CLUSTER, 5, Driver.COMMAND);
    }

    @AfterAll
    static void closeEstate() throws IOException {
        estate.close();
    }

    @Test
    @Order(1)
    void aPlainRolloutFailsNoRequestAndItsLedgerMatchesTheLoad() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.start();

            var status = rollout.complete();

            var load = rollout.load();
            assertThat(status.text("from")).isEqualTo("2.4.0");
            assertThat(status.text("to")).isEqualTo("2.5.0");
            assertThat(status.stepStates()).filteredOn("done"::equals).hasSize(5);
            assertThat(load.count(Protocol.HTTP, Outcome.RETRYABLE)).isZero();
            assertThat(load.count(Protocol.GRPC, Outcome.RETRYABLE)).isZero();
            assertThat(load.count(Protocol.WEBSOCKET, Outcome.RETRYABLE)).isPositive();
            long requests = load.count(Protocol.HTTP, Outcome.OK);
            long streams = load.count(Protocol.GRPC, Outcome.OK)
                    + load.count(Protocol.WEBSOCKET, Outcome.OK)
                    + load.count(Protocol.WEBSOCKET, Outcome.RETRYABLE);
            // The load begins earlier and ends later than the steps. One gateway alone has half of it.
            var ledger = RolloutEstate.await(
                    "the ledger has most of " + requests + " requests",
                    () -> rollout.status().json().getJsonObject("ledger"),
                    seen -> seen.getLong("requests_in") > requests * 0.55);
            assertThat(ledger.getLong("requests_in")).isLessThanOrEqualTo(requests);
            assertThat(ledger.getLong("streams_in")).isBetween(streams / 2, streams);
            assertThat(ledger.getLong("handed_over")).isBetween((requests + streams) / 2, requests + streams);
            assertThat(ledger.getLong("failed")).isZero();
            assertThat(ledger.getLong("possibly_duplicated")).isZero();
        }
    }

    @Test
    void aFailingDriverIsRolledBackAndItsOutputIsKept() {
        assertRolledBack("echo no space; exit 1", "no space");
    }

    @ParameterizedTest
    @CsvSource({"echo hanging; sleep 300, hanging", "yes flood | head -c 50M; exit 2, flood"})
    void aHangingOrFloodingDriverIsRolledBackAndItsOutputIsKept(String fault, String output) {
        assertRolledBack(fault, output);
    }

    private static void assertRolledBack(String fault, String output) {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.machines().forEach(machine -> machine.addDriverFault(rollout.to(), fault));
            rollout.start();

            var status = rollout.finish("failed", 0);

            assertThat(status.lastStep("state")).isEqualTo("rolled_back");
            assertThat(status.lastStep("problem")).isNotEmpty();
            assertThat(status.lastStep("output")).contains(output).hasSizeLessThanOrEqualTo(8192);

            rollout.command("undo");
            assertThat(rollout.status().state()).isEqualTo("undone");
        }
    }

    @Test
    void successorsContinueAfterAFrozenAndAfterAKilledCoordinator() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdAll().start();
            var first = rollout.nextStepTo(Phase.INSTALLING);
            var frozen = rollout.coordinator();

            rollout.freezeDuringStep(frozen, first);
            rollout.awaitSuccessorOf(frozen);
            rollout.toSoaking(first);
            var second = rollout.awaitDraining();
            frozen.recover();
            rollout.assertNoRestartFor(Duration.ofSeconds(2));
            rollout.toInstalling(second);

            var killed = rollout.coordinator();
            killed.kill();
            rollout.awaitSuccessorOf(killed);
            killed.recover();

            rollout.complete();
        }
    }

    @Test
    void aDrainWaitsForTheRequestsOfAGatewayProcessThatWasReplaced() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            var gateway = estate.gateways().getFirst();
            rollout.machines().forEach(machine -> rollout.held().hold(machine, gateway));
            rollout.start();
            rollout.awaitDraining();

            try (var old = gateway.upgrade()) {
                RolloutEstate.await(
                        "all sidecars are connected to the new process",
                        () -> gateway.directors(CLUSTER),
                        directors -> old.output().contains("shutting down: replaced")
                                && directors.stream().allMatch(RolloutEstate::isConnected));
                rollout.assertNoRestartFor(Duration.ofSeconds(3));
                rollout.complete();
                assertThat(old.exitCode(60)).isZero();
            }
        }
    }

    @Test
    void aTargetThatIsCutOffFinishesAloneAndAKilledSidecarContinues() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdAll().start();
            var target = rollout.nextStepTo(Phase.INSTALLING);

            target.cutOff();
            rollout.awaitWaitingFor(target.name());
            rollout.releaseDrains();
            target.setHealthy(rollout.to(), true);
            rollout.await(
                    "the target runs the release", _ -> target.runningVersion().equals(rollout.to()));
            rollout.assertNoRestartFor(Duration.ofSeconds(2));
            target.reconnect();

            rollout.toSoaking(target);
            var next = rollout.awaitInstalling();
            next.killSidecar();
            rollout.awaitWaitingFor(next.name());
            next.startSidecar();
            rollout.releaseAll();

            rollout.finish("completed", 5);
        }
    }

    @Test
    void directorsThatDieDuringADrainAreWaitedFor() throws IOException {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdAll().start();
            var target = rollout.awaitDraining();
            var dying = rollout.machines().stream()
                    .filter(machine -> !machine.equals(target))
                    .limit(2)
                    .toList();
            dying.forEach(rollout.held()::release);

            rollout.load().setDirectorsMayDie(true);
            dying.forEach(DirectorMachine::killDirector);
            rollout.await(
                    "without a majority the drain is cancelled",
                    status -> status.state().equals("waiting")
                            && status.lastStep("state").equals("cancelled"));
            rollout.releaseAll();
            rollout.assertNoRestartFor(Duration.ofSeconds(2));
            rollout.load().setDirectorsMayDie(false);

            dying.getFirst().restartDirector();
            rollout.await("the others are updated", status -> Collections.frequency(status.stepStates(), "done") == 4);
            rollout.awaitWaitingFor(dying.getLast().name());
            dying.getLast().restartDirector();

            rollout.complete();
        }
    }

    @Test
    void aGatewayThatLostOnlyItsStoreIsStillHeard() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdInstallations().start();
            var first = rollout.awaitInstalling();
            var coordinator = rollout.coordinator();
            var other = estate.otherThan(coordinator);
            estate.prefer(coordinator);
            rollout.machines().stream()
                    .filter(machine -> !machine.equals(first))
                    .forEach(machine -> rollout.held().hold(machine, other));

            estate.storeLink(other).stall();
            rollout.toSoaking(first);
            var second = rollout.awaitDraining();
            rollout.assertNoRestartFor(Duration.ofSeconds(5));
            rollout.toInstalling(second);

            assertThat(rollout.status().lastStep("unconfirmed_gateways")).isEqualTo("[]");
            estate.storeLink(other).resume();
            rollout.command("undo");
            rollout.finish("undone", 0);
        }
    }

    @Test
    void pauseCancelsADrainAbortTakesOneDirectorBackAndUndoAll() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdAll().start();
            rollout.awaitDraining();

            rollout.command("pause");
            rollout.awaitPaused("cancelled");
            rollout.command("resume");
            rollout.nextStepTo(Phase.SOAKING);
            rollout.nextStepTo(Phase.INSTALLING);
            rollout.command("abort");
            rollout.awaitEnd("aborted", 1);
            rollout.command("undo");

            rollout.finish("undone", 0);
        }
    }
}
