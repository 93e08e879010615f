package dev.usher.gateway.data.delivery.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayPaceTest {
    @ParameterizedTest
    @CsvSource({"20, 500", "4000, 700"})
    void theBacklogOfSlowDevicesIsReplayedGently(long backlog, int perSecond) {
        var pace = new ReplayPace(0, 0);
        pace.observe(backlog, 20_000, 0, 0);

        int sent = 0;
        for (int millis = 1; millis <= 1000; millis++) {
            pace.refill(null, 0, Duration.ofMillis(millis).toNanos());
            while (pace.tryTake()) {
                sent++;
            }
        }
        assertThat(sent).isBetween(perSecond, perSecond + 1);
    }

    @ParameterizedTest
    @CsvSource({"50, 500, , 1000", "200, 2000, , 2048", "1000, 10000, , 350", "50, 0, , 350", "50, 500, 20000, 200"})
    void aBusyEventLoopReplaysMoreInATurnThanItSpools(long millis, long spooled, @Nullable Integer rate, int expected) {
        var pace = new ReplayPace(0, 0);
        pace.observe(100_000, 10_000, 0, 0);

        pace.refill(rate, spooled, Duration.ofMillis(millis).toNanos());

        int sent = 0;
        while (pace.tryTake()) {
            sent++;
        }
        assertThat(sent).isBetween(expected, expected + 1);
    }
}
