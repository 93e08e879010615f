package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PeriodicProbeTest {

    private final FakeTicker time = new FakeTicker();
    private final List<ProbedHealth> healthChanges = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private @Nullable ProbeResult lastResult;
    private Cause nextCause = Cause.ANSWERED;
    private boolean callCheckNowDuringCheck;
    private boolean listenerThrows;
    private boolean knownFromEarlierChecks;
    private boolean checkThrows;
    private long checkNanos;
    private int checks;

    private final PeriodicProbe periodicProbe = new PeriodicProbe(
            new TimedProbe(_ -> check(), new ProbeTimeouts(Duration.ofMillis(400), Duration.ofSeconds(10)), time, time),
            new ProbeIntervalAndThresholds(Duration.ofMillis(500), 2, 3),
            time,
            tasks::add,
            new RecordingListener());

    @Test
    void checksAtTheInterval() {
        start();

        advance(Duration.ofMillis(499));
        assertThat(checks).isEqualTo(1);

        advance(Duration.ofMillis(1));
        assertThat(checks).isEqualTo(2);
    }

    @Test
    void countsTheIntervalFromStartToStart() {
        checkNanos = Duration.ofMillis(200).toNanos();
        start();

        advance(Duration.ofMillis(300));

        assertThat(checks).isEqualTo(2);
    }

    @Test
    void repeatsAFailedCheckWithoutPause() {
        start();
        nextCause = Cause.REFUSED;

        advance(Duration.ofMillis(500));

        assertThat(checks).isEqualTo(4);
        assertThat(healthChanges).containsExactly(ProbedHealth.UP, ProbedHealth.DOWN);
    }

    @Test
    void checksATargetThatIsDownAtTheInterval() {
        nextCause = Cause.REFUSED;
        start();
        var checksUntilDown = checks;

        advance(Duration.ofSeconds(1));

        assertThat(checksUntilDown).isEqualTo(3);
        assertThat(checks).isEqualTo(5);
        assertThat(healthChanges).containsExactly(ProbedHealth.DOWN);
    }

    @Test
    void checkNowDoesNotWaitForTheInterval() {
        start();
        nextCause = Cause.REFUSED;

        periodicProbe.checkNow();
        runTasks();

        assertThat(healthChanges).endsWith(ProbedHealth.DOWN);
        assertThat(time.pending()).isEqualTo(1);
    }

    @Test
    void checkNowDuringACheckRunsAnotherOne() {
        periodicProbe.checkNow();
        periodicProbe.checkNow();
        periodicProbe.checkNow();

        runTasks();
        assertThat(checks).as("called before the check began").isEqualTo(1);

        callCheckNowDuringCheck = true;
        periodicProbe.checkNow();
        runTasks();
        assertThat(checks).isEqualTo(3);
    }

    @Test
    void aCheckThatThrowsKeepsTheHealthAndTheNextOneRuns() {
        start();
        checkThrows = true;
        advance(Duration.ofMillis(1_500));
        assertThat(checks).isEqualTo(4);
        assertThat(healthChanges).containsExactly(ProbedHealth.UP);

        checkThrows = false;
        nextCause = Cause.REFUSED;
        advance(Duration.ofMillis(500));

        assertThat(healthChanges).containsExactly(ProbedHealth.UP, ProbedHealth.DOWN);
    }

    @Test
    void aLimitOfThisMachineKeepsTheHealthOfTheTarget() {
        start();
        nextCause = Cause.LOCAL_LIMIT;
        advance(Duration.ofMillis(1_500));
        assertThat(checks).as("without immediate repetition").isEqualTo(4);
        assertThat(healthChanges).containsExactly(ProbedHealth.UP);

        nextCause = Cause.REFUSED;
        advance(Duration.ofMillis(500));
        nextCause = Cause.LOCAL_LIMIT;
        advance(Duration.ofMillis(1_500));

        assertThat(healthChanges).containsExactly(ProbedHealth.UP, ProbedHealth.DOWN);
    }

    /// A target whose address this machine can never reach must not stay unchecked for ever.
    @Test
    void aLimitOfThisMachineIsAFailureBeforeTheFirstVerdict() {
        nextCause = Cause.LOCAL_LIMIT;

        start();

        assertThat(healthChanges).containsExactly(ProbedHealth.DOWN);
    }

    @Test
    void aLimitOfThisMachineIsIgnoredWhenTheHealthIsKnownFromEarlierChecks() {
        knownFromEarlierChecks = true;
        nextCause = Cause.LOCAL_LIMIT;

        start();
        advance(Duration.ofMillis(1_500));

        assertThat(healthChanges).isEmpty();
    }

    @Test
    void reportsTheResultThatChangedTheHealth() {
        nextCause = Cause.BAD_STATUS;

        start();

        assertThat(lastResult).isEqualTo(new ProbeResult(Cause.BAD_STATUS, "description", 0));
    }

    @Test
    void continuesWhenTheListenerThrows() {
        listenerThrows = true;
        start();

        advance(Duration.ofMillis(500));

        assertThat(checks).isEqualTo(2);
    }

    @Test
    void closingStopsChecksAndNotifications() {
        periodicProbe.checkNow();
        periodicProbe.close();
        runTasks();
        periodicProbe.checkNow();

        assertThat(healthChanges).isEmpty();
        assertThat(tasks).isEmpty();
        assertThat(time.pending()).isZero();
    }

    private final class RecordingListener implements ProbeListener {

        @Override
        public boolean healthKnown() {
            return knownFromEarlierChecks;
        }

        @Override
        public void onHealthChanged(ProbedHealth health, ProbeResult result) {
            lastResult = result;
            healthChanges.add(health);
            if (listenerThrows) {
                throw new IllegalStateException("for the test");
            }
        }
    }

    private ProbeResult check() {
        checks++;
        if (callCheckNowDuringCheck) {
            callCheckNowDuringCheck = false;
            periodicProbe.checkNow();
        }
        if (checkThrows) {
            throw new IllegalStateException("for the test");
        }
        return new ProbeResult(nextCause, "description", checkNanos);
    }

    private void start() {
        periodicProbe.checkNow();
        runTasks();
    }

    private void advance(Duration duration) {
        var steps = duration.toMillis();
        for (long i = 0; i < steps; i++) {
            time.advance(Duration.ofMillis(1));
            runTasks();
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
