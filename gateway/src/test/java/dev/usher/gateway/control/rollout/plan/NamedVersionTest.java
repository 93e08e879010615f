package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.membership.protocol.proto.UpdateStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What an operator did to the Directors stays until the settings name another version.
class NamedVersionTest {
    private static final String EDIT = ", 'health_timeout': '21s'";

    private final ScriptedRollout cluster = new ScriptedRollout(3);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'method': 'immediate', 'version': '2.4.0'" + EDIT,
                "'method': 'immediate', 'version': 'v2.4.0'",
                "'method': 'schedule', 'version': '2.4.0', 'cron': '* * * * *'",
                "'method': 'schedule', 'version': '2.4.0', 'interval': '1m'"
            })
    void anEditOfOtherSettingsUndoesNoRolloutByHand(String edited) {
        cluster.configure(immediate("2.4.0"));
        rollOut("2.5.0");

        cluster.configure(edited);

        assertEndsAt("2.5.0");
    }

    @Test
    void aVersionThatIsNamedAgainIsInstalled() {
        cluster.configure(immediate("2.4.0"));
        rollOut("2.5.0");

        cluster.configure(immediate("2.5.0"));
        cluster.configure(hourly("2.4.0"));
        cluster.configure(hourly("2.4.0") + EDIT);

        assertEndsAt("2.4.0");
    }

    @ParameterizedTest
    @CsvSource({"g1, 2.4.0", "g1, 2.5.0", "new, 2.4.0", "new, 2.5.0"})
    void anOutdatedFileNamesNoVersionHoweverOftenTheOthersWereEdited(String gateway, String version) {
        cluster.configure(immediate("2.4.0"));
        cluster.gateway = "g2";
        cluster.configure(hourly("2.5.0"));
        rollOut("2.5.0");
        rollOut("2.6.0");
        for (int i = 0; i < 2 * AutomaticUpdates.REMEMBERED_MAX; i++) {
            cluster.configure(hourly("2.5.0") + ", 'soak': '" + i + "s'");
        }

        cluster.gateway = gateway;
        cluster.configure(immediate(version) + ", 'allow_version_skip': true");

        assertEndsAt("2.6.0");
        assertThat(cluster.state.automatic().replaced()).hasSize(AutomaticUpdates.REMEMBERED_MAX);
    }

    @Test
    void aGatewayThatStartedWithoutSettingsCanNameAnEarlierVersion() {
        cluster.configure(immediate("2.4.0"));
        cluster.update = null;
        rollOut("2.5.0");
        cluster.gateway = "new";
        cluster.pass(1);

        cluster.configure(immediate("2.4.0"));

        assertEndsAt("2.4.0");
    }

    @Test
    void aRequestThatAnAbortHasDroppedDoesNotReturnThroughTheSettings() {
        cluster.configure(immediate("2.4.0"));
        cluster.start("2.5.0");
        cluster.run(50);
        cluster.start("2.4.0");

        cluster.command(OperatorRolloutRules::abort);
        cluster.run(300);

        assertThat(cluster.machines).extracting(machine -> machine.version).containsExactly("2.5.0", "2.4.0", "2.4.0");
    }

    @Test
    void anUndoOutlastsAVersionThatWasNamedBeforeIt() {
        rollOut("2.5.0");
        cluster.configure(hourly("2.5.1"));

        cluster.command(OperatorRolloutRules::undo);

        assertEndsAt("2.4.0");
    }

    @Test
    void anEditKeepsTheWarningAboutAFailedRollout() {
        cluster.configure(immediate("2.4.0"));
        cluster.start("2.5.0");
        cluster.pass(2);
        cluster.report(UpdateStep.Phase.ROLLED_BACK, "exit code 1");
        cluster.run(10);

        cluster.configure(immediate("2.4.0") + EDIT);

        assertThat(cluster.state.status(null, cluster.observe()).progress()).isNotNull();
    }

    @Test
    void anEditByAnOlderGatewayUndoesNoRolloutByHand() {
        cluster.configure(hourly("2.4.0"));
        rollOut("2.5.0");

        cluster.configureAtOlderGateway(hourly("2.4.0") + EDIT);

        assertEndsAt("2.5.0");
    }

    @Test
    void anEditByAnOlderGatewayRepeatsNoUndoneRollout() {
        cluster.configure(immediate("2.5.0"));
        cluster.run(300);
        cluster.command(OperatorRolloutRules::undo);
        cluster.run(300);

        cluster.configureAtOlderGateway(hourly("2.5.0"));

        assertEndsAt("2.4.0");
    }

    @Test
    void anUpdateThatAnOlderGatewayHasScheduledStarts() {
        rollOut("2.5.0");

        cluster.configureAtOlderGateway(hourly("2.6.0"));
        cluster.configureAtOlderGateway(hourly("2.6.0") + EDIT);

        assertEndsAt("2.6.0");
    }

    private void rollOut(String version) {
        assertThat(cluster.start(version)).isEmpty();
        cluster.run(150);
    }

    /// Lets the next full hour pass.
    private void assertEndsAt(String version) {
        cluster.run(200);
        cluster.now = ScriptedRollout.START.plusSeconds(3_599).toEpochMilli();
        cluster.run(200);
        assertThat(cluster.machines).extracting(machine -> machine.version).containsOnly(version);
    }

    private static String immediate(String version) {
        return "'method': 'immediate', 'version': '" + version + "'";
    }

    private static String hourly(String version) {
        return "'method': 'schedule', 'cron': '0 * * * *', 'version': '" + version + "'";
    }
}
