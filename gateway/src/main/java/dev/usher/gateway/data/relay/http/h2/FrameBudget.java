package dev.usher.gateway.data.relay.http.h2;

import dev.usher.foundation.time.Ticker;

/// Limits how often a peer may do something: many times at once, but only at a certain rate in the long run.
///
/// Reads the clock only when the allowance is used up. *Confined to one event loop.*
final class FrameBudget {

    private final Ticker ticker;
    private final int max;
    private final long nanosForEach;
    private int used;
    private long sinceNanos;

    /// @param max how often at once
    /// @param nanosForEach after which it is allowed once more
    FrameBudget(Ticker ticker, int max, long nanosForEach) {
        this.ticker = ticker;
        this.max = max;
        this.nanosForEach = nanosForEach;
        this.sinceNanos = ticker.nanos();
    }

    /// Allows it `count` times more, up to the maximum at once.
    void giveBack(int count) {
        used = Math.max(0, used - count);
    }

    /// Takes `count` from the allowance; returns false when less is left.
    boolean tryTake(int count) {
        if (used + count > max) {
            long now = ticker.nanos();
            used -= (int) Math.min(used, (now - sinceNanos) / nanosForEach);
            sinceNanos = now;
        }
        if (used + count > max) {
            return false;
        }
        used += count;
        return true;
    }
}
