package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.relay.socket.AcknowledgementWait.Reading;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Readings every half second, with a silence timeout of 10 s. All times are milliseconds.
class AcknowledgementWaitTest {

    private static final long NEVER = -1;

    private final AcknowledgementWait wait = new AcknowledgementWait();

    @Test
    void aConnectionIsLostOneReadingAfterTheFirstRetransmissionBeyondTheTimeout() {
        assertThat(lostAt(now -> new Reading(1, 0, repetitionsUntil(now), now))).isEqualTo(13_500);
    }

    @Test
    void anIdleConnectionGetsTheWholeTimeoutForItsNextBytes() {
        assertThat(lostAt(now -> new Reading(1, 0, repetitionsUntil(now), 3_600_000 + now)))
                .isEqualTo(13_500);
    }

    @Test
    void aPeerThatHasReturnedBeforeTheTimeoutIsAskedOnceMore() {
        assertThat(lostAt(now -> now <= 13_000
                        ? new Reading(1, 0, repetitionsUntil(now), now)
                        : new Reading(0, 0, 6, now - 13_100)))
                .isEqualTo(NEVER);
    }

    @Test
    void aBusyConnectionThatLosesPacketsIsKept() {
        assertThat(lostAt(now -> new Reading(100, 0, now, 20))).isEqualTo(NEVER);
        assertThat(wait.silentNanos()).isZero();
    }

    @Test
    void aPeerWithoutRoomThatAnswersEachRetransmissionIsKept() {
        assertThat(lostAt(now -> new Reading(1, 0, now / 120_000, now % 120_000)))
                .isEqualTo(NEVER);
    }

    @Test
    void aSingleLostProbeOfAClosedWindowIsNoSilence() {
        assertThat(lostAt(now -> new Reading(0, now % 240_000 < 120_000 ? 0 : 1, 0, now % 240_000)))
                .isEqualTo(NEVER);
    }

    @Test
    void aClosedWindowWhoseProbesStayUnansweredIsLost() {
        assertThat(lostAt(now -> new Reading(0, (int) repetitionsUntil(now), 0, now)))
                .isEqualTo(13_500);
    }

    /// Linux repeats after 0.2 s, 0.6 s, 1.4 s, 3 s, 6.2 s, 12.6 s and so on.
    private static long repetitionsUntil(long now) {
        return LongStream.range(1, 16).filter(n -> 200 * ((1L << n) - 1) <= now).count();
    }

    private long lostAt(LongFunction<Reading> kernel) {
        for (long now = 0; now < 600_000; now += 500) {
            wait.update(kernel.apply(now), Duration.ofSeconds(10).toNanos(), now * 1_000_000);
            if (wait.isLost()) {
                return now;
            }
        }
        return NEVER;
    }
}
