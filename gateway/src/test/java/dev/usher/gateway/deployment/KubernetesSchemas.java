package dev.usher.gateway.deployment;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Checks the keys and types of a manifest against the schemas that fabric8 generates from Kubernetes' types.
///
/// A general validator would not do: these schemas allow unknown keys, and describe quantities and ports as the objects
/// that they are in Go. *Immutable.*
final class KubernetesSchemas {
    private final JsonObject definitions = new JsonObject();

    KubernetesSchemas() throws IOException {
        for (var file : Collections.list(getClass().getClassLoader().getResources("schema/validation-schema.json"))) {
            try (var in = file.openStream()) {
                definitions.mergeIn(new JsonObject(Buffer.buffer(in.readAllBytes())).getJsonObject("definitions"));
            }
        }
    }

    List<String> mistakes(JsonObject manifest) {
        var kind = manifest.getString("kind");
        var apiVersion = manifest.getString("apiVersion");
        var schema = definitions.fieldNames().stream()
                .filter(name -> name.endsWith("_" + kind))
                .map(definitions::getJsonObject)
                .filter(each -> apiVersion.equals(each.getJsonObject("properties")
                        .getJsonObject("apiVersion", new JsonObject())
                        .getString("default")))
                .findFirst();
        var mistakes = new ArrayList<String>();
        schema.ifPresentOrElse(
                found -> check(kind, manifest, found, mistakes),
                () -> mistakes.add(apiVersion + " " + kind + ": unknown kind"));
        return mistakes;
    }

    private void check(String path, Object value, JsonObject schema, List<String> mistakes) {
        var reference = schema.getString("$ref", "");
        var resolved =
                reference.isEmpty() ? schema : definitions.getJsonObject(reference.replace("#/definitions/", ""));
        var type = resolved.getString("type");
        boolean numberOrText = reference.endsWith("_IntOrString") || reference.endsWith("_Quantity");
        switch (value) {
            case String _ when numberOrText || type.equals("string") -> {}
            case Integer _ when numberOrText || type.equals("integer") -> {}
            case Boolean _ when type.equals("boolean") -> {}
            case JsonArray items
            when type.equals("array") ->
                items.forEach(item -> check(path + "[]", item, resolved.getJsonObject("items"), mistakes));
            case JsonObject fields when type.equals("object") -> checkFields(path, fields, resolved, mistakes);
            default -> mistakes.add(path + ": " + value + " (expected: " + type + ")");
        }
    }

    private void checkFields(String path, JsonObject fields, JsonObject schema, List<String> mistakes) {
        var known = schema.getJsonObject("properties", new JsonObject());
        for (var key : fields.fieldNames()) {
            if (known.getValue(key, schema.getValue("additionalProperties")) instanceof JsonObject field) {
                check(path + "." + key, fields.getValue(key), field, mistakes);
            } else {
                mistakes.add(path + "." + key + ": unknown key");
            }
        }
    }
}
