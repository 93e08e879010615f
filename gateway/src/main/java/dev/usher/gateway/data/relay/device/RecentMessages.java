package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.data.state.DirectorHealth;
import java.time.Duration;
import java.util.Arrays;

/// Counts the messages that a Director may not have read yet.
///
/// A message is forgotten once the Director has been healthy for a whole window after it, or up to a twelfth longer.
/// Time in which the Director is slow, or the gateway does not run, shows nothing. *Confined to one event loop.*
public final class RecentMessages {
    private static final int STEPS = 12;

    /// Twice the period of the event loop's periodic tasks.
    private static final long TICK_NANOS_MAX = Duration.ofMillis(200).toNanos();

    private final long[] counts = new long[STEPS + 1];
    private int current;

    /// The messages whose window has not begun.
    private long held;

    private long nanosInStep;
    private long lastTickNanos;

    public RecentMessages(long nowNanos) {
        this.lastTickNanos = nowNanos;
    }

    public void add(long messages) {
        counts[current] += messages;
    }

    /// Adds messages that are not forgotten before [#startWindow].
    void hold(long messages) {
        held += messages;
    }

    void startWindow() {
        add(held);
        held = 0;
    }

    /// To be called with each run of the periodic tasks.
    public void tick(DirectorHealth health, Duration window, long nowNanos) {
        if (health == DirectorHealth.UP) {
            nanosInStep += Math.clamp(nowNanos - lastTickNanos, 0, TICK_NANOS_MAX);
        }
        lastTickNanos = nowNanos;
        for (long stepNanos = window.toNanos() / STEPS; nanosInStep >= stepNanos; nanosInStep -= stepNanos) {
            current = (current + 1) % counts.length;
            counts[current] = 0;
        }
    }

    public long count() {
        return held + Arrays.stream(counts).sum();
    }
}
