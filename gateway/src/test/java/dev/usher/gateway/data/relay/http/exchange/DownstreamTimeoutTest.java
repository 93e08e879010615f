package dev.usher.gateway.data.relay.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DownstreamTimeoutTest {

    private static final Duration HEADER = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final Duration RESPONSE = Duration.ofSeconds(30);

    private final FakeTicker ticker = new FakeTicker();
    private final DownstreamTimeout timeout =
            new DownstreamTimeout(ticker::nanos, new ListenerTimeouts(HEADER, HEADER, IDLE, HEADER, RESPONSE));

    @Test
    void anIdleClientHasTwoSecondsWhileMemoryIsShort() {
        timeout.onAuthorised();
        timeout.startIdleTimeout();

        assertExpiresAfter(Duration.ofSeconds(2), RejectionCause.OVERLOADED);
    }

    @Test
    void theResponseTimeoutIsNotShortenedWhileMemoryIsShort() {
        timeout.startResponseTimeout(false);

        assertExpiresAfter(RESPONSE, RejectionCause.DIRECTOR_TIMEOUT);
    }

    private void assertExpiresAfter(Duration duration, RejectionCause cause) {
        ticker.advance(duration.minusNanos(1));
        assertThat(timeout.expired(ticker.nanos(), true)).isNull();
        ticker.advance(Duration.ofNanos(1));
        assertThat(timeout.expired(ticker.nanos(), true)).isEqualTo(cause);
    }
}
