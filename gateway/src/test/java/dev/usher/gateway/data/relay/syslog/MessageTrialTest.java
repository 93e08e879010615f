package dev.usher.gateway.data.relay.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MessageTrialTest {
    private final FakeTicker time = new FakeTicker();
    private final MessageTrial trial = new MessageTrial(time.nanos());

    @Test
    void aDeviceWaitsForTwoSecondsOfAMinuteAtMost() {
        for (int second = 0; second < 130; second++) {
            assertThat(trial.pauses(time.nanos())).as("second %d", second).isEqualTo(second % 60 < 2);
            time.advance(Duration.ofSeconds(1));
        }
    }
}
