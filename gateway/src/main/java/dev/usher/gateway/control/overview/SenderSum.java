package dev.usher.gateway.control.overview;

import dev.usher.gateway.control.api.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.store.GatewayInstance;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The top senders and the silent ones of all gateways, as the API shows them.
///
/// @param silent the latest first
/// @param silentTotal also those that are not listed
public record SenderSum(
        List<JsonObject> items,
        List<JsonObject> silent,
        long silentTotal,
        @Flattened EstateOverviews.Coverage coverage) {
    /// @param by a [SenderRate.By] in lower case
    /// @param sort the field of a [SenderRate] by which to rank
    /// @param listener null for all
    public record Query(String by, String sort, @Nullable String listener, int limit) {
        boolean covers(String name) {
            return listener == null || listener.equals(name);
        }
    }

    /// @param devices the names of the registered Devices, by their addresses
    public static SenderSum of(EstateOverviews estate, Query query, Map<String, String> devices) {
        var parts = new LinkedHashMap<>(Map.of(
                estate.local().instance(), OverviewParts.senders(estate.local().overview())));
        estate.others().stream()
                .filter(row -> estate.isRunning(row.gateway()))
                .forEach(row -> parts.put(row.gateway(), new JsonObject(row.content())));
        var rates = parts.values().stream()
                .flatMap(part -> OverviewParts.objects(part, "top"))
                .filter(each -> query.covers(each.getString("listener")))
                .collect(Collectors.toMap(
                        each -> List.of(each.getString("by"), each.getString("name"), each.getString("listener")),
                        each -> each,
                        SenderSum::plus));
        var items = rates.values().stream()
                .filter(each -> each.getString("by").equals(query.by))
                .sorted(Comparator.<JsonObject>comparingDouble(each -> -each.getDouble(query.sort))
                        .thenComparingDouble(each -> -each.getDouble("bytes"))
                        .thenComparing(each -> each.getString("name")))
                .limit(query.limit)
                .map(each -> each.put("device", devices.get(each.getString("name"))))
                .toList();

        var listed = silent(parts, query);
        // A sender may have moved to another gateway, or have stopped at several.
        var known = new HashSet<>(rates.keySet());
        var silent = listed.stream()
                .filter(each -> known.add(List.of("address", each.getString("address"), each.getString("listener"))))
                .map(each -> each.put("device", devices.get(each.getString("address"))))
                .toList();
        long total = parts.values().stream()
                .flatMap(part -> part.getJsonObject("silent_counts").stream())
                .filter(count -> query.covers(count.getKey()))
                .mapToLong(count -> ((Number) count.getValue()).longValue())
                .sum();
        return new SenderSum(
                items,
                silent.stream().limit(query.limit).toList(),
                total - listed.size() + silent.size(),
                estate.coverage());
    }

    private static List<JsonObject> silent(Map<GatewayInstance, JsonObject> parts, Query query) {
        return parts.entrySet().stream()
                .flatMap(part -> OverviewParts.objects(part.getValue(), "silent")
                        .map(each -> each.put("gateway", part.getKey().name())))
                .filter(each -> query.covers(each.getString("listener")))
                .sorted(Comparator.comparing(each -> each.getInstant("last_seen_at"), Comparator.reverseOrder()))
                .toList();
    }

    private static JsonObject plus(JsonObject one, JsonObject other) {
        for (var key : List.of("count", "bytes", "refused")) {
            one.put(key, Math.rint((one.getDouble(key) + other.getDouble(key)) * 100) / 100);
        }
        return one.getValue("cause") == null ? one.put("cause", other.getValue("cause")) : one;
    }
}
