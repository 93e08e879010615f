package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class BatchingTimersTest {

    @Test
    void tasksRunTogetherAndNeverLate() {
        var time = new FakeTicker();
        var timers = new BatchingTimers(time, time);
        var moments = new HashSet<Long>();
        var earlyNanos = new ArrayList<Long>();
        for (int millis = 500; millis < 700; millis++) {
            var delay = Duration.ofMillis(millis);
            long due = time.nanos() + delay.toNanos();
            timers.after(delay, () -> {
                moments.add(time.nanos());
                earlyNanos.add(due - time.nanos());
            });
        }

        time.advance(Duration.ofSeconds(1));

        assertThat(moments).hasSizeBetween(2, 3);
        assertThat(earlyNanos).hasSize(200).allMatch(nanos -> nanos >= 0 && nanos < 100_000_000);
    }
}
