package dev.usher.gateway.data.delivery.spool;

import dev.usher.gateway.core.net.IpAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;

/// For each source, how many messages had been appended to a queue with its last one. *Thread-safe.*
sealed interface SourcePositions {
    int BUCKETS = 4096;

    static SourcePositions of(QueueName queue) {
        return switch (queue) {
            case QueueName.Main _ -> new Hashed(new AtomicLongArray(BUCKETS));
            case QueueName.Shared _ -> new Exact(new ConcurrentHashMap<>());
            case QueueName.OfDevice _, QueueName.Aside _ -> new Hashed(new AtomicLongArray(1));
        };
    }

    /// Whether messages of `source` may be appended.
    boolean takes(IpAddress source);

    void set(IpAddress source, long position);

    /// It errs on the high side.
    long get(IpAddress source);

    /// False only if it was never set.
    boolean mayHave(IpAddress source);

    /// Sources with the same hash wait for each other.
    record Hashed(AtomicLongArray positions) implements SourcePositions {
        @Override
        public boolean takes(IpAddress source) {
            return true;
        }

        @Override
        public void set(IpAddress source, long position) {
            positions.set(indexOf(source), position);
        }

        @Override
        public long get(IpAddress source) {
            return positions.get(indexOf(source));
        }

        @Override
        public boolean mayHave(IpAddress source) {
            return true;
        }

        private int indexOf(IpAddress source) {
            return Math.floorMod(source.hashCode(), positions.length());
        }
    }

    /// For a queue of refused Devices, for which no other may wait.
    record Exact(Map<IpAddress, Long> positions) implements SourcePositions {
        private static final int SOURCES_MAX = 65_536;

        @Override
        public boolean takes(IpAddress source) {
            return positions.size() < SOURCES_MAX || positions.containsKey(source);
        }

        @Override
        public void set(IpAddress source, long position) {
            positions.merge(source, position, Math::max);
        }

        @Override
        public long get(IpAddress source) {
            return positions.getOrDefault(source, 0L);
        }

        @Override
        public boolean mayHave(IpAddress source) {
            return positions.containsKey(source);
        }
    }
}
