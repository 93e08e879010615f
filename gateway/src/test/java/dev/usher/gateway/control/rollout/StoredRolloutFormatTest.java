package dev.usher.gateway.control.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.rollout.plan.AutomaticUpdates;
import dev.usher.gateway.control.rollout.plan.ClusterUpdateRecord;
import dev.usher.gateway.control.rollout.plan.CoordinatorLease;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.rollout.plan.RolloutIntent;
import dev.usher.gateway.control.rollout.plan.RolloutRequest;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.control.rollout.plan.VersionChange;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoredRolloutFormatTest {
    @Test
    void everyFieldIsReadAsItWasWritten() {
        var director = new DirectorName("d1");
        var options = new RolloutOptions(Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(3), 4, true);
        var request = new RolloutRequest("2.5.0", options, "ops@example.com");
        var steps = List.of(
                new RolloutStep(
                        1,
                        new VersionChange(director, "a", "b", false),
                        5,
                        RolloutStep.State.FAILED,
                        6,
                        List.of("g2"),
                        "problem",
                        "\"out\"\n\0",
                        new RolloutStep.Checks(List.of(new ServiceName("syslog")), true)),
                new RolloutStep(
                        2,
                        new VersionChange(director, "b", "a", true),
                        7,
                        RolloutStep.State.DRAINING,
                        8,
                        null,
                        "",
                        "",
                        RolloutStep.Checks.NONE));
        var intent = new RolloutIntent(RolloutIntent.Goal.UNDO, 9, "pause", Set.of(director));
        var rollout = new Rollout(10, request, "2.4.0", 11, intent, steps, "reason", 12);
        var gateways = List.of(
                new AutomaticUpdates.GatewaySettings("g2", "old"), new AutomaticUpdates.GatewaySettings("g1", "new"));
        var state = new ClusterUpdateRecord(
                new AutomaticUpdates("new", "2.6.0", 13, gateways, List.of("old"), true, "failed"),
                request,
                new CoordinatorLease("g1 x", 14, 15, 16, 17),
                rollout);

        var read = StoredRolloutFormat.decodeState(
                StoredRolloutFormat.encode(state),
                StoredRolloutFormat.decodeRollout(StoredRolloutFormat.encode(rollout)));

        assertThat(read).isEqualTo(state);
    }
}
