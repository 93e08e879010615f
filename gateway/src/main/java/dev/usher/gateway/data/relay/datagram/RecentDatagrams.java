package dev.usher.gateway.data.relay.datagram;

import java.time.Duration;

/// Counts what a socket has sent in the last seconds, which a Director that fails may not have read. *Confined to one
/// event loop.*
final class RecentDatagrams {
    private static final long STEP_NANOS = Duration.ofMillis(250).toNanos();
    private static final int STEPS = 16;

    private final int[] counts = new int[STEPS];
    private final long startNanos;
    private long step;

    RecentDatagrams(long nowNanos) {
        this.startNanos = nowNanos;
    }

    void add(int datagrams, long nowNanos) {
        advance(nowNanos);
        counts[Math.floorMod(step, STEPS)] += datagrams;
    }

    /// Those sent within `time`, and maybe within a quarter of a second before that.
    ///
    /// @param time less than 4 s
    long within(Duration time, long nowNanos) {
        advance(nowNanos);
        long sum = 0;
        for (long back = Math.ceilDiv(time.toNanos(), STEP_NANOS); back >= 0; back--) {
            sum += counts[Math.floorMod(step - back, STEPS)];
        }
        return sum;
    }

    private void advance(long nowNanos) {
        long current = (nowNanos - startNanos) / STEP_NANOS;
        for (long passed = Math.max(step, current - STEPS) + 1; passed <= current; passed++) {
            counts[Math.floorMod(passed, STEPS)] = 0;
        }
        step = current;
    }
}
