package dev.usher.foundation.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SteadyClockTest {
    private final FakeTicker time = new FakeTicker();
    private final SteadyClock clock = new SteadyClock(time);

    @Test
    void stepsChangeTheTimeOfDayOfAMomentButNotItsAge() {
        long moment = clock.millis();

        for (int hours : new int[] {-1, 3}) {
            time.advance(Duration.ofSeconds(1));
            time.stepWallClock(Duration.ofHours(hours));
            clock.millis();
        }

        assertThat(clock.millis() - moment).isEqualTo(2_000);
        assertThat(clock.toEpochMillis(moment)).isEqualTo(time.epochMillis() - 2_000);
    }

    @Test
    void aPauseBetweenTwoReadingsIsNoStep() {
        long nanos = time.nanos();
        time.advance(Duration.ofSeconds(5));

        assertThat(clock.millis(nanos)).isEqualTo(time.epochMillis());
    }
}
