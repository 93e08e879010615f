package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests rollouts that the `update` section starts, with three Directors behind one gateway on SQLite.
@Tag("soak")
@Tag("rollouts")
class TriggeredRolloutIT {
    private static final String CLUSTER = "west";

    private static RolloutEstate estate;

    @BeforeAll
    static void startEstate(@TempDir Path folder) throws Exception {
        estate = new RolloutEstate(folder);
        estate.startOneGatewayOnSqlite(CLUSTER);
        estate.addCluster(CLUSTER, 3, Driver.RELEASE_DIR);
    }

    @AfterAll
    static void closeEstate() throws IOException {
        estate.close();
    }

    @Test
    void aScheduledRolloutStartsAndSurvivesAKilledSidecar() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            long period = TimeUnit.SECONDS.toMillis(30);
            long firing = (Ticker.system().epochMillis() / period + 1) * period;

            rollout.holdInstallations().setUpdate(JsonObject.of("method", "schedule", "cron", "*/30 * * * * *"));
            rollout.await("the first step", status -> !status.steps().isEmpty());
            assertThat(Ticker.system().epochMillis()).isGreaterThanOrEqualTo(firing);

            var target = rollout.awaitInstalling();
            target.killSidecar();
            rollout.releaseAll();
            target.startSidecar();

            rollout.finish("completed", 3);
        }
    }

    @Test
    void anImmediateRolloutThatFailedStartsAgainOnlyOnRequest() {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.holdInstallations().setUpdate(JsonObject.of("method", "immediate", "health_timeout", "10s"));
            var failed = rollout.awaitEnd("failed", 0);

            estate.gateways().getFirst().kill();
            estate.gateways().getFirst().recover();
            estate.awaitWhole(CLUSTER);
            rollout.assertNoRestartFor(Duration.ofSeconds(3));
            assertThat(rollout.status().id()).isEqualTo(failed.id());
            assertThat(rollout.status().json().getJsonObject("next").getString("reason"))
                    .contains("ended as failed");

            rollout.releaseAll();
            rollout.start();
            rollout.await("another rollout", status -> !status.id().equals(failed.id()));
            rollout.finish("completed", 3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 404})
    void aReleaseThatIsHealthyButRefusesRequestsIsRolledBack(int status) {
        try (var rollout = new RolloutScenario(estate, CLUSTER)) {
            rollout.load().repeatAfterNotFound();
            rollout.machines().forEach(machine -> machine.refuseEventsAt(rollout.to(), status));

            rollout.soak(Duration.ofHours(1)).setUpdate(JsonObject.of("method", "immediate"));

            assertThat(rollout.finish("failed", 0).text("reason")).contains("requests at " + rollout.to());
            assertThat(estate.api().get("/api/v1/activity?action=EndedRollout").body())
                    .contains("to " + rollout.to() + "; failed");
            RolloutEstate.await(
                    "the metric",
                    () -> estate.api()
                            .metrics()
                            .getOrDefault("usher_rollout_state{cluster=\"west\",state=\"failed\"}", 0.0),
                    value -> value == 1);
            assertThat(estate.api().get("/api/v1/clusters/west").json().getString("cluster_update_status"))
                    .isEqualTo("failed");
        }
    }
}
