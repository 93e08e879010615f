package dev.usher.gateway.testkit;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// The machine's clocks, which a test can put forward while the gateway's timers go on. *Thread-safe.*
public final class SkippingTicker implements Ticker {

    private final Ticker system = Ticker.system();
    private final AtomicLong skippedMillis = new AtomicLong();
    private final AtomicLong steppedMillis = new AtomicLong();

    /// Lets `time` pass on both clocks.
    public void skip(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
    }

    /// Changes only the time of day, in either direction.
    public void stepWallClock(Duration step) {
        steppedMillis.addAndGet(step.toMillis());
    }

    @Override
    public long nanos() {
        return system.nanos() + skippedMillis.get() * 1_000_000;
    }

    @Override
    public long epochMillis() {
        return system.epochMillis() + skippedMillis.get() + steppedMillis.get();
    }
}
