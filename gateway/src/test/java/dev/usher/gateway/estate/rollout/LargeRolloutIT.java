package dev.usher.gateway.estate.rollout;

import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Tests rollouts of the largest cluster, and of several clusters at once, behind two gateways on PostgreSQL.
@Tag("soak")
@Isolated
@Tag("rollouts")
class LargeRolloutIT {
    @Test
    void aClusterOf15IsUpdated(@TempDir Path folder) throws Exception {
        try (var estate = new RolloutEstate(folder)) {
            estate.startTwoGatewaysOnPostgresql("west");
            estate.addCluster("west", 15, Driver.RELEASE_DIR);
            try (var rollout = new RolloutScenario(estate, "west")) {
                rollout.start();

                rollout.complete();
            }
        }
    }

    @Test
    void threeClustersAreUpdatedAtOnce(@TempDir Path folder) throws Exception {
        try (var estate = new RolloutEstate(folder)) {
            estate.startTwoGatewaysOnPostgresql("west", "east", "north");
            estate.addCluster("west", 3, Driver.RELEASE_DIR);
            estate.addCluster("east", 3, Driver.RELEASE_DIR);
            estate.addCluster("north", 3, Driver.COMMAND);
            try (var west = new RolloutScenario(estate, "west");
                    var east = new RolloutScenario(estate, "east");
                    var north = new RolloutScenario(estate, "north")) {
                var rollouts = List.of(west, east, north);

                rollouts.forEach(rollout -> rollout.holdInstallations().start());
                rollouts.forEach(RolloutScenario::awaitInstalling);
                rollouts.forEach(RolloutScenario::releaseAll);

                rollouts.forEach(RolloutScenario::complete);
            }
        }
    }
}
