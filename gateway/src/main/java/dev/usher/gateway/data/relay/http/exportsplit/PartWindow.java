package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Limits how many parts of one export are in flight to one Director, or to no particular one. By HTTP/1.1 each takes a
/// connection, and a relay's export may have hundreds. *Confined to one event loop.*
final class PartWindow {
    static final int IN_FLIGHT_MAX = 32;

    private final Map<@Nullable DirectorRuntimeState, Lane> lanes = new HashMap<>();

    private static final class Lane {
        final ArrayDeque<PartRequest> waiting = new ArrayDeque<>(0);
        int inFlight;
    }

    /// Returns true if `request` may be sent now. Otherwise [#leave] returns it later.
    boolean tryEnter(PartRequest request) {
        var lane = laneOf(request);
        if (lane.inFlight == IN_FLIGHT_MAX) {
            lane.waiting.add(request);
            return false;
        }
        lane.inFlight++;
        return true;
    }

    /// Returns the request that takes the place of one that has `ended`, or null if none waits.
    @Nullable
    PartRequest leave(PartRequest ended) {
        var lane = laneOf(ended);
        var next = lane.waiting.poll();
        lane.inFlight -= next == null ? 1 : 0;
        return next;
    }

    private Lane laneOf(PartRequest request) {
        return lanes.computeIfAbsent(request.owner, _ -> new Lane());
    }
}
