package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AlignedTimersTest {

    @Test
    void tasksKeepTheirRateAndShareWakeUpsUntilCancelled() {
        var time = new FakeTicker();
        time.advance(Duration.ofDays(1));
        var timers = new AlignedTimers(time, time);
        var runs = new ArrayList<Long>();
        var tasks = new ArrayList<Timers.ScheduledTask>();
        for (int millis : List.of(200, 1000, 2000)) {
            tasks.add(timers.every(Duration.ofMillis(millis), () -> runs.add(time.nanos())));
            time.advance(Duration.ofMillis(1037));
        }
        runs.clear();

        time.advance(Duration.ofSeconds(10));
        tasks.forEach(Timers.ScheduledTask::cancel);
        time.advance(Duration.ofSeconds(10));

        assertThat(runs).hasSize(50 + 10 + 5);
        assertThat(Set.copyOf(runs)).hasSize(50);
    }
}
