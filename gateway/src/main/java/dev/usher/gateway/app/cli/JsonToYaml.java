package dev.usher.gateway.app.cli;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Converts JSON objects to block-style YAML.
final class JsonToYaml {

    /// Strings that need no quotes: no number, no date, no keyword such as `true`.
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|yes|no|on|off|y|n|null)$)[A-Za-z][A-Za-z0-9_./-]*");

    private static final Pattern PEM = Pattern.compile("-----BEGIN [ -~\n]*-----\n?");

    private JsonToYaml() {}

    static String convert(JsonObject object) {
        return object.stream()
                .map(entry -> scalar(entry.getKey()) + ":" + value(entry.getValue()))
                .collect(Collectors.joining());
    }

    /// The value of a key. Objects and lists begin on a line of their own.
    private static String value(@Nullable Object value) {
        return switch (value) {
            case JsonObject object when !object.isEmpty() -> "\n  " + indent(convert(object));
            case JsonArray array
            when !array.isEmpty() ->
                array.stream().map(item -> "  - " + item(item)).collect(Collectors.joining("", "\n", ""));
            case String pem
            when PEM.matcher(pem).matches() -> (pem.endsWith("\n") ? " |" : " |-") + "\n  " + indent(pem);
            case null, default -> " " + scalar(value) + "\n";
        };
    }

    private static String item(@Nullable Object item) {
        return item instanceof JsonObject object && !object.isEmpty()
                ? indent(indent(convert(object)))
                : scalar(item) + "\n";
    }

    /// Indents all lines but the first.
    private static String indent(String lines) {
        return lines.stripTrailing().replace("\n", "\n  ") + "\n";
    }

    /// A JSON scalar is a YAML scalar, and so are `{}` and `[]`.
    private static String scalar(@Nullable Object value) {
        return value instanceof String string && PLAIN.matcher(string).matches() ? string : Json.encode(value);
    }
}
