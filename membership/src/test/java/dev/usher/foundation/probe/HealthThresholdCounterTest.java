package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HealthThresholdCounterTest {

    private final ProbeIntervalAndThresholds schedule = new ProbeIntervalAndThresholds(Duration.ofMillis(500), 2, 3);

    @Test
    void oneSuccessIsEnoughWhileTheHealthIsUnknown() {
        assertThat(after("+").health()).isEqualTo(ProbedHealth.UP);
    }

    @Test
    void failuresInARowChangeUpToDown() {
        assertThat(after("+--").health()).isEqualTo(ProbedHealth.UP);
        assertThat(after("+---").health()).isEqualTo(ProbedHealth.DOWN);
    }

    @Test
    void aSuccessResetsTheFailureCount() {
        assertThat(after("+--+--").health()).isEqualTo(ProbedHealth.UP);
    }

    @Test
    void successesInARowChangeDownToUp() {
        assertThat(after("---+").health()).isEqualTo(ProbedHealth.DOWN);
        assertThat(after("---+-+").health()).isEqualTo(ProbedHealth.DOWN);
        assertThat(after("---++").health()).isEqualTo(ProbedHealth.UP);
    }

    @Test
    void onlyAFailureBeforeDownNeedsAnImmediateCheck() {
        assertThat(after("+").needsImmediateCheck()).isFalse();
        assertThat(after("-").needsImmediateCheck()).isTrue();
        assertThat(after("+-").needsImmediateCheck()).isTrue();
        assertThat(after("---").needsImmediateCheck()).isFalse();
        assertThat(after("---+").needsImmediateCheck()).isFalse();
    }

    @Test
    void threeEqualResultsInARowDecideTheHealth() {
        for (long seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var recent = new ArrayDeque<Boolean>();
            var counter = HealthThresholdCounter.INITIAL;
            for (int i = 0; i < 50; i++) {
                var ok = random.nextBoolean();
                recent.add(ok);
                if (recent.size() > 3) {
                    recent.remove();
                }

                counter = counter.withResult(ok, schedule);

                if (recent.size() == 3 && !recent.contains(true)) {
                    assertThat(counter.health()).as("seed " + seed).isEqualTo(ProbedHealth.DOWN);
                }
                if (recent.size() == 3 && !recent.contains(false)) {
                    assertThat(counter.health()).as("seed " + seed).isEqualTo(ProbedHealth.UP);
                }
            }
        }
    }

    private HealthThresholdCounter after(String checks) {
        var counter = HealthThresholdCounter.INITIAL;
        for (int i = 0; i < checks.length(); i++) {
            counter = counter.withResult(checks.charAt(i) == '+', schedule);
        }
        return counter;
    }
}
