package dev.usher.gateway.data.relay.http.h1;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeepAliveProbeTest {

    private static final long SECOND = 1_000_000_000;

    private final KeepAliveProbe probe = new KeepAliveProbe();
    private final EmbeddedChannel first = new EmbeddedChannel();
    private final EmbeddedChannel second = new EmbeddedChannel();

    @Test
    void halfOfWhatTheDirectorHasShownIsSafe() {
        probe.retire(first, 0);
        probe.retire(second, 0);
        probe.check(20 * SECOND);
        assertThat(second.isOpen()).isFalse();

        first.close();
        probe.check(60 * SECOND);

        assertThat(probe.safeNanos()).isEqualTo(10 * SECOND);
    }

    @Test
    void aDirectorThatNeverClosesIsWatchedOnce() {
        probe.retire(first, 0);
        probe.check(900 * SECOND);
        probe.retire(second, 900 * SECOND);

        assertThat(probe.safeNanos()).isEqualTo(35 * SECOND);
        assertThat(List.of(first, second)).noneMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void anEarlierCloseShortensTheTime() {
        probe.retire(first, 0);
        probe.check(40 * SECOND);
        first.close();
        probe.check(41 * SECOND);

        probe.retire(second, 50 * SECOND);
        second.close();
        probe.check(56 * SECOND);

        assertThat(probe.safeNanos()).isEqualTo(3 * SECOND);
    }

    @Test
    void forgettingClosesTheWatchedConnection() {
        probe.retire(first, 0);
        probe.check(40 * SECOND);

        probe.forget();

        assertThat(probe.safeNanos()).isZero();
        assertThat(first.isOpen()).isFalse();
    }
}
