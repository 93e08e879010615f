package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EjectionBackoffTest {

    private final FakeTicker time = new FakeTicker();
    private final EjectionBackoff backoff = new EjectionBackoff();

    @Test
    void theFirstEjectionOfAnUnreachableEndpointHasNoMinimumTime() {
        assertThat(remaining()).isZero();

        eject();

        assertThat(remaining()).isZero();
    }

    @Test
    void eachFurtherEjectionLastsTwiceAsLongUpToALimit() {
        eject();
        var durations = new ArrayList<Duration>();
        for (int i = 0; i < 7; i++) {
            time.advance(Duration.ofMillis(50).plus(remaining()));
            eject();
            durations.add(remaining());
        }

        assertThat(durations.stream().map(Duration::toSeconds)).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
    }

    @Test
    void theFirstEjectionForFailedRequestsLastsOneSecond() {
        backoff.recordEjection(false, time.nanos());

        assertThat(remaining()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void theRemainingTimeRunsOut() {
        eject();
        eject();

        time.advance(Duration.ofSeconds(1).minusNanos(1));
        assertThat(remaining()).isEqualTo(Duration.ofNanos(1));

        time.advance(Duration.ofNanos(1));
        assertThat(remaining()).isZero();
    }

    @Test
    void aMinuteWithoutEjectionResetsTheBackoff() {
        eject();
        eject();
        time.advance(Duration.ofSeconds(61));

        eject();

        assertThat(remaining()).isZero();
    }

    @Test
    void lessThanAMinuteDoesNotResetIt() {
        eject();
        eject();
        time.advance(Duration.ofSeconds(61).minusNanos(1));

        eject();

        assertThat(remaining()).isEqualTo(Duration.ofSeconds(2));
    }

    private void eject() {
        backoff.recordEjection(true, time.nanos());
    }

    private Duration remaining() {
        return Duration.ofNanos(backoff.remainingNanos(time.nanos()));
    }
}
