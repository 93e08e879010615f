package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The exports of one event loop, of which a listener has a few at a time to each Director. A replay has its own, so
/// that it delays no live message. *Confined to one event loop.*
public final class ExportLanes {
    /// With the one that still takes batches, so that a batch which was taken waits for no answer.
    private static final int EXPORTS_MAX = 4;

    /// Only those with an export.
    private final Map<Key, Lane> lanes = new HashMap<>();

    record Key(EndpointHealth endpoint, ListenerCounts listener, boolean replay) {}

    /// @param waiting at most one for each backlog, in the order of their turns
    private record Lane(List<LogExport> exports, Set<ExportShare> waiting) {}

    /// Returns the export that has taken `batch`, or null if `share` will be woken when there is room.
    @Nullable
    LogExport join(Key key, ExportShare share, MessageBatch batch) {
        var lane = lanes.computeIfAbsent(key, _ -> new Lane(new ArrayList<>(), new LinkedHashSet<>()));
        if (lane.exports.isEmpty() || !lane.exports.getLast().add(share, batch)) {
            if (lane.exports.size() >= EXPORTS_MAX) {
                lane.waiting.add(share);
                return null;
            }
            lane.exports.add(new LogExport(key.endpoint, share.callbacks, ended -> onEnded(key, lane, ended)));
            lane.exports.getLast().add(share, batch);
        }
        return lane.exports.getLast();
    }

    private void onEnded(Key key, Lane lane, LogExport export) {
        lane.exports.remove(export);
        lane.waiting.forEach(ExportShare::wakeLater);
        lane.waiting.clear();
        if (lane.exports.isEmpty()) {
            lanes.remove(key);
        }
    }

    void stopWaiting(Key key, ExportShare share) {
        var lane = lanes.get(key);
        if (lane != null) {
            lane.waiting.remove(share);
        }
    }

    /// For how long all its exports have waited for an answer.
    long stalledNanos(Key key) {
        var lane = lanes.get(key);
        return lane == null
                ? 0
                : lane.exports.stream().mapToLong(LogExport::stalledNanos).min().orElse(0);
    }
}
