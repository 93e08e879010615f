package dev.usher.foundation.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EventClockTest {

    private final FakeTicker time = new FakeTicker();
    private final EventClock clock = new EventClock(time);

    @Test
    void aReadingLastsUntilItsOutermostEventEnds() {
        long start = time.nanos();
        var readings = new ArrayList<Long>();
        Runnable readLater = () -> {
            time.advance(Duration.ofNanos(1));
            readings.add(clock.nanos() - start);
        };

        clock.during(() -> {
            readLater.run();
            clock.during(readLater);
            readLater.run();
        });
        readLater.run();

        assertThat(readings).containsExactly(0L, 1L, 1L, 4L);
    }

    @Test
    void anEventThatThrowsLeavesNoReadingBehind() {
        assertThatThrownBy(() -> clock.during(() -> {
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);

        time.advance(Duration.ofMinutes(1));

        assertThat(clock.nanos()).isEqualTo(time.nanos());
    }

    @Test
    void anExactReadingOutsideAnEventIsNotKept() {
        clock.exactNanos();

        time.advance(Duration.ofMinutes(1));

        assertThat(clock.nanos()).isEqualTo(time.nanos());
    }
}
