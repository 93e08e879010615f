package dev.usher.gateway.data.delivery.queue;

import java.util.random.RandomGenerator;

/// Gives each batch of messages a range of nanoseconds within the millisecond of its arrival. Loki keeps only one of
/// two equal messages with the same time, and stores sort by time.
///
/// What was spooled for another protocol, or up to 0.4.0, has only the millisecond. So live messages get its first half
/// and those its second, each in rising order. *Thread-safe.*
public final class ArrivalStamps {
    /// The most messages in a live batch.
    static final int RANGE = 1024;

    public static final long MILLISECOND = 1_000_000;

    private static final long HALF = MILLISECOND / 2;

    /// The clock was set back if it is further behind.
    private static final long AHEAD_NANOS_MAX = 1000 * MILLISECOND;

    /// Keeps apart the messages that two gateways get of one Device.
    private final int offset;

    private long nextLive;
    private long nextReplayed;
    private long lastReplayedMillis;

    public ArrivalStamps(RandomGenerator random) {
        this.offset = random.nextInt((int) HALF / 4);
        this.nextReplayed = offset;
    }

    /// The first of `messages` nanoseconds since the epoch.
    public synchronized long ofLive(long epochMillis, int messages) {
        long earliest = epochMillis * MILLISECOND + offset;
        long first = nextLive < earliest || nextLive - earliest > AHEAD_NANOS_MAX ? earliest : nextLive;
        if (first % MILLISECOND + messages > HALF) {
            first = (first / MILLISECOND + 1) * MILLISECOND + offset;
        }
        nextLive = first + messages;
        return first;
    }

    /// The numbers run on across milliseconds, as the spool can have the batches of two connections in turns.
    public synchronized long ofReplayed(long arrivalMillis, int messages) {
        if (nextReplayed + messages > (arrivalMillis == lastReplayedMillis ? HALF : HALF * 3 / 4)) {
            nextReplayed = 0;
        }
        lastReplayedMillis = arrivalMillis;
        nextReplayed += messages;
        return arrivalMillis * MILLISECOND + HALF + nextReplayed - messages;
    }
}
