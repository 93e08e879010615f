package dev.usher.gateway.data.relay.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecentDatagramsTest {
    private static final long START = Long.MAX_VALUE - 5;

    @Test
    void olderDatagramsAreLeftOut() {
        var recent = new RecentDatagrams(START);

        recent.add(1, at(0));
        recent.add(10, at(2000));
        recent.add(100, at(4100));

        assertThat(recent.within(Duration.ofSeconds(1), at(4200))).isEqualTo(100);
        assertThat(recent.within(Duration.ofSeconds(3), at(4200))).isEqualTo(110);
        assertThat(recent.within(Duration.ofSeconds(3), at(100_000))).isZero();
    }

    private static long at(long millis) {
        return START + Duration.ofMillis(millis).toNanos();
    }
}
