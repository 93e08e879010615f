package dev.usher.gateway.app.process;

import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Decides when unused memory goes back to the system: in the first second without traffic, and from then on after
/// ten such seconds, if the process has grown. *Confined to the thread of its timers.*
public final class IdleMemoryRelease {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final int IDLE_CHECKS = 10;

    private final LongSupplier trafficCount;
    private final Memory memory;
    private long lastCount;
    private int idleChecks;
    private long releases;

    public interface Memory {

        /// Whether it has grown enough since the last release for another one.
        boolean hasGrown();

        /// Starts a release, which ends early once `stillIdle` is false.
        void release(BooleanSupplier stillIdle);
    }

    /// @param trafficCount changes with all traffic, and is negative while an exchange is in flight; thread-safe
    public IdleMemoryRelease(LongSupplier trafficCount, Memory memory) {
        this.trafficCount = trafficCount;
        this.memory = memory;
    }

    public Timers.ScheduledTask start(Timers timers) {
        return timers.every(CHECK_INTERVAL, this::check);
    }

    private void check() {
        long count = trafficCount.getAsLong();
        idleChecks = count >= 0 && count == lastCount ? idleChecks + 1 : 0;
        lastCount = count;
        if (idleChecks < (releases == 0 ? 1 : IDLE_CHECKS)) {
            return;
        }
        idleChecks = 0;
        // The second release is for the compilers, which free their memory some seconds after the start.
        if (releases < 2 || memory.hasGrown()) {
            releases++;
            memory.release(() -> trafficCount.getAsLong() == count);
        }
    }
}
