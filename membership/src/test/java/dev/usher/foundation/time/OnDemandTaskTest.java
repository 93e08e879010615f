package dev.usher.foundation.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OnDemandTaskTest {

    @Test
    void runsFromARequestUntilItsWorkIsDone() {
        var time = new FakeTicker();
        var runs = new AtomicInteger();
        var task = new OnDemandTask(time, Duration.ofSeconds(1), () -> runs.incrementAndGet() < 3);

        task.request();
        task.request();
        time.advance(Duration.ofMinutes(1));
        assertThat(runs).hasValue(3);
        assertThat(time.pending()).isZero();

        task.request();
        time.advance(Duration.ofSeconds(1));
        assertThat(runs).hasValue(4);
    }
}
