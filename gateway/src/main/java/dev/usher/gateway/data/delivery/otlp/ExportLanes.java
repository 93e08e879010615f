package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The exports of the gateway, of which a listener has a few [ExportGroup]s at a time to each Director. A replay has
/// its own, so that it delays no live message. *Thread-safe:* its monitor guards the lanes and their groups.
public final class ExportLanes {
    /// With the one that still takes batches, so that a batch which was taken waits for no answer.
    static final int GROUPS_MAX = 4;

    /// Only those that are in use.
    private final Map<Key, Lane> lanes = new HashMap<>();

    private final Map<ListenerCounts, DeviceStandings> devices = new WeakHashMap<>();

    record Key(EndpointHealth endpoint, ListenerCounts listener, boolean replay) {}

    synchronized DeviceStandings devicesOf(ListenerCounts listener) {
        return devices.computeIfAbsent(listener, _ -> new DeviceStandings());
    }

    /// Returns the export that has taken `batch`, or null if `share` will be woken when there is room.
    synchronized @Nullable LogExport join(Key key, ExportShare share, MessageBatch batch) {
        return lanes.computeIfAbsent(key, Lane::new).join(share, batch);
    }

    synchronized void stopWaiting(Key key, ExportShare share) {
        var lane = lanes.get(key);
        if (lane != null) {
            lane.stopWaiting(share);
        }
    }

    /// For how long all its groups have waited for an answer.
    synchronized long stalledNanos(Key key, long nowNanos) {
        var lane = lanes.get(key);
        return lane == null
                ? 0
                : lane.groups.stream()
                        .mapToLong(group -> group.stalledNanos(nowNanos))
                        .min()
                        .orElse(0);
    }

    /// Backlogs that find no room get it in turns, event loop by event loop, so that none is always too late.
    final class Lane {
        final Object lock = ExportLanes.this;
        final Key key;

        private final List<ExportGroup> groups = new ArrayList<>();

        /// At most one share for each backlog.
        private final SequencedMap<Executor, SequencedSet<ExportShare>> waiting = new LinkedHashMap<>();

        /// The share that was woken, until it offers a batch.
        private @Nullable ExportShare woken;

        private boolean inTurn;
        private long turns;

        private Lane(Key key) {
            this.key = key;
        }

        private @Nullable LogExport join(ExportShare share, MessageBatch batch) {
            boolean hasTurn = share.equals(woken);
            woken = hasTurn ? null : woken;
            var export = hasTurn || waiting.isEmpty() ? add(share, batch) : null;
            if (export == null) {
                waiting.computeIfAbsent(share.eventLoop, _ -> new LinkedHashSet<>())
                        .add(share);
            } else {
                stopWaiting(share);
            }
            return export;
        }

        private @Nullable LogExport add(ExportShare share, MessageBatch batch) {
            var export = groups.isEmpty() ? null : groups.getLast().add(share, batch);
            if (export != null || groups.size() >= GROUPS_MAX) {
                return export;
            }
            int takenPlaces =
                    groups.stream().mapToInt(group -> 1 << group.place).sum();
            groups.add(new ExportGroup(this, Integer.numberOfTrailingZeros(~takenPlaces)));
            return groups.getLast().add(share, batch);
        }

        private void stopWaiting(ExportShare share) {
            var shares = waiting.get(share.eventLoop);
            if (shares != null && shares.remove(share) && shares.isEmpty()) {
                waiting.remove(share.eventLoop);
            }
        }

        private boolean hasRoom() {
            return groups.size() < GROUPS_MAX || groups.getLast().takesBatches();
        }

        void onEnded(ExportGroup group) {
            groups.remove(group);
            advance();
        }

        long lastTurnOfWaiting() {
            return turns
                    + waiting.values().stream().mapToInt(SequencedSet::size).sum();
        }

        boolean isPast(long turn) {
            return waiting.isEmpty() || turns >= turn;
        }

        /// A group starts when it is full, or has had a turn for each share that waited when it became due. It waits
        /// for no later ones, as those may come faster than busy event loops pass the turn on.
        void advance() {
            if (inTurn) {
                return;
            }
            if (!groups.isEmpty()) {
                groups.getLast().startIfDue();
            }
            if (!waiting.isEmpty() && hasRoom()) {
                var share = waiting.firstEntry().getValue().getFirst();
                woken = share;
                inTurn = true;
                turns++;
                share.wakeLater();
                share.eventLoop.execute(() -> endTurn(share));
            } else if (groups.isEmpty()) {
                lanes.remove(key, this);
            }
        }

        private void endTurn(ExportShare share) {
            synchronized (lock) {
                if (woken != null) {
                    stopWaiting(share);
                }
                woken = null;
                inTurn = false;
                var others = waiting.get(share.eventLoop);
                if (others != null && !hasRoom()) {
                    waiting.putLast(share.eventLoop, others);
                }
                advance();
            }
        }
    }
}
