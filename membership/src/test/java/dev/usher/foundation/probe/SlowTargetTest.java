package dev.usher.foundation.probe;

import static dev.usher.foundation.probe.ProbedHealth.DOWN;
import static dev.usher.foundation.probe.ProbedHealth.SILENT;
import static dev.usher.foundation.probe.ProbedHealth.SLOW;
import static dev.usher.foundation.probe.ProbedHealth.UP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks with the gateway's defaults, of a target whose answers take simulated time.
class SlowTargetTest implements ProbeListener, Ticker {

    private static final long NEVER = Long.MAX_VALUE;

    private final FakeTicker time = new FakeTicker();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<ProbedHealth> changes = new ArrayList<>();
    private final Queue<Long> nextDelays = new ArrayDeque<>();
    private long delayMillis = 1;
    private Cause answer = Cause.ANSWERED;
    private boolean trafficAnswered;
    private int stalledPercent;
    private long stalledNanos;
    private long changedNanos;

    @BeforeEach
    void startHealthy() {
        var timeouts = new ProbeTimeouts(Duration.ofMillis(400), Duration.ofSeconds(10));
        var schedule = new ProbeIntervalAndThresholds(Duration.ofMillis(500), 2, 2);
        new PeriodicProbe(new TimedProbe(this::check, timeouts, this, time), schedule, time, tasks::add, this)
                .checkNow();
        run(1);
        changes.clear();
    }

    @ParameterizedTest
    @ValueSource(longs = {401, 600, 3_000, 9_999})
    void lateAnswersNeverMakeItDown(long millis) {
        delayMillis = millis;
        run(60);
        delayMillis = 1;
        run(2);

        assertThat(changes).containsExactly(SILENT, SLOW, UP);
    }

    @Test
    void oneLateAnswerChangesNothing() {
        nextDelays.add(600L);
        run(5);

        assertThat(changes).isEmpty();
    }

    @Test
    void itIsDownOnlyAfterTheSilenceTimeoutAndMayReturnSlow() {
        long start = nanos();
        delayMillis = NEVER;
        run(30);
        assertThat(Duration.ofNanos(changedNanos - start)).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));

        delayMillis = 600;
        run(5);

        assertThat(changes).containsExactly(SILENT, DOWN, SLOW);
    }

    @Test
    void aSlowTargetThatStopsIsSilentBeforeItIsDown() {
        nextDelays.addAll(Collections.nCopies(5, 600L));
        delayMillis = NEVER;
        run(30);

        assertThat(changes).containsExactly(SILENT, SLOW, SILENT, DOWN);
    }

    @Test
    void aLateAnswerThatSaysUnhealthyMakesItDown() {
        delayMillis = 600;
        answer = Cause.BAD_STATUS;
        run(4);

        assertThat(changes).containsExactly(SILENT, DOWN);
    }

    @Test
    void answersToTrafficKeepItFromBeingSilent() {
        delayMillis = NEVER;
        trafficAnswered = true;
        run(60);

        assertThat(changes).containsExactly(SLOW);
    }

    @Test
    void aStarvedProcessBlamesNobodyButBelievesARefusal() {
        stalledPercent = 90;
        delayMillis = NEVER;
        run(60);
        assertThat(changes).isEmpty();

        delayMillis = 300;
        answer = Cause.REFUSED;
        run(2);

        assertThat(changes).containsExactly(DOWN);
    }

    @Test
    void aProcessThatIsAlwaysThrottledStillNoticesAHang() {
        stalledPercent = 50;
        delayMillis = NEVER;
        run(60);

        assertThat(changes).containsExactly(SILENT, DOWN);
    }

    private ProbeResult check(Duration timeout) {
        long millis = nextDelays.isEmpty() ? delayMillis : nextDelays.remove();
        var taken = Duration.ofMillis(Math.min(millis, timeout.toMillis()));
        long stalled = taken.toNanos() * stalledPercent / 100;
        stalledNanos += stalled;
        time.advance(taken.minusNanos(stalled));
        return new ProbeResult(millis > timeout.toMillis() ? Cause.TIMEOUT : answer, "", taken.toNanos());
    }

    private void run(int seconds) {
        long end = nanos() + Duration.ofSeconds(seconds).toNanos();
        while (nanos() - end < 0) {
            time.advance(Duration.ofMillis(10));
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }

    @Override
    public void onHealthChanged(ProbedHealth health, ProbeResult result) {
        changes.add(health);
        changedNanos = nanos();
    }

    @Override
    public boolean takeTrafficAnswered() {
        return trafficAnswered;
    }

    /// No timer fires during a stall.
    @Override
    public long nanos() {
        return time.nanos() + stalledNanos;
    }

    @Override
    public long epochMillis() {
        return time.epochMillis();
    }
}
