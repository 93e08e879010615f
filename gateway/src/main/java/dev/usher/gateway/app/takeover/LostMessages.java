package dev.usher.gateway.app.takeover;

import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.observability.GatewayMeters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts of messages that were dropped, possibly lost or possibly duplicated. A replaced process is no longer scraped
/// for metrics, so it passes the counts since its last scrape to its successor. *Immutable.*
public record LostMessages(Map<Counter, Long> counts) {

    private static final List<Count> OUTCOMES =
            List.of(Count.DROPPED, Count.POSSIBLY_LOST, Count.NEXT_POSSIBLY_LOST, Count.POSSIBLY_DUPLICATED);

    /// The fields that hold the counts. A successor of the previous release fails on an outcome in `lost` that it does
    /// not know, so [Count#NEXT_POSSIBLY_LOST] has a field of its own.
    private static final String LOST = "lost";

    private static final String NEXT = "next";

    public record Counter(ListenerName listener, Count outcome) {}

    /// Reads each listener's counts of these messages since the start of the process.
    public static LostMessages read(GatewayMeters meters) {
        var counts = new HashMap<Counter, Long>();
        meters.messageCounters().forEach((listener, counters) -> {
            for (var outcome : OUTCOMES) {
                counts.put(new Counter(listener, outcome), counters.total(outcome));
            }
        });
        return new LostMessages(counts);
    }

    public LostMessages since(LostMessages earlier) {
        var later = new HashMap<>(counts);
        earlier.counts.forEach((counter, count) -> later.merge(counter, -count, Long::sum));
        later.values().removeIf(count -> count <= 0);
        return new LostMessages(later);
    }

    public void addTo(GatewayMeters meters) {
        counts.forEach(
                (counter, count) -> meters.listener(counter.listener).messages().inherit(counter.outcome, count));
    }

    JsonObject toJson() {
        var json = JsonObject.of(LOST, new JsonArray(), NEXT, new JsonArray());
        counts.forEach((counter, count) -> json.getJsonArray(counter.outcome == Count.NEXT_POSSIBLY_LOST ? NEXT : LOST)
                .add(JsonObject.of(
                        "listener", counter.listener.value(), "outcome", counter.outcome.name(), "count", count)));
        return json;
    }

    static LostMessages of(JsonObject json) {
        var counts = new HashMap<Counter, Long>();
        var lost = json.getJsonArray(LOST, new JsonArray()).copy().addAll(json.getJsonArray(NEXT, new JsonArray()));
        for (int i = 0; i < lost.size(); i++) {
            var entry = lost.getJsonObject(i);
            counts.put(
                    new Counter(
                            new ListenerName(entry.getString("listener")), Count.valueOf(entry.getString("outcome"))),
                    entry.getLong("count"));
        }
        return new LostMessages(counts);
    }
}
