package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailedLoginThrottleTest {

    private final FakeTicker time = new FakeTicker();
    private final FailedLoginThrottle throttle = new FailedLoginThrottle(time);

    @Test
    void theFirstFailuresCauseNoWait() {
        failAttempts("ada", FailedLoginThrottle.FREE_ATTEMPTS - 1);

        assertThat(throttle.remainingWait("ada")).isZero();
        assertThat(throttle.remainingWait("bob")).isZero();
    }

    @Test
    void theWaitDoublesWithEachFailure() {
        failAttempts("ada", FailedLoginThrottle.FREE_ATTEMPTS);
        assertThat(throttle.remainingWait("ada")).isEqualTo(Duration.ofSeconds(1));

        failAttempts("ada", 1);
        assertThat(throttle.remainingWait("ada")).isEqualTo(Duration.ofSeconds(2));

        time.advance(Duration.ofMillis(1_500));
        assertThat(throttle.remainingWait("ada")).isEqualTo(Duration.ofMillis(500));

        time.advance(Duration.ofMillis(500));
        assertThat(throttle.remainingWait("ada")).isZero();
    }

    @Test
    void theWaitIsAtMostFiveMinutes() {
        failAttempts("ada", 500);

        assertThat(throttle.remainingWait("ada")).isEqualTo(FailedLoginThrottle.WAIT_MAX);
    }

    @Test
    void failuresAreForgottenAfterASuccessOrAnHour() {
        failAttempts("ada", 20);
        failAttempts("bob", 20);

        throttle.attemptSucceeded("ada");
        assertThat(throttle.remainingWait("ada")).isZero();

        time.advance(Duration.ofHours(1));
        failAttempts("bob", 1);
        assertThat(throttle.remainingWait("bob")).isZero();
    }

    @Test
    void aCancelledAttemptIsNotCounted() {
        failAttempts("ada", FailedLoginThrottle.FREE_ATTEMPTS - 1);

        throttle.attemptStarted("ada");
        throttle.attemptCancelled("ada");

        assertThat(throttle.remainingWait("ada")).isZero();
    }

    @Test
    void dropsTheKeyThatFailedLongestAgoWhenFull() {
        failAttempts("ada", FailedLoginThrottle.FREE_ATTEMPTS);
        failAttempts("bob", FailedLoginThrottle.FREE_ATTEMPTS);
        failAttempts("ada", 1);
        for (int i = 0; i < FailedLoginThrottle.KEYS_MAX - 1; i++) {
            throttle.attemptStarted("other-" + i);
        }

        assertThat(throttle.remainingWait("bob")).isZero();
        assertThat(throttle.remainingWait("ada")).isPositive();
    }

    private void failAttempts(String key, int times) {
        for (int i = 0; i < times; i++) {
            throttle.attemptStarted(key);
        }
    }
}
