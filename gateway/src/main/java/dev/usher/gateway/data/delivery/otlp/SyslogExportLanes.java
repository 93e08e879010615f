package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.count.ListenerLedger;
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

/// Limits the concurrent OTLP exports of the gateway. A listener has a *lane* to each Director, in which a few
/// [SyslogExportGroup]s run at a time. Replays have lanes of their own, so that they delay no live message. So have
/// Devices whose requests get no answer, because four of those would otherwise hold every group until the timeout.
/// Each tenant has lanes of its own too, since a request can name only one.
/// *Thread-safe:* its monitor guards the lanes and their groups.
public final class SyslogExportLanes {
    /// The most groups in one lane. It includes the group that still takes batches, so that a batch which was taken
    /// never waits for the answer to another request.
    static final int GROUPS_MAX = 4;

    /// The lanes that are in use. An idle lane is removed.
    private final Map<Key, Lane> lanes = new HashMap<>();

    private final Map<ListenerLedger, DeviceStandings> devices = new WeakHashMap<>();

    /// Identifies a lane.
    ///
    /// @param unanswered whether the lane is for Devices whose last request of their own has had no answer, and
    ///     for isolated sources of datagrams
    /// @param attributes the attributes that go into the headers and the path of the lane's requests
    record Key(
            EndpointHealth endpoint,
            ListenerLedger listener,
            boolean replay,
            boolean unanswered,
            Map<String, String> attributes) {}

    synchronized DeviceStandings devicesOf(ListenerLedger listener) {
        return devices.computeIfAbsent(listener, _ -> new DeviceStandings());
    }

    /// Adds `batch` to a group in the lane of `key`, and returns the export that has taken it. Returns null if
    /// there is no room; `share` is then woken when there is.
    synchronized @Nullable SyslogExport join(Key key, SyslogExportShare share, MessageBatch batch) {
        return lanes.computeIfAbsent(key, Lane::new).join(share, batch);
    }

    synchronized void stopWaiting(Key key, SyslogExportShare share) {
        var lane = lanes.get(key);
        if (lane != null) {
            lane.stopWaiting(share);
        }
    }

    /// Returns how long all groups in the lane of `key` have been waiting for an answer, which is the shortest of
    /// their waits; 0 if there are none.
    synchronized long stalledNanos(Key key, long nowNanos) {
        var lane = lanes.get(key);
        return lane == null
                ? 0
                : lane.groups.stream()
                        .mapToLong(group -> group.stalledNanos(nowNanos))
                        .min()
                        .orElse(0);
    }

    /// The running groups of one listener to one Director, and the backlogs that wait for room in them. Those get
    /// room in turns, event loop by event loop, so that none is always too late.
    final class Lane {
        final Object lock = SyslogExportLanes.this;
        final Key key;

        private final List<SyslogExportGroup> groups = new ArrayList<>();

        /// The shares that wait for room, by their event loops. There is at most one share for each
        /// backlog.
        private final SequencedMap<Executor, SequencedSet<SyslogExportShare>> waiting = new LinkedHashMap<>();

        /// The share that was woken for its turn, until it offers a batch; else null.
        private @Nullable SyslogExportShare woken;

        private boolean inTurn;
        private long turns;

        private Lane(Key key) {
            this.key = key;
        }

        private @Nullable SyslogExport join(SyslogExportShare share, MessageBatch batch) {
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

        private @Nullable SyslogExport add(SyslogExportShare share, MessageBatch batch) {
            var export = groups.isEmpty() ? null : groups.getLast().add(share, batch);
            if (export != null || groups.size() >= GROUPS_MAX) {
                return export;
            }
            int takenPlaces =
                    groups.stream().mapToInt(group -> 1 << group.place).sum();
            groups.add(new SyslogExportGroup(this, Integer.numberOfTrailingZeros(~takenPlaces)));
            return groups.getLast().add(share, batch);
        }

        private void stopWaiting(SyslogExportShare share) {
            var shares = waiting.get(share.eventLoop);
            if (shares != null && shares.remove(share) && shares.isEmpty()) {
                waiting.remove(share.eventLoop);
            }
        }

        private boolean hasRoom() {
            return groups.size() < GROUPS_MAX || groups.getLast().takesBatches();
        }

        void onEnded(SyslogExportGroup group) {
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

        /// Starts the newest group if it is due, and gives the next waiting share its turn if there is
        /// room. A group starts when it is full, or has had a turn for each share that waited when it
        /// became due. It waits for no later shares, as those may come faster than busy event loops pass
        /// the turn on.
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

        private void endTurn(SyslogExportShare share) {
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
