package dev.usher.gateway.data.loop;

import static dev.usher.gateway.data.loop.EventLoopWatchdog.MISSED_CHECKS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class EventLoopWatchdogTest {
    private final FakeTicker time = new FakeTicker();
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @Test
    void reportsOneEventLoopThatHangsUntilItRunsAgain() {
        var watchdog = watch(tasks::add);

        runChecks(MISSED_CHECKS_MAX);
        assertThat(watchdog.allRunning()).isTrue();

        runChecks(1);
        assertThat(watchdog.allRunning()).isFalse();

        tasks.remove().run();
        runChecks(1);
        assertThat(watchdog.allRunning()).isTrue();
    }

    @Test
    void toleratesAnEventLoopThatIsSlowAgainAndAgain() {
        var watchdog = watch(tasks::add);

        for (int round = 0; round < 3; round++) {
            runChecks(MISSED_CHECKS_MAX);
            assertThat(watchdog.allRunning()).isTrue();
            tasks.remove().run();
        }
    }

    @Test
    void queuesOnlyOneTaskForAnEventLoopThatHangs() {
        watch(tasks::add);

        runChecks(10 * MISSED_CHECKS_MAX);

        assertThat(tasks).hasSize(1);
    }

    @Test
    void reportsAnEventLoopThatHasEnded() {
        var watchdog = watch(_ -> {
            throw new RejectedExecutionException();
        });

        runChecks(MISSED_CHECKS_MAX + 1);

        assertThat(watchdog.allRunning()).isFalse();
    }

    /// Watches `eventLoop` beside one that is healthy.
    private EventLoopWatchdog watch(Executor eventLoop) {
        var watchdog = new EventLoopWatchdog(List.<Executor>of(eventLoop, Runnable::run));
        watchdog.start(time);
        return watchdog;
    }

    private void runChecks(int count) {
        time.advance(EventLoopWatchdog.INTERVAL.multipliedBy(count));
    }
}
