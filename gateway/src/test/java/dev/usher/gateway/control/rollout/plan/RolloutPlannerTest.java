package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RolloutOptions;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutPlannerTest {
    private static final int TO_THE_END = 1_000;

    private final ScriptedRollout three = started(3);
    private final ScriptedRollout five = started(5);

    private static ScriptedRollout started(int size) {
        var cluster = new ScriptedRollout(size);
        cluster.start("2.5.0");
        return cluster;
    }

    @Test
    void updatesOneDirectorAtATimeTheLeastLoadedFirst() {
        three.director(1).inFlight = 9;
        three.director(2).inFlight = 4;

        three.run(TO_THE_END);

        assertThat(three.steps()).containsExactly("d3 2.5.0 done", "d2 2.5.0 draining");
    }

    @Test
    void theNextDirectorWaitsUntilThePreviousOneWasHealthyForTheWholeSoak() {
        three.run(20);
        three.director(1).healthy = false;
        three.run(1);
        three.director(1).healthy = true;

        three.run(29);
        assertThat(three.steps()).containsExactly("d1 2.5.0 soaking");

        three.run(2);
        assertThat(three.steps()).containsExactly("d1 2.5.0 done", "d2 2.5.0 draining");
    }

    @Test
    void needsThreeHealthyDirectors() {
        three.director(2).healthy = false;

        three.run(10);

        assertThat(three.steps()).isEmpty();
        assertThat(three.summary())
                .startsWith("waiting: healthy Directors: 2 (expected: at least 3)")
                .endsWith("d2");
    }

    @Test
    void cancelsADrainWhenTheMajorityIsLost() {
        five.pass(1);
        five.director(4).healthy = false;
        five.director(5).enabled = false;

        five.run(10);

        assertThat(five.steps()).containsExactly("d1 2.5.0 cancelled");
        assertThat(five.summary()).contains("2 (expected: a majority, 3)").endsWith("d4, d5");
    }

    @Test
    void waitsWhileTheSidecarsHaveNoQuorum() {
        three.machines.forEach(machine -> machine.status.setPresent(1));

        three.run(10);

        assertThat(three.steps()).isEmpty();
        assertThat(three.summary()).startsWith("waiting: the sidecar of d1 has no quorum: 1 of 3 are present");
    }

    @Test
    void waitsForTheDrainOfAnOperator() {
        five.director(3).drainedByOperator = true;

        five.run(10);

        assertThat(five.summary()).isEqualTo("waiting: a drain keeps d3 out of rotation");
    }

    @Test
    void aDeadAndADisabledDirectorDoNotStopFifteen() {
        var fifteen = started(15);
        fifteen.director(1).healthy = false;
        fifteen.director(2).enabled = false;

        fifteen.run(TO_THE_END);
        assertThat(fifteen.steps()).hasSize(13).allMatch(step -> step.endsWith("done"));
        assertThat(fifteen.summary()).isEqualTo("waiting: d1 is not healthy");

        fifteen.command(operator -> operator.skip(new DirectorName("d1")));
        fifteen.run(1);
        assertThat(fifteen.summary()).isEqualTo("completed: left out: d1, d2");
    }

    @Test
    void aDeadDirectorDoesNotKeepTheNextVersionWaiting() {
        five.director(1).connected = false;
        five.start("2.6.0");

        five.run(TO_THE_END);

        assertThat(five.steps()).hasSize(4).allMatch(step -> step.endsWith("2.6.0 done"));
    }

    @Test
    void aGatewayWithoutAStreamIsWaitedForUntilTheTimeoutAndNamed() {
        three.liveGateways = Set.of("g1", "g2");
        three.pass(60);
        assertThat(three.steps()).containsExactly("d1 2.5.0 draining");

        three.director(1).status.setDrainTimedOut(true);
        three.pass(1);

        assertThat(three.rollout().steps().getFirst().unconfirmedGateways()).containsExactly("g2");
    }

    @Test
    void aDirectorThatFailsIsRolledBackAndEndsTheRollout() {
        three.pass(2);
        three.report(Phase.ROLLED_BACK, "exit code 1");

        three.run(TO_THE_END);

        assertThat(three.steps()).containsExactly("d1 2.5.0 rolled_back");
        assertThat(three.summary()).isEqualTo("failed: d1: exit code 1");
    }

    @Test
    void aDirectorThatFailsInItsSoakIsRolledBackWithoutAHealthyMinimum() {
        three.run(5);
        three.machines.forEach(machine -> machine.healthy = false);

        three.run(310);
        three.director(1).healthy = true;
        three.run(10);

        assertThat(three.steps()).containsExactly("d1 2.5.0 failed", "d1 2.4.0 done");
        assertThat(three.summary()).isEqualTo("failed: d1: did not stay healthy at 2.5.0");
    }

    @Test
    void abortTakesOnlyTheCurrentDirectorBackAndUndoTheRest() {
        three.run(45);

        three.command(OperatorRolloutRules::abort);
        three.run(TO_THE_END);
        assertThat(three.steps()).containsExactly("d1 2.5.0 done", "d2 2.5.0 done", "d2 2.4.0 done");
        assertThat(three.summary()).isEqualTo("aborted");

        three.command(OperatorRolloutRules::undo);
        three.run(TO_THE_END);
        assertThat(three.steps()).hasSize(4).endsWith("d1 2.4.0 done");
        assertThat(three.summary()).isEqualTo("undone");
    }

    @Test
    void pausesOnceAfterTheCanaries() {
        var cluster = new ScriptedRollout(5);
        cluster.configure("'method': 'immediate', 'version': '2.5.0', 'canary': 2");

        cluster.run(TO_THE_END);
        assertThat(cluster.steps()).containsExactly("d1 2.5.0 done", "d2 2.5.0 done");
        assertThat(cluster.summary()).isEqualTo("paused");

        cluster.command(OperatorRolloutRules::resume);
        cluster.run(TO_THE_END);
        assertThat(cluster.summary()).isEqualTo("completed");
    }

    @Test
    void aSidecarThatIsLostDuringItsInstallationIsWaitedForUntilItIsSkipped() {
        five.pass(2);
        five.director(1).connected = false;

        five.pass(TO_THE_END);
        assertThat(five.steps()).containsExactly("d1 2.5.0 installing");
        assertThat(five.summary()).isEqualTo("waiting: the sidecar of d1 is not connected");

        five.command(operator -> operator.skip(new DirectorName("d1")));
        five.pass(16);
        five.run(TO_THE_END);
        assertThat(five.summary()).isEqualTo("completed: left out: d1");
    }

    @Test
    void givesUpAfterAHundredSteps() {
        for (int i = 0; i < RolloutPlanner.STEPS_MAX; i++) {
            three.pass(5);
            three.report(Phase.CANCELLED, "");
        }

        three.pass(5);

        assertThat(three.summary()).isEqualTo("failed: given up after 100 steps");
    }

    @Test
    void aRolloutFromAnOldBackupIsPaused() {
        three.run(5);
        three.now += Duration.ofDays(1).toMillis();

        three.run(TO_THE_END);

        assertThat(three.steps()).containsExactly("d1 2.5.0 done");
        assertThat(three.rollout().intent().pauseReason()).isEqualTo("it had no coordinator for over an hour");
    }

    @Test
    void showsTheVersionThatEachDirectorIsGoingToGet() {
        three.run(45);

        var status = three.state.status(null, three.observe());

        assertThat(status.state()).isEqualTo(ClusterUpdateStatus.State.RUNNING);
        assertThat(status.step()).isEqualTo(2);
        assertThat(status.scheduledVersions()).isEqualTo(Map.of(new DirectorName("d3"), "2.5.0"));
    }

    @ParameterizedTest
    @CsvSource({
        "2.4.7, true",
        "2.5.0, true",
        "v2.3, true",
        "2.5.0-rc.1, true",
        "2.6.0, false",
        "2.40.0, false",
        "3.4.0, false",
        "nightly, false"
    })
    void onlyAdjacentMinorVersionsStartWithoutPermissionToSkip(String version, boolean adjacent) {
        var skipping = new RolloutOptions(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO, 0, true);

        assertThat(new ScriptedRollout(3).start(version).isEmpty()).isEqualTo(adjacent);
        assertThat(new ScriptedRollout(3).command(operator -> operator.start(version, skipping)))
                .isEmpty();
    }

    @Test
    void doesNotStartWhileASidecarHasNoDriver() {
        var cluster = new ScriptedRollout(3);
        cluster.director(3).status.setCanUpdate(false);

        assertThat(cluster.start("2.5.0")).startsWith("the sidecar of d3 has no update driver");
    }

    @Test
    void aFailureDropsTheQueuedRolloutAndSaysSo() {
        three.start("2.6.0");
        three.pass(2);
        three.report(Phase.ROLLED_BACK, "exit code 1");

        three.run(TO_THE_END);

        assertThat(three.summary()).isEqualTo("failed: d1: exit code 1; the queued rollout of 2.6.0 is dropped");
    }

    @Test
    void aVersionThatTheRolloutDidNotInstallIsNotTakenBack() {
        three.run(5);
        three.director(1).version = "2.6.0";

        three.run(TO_THE_END);

        assertThat(three.steps()).containsExactly("d1 2.5.0 failed");
    }

    @Test
    void anInstallationWithoutEndIsAReasonForWaiting() {
        three.pass(TO_THE_END);

        assertThat(three.summary()).isEqualTo("waiting: the sidecar of d1 is still installing");
    }

    @Test
    void aMachineThatDiesDuringItsDrainDoesNotStopTheOthers() {
        five.pass(1);
        five.director(1).connected = false;
        five.director(1).healthy = false;

        five.run(TO_THE_END);

        assertThat(five.steps()).startsWith("d1 2.5.0 cancelled").endsWith("d5 2.5.0 done");
    }

    @Test
    void aMachineThatWasDrainedAndSwitchedOffCountsAsMissing() {
        five.director(1).drainedByOperator = true;
        five.director(1).healthy = false;

        five.run(TO_THE_END);

        assertThat(five.steps()).hasSize(4);
    }

    @Test
    void aGatewayThatReportsTrafficIsWaitedForBeyondTheTimeout() {
        three.pass(1);
        three.director(1).inFlight = 1;
        three.director(1).status.setDrainTimedOut(true);

        three.pass(10);

        assertThat(three.summary()).isEqualTo("waiting: d1 is still used by g1");
    }

    @Test
    void theSettingsOfARunningRolloutCannotBeChanged() {
        var withCanary = new RolloutOptions(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO, 1, false);

        assertThat(three.command(operator -> operator.start("2.5.0", withCanary)))
                .contains("with other settings");
    }

    @Test
    void aStartSaysAtOnceWhatItWaitsFor() {
        var cluster = new ScriptedRollout(3);
        cluster.machines.forEach(machine -> machine.connected = false);

        cluster.start("2.5.0");

        assertThat(cluster.summary()).startsWith("waiting: the sidecar of d1 is not connected");
        assertThat(cluster.rollout().from()).isEqualTo("2.4.0");
    }

    @Test
    void anAbortThatChangedNothingCannotBeUndone() {
        three.pass(2);
        three.command(OperatorRolloutRules::abort);
        three.run(10);

        assertThat(three.command(OperatorRolloutRules::undo)).contains("at 2.5.0: none");
    }

    @ParameterizedTest
    @CsvSource({"100, 0, failed", "20, 10, failed", "19, 0, completed", "60, 100, completed"})
    void aVersionThatFailsFarMoreRequestsThanTheOthersIsRolledBack(int errors, int otherErrors, String end) {
        three.director(1).traffic = new TrafficSinceReturn(100, errors, 200, otherErrors, false);

        three.run(TO_THE_END);

        assertThat(three.summary()).startsWith(end);
        assertThat(three.director(1).version).isEqualTo(end.equals("failed") ? "2.4.0" : "2.5.0");
    }

    @ParameterizedTest
    @CsvSource({"40, completed", "70, failed: d1: stayed ejected at 2.5.0"})
    void onlyAnEjectionThatLastsFailsAStep(int seconds, String end) {
        var cluster = new ScriptedRollout(3);
        cluster.configure("'method': 'immediate', 'version': '2.5.0', 'health_timeout': '5s', 'soak': '5s'");
        cluster.run(4);
        cluster.director(1).healthy = false;
        cluster.director(1).traffic = new TrafficSinceReturn(0, 0, 0, 0, true);

        cluster.run(seconds);
        cluster.director(1).healthy = true;
        cluster.run(100);

        assertThat(cluster.summary()).isEqualTo(end);
    }

    @Test
    void aRestoredBackupDoesNotContinueARolloutThatWasUndone() {
        three.run(45);
        var backup = three.state;
        three.command(OperatorRolloutRules::undo);
        three.run(100);

        three.state = backup;
        three.run(TO_THE_END);

        assertThat(three.summary()).isEqualTo("failed: " + RolloutPlanner.FROM_BACKUP);
        assertThat(three.machines).allMatch(machine -> machine.version.equals("2.4.0"));
    }

    /// An older backup was restored in between, so the later rollout has the same number, or a lower one.
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRestoredRolloutFailsWhateverTheNumberOfTheLaterOne(boolean lowerNumber) {
        if (lowerNumber) {
            three.run(200);
            three.start("2.5.1");
        }
        three.run(20);
        var whileSoaking = three.state;
        three.run(200);
        three.state = ClusterUpdateRecord.NONE;
        three.start("2.6.0");
        three.run(200);

        three.state = whileSoaking;
        three.command(OperatorRolloutRules::abort);
        three.run(200);

        assertThat(three.machines).extracting(machine -> machine.version).containsOnly("2.6.0");
        assertThat(three.summary()).isEqualTo("failed: " + RolloutPlanner.FROM_BACKUP);
        assertThat(three.command(OperatorRolloutRules::undo)).startsWith(RolloutPlanner.FROM_BACKUP);
    }

    @Test
    void aClockThatWasSetBackIsNotTakenForARestore() {
        three.run(200);
        three.now -= Duration.ofDays(1).toMillis();

        three.start("2.6.0");
        three.run(200);

        assertThat(three.summary()).isEqualTo("completed");
    }

    @Test
    void aRolloutFromABackupCannotBeUndoneButANewOneStarts() {
        three.run(200);
        var backup = three.state;
        three.start("2.6.0");
        three.run(200);
        three.state = backup;

        assertThat(three.command(OperatorRolloutRules::undo)).startsWith(RolloutPlanner.FROM_BACKUP);

        three.start("2.5.0");
        three.run(200);
        assertThat(three.summary()).isEqualTo("completed");
    }

    @Test
    void theEndNamesADirectorThatHasLeftTheVersion() {
        three.run(45);
        three.director(1).version = "2.4.0";

        three.run(TO_THE_END);

        assertThat(three.summary()).isEqualTo("completed: at another version since their step: d1");
    }
}
