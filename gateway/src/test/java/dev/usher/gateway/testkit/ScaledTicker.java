package dev.usher.gateway.testkit;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;

/// A monotonic clock that a test can stop or speed up, while the gateway's timers go on. *Thread-safe:* synchronized.
public final class ScaledTicker implements Ticker {
    private final Ticker system = Ticker.system();
    private long changedNanos = system.nanos();
    private long shownNanos = changedNanos;
    private int speed;

    /// @param speed how many times as fast as real time it runs; 0 to stand still
    public ScaledTicker(int speed) {
        this.speed = speed;
    }

    public synchronized void setSpeed(int next) {
        shownNanos = nanos();
        changedNanos = system.nanos();
        speed = next;
    }

    public synchronized void skip(Duration time) {
        shownNanos += time.toNanos();
    }

    @Override
    public synchronized long nanos() {
        return shownNanos + speed * (system.nanos() - changedNanos);
    }

    @Override
    public long epochMillis() {
        return system.epochMillis();
    }
}
