package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import dev.usher.gateway.estate.rollout.RolloutScenario.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Aborts and undoes rollouts of three Directors behind two gateways, in every phase and in every step.
@Tag("soak")
@Tag("rollouts")
@Order(1)
class ReversedRolloutIT {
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

    @ParameterizedTest
    @CsvSource({"1, DRAINING", "2, INSTALLING", "3, SOAKING"})
    void abortTakesTheCurrentDirectorBack(int step, Phase phase) {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            runTo(rollout, step, phase);

            int done = Collections.frequency(rollout.command("abort").stepStates(), "done");

            assertThat(done).isBetween(step - 1, phase == Phase.SOAKING ? step : step - 1);
            rollout.awaitEnd("aborted", done);
            if (done > 0) {
                rollout.command("undo");
            }
            rollout.finish(done > 0 ? "undone" : "aborted", 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, INSTALLING", "2, SOAKING", "3, DRAINING"})
    void undoTakesAllDirectorsBack(int step, Phase phase) {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            runTo(rollout, step, phase);

            rollout.command("undo");

            rollout.finish("undone", 0);
        }
    }

    private static void runTo(RolloutScenario rollout, int step, Phase phase) {
        if (phase == Phase.SOAKING) {
            rollout.soak(Duration.ofSeconds(3));
        }
        rollout.holdAll().start();
        for (int earlier = 1; earlier < step; earlier++) {
            rollout.nextStepTo(Phase.SOAKING);
        }
        rollout.nextStepTo(phase);
    }
}
