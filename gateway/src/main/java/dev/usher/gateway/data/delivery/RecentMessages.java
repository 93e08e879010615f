package dev.usher.gateway.data.delivery;

/// Counts messages by the step of healthy time in which they were sent, and forgets each [#STEPS] whole steps later.
/// *Confined to one event loop.*
public final class RecentMessages {
    public static final int STEPS = 12;

    private final long[] counts = new long[STEPS + 1];
    private long lastStep;
    private long total;

    public void add(long step, long messages) {
        total = count(step) + messages;
        counts[index(step)] += messages;
    }

    /// @param step never less than that of the call before
    public long count(long step) {
        for (long next = Math.max(lastStep + 1, step - STEPS); next <= step; next++) {
            total -= counts[index(next)];
            counts[index(next)] = 0;
        }
        lastStep = step;
        return total;
    }

    private static int index(long step) {
        return (int) (step % (STEPS + 1));
    }
}
