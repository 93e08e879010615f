package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.status.RolloutProgress;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutProgressRulesTest {
    private final ScriptedRollout cluster = new ScriptedRollout(5);

    @Test
    void aDirectorIsDoneAfterItsSoak() {
        cluster.start("2.5.0");
        cluster.run(20);
        assertThat(Objects.requireNonNull(progress()).done()).isZero();

        cluster.run(20);
        assertThat(Objects.requireNonNull(progress()).done()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo", "rollout", "settings", "by hand"})
    void aFailureMattersUntilItIsSuperseded(String by) {
        cluster.start("2.5.0");
        cluster.run(20);
        cluster.pass(30);
        assertThat(failStep().relevantUntilEpochMillis()).isEqualTo(Long.MAX_VALUE);

        switch (by) {
            case "undo" -> cluster.command(OperatorRolloutRules::undo);
            case "rollout" -> cluster.start("2.5.1");
            case "settings" -> cluster.configure("'method': 'immediate', 'version': '9.0.0'");
            default -> cluster.machines.forEach(machine -> machine.version = "2.5.1");
        }
        cluster.run(300);

        assertThat(progress()).isNull();
    }

    @Test
    void aFailureWithNothingToUndoExpires() {
        cluster.start("2.5.0");
        cluster.pass(5);

        var failed = failStep();

        assertThat(failed.relevantUntilEpochMillis() - failed.changedEpochMillis())
                .isEqualTo(Duration.ofDays(3).toMillis());
        assertThat(Objects.requireNonNull(failed.step()).text()).isEqualTo("not healthy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"installation", "soak", "rollback", "backup"})
    void anUndoEndsAFailureThatLeftAllDirectorsAtTheirVersion(String failed) {
        cluster.configure("'method': 'immediate', 'version': '2.5.0'");
        cluster.pass(5);
        switch (failed) {
            case "installation" -> cluster.report(Phase.ROLLED_BACK, "not healthy");
            case "rollback" -> cluster.report(Phase.ROLLBACK_FAILED, "exit code 1");
            case "soak" -> {
                cluster.run(3);
                cluster.director(1).traffic = new TrafficSinceReturn(9, 9, 9, 0, false);
            }
            default -> {
                var backup = cluster.state;
                cluster.run(60);
                cluster.command(OperatorRolloutRules::undo);
                cluster.run(60);
                cluster.state = backup;
            }
        }
        cluster.run(60);
        assertThat(progress()).isNotNull();
        var steps = cluster.steps();
        var reason = cluster.rollout().reason();

        assertThat(cluster.command(OperatorRolloutRules::undo)).isEmpty();

        assertThat(progress()).isNull();
        cluster.run(300);
        assertThat(cluster.summary()).isEqualTo("undone: " + reason);
        assertThat(cluster.steps()).isEqualTo(steps);
    }

    private RolloutProgress failStep() {
        cluster.report(Phase.ROLLED_BACK, "not healthy");
        cluster.pass(5);
        assertThat(cluster.summary()).startsWith("failed");
        return Objects.requireNonNull(progress());
    }

    private @Nullable RolloutProgress progress() {
        return cluster.state.status(null, cluster.observe()).progress();
    }
}
