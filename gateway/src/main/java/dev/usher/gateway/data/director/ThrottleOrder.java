package dev.usher.gateway.data.director;

import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Lets a new connection wait for the earlier ones of its source that a rate holds back, which it would overtake.
///
/// The end of a connection arrives behind its data, so one that looks open may have been replaced. It therefore goes
/// first too, but not for ever. *Thread-safe:* one monitor. It has at most one entry for each connection.
public final class ThrottleOrder {
    private static final long OVERLAP_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private final AtomicLong accepted = new AtomicLong();

    /// What wakes each connection that is held back, by its source and its number.
    private final Map<IpAddress, TreeMap<Long, Runnable>> lines = new HashMap<>();

    /// To be called as a connection is accepted, because event loops start connections in any order.
    public long nextNumber() {
        return accepted.incrementAndGet();
    }

    private synchronized void add(Place place) {
        lines.computeIfAbsent(place.source, _ -> new TreeMap<>()).put(place.number, place.wake);
    }

    private synchronized void remove(Place place) {
        var line = Objects.requireNonNull(lines.get(place.source));
        line.remove(place.number);
        if (line.isEmpty()) {
            lines.remove(place.source);
        } else if (line.firstKey() > place.number) {
            line.firstEntry().getValue().run();
        }
    }

    private synchronized boolean hasEarlier(Place place) {
        var line = lines.get(place.source);
        return line != null && line.firstKey() < place.number;
    }

    private synchronized boolean hasLater(Place place) {
        return Objects.requireNonNull(lines.get(place.source)).lastKey() > place.number;
    }

    /// That of one connection. *Confined to its event loop.*
    public final class Place {
        private final IpAddress source;
        private final long number;
        private final Runnable wake;
        private long overlapNanos;
        private boolean inLine;

        /// Whether it has once had no backlog. From then on it runs beside the earlier ones.
        private boolean caughtUp;

        /// @param wake runs on any thread when no earlier connection is left
        public Place(IpAddress source, long number, Runnable wake) {
            this.source = source;
            this.number = number;
            this.wake = wake;
        }

        public boolean waits() {
            return !caughtUp && hasEarlier(this);
        }

        public void onHeldBack() {
            if (!inLine && overlapNanos < OVERLAP_NANOS_MAX) {
                inLine = true;
                add(this);
            }
        }

        /// @param nanos since the last call
        /// @param ended whether the end of the connection has arrived
        public void onStillPaused(long nanos, boolean ended) {
            if (ended) {
                overlapNanos = 0;
            } else if (inLine && hasLater(this)) {
                overlapNanos += nanos;
            }
            if (overlapNanos >= OVERLAP_NANOS_MAX) {
                leave();
            }
        }

        public void onCaughtUp() {
            caughtUp = true;
            overlapNanos = 0;
            leave();
        }

        public void leave() {
            if (inLine) {
                inLine = false;
                remove(this);
            }
        }
    }
}
