package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.OnDemandTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class BatchingTimersTest {

    @Test
    void tasksRunTogetherAndNeverLate() {
        var time = new FakeTicker();
        var timers = new BatchingTimers(time, time, () -> BatchingTimers.EARLY_MAX);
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

    @Test
    void repeatedTasksMeetAtTheMultiplesOfTheStep() {
        var time = new FakeTicker();
        time.advance(Duration.ofDays(1));
        var interval = Duration.ofMillis(500);
        var timers = new BatchingTimers(time, time, () -> interval);
        var moments = new HashSet<Long>();
        for (int task = 0; task < 3; task++) {
            new OnDemandTask(timers, interval, () -> {
                        moments.add(time.nanos());
                        return true;
                    })
                    .request();
            time.advance(Duration.ofMillis(170));
        }
        time.advance(Duration.ofSeconds(3));
        moments.clear();

        time.advance(Duration.ofSeconds(1));

        assertThat(moments).hasSize(2);
    }
}
