package dev.usher.gateway.upgrade.surface;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists the fields of a JSON value with their types. A field that is null is listed without a type.
final class JsonFields {
    private JsonFields() {}

    static void add(SurfaceList list, String subject, @Nullable Object value) {
        list.addMembers(subject, "type", value == null ? List.of() : List.of(type(value)));
        if (value instanceof JsonObject object) {
            object.fieldNames().forEach(name -> add(list, subject + "." + name, object.getValue(name)));
        } else if (value instanceof JsonArray array) {
            array.forEach(item -> add(list, subject + "[]", item));
        }
    }

    static String type(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case JsonObject _ -> "object";
            case JsonArray _ -> "array";
            case Number _ -> "number";
            case Boolean _ -> "boolean";
            default -> "string";
        };
    }
}
