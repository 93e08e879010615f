package dev.usher.gateway.data.director.health;

import dev.usher.foundation.probe.HealthThresholdCounter;
import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.probe.RepeatedCheck;
import java.util.ArrayList;
import java.util.List;

/// Health checks whose results a test sets itself; they count towards the thresholds as real ones do.
/// *Confined to one thread.*
final class ManualHealthChecks implements HealthCheckScheduler {

    final List<ManualCheck> started = new ArrayList<>();

    @Override
    public RepeatedCheck start(HealthCheckTargetAndSchedule check, ProbeListener listener) {
        var series = new ManualCheck(check, listener);
        started.add(series);
        return series;
    }

    /// The first running check of that port.
    ManualCheck firstRunning(int port) {
        return started.stream()
                .filter(series -> !series.stopped && series.check.target().port() == port)
                .findFirst()
                .orElseThrow();
    }

    /// The running check of that port that was started last.
    ManualCheck lastRunning(int port) {
        return started.reversed().stream()
                .filter(series -> !series.stopped && series.check.target().port() == port)
                .findFirst()
                .orElseThrow();
    }

    static final class ManualCheck implements RepeatedCheck {

        final HealthCheckTargetAndSchedule check;
        private final ProbeListener listener;
        private HealthThresholdCounter counter = HealthThresholdCounter.INITIAL;
        boolean stopped;
        int runNowCount;

        ManualCheck(HealthCheckTargetAndSchedule check, ProbeListener listener) {
            this.check = check;
            this.listener = listener;
        }

        void answer(Cause cause) {
            var result = new ProbeResult(cause, "answer of the test", 1);
            var before = counter;
            counter = before.withResult(result.ok(), check.schedule());
            listener.onResult(result);
            if (counter.health() != before.health()) {
                listener.onHealthChanged(counter.health(), result);
            }
        }

        @Override
        public void checkNow() {
            runNowCount++;
        }

        @Override
        public void close() {
            stopped = true;
        }
    }
}
