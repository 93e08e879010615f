package dev.usher.gateway.app.takeover;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// What became of reading the configuration file again.
///
/// @param lines what has changed if it was applied; otherwise why it was not
public record ReloadResult(Outcome outcome, List<String> lines) {

    public enum Outcome {
        APPLIED,
        NEEDS_NEW_PROCESS,
        REFUSED
    }

    public ReloadResult {
        lines = List.copyOf(lines);
    }

    JsonObject toJson() {
        return JsonObject.of("outcome", outcome.name(), "lines", new JsonArray(lines));
    }

    static ReloadResult of(JsonObject json) {
        return new ReloadResult(
                Outcome.valueOf(json.getString("outcome")),
                json.getJsonArray("lines").stream().map(String::valueOf).toList());
    }
}
