package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SeededRuns;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs [SpoolSimulation] with many seeds.
@Tag("full")
@Tag("simulations")
class SpoolSim {
    @Test
    void aFewSchedulesKeepEveryPromise() {
        SeededRuns.forAll(300, random -> new SpoolSimulation(random).run());
    }

    @Test
    @Tag("soak")
    void allSchedulesKeepEveryPromise() {
        SeededRuns.forAll(100_000, random -> new SpoolSimulation(random).run());
    }

    @Test
    void aSeedReplaysExactly() {
        SeededRuns.forAll(20, random -> {
            long seed = random.nextLong();

            assertThat(new SpoolSimulation(new Random(seed)).run())
                    .isEqualTo(new SpoolSimulation(new Random(seed)).run());
        });
    }
}
