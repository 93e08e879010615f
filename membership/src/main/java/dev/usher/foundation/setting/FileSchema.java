package dev.usher.foundation.setting;

import static dev.usher.foundation.setting.JsonSchema.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Describes a configuration file in JSON Schema, for editors. Unlike [JsonSchema] it allows references and the
/// ordinary spellings, so it lets some files pass that the reader refuses.
public final class FileSchema {

    private static final String REFERENCE = "|\\$\\{(env|file):";
    private static final List<String> TRUTH_WORDS = List.of("true", "false", "yes", "no", "on", "off");

    private FileSchema() {}

    public static Map<String, Object> of(String title, Section<?> root) {
        var schema = object("$schema", "http://json-schema.org/draft-07/schema#", "title", title, "type", "object");
        schema.put("patternProperties", object("^x-", true));
        schema.putAll(of(root));
        return schema;
    }

    /// Whether a file must have the key; a section that is always read is required if one of its keys is.
    public static boolean isRequired(Key<?> key) {
        return key.is(Key.Trait.REQUIRED)
                || (key.is(Key.Trait.ESSENTIAL)
                        && key.shape() instanceof Shape.Nested(var section)
                        && section.keys().stream().anyMatch(FileSchema::isRequired));
    }

    private static Map<String, Object> of(Section<?> section) {
        if (section.keysByVariant().containsKey("")) {
            return of(section.keys());
        }
        var selector = section.keys().getFirst();
        var variants = new ArrayList<Object>();
        section.keysByVariant().forEach((word, keys) -> {
            var selected = object("pattern", anySpelling(section.wordsFor(word)));
            var condition = object("properties", object(selector.name(), selected));
            if (!word.equals(SettingsWriter.defaultOf(selector))) {
                selected.put("type", "string");
                condition.put("required", List.of(selector.name()));
            }
            variants.add(object("if", condition, "then", of(keys)));
        });
        return object("properties", object(selector.name(), of(selector)), "allOf", variants);
    }

    private static Map<String, Object> of(List<Key<?>> keys) {
        var properties = object();
        keys.forEach(key -> properties.put(key.name(), of(key)));
        var required =
                keys.stream().filter(FileSchema::isRequired).map(Key::name).toList();
        return object("additionalProperties", false, "required", required, "properties", properties);
    }

    private static Map<String, Object> of(Key<?> key) {
        var description = key.description().replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1")
                + (key.shape() instanceof Shape.Scalar scalar ? "\nValue: " + scalar.expected() : "")
                + (key.defaultNote().isEmpty() ? "" : "\nDefault: " + key.defaultNote());
        var schema = object("description", description, "default", SettingsWriter.defaultOf(key));
        schema.putAll(of(key.shape(), !isRequired(key)));
        if (key.is(Key.Trait.SHORT_ITEMS) && key.shape() instanceof Shape.ListOf(var item)) {
            var items = of(item, false);
            items.put("type", List.of("object", "string"));
            schema.put("items", items);
        }
        if (key.is(Key.Trait.SWITCHABLE)) {
            schema.put("type", List.of("object", "boolean", "string", "null"));
            schema.putAll(limits(Shape.Kind.BOOLEAN, List.of()));
        }
        if (key.is(Key.Trait.SINGLE_ITEM)) {
            schema.put("type", List.of("array", "string", "null"));
        }
        return schema;
    }

    private static Map<String, Object> of(Shape shape, boolean nullable) {
        var types = new ArrayList<>(types(shape));
        if (nullable) {
            types.add("null");
        }
        var schema = object("type", types);
        schema.putAll(
                switch (shape) {
                    case Shape.Nested(var section) -> of(section);
                    case Shape.Flat(var section) -> of(section);
                    case Shape.ListOf(var item) -> object("items", of(item, false));
                    case Shape.MapOf(var value) -> object("additionalProperties", of(value, true));
                    case Shape.Scalar scalar -> limits(scalar.kind(), scalar.allowed());
                });
        return schema;
    }

    private static List<String> types(Shape shape) {
        if (!(shape instanceof Shape.Scalar scalar)) {
            return List.of(shape instanceof Shape.ListOf ? "array" : "object");
        }
        return switch (scalar.kind()) {
            case BOOLEAN -> List.of("boolean", "string");
            case INTEGER, DURATION -> List.of("string", "integer");
            case SIZE, CHOICE -> scalar.allowed().contains("off") ? List.of("string", "boolean") : List.of("string");
            case TEXT -> List.of("string", "number", "boolean");
            case TEXT_OR_KEY -> List.of("string", "number", "boolean", "object");
        };
    }

    /// Returns the schema keywords that restrict a scalar's values. A pattern applies only to strings, and a range
    /// only to numbers. Editors offer the examples for completion.
    private static Map<String, Object> limits(Shape.Kind kind, List<?> allowed) {
        return switch (kind) {
            case BOOLEAN -> object("pattern", anySpelling(TRUTH_WORDS) + REFERENCE);
            case INTEGER ->
                object(
                        "minimum",
                        allowed.getFirst(),
                        "maximum",
                        allowed.getLast(),
                        "pattern",
                        "^\\s*[+-]?[0-9_]+\\s*$" + REFERENCE);
            case DURATION ->
                object(
                        "minimum",
                        0,
                        "maximum",
                        0,
                        "pattern",
                        "^\\s*(0|P[0-9DTHMS.]+|([0-9.]+\\s*[A-Za-z]+\\s*)+)\\s*$" + REFERENCE);
            case SIZE -> object("pattern", "^\\s*[0-9.]+\\s*([KkMmGg][Ii][Bb]?|[Bb][A-Za-z]*)\\s*$" + REFERENCE);
            case CHOICE -> {
                var truth = allowed.contains("off") ? "|" + anySpelling(TRUTH_WORDS) : "";
                yield object("examples", allowed, "pattern", anySpelling(allowed) + truth + REFERENCE);
            }
            case TEXT -> object();
            case TEXT_OR_KEY ->
                object("propertyNames", object("enum", allowed), "minProperties", 1, "maxProperties", 1);
        };
    }

    /// Returns a regular expression that matches any of `words` in any case, with `_`, `-` or a space between their
    /// parts. It spells out both cases, because the patterns of JSON Schema have no flag that ignores case.
    private static String anySpelling(List<?> words) {
        var clean = words.stream().map(Object::toString).collect(Collectors.joining("|"));
        var anyCase = Pattern.compile("[a-z]")
                .matcher(clean)
                .replaceAll(letter -> "[$0" + letter.group().toUpperCase(Locale.ROOT) + "]");
        return "^\\s*(" + anyCase.replace("_", "[_ -]") + ")\\s*$";
    }
}
