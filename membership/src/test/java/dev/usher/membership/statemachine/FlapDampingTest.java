package dev.usher.membership.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FlapDampingTest {

    private final FakeTicker time = new FakeTicker();
    private FlapDamping damping = FlapDamping.NONE.afterUp(time.nanos());

    @Test
    void theFirstFailureCausesNoDelay() {
        fail();

        assertThat(damping.heldUnhealthy(time.nanos())).isFalse();
    }

    @Test
    void eachFurtherFailureDoublesTheDelay() {
        fail();

        for (var seconds : List.of(1, 2, 4, 8, 16, 30, 30)) {
            fail();

            time.advance(Duration.ofSeconds(seconds).minusNanos(1));
            assertThat(damping.heldUnhealthy(time.nanos())).as(seconds + " s").isTrue();
            time.advance(Duration.ofNanos(1));
            assertThat(damping.heldUnhealthy(time.nanos())).as(seconds + " s").isFalse();
        }
    }

    @Test
    void aMinuteOfHealthResetsTheDelay() {
        fail();
        fail();
        fail();

        time.advance(Duration.ofSeconds(62));
        fail();

        assertThat(damping.heldUnhealthy(time.nanos())).isFalse();
    }

    @Test
    void aSlowStartIsNoFailure() {
        damping = FlapDamping.NONE.afterDown(time.nanos()).afterUp(time.nanos());
        assertThat(damping.heldUnhealthy(time.nanos())).isFalse();

        fail();

        assertThat(damping.heldUnhealthy(time.nanos())).isFalse();
    }

    @Test
    void neverDelaysForMoreThanHalfAMinute() {
        for (long seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            for (int i = 0; i < 100; i++) {
                time.advance(Duration.ofMillis(random.nextInt(40_000)));
                damping = random.nextBoolean() ? damping.afterUp(time.nanos()) : damping.afterDown(time.nanos());
            }
            damping = damping.afterUp(time.nanos());

            time.advance(Duration.ofSeconds(30));

            assertThat(damping.heldUnhealthy(time.nanos())).as("seed " + seed).isFalse();
        }
    }

    private void fail() {
        damping = damping.afterDown(time.nanos()).afterUp(time.nanos());
    }
}
