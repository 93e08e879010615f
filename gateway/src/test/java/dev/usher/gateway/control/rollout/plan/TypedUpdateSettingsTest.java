package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.proto.Status;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedUpdateSettingsTest {

    private static final long HOUR = 3_600_000;

    @ParameterizedTest
    @CsvSource({"2.4.0, v2.5.0, 2.5.0", "2.4.0, v2.5.0, v2.5.0", "v2.4.0, 2.5.0, 2.5.0", "v2.4.0, 2.5.0, v2.5.0"})
    void aVersionIsOrderedAsTypedAndReachedInEitherSpelling(String running, String typed, String reported) {
        var cluster = new ScriptedRollout(3);
        cluster.machines.forEach(machine -> machine.version = running);

        cluster.start(typed);
        for (int second = 0; second < 200; second++) {
            cluster.run(1);
            cluster.machines.stream()
                    .filter(machine -> !machine.version.equals(running))
                    .forEach(machine -> machine.version = reported);
        }

        assertThat(cluster.steps()).hasSize(3).allMatch(step -> step.endsWith(" " + typed + " done"));
        assertThat(cluster.start(typed)).contains("all Directors run it");
        assertThat(Objects.requireNonNull(upcoming(running, typed, 0)).request().version())
                .isEqualTo(typed);
        assertThat(upcoming(reported, typed, 0)).isNull();
    }

    @Test
    void aScheduleWithoutCronIsDueAfterEachInterval() {
        assertThat(LongStream.of(0, HOUR - 1, HOUR + 1, HOUR + 60_000)
                        .map(now -> Objects.requireNonNull(upcoming("2.4.0", "2.5.0", now))
                                .dueMillis()))
                .containsExactly(HOUR, HOUR, HOUR, 2 * HOUR);
    }

    private static @Nullable UpcomingRollout upcoming(String running, String wanted, long now) {
        var update = SampleSettings.parse("""
                {"update": {"mode": "auto", "method": "schedule", "version": "%s", "interval": "1h"}}""".formatted(wanted)).update();
        var director = new ObservedDirector(
                new DirectorName("a"),
                running,
                true,
                ObservedDirector.Health.HEALTHY,
                false,
                0,
                0,
                TrafficSinceReturn.NONE,
                Status.newBuilder().setCanUpdate(true).build(),
                "");
        return ClusterUpdateRecord.NONE
                .withSettingsOf("one", update, 0)
                .upcoming(update, new ObservedCluster(true, List.of(director), Set.of("one")), now);
    }
}
