package dev.usher.gateway.data.director.health;

import dev.usher.foundation.probe.PeriodicProbe;
import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.RepeatedCheck;
import dev.usher.foundation.time.Timers;
import java.util.function.BooleanSupplier;

/// Runs health checks repeatedly. Tests replace it and give the results themselves.
interface HealthCheckScheduler {

    /// Runs `check` repeatedly, the first time at once; `listener` gets each result.
    RepeatedCheck start(HealthCheckTargetAndSchedule check, ProbeListener listener);

    /// Real checks over the network, on virtual threads.
    static HealthCheckScheduler overNetwork(Timers timers, BooleanSupplier keepsConnections) {
        return (check, listener) -> check.probes()
                ? PeriodicProbe.start(
                        check.target(), check.timeouts(), check.schedule(), timers, listener, keepsConnections)
                : HostNameCheck.start(check, timers, listener);
    }
}
