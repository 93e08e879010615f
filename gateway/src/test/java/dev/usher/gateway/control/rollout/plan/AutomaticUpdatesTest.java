package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.membership.protocol.proto.UpdateStep;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AutomaticUpdatesTest {
    private static final String IMMEDIATE = "'method': 'immediate', 'version': '2.5.0'";
    private static final String SUNDAYS =
            "'method': 'schedule', 'version': '2.5.0', 'cron': '0 2 * * 0', 'time_zone': 'Europe/Berlin'";
    private static final Instant SUNDAY = Instant.parse("2027-01-03T01:00:00Z");

    private final ScriptedRollout cluster = new ScriptedRollout(3);

    @Test
    void aScheduleStartsAtItsFiring() {
        cluster.configure(SUNDAYS);
        cluster.now = SUNDAY.minusSeconds(2).toEpochMilli();

        cluster.pass(1);
        assertThat(cluster.state.status(cluster.upcoming(), cluster.observe()).state())
                .isEqualTo(ClusterUpdateStatus.State.SCHEDULED);

        cluster.pass(1);
        assertThat(cluster.rollout().startedMillis()).isEqualTo(SUNDAY.toEpochMilli());
    }

    @Test
    void aMissedFiringIsNotMadeUp() {
        cluster.configure(SUNDAYS);
        cluster.now = SUNDAY.plusSeconds(10).toEpochMilli();

        cluster.pass(100);

        assertThat(cluster.state.rollout()).isNull();
        assertThat(cluster.upcoming().dueMillis())
                .isEqualTo(SUNDAY.plus(Duration.ofDays(7)).toEpochMilli());
    }

    @Test
    void aDirectorThatWasChangedByHandIsFoundAtTheNextInterval() {
        cluster.configure("'method': 'immediate', 'version': '2.4.0', 'interval': '60s'");
        cluster.pass(20);
        cluster.director(2).version = "2.5.0";

        cluster.pass(39);
        assertThat(cluster.state.rollout()).isNull();

        cluster.pass(2);
        assertThat(cluster.steps()).containsExactly("d2 2.4.0 draining");
    }

    @Test
    void aNewVersionWaitsForTheRolloutAndSaysSo() {
        cluster.configure(IMMEDIATE);
        cluster.configure("'method': 'immediate', 'version': '2.6.0'");
        assertThat(cluster.upcoming().reason()).isEqualTo("the rollout of 2.5.0 has to end first");

        cluster.run(300);

        assertThat(cluster.rollout().from()).isEqualTo("2.5.0");
        assertThat(cluster.machines).allMatch(machine -> machine.version.equals("2.6.0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "aborted", "undone"})
    void aVersionThatDidNotCompleteStartsAgainOnlyOnRequest(String end) {
        cluster.configure(IMMEDIATE);
        cluster.pass(2);
        switch (end) {
            case "failed" -> cluster.report(UpdateStep.Phase.ROLLED_BACK, "exit code 1");
            case "aborted" -> cluster.command(OperatorRolloutRules::abort);
            default -> cluster.command(OperatorRolloutRules::undo);
        }

        cluster.run(300);
        assertThat(cluster.rollout().number()).isEqualTo(1);
        assertThat(cluster.upcoming().reason()).startsWith("its last rollout ended as " + end);

        cluster.configure(IMMEDIATE + ", 'soak': '1s'");
        assertThat(cluster.rollout().number()).isEqualTo(1);

        cluster.start("2.5.0");
        assertThat(cluster.rollout().number()).isEqualTo(2);
    }

    @Test
    void theSettingsDoNotTakeBackWhatAnOperatorHasStarted() {
        cluster.configure("'method': 'immediate', 'version': '2.4.0'");
        cluster.start("2.5.0");

        cluster.run(300);

        assertThat(cluster.machines).allMatch(machine -> machine.version.equals("2.5.0"));
        assertThat(cluster.upcoming().reason()).startsWith("2.5.0 was started by hand");
    }

    @Test
    void aSkippedDirectorStartsNoFurtherRollout() {
        cluster.configure(IMMEDIATE);
        cluster.command(operator -> operator.skip(new DirectorName("d2")));

        cluster.run(300);

        assertThat(cluster.summary()).isEqualTo("completed: left out: d2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"g1", "new"})
    void aGatewayWithTheOldFileDoesNotTakeAnUpdateBack(String gateway) {
        cluster.configure("'method': 'immediate', 'version': '2.4.0'");
        var oldFile = cluster.update;
        cluster.gateway = "g2";
        cluster.configure(IMMEDIATE);

        cluster.gateway = gateway;
        cluster.update = oldFile;
        cluster.run(300);

        assertThat(cluster.machines).allMatch(machine -> machine.version.equals("2.5.0"));
        assertThat(cluster.upcoming().reason())
                .isEqualTo("the update settings of another gateway are newer (to go back, start 2.4.0 by hand)");
    }

    @Test
    void remembersALimitedNumberOfGateways() {
        for (int i = 0; i < 100; i++) {
            cluster.gateway = "pod-" + i;
            cluster.configure(SUNDAYS);
        }

        assertThat(cluster.state.automatic().byGateway()).hasSize(AutomaticUpdates.REMEMBERED_MAX);
    }

    @Test
    void aNewGatewayWithAFileThatAllOthersHaveReplacedDoesNotTakeAnUpdateBack() {
        cluster.configure("'method': 'immediate', 'version': '2.4.0'");
        var oldFile = cluster.update;
        cluster.configure(IMMEDIATE);

        cluster.gateway = "new";
        cluster.update = oldFile;
        cluster.run(300);

        assertThat(cluster.machines).allMatch(machine -> machine.version.equals("2.5.0"));
    }

    @Test
    void settingsFromARestoredBackupDoNotTakeAnUpdateBack() {
        cluster.configure("'method': 'immediate', 'version': '2.4.0'");
        var backup = cluster.state;
        cluster.start("2.5.0");
        cluster.run(300);

        cluster.state = backup;
        cluster.configure("'method': 'immediate', 'version': '2.4.0', 'soak': '1s'");
        cluster.run(300);

        assertThat(cluster.state.rollout()).isNull();
        assertThat(cluster.upcoming().reason()).startsWith("most Directors have left this version");
    }

    @Test
    void aVersionThatCannotStartWithoutSidecarsSaysSo() {
        cluster.machines.forEach(machine -> machine.connected = false);

        cluster.configure(IMMEDIATE);

        assertThat(cluster.upcoming().reason()).isEqualTo("no connected sidecar reports a version");
    }
}
