package dev.usher.gateway.upgrade.surface;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// An OpenAPI document, with its operations and the targets of its references.
public record ApiDescription(JsonObject document) {

    /// @param parameters those of the path and of the operation, resolved
    public record Operation(String method, String path, JsonObject definition, List<JsonObject> parameters) {
        public String name() {
            return method + " " + path;
        }
    }

    public List<Operation> operations() {
        var operations = new ArrayList<Operation>();
        var paths = document.getJsonObject("paths");
        for (var path : paths.fieldNames()) {
            var item = paths.getJsonObject(path);
            for (var method : item.fieldNames()) {
                if (item.getValue(method) instanceof JsonObject definition) {
                    var parameters = Stream.of(item, definition)
                            .flatMap(owner -> objects(owner, "parameters").stream())
                            .map(this::resolve)
                            .toList();
                    operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, definition, parameters));
                }
            }
        }
        return operations;
    }

    /// The target of `$ref` with the keys that stand beside it; `node` itself if it is no reference.
    public JsonObject resolve(JsonObject node) {
        var reference = node.getString("$ref");
        if (reference == null) {
            return node;
        }
        var target = document;
        for (var name : reference.substring("#/".length()).split("/", -1)) {
            target = Objects.requireNonNull(target.getJsonObject(name), reference);
        }
        var merged = new JsonObject().mergeIn(resolve(target)).mergeIn(node);
        merged.remove("$ref");
        return merged;
    }

    /// Empty if the key is absent.
    public static JsonObject object(JsonObject owner, String key) {
        return owner.getValue(key) instanceof JsonObject found ? found : JsonObject.of();
    }

    /// Empty if the key is absent.
    public static List<JsonObject> objects(JsonObject owner, String key) {
        return owner.getJsonArray(key, JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /// The items of a list, or a single value, as text; empty if the key is absent.
    public static List<String> texts(JsonObject owner, String key) {
        if (owner.getValue(key) instanceof JsonArray items) {
            return items.stream().map(String::valueOf).toList();
        }
        return owner.containsKey(key) ? List.of(String.valueOf(owner.getValue(key))) : List.of();
    }
}
