package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EnrolmentRateLimiterTest {

    private final FakeTicker time = new FakeTicker();
    private final EnrolmentRateLimiter limiter = new EnrolmentRateLimiter(time);

    @Test
    void tenFailuresBlockAnAddressForTheRestOfTheMinute() {
        for (int i = 0; i < EnrolmentRateLimiter.FAILURES_MAX; i++) {
            assertThat(limiter.isBlocked("192.0.2.1")).isFalse();
            limiter.recordFailure("192.0.2.1");
        }

        assertThat(limiter.isBlocked("192.0.2.1")).isTrue();
        assertThat(limiter.isBlocked("192.0.2.2")).isFalse();
        time.advance(Duration.ofMinutes(1));
        assertThat(limiter.isBlocked("192.0.2.1")).isFalse();
    }

    @Test
    void theAddressThatFailedLongestAgoIsForgottenWhenThereAreTooMany() {
        for (int i = 0; i < EnrolmentRateLimiter.FAILURES_MAX; i++) {
            limiter.recordFailure("192.0.2.1");
        }
        for (int i = 0; i < EnrolmentRateLimiter.ADDRESSES_MAX; i++) {
            limiter.recordFailure("2001:db8::" + Integer.toHexString(i));
        }

        assertThat(limiter.isBlocked("192.0.2.1")).isFalse();
    }
}
