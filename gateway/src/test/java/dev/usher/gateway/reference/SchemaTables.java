package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;
import static dev.usher.gateway.reference.MarkdownPage.link;
import static dev.usher.gateway.reference.MarkdownPage.sentence;
import static dev.usher.gateway.upgrade.surface.ApiDescription.object;
import static dev.usher.gateway.upgrade.surface.ApiDescription.objects;
import static dev.usher.gateway.upgrade.surface.ApiDescription.texts;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/// Describes JSON schemas as tables of fields. A reference to a named schema becomes a link.
final class SchemaTables {
    private SchemaTables() {}

    static void add(MarkdownPage page, JsonObject schema) {
        page.paragraph(sentence(schema.getString("description", "")));
        var type = type(schema);
        if (!type.equals("object")) {
            page.paragraph("Value: " + type + ".");
        }
        addFields(page, schema);
    }

    static void addFields(MarkdownPage page, JsonObject schema) {
        page.table(List.of("Field", "Value", "Required", "Meaning"), rows("", schema));
    }

    private static List<List<String>> rows(String prefix, JsonObject schema) {
        var rows = new ArrayList<List<String>>();
        objects(schema, "allOf").forEach(part -> rows.addAll(rows(prefix, part)));
        var properties = object(schema, "properties");
        var required = texts(schema, "required");
        var names = new LinkedHashSet<>(properties.fieldNames());
        names.addAll(required);
        for (var name : names) {
            var field = object(properties, name);
            rows.add(List.of(
                    code(prefix + name),
                    type(field),
                    required.contains(name) ? "yes" : "",
                    sentence(field.getString("description", ""))));
            rows.addAll(rows(prefix + name + ".", field));
            rows.addAll(rows(prefix + name + "[].", object(field, "items")));
            rows.addAll(rows(prefix + name + ".<name>.", object(field, "additionalProperties")));
        }
        return rows;
    }

    /// The type with its limits and its default, in a few words.
    static String type(JsonObject schema) {
        var words = new ArrayList<>(List.of(bareType(schema)));
        texts(schema, "format").forEach(words::add);
        if (schema.containsKey("minimum") || schema.containsKey("maximum")) {
            words.add(schema.getValue("minimum", "") + ".." + schema.getValue("maximum", ""));
        }
        if (schema.containsKey("maxLength")) {
            words.add(schema.getValue("minLength", 0) + ".." + schema.getValue("maxLength") + " characters");
        }
        texts(schema, "pattern").forEach(pattern -> words.add("matching " + code(pattern)));
        texts(schema, "default").forEach(value -> words.add("default " + code(value)));
        return String.join(", ", words);
    }

    private static String bareType(JsonObject schema) {
        if (schema.getValue("$ref") instanceof String reference) {
            var name = reference.substring(reference.lastIndexOf('/') + 1);
            return link(name, name);
        }
        if (schema.containsKey("enum") || schema.containsKey("const")) {
            return codes(texts(schema, schema.containsKey("enum") ? "enum" : "const"));
        }
        if (schema.containsKey("allOf")) {
            return joined(objects(schema, "allOf"), " and ").replace("and object", "and the fields below");
        }
        if (schema.containsKey("anyOf") || schema.containsKey("oneOf")) {
            return joined(objects(schema, schema.containsKey("anyOf") ? "anyOf" : "oneOf"), " or ");
        }
        var type = String.join(" or ", texts(schema, "type"));
        if (schema.getValue("items") instanceof JsonObject items) {
            return type.replace("array", "list of " + type(items));
        }
        if (schema.getValue("additionalProperties") instanceof JsonObject values) {
            return type.replace("object", "map of " + type(values));
        }
        return type;
    }

    private static String joined(List<JsonObject> parts, String conjunction) {
        return parts.stream().map(SchemaTables::type).collect(Collectors.joining(conjunction));
    }
}
