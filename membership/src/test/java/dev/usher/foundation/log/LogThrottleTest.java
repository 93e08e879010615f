package dev.usher.foundation.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class LogThrottleTest {

    @Test
    void logsOneLineASecondAndSaysHowManyWereSuppressed() {
        var ticker = new FakeTicker();
        var throttle = new LogThrottle(ticker);
        var lines = new ArrayList<String>();

        for (int i = 0; i < 4; i++) {
            throttle.log(end -> lines.add("rejected" + end));
        }
        ticker.advance(Duration.ofMillis(999));
        throttle.log(end -> lines.add("rejected" + end));
        ticker.advance(Duration.ofMillis(1));
        throttle.log(end -> lines.add("rejected" + end));
        ticker.advance(Duration.ofSeconds(1));
        throttle.log(end -> lines.add("rejected" + end));

        assertThat(lines).containsExactly("rejected", "rejected (and 4 more since the last one logged)", "rejected");
    }

    @Test
    void aProblemIsNewOnceUntilItIsSolvedOrReplaced() {
        var problems = new ProblemMemory();

        assertThat(problems.forget()).isFalse();
        assertThat(problems.isNew("no route")).isTrue();
        assertThat(problems.isNew("no route")).isFalse();
        assertThat(problems.isNew("refused")).isTrue();
        assertThat(problems.forget()).isTrue();
        assertThat(problems.isNew("refused")).isTrue();
    }
}
