package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SeededRuns;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class PlannedRolloutTest {
    private final ScriptedRollout cluster = new ScriptedRollout(3);

    @Test
    void aChangeStartsExactlyTheRolloutThatWasPlanned() {
        SeededRuns.forAll(30, seeded -> {
            var random = new Random(seeded.nextLong());
            var scripted = new ScriptedRollout(3);
            for (int round = 0; round < 8; round++) {
                if (random.nextBoolean()) {
                    scripted.start("2." + random.nextInt(3, 6) + ".0");
                    scripted.run(120);
                }
                var running = scripted.director(1).version;
                var keys = "'method': 'immediate', 'version': '2.%d.0', 'soak': '%ds'"
                        .formatted(random.nextInt(3, 6), round);

                var planned = plan(scripted, keys);
                scripted.configure(keys);
                scripted.run(50);

                assertThat(scripted.machines)
                        .extracting(machine -> machine.version)
                        .containsOnly(planned != null && planned.starts() ? planned.version() : running);
            }
        });
    }

    @Test
    void aScheduledRolloutIsNamedWithItsTime() {
        assertThat(plan(
                        cluster,
                        "'method': 'schedule', 'version': '2.5.0', 'cron': '0 2 * * 0', 'time_zone': 'Europe/Berlin'"))
                .isEqualTo(new PlannedRollout(
                        "2.5.0",
                        true,
                        false,
                        "This change starts a rollout from 2.4.0 to 2.5.0 at 2027-01-03 02:00:00 Europe/Berlin."));
    }

    @Test
    void aVersionIsComparedWithThatOfTheRolloutBeforeIt() {
        cluster.start("2.5.0");
        cluster.start("2.4.1");

        assertThat(PlannedRollout.ofStart(cluster.state, cluster.observe()).downgrade())
                .isTrue();
        assertThat(planImmediate("2.5.0").detail())
                .isEqualTo("This change starts a rollout from 2.4.1 to 2.5.0 after the rollout of 2.4.1 has ended.");
    }

    @Test
    void aDowngradeThatWaitsForSidecarsIsOneAlready() {
        cluster.configure("'method': 'immediate', 'version': '2.4.0'");
        cluster.machines.forEach(machine -> machine.version = "");

        assertThat(planImmediate("2.3.0"))
                .isEqualTo(new PlannedRollout(
                        "2.3.0",
                        false,
                        true,
                        "No rollout to 2.3.0 starts now: no connected sidecar reports a version."));
    }

    @ParameterizedTest
    @CsvSource({
        "2.10.0, 2.9.0, true",
        "v2.5.1, 2.5.0, true",
        "2.5.0, 2.5.0-rc.1, true",
        "2.5.0-rc.10, 2.5.0-rc.2, true",
        "41, 40, true",
        "2.5, 2.5.0, false",
        "2.5.0+b, 2.5.0+a, false",
        "nightly, 2.5.0, false",
        "9fe1, 1ab2, false",
        "2.5-, 2.5.+, false"
    })
    void versionsAreOrderedByTheirNumbers(String from, String to, boolean downgrade) {
        assertThat(VersionChange.isDowngrade(from, to)).isEqualTo(downgrade);
        assertThat(VersionChange.isDowngrade(/* from= */ to, /* to= */ from)).isFalse();
    }

    private PlannedRollout planImmediate(String version) {
        return Objects.requireNonNull(plan(cluster, "'method': 'immediate', 'version': '" + version + "'"));
    }

    private static @Nullable PlannedRollout plan(ScriptedRollout scripted, String keys) {
        return PlannedRollout.ofSettings(
                scripted.state, scripted.gateway, ScriptedRollout.settings(keys), scripted.observe(), scripted.now);
    }
}
