package dev.usher.gateway.estate.rollout;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The status of a rollout as the API has shown it.
record ObservedRollout(JsonObject json) {
    String id() {
        return text("id");
    }

    String state() {
        return text("state");
    }

    /// Empty for null.
    String text(String key) {
        return Objects.toString(json.getValue(key), "");
    }

    boolean hasEnded() {
        return Set.of("idle", "completed", "failed", "aborted", "undone").contains(state());
    }

    List<JsonObject> steps() {
        return objects(json, "steps");
    }

    List<String> stepStates() {
        return steps().stream().map(step -> step.getString("state")).toList();
    }

    /// A value of the latest step; empty before the first.
    String lastStep(String key) {
        return steps().isEmpty() ? "" : Objects.toString(steps().getLast().getValue(key), "");
    }

    static List<JsonObject> objects(JsonObject parent, String key) {
        var array = parent.getJsonArray(key, new JsonArray());
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    @Override
    public String toString() {
        var steps = steps().stream()
                .map(step -> Stream.of("director", "to", "state", "problem")
                        .map(step::getValue)
                        .toList())
                .toList();
        return "%s (%s) at %s: %s".formatted(state(), text("reason"), text("coordinator"), steps);
    }
}
