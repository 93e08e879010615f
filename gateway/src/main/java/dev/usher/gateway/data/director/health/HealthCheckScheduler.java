package dev.usher.gateway.data.director.health;

import dev.usher.foundation.probe.PeriodicProbe;
import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.RepeatedCheck;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import java.util.function.BooleanSupplier;

/// Runs health checks repeatedly. Tests replace it and give the results themselves.
interface HealthCheckScheduler {

    /// Runs `check` repeatedly, the first time at once; `listener` gets each result.
    RepeatedCheck start(HealthCheckTargetAndSchedule check, ProbeListener listener);

    /// Returns the scheduler that runs real checks over the network.
    ///
    /// @param many whether there are too many Directors to check all at one moment, each on a new connection
    static HealthCheckScheduler overNetwork(Timers timers, Ticker ticker, BooleanSupplier many) {
        return (check, listener) -> {
            var batching = new BatchingTimers(
                    timers,
                    ticker,
                    () -> many.getAsBoolean()
                            ? BatchingTimers.EARLY_MAX
                            : check.schedule().interval());
            var udpTest = check.udpTest();
            if (udpTest != null) {
                var probe = new DatagramServiceProbe(check.target(), udpTest);
                return PeriodicProbe.start(
                        probe::run, check.target(), check.timeouts(), check.schedule(), batching, listener);
            }
            return check.probes()
                    ? PeriodicProbe.start(check.target(), check.timeouts(), check.schedule(), batching, listener, many)
                    : HostNameCheck.start(check, timers, listener);
        };
    }
}
