package dev.usher.gateway.data.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.DeviceRates;
import dev.usher.gateway.core.config.listener.RateLimitSettings;
import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ListenerRateLimitersTest {
    private static final IpAddress ONE = IpAddress.v4(1);
    private static final IpAddress OTHER = IpAddress.v4(2);

    private final FakeTicker time = new FakeTicker();

    @Test
    void aSecondsWorthPassesAtOnceAndThenTheRate() {
        var limits = limits(0, 0, 0, 100, 0);

        assertThat(passed(500, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(100);
        time.advance(Duration.ofMillis(250));
        assertThat(passed(500, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(25);
        time.advance(Duration.ofHours(1));
        assertThat(passed(500, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(100);
    }

    @Test
    void aSourceAboveItsLimitTakesNothingFromTheListenersOrItsTokens() {
        var limits = limits(10, 4, 0, 4, 10);

        passed(500, () -> limits.countConnection(ONE, time.nanos()));
        passed(500, () -> limits.countRequest(ONE, "token", time.nanos()));

        assertThat(passed(500, () -> limits.countConnection(null, time.nanos())))
                .isEqualTo(6);
        assertThat(passed(500, () -> limits.countRequest(OTHER, "token", time.nanos())))
                .isEqualTo(4);
    }

    @Test
    void aTokenAboveItsLimitTakesNothingFromItsSource() {
        var limits = limits(0, 0, 0, 10, 4);

        assertThat(passed(500, () -> limits.countRequest(ONE, "busy", time.nanos())))
                .isEqualTo(4);

        assertThat(limits.countRequest(ONE, "busy", time.nanos()))
                .isEqualTo("limits.requests_per_second_per_token is 4");
        assertThat(passed(500, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(6);
    }

    @Test
    void peekingAgreesAndCountsNothing() {
        var limits = limits(3, 2, 2, 3, 2);

        for (int i = 0; i < 5; i++) {
            long now = time.nanos();
            assertThat(limits.peekConnection(ONE, now)).isEqualTo(limits.countConnection(ONE, now));
            assertThat(limits.peekHandshake(now)).isEqualTo(limits.countHandshake(now));
            assertThat(limits.peekRequest(ONE, "token", now)).isEqualTo(limits.countRequest(ONE, "token", now));
        }
    }

    @Test
    void aFullTableLocksNobodyOutAndEmptiesItself() {
        var limits = limits(0, 0, 0, 1, 0);
        IntStream.rangeClosed(1, RateLimiterTable.KEYS_MAX)
                .forEach(i -> limits.countRequest(IpAddress.v4(-i), null, time.nanos()));
        assertThat(passed(5, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(5);

        time.advance(Duration.ofSeconds(1));
        limits.removeUnused(time.nanos());

        assertThat(passed(5, () -> limits.countRequest(ONE, null, time.nanos())))
                .isEqualTo(1);
    }

    private ListenerRateLimiters limits(
            int all, int bySource, int handshakes, int requestsBySource, int requestsByToken) {
        return new ListenerRateLimiters(
                new RateLimitSettings(all, bySource, handshakes, requestsBySource, requestsByToken, DeviceRates.NONE));
    }

    private static long passed(int attempts, Supplier<@Nullable String> attempt) {
        return IntStream.range(0, attempts).filter(_ -> attempt.get() == null).count();
    }
}
