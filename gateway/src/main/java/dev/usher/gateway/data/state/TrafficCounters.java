package dev.usher.gateway.data.state;

import dev.usher.gateway.core.status.TrafficLedger;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// Counts what happens to the exchanges of one cluster on one event loop, for a [TrafficLedger].
///
/// *Thread-safe* for one event loop that counts and any thread that takes. Totals only grow, so counting needs no
/// atomic instruction.
public final class TrafficCounters {
    /// The counts of a [TrafficLedger].
    public enum Count {
        REQUESTS_IN,
        STREAMS_IN,
        HANDED_OVER,
        FAILED,
        RETRIED,
        POSSIBLY_DUPLICATED,
        MESSAGES_IN,
        MESSAGES_HANDED_OVER,
        MESSAGES_FAILED,
        MESSAGES_POSSIBLY_DUPLICATED
    }

    /// Unused places, which keep the totals of two event loops out of one cache line.
    private static final int PADDING = 8;

    private final long[] taken = new long[Count.values().length];
    private final long[] sampled = new long[taken.length];
    private final AtomicLongArray totals = new AtomicLongArray(taken.length + PADDING);
    private final AtomicLong longestWaitNanos = new AtomicLong();

    public void increment(Count count) {
        add(count, 1);
    }

    public void add(Count count, long amount) {
        totals.setRelease(index(count), totals.getPlain(index(count)) + amount);
    }

    /// Records the time from a complete request to the start of its response.
    public void recordWait(long nanos) {
        if (nanos > longestWaitNanos.get()) {
            longestWaitNanos.set(nanos);
        }
    }

    /// What was counted since the previous call.
    public synchronized TrafficLedger take() {
        return new TrafficLedger(
                take(Count.REQUESTS_IN),
                take(Count.STREAMS_IN),
                take(Count.HANDED_OVER),
                take(Count.FAILED),
                take(Count.RETRIED),
                take(Count.POSSIBLY_DUPLICATED),
                TimeUnit.NANOSECONDS.toMillis(longestWaitNanos.getAndSet(0)),
                new TrafficLedger.Messages(
                        take(Count.MESSAGES_IN),
                        take(Count.MESSAGES_HANDED_OVER),
                        take(Count.MESSAGES_FAILED),
                        take(Count.MESSAGES_POSSIBLY_DUPLICATED)));
    }

    private long take(Count count) {
        return growth(count, taken);
    }

    /// How much `count` grew since the previous call, regardless of [#take()]. Only for the event loop that counts.
    public long sample(Count count) {
        return growth(count, sampled);
    }

    private long growth(Count count, long[] seen) {
        long added = totals.get(index(count)) - seen[index(count)];
        seen[index(count)] += added;
        return added;
    }

    @SuppressWarnings("EnumOrdinal") // Never stored.
    private static int index(Count count) {
        return count.ordinal();
    }
}
