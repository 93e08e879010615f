package dev.usher.gateway.app.cli;

import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Separates what an operator can set from what the gateway reports, and merges concurrent changes of it.
final class ResourceSettings {

    private ResourceSettings() {}

    /// The manifest entry for an object that the API returned.
    static JsonObject of(ResourceKind kind, JsonObject object) {
        return switch (kind) {
            case DIRECTOR -> {
                var director = pick(object, "name", "type", "address", "port", "services");
                director.getMap()
                        .values()
                        .removeIf(value -> value == null || JsonObject.of().equals(value));
                // A cluster enables and disables its Directors.
                yield object.getValue("cluster") == null ? director.mergeIn(pick(object, "enabled")) : director;
            }
            case CLUSTER ->
                pick(object, "name", "type", "enabled", "port", "plaintext")
                        .put("tls", pick(object.getJsonObject("tls"), "enabled", "certificate", "ca", "also_trusted"))
                        .put(
                                "directors",
                                new JsonArray(AdminApiClient.objects(object, "directors").stream()
                                        .map(director -> pick(director, "name", "address", "port", "services"))
                                        .toList()))
                        .mergeIn(pick(object, "access", "balancing", "health", "retry", "services", "update"));
            case DEVICE -> pick(object, "name", "type", "cluster", "director");
            case TOKEN ->
                pick(object, "name", "cluster", "listeners", "sources").put("expires", validity(object));
            case ACTIVITY, STATUS -> throw new IllegalArgumentException("kind: " + kind + " (expected: an object)");
        };
    }

    /// `theirs` with the changes that lead from `base` to `mine`. Where both changed a value, mine stays.
    static JsonObject merge(JsonObject base, JsonObject mine, JsonObject theirs) {
        var merged = theirs.copy();
        base.fieldNames().stream().filter(key -> !mine.containsKey(key)).forEach(merged::remove);
        for (var key : mine.fieldNames()) {
            var value = mine.getValue(key);
            if (Objects.equals(value, base.getValue(key))) {
                continue;
            }
            if (value instanceof JsonObject my
                    && base.getValue(key) instanceof JsonObject old
                    && theirs.getValue(key) instanceof JsonObject their) {
                value = merge(old, my, their);
            } else if (key.equals("directors")
                    && value instanceof JsonArray list
                    && list.size() == directors(mine).size()) {
                value = new JsonArray(List.copyOf(merge(directors(base), directors(mine), directors(theirs))
                        .getMap()
                        .values()));
            }
            merged.put(key, value);
        }
        return merged;
    }

    /// The Directors of a cluster by their names.
    static JsonObject directors(JsonObject cluster) {
        var byName = new JsonObject();
        AdminApiClient.objects(cluster, "directors")
                .forEach(director -> byName.put(String.valueOf(director.getValue("name")), director));
        return byName;
    }

    static JsonObject pick(JsonObject object, String... keys) {
        var picked = new JsonObject();
        Stream.of(keys).filter(object::containsKey).forEach(key -> picked.put(key, object.getValue(key)));
        return picked.copy();
    }

    private static String validity(JsonObject token) {
        if (!(token.getValue("expires_at") instanceof String end
                && token.getValue("created_at") instanceof String start)) {
            return "unlimited";
        }
        long days = Duration.between(Instant.parse(start), Instant.parse(end)).toDays();
        return days <= 31 ? "1_month" : days <= 92 ? "3_months" : "1_year";
    }
}
