package dev.usher.gateway.upgrade.surface;

import static dev.usher.gateway.upgrade.surface.ApiDescription.object;
import static dev.usher.gateway.upgrade.surface.ApiDescription.objects;
import static dev.usher.gateway.upgrade.surface.ApiDescription.texts;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// Lists the operations of an OpenAPI document with their parameters, statuses and fields. Fields are listed where they
/// occur, as the name of a schema is not on the wire. *Confined to one thread.*
final class ApiSurface {
    private final SurfaceList list = new SurfaceList();
    private final ApiDescription api;

    private ApiSurface(ApiDescription api) {
        this.api = api;
    }

    static SurfaceList of(ApiDescription api) {
        var surface = new ApiSurface(api);
        objects(api.document(), "servers").forEach(server -> surface.list.add("server " + server.getString("url")));
        var schemes = object(object(api.document(), "components"), "securitySchemes");
        for (var name : schemes.fieldNames()) {
            var scheme = schemes.getJsonObject(name);
            var subject = "credential " + scheme.getString("scheme", scheme.getString("name"));
            surface.list.put(subject, "type", scheme.getString("type"));
        }
        api.operations().forEach(surface::addOperation);
        return surface.list;
    }

    private void addOperation(ApiDescription.Operation operation) {
        var name = operation.name();
        var definition = operation.definition();
        list.put(name, "id", definition.getString("operationId"));
        var permissions = texts(definition, "x-permissions");
        list.addMembers(name, "permissions", permissions.isEmpty() ? List.of("any") : permissions);
        for (var parameter : operation.parameters()) {
            var label = parameter.getString("in") + " " + parameter.getString("name");
            addSchema(name + " " + label, parameter.getJsonObject("schema"), true);
            list.addMembers(name, "requires", parameter.getBoolean("required", false) ? List.of(label) : List.of());
        }
        var body = api.resolve(object(definition, "requestBody"));
        list.addMembers(name, "requires", body.getBoolean("required", false) ? List.of("body") : List.of());
        addContent(name + " request", name + " request $", body, true);
        var responses = definition.getJsonObject("responses");
        for (var status : responses.fieldNames()) {
            var response = api.resolve(responses.getJsonObject(status));
            var subject = name + " " + status;
            // All errors share one document.
            addContent(subject, status.startsWith("2") ? subject + " $" : "error $", response, false);
            list.addMembers(subject, "always", object(response, "headers").fieldNames());
        }
    }

    private void addContent(String subject, String root, JsonObject owner, boolean isInput) {
        var content = object(owner, "content");
        for (var mediaType : content.fieldNames()) {
            list.addMembers(subject, "values", List.of(mediaType));
            addSchema(root, content.getJsonObject(mediaType).getJsonObject("schema"), isInput);
        }
    }

    private void addSchema(String subject, JsonObject reference, boolean isInput) {
        var schema = api.resolve(reference);
        var constants = schema.containsKey("const")
                ? JsonArray.of(schema.getValue("const"))
                : schema.getJsonArray("enum", JsonArray.of());
        list.addMembers(subject, "values", constants.stream().toList());
        list.addMembers(
                subject, "type", constants.stream().map(JsonFields::type).toList());
        list.addMembers(subject, "type", texts(schema, "type"));
        list.addMembers(subject, "format", texts(schema, "format"));
        list.addMembers(subject, "default", texts(schema, "default"));
        list.addMembers(subject, isInput ? "requires" : "always", texts(schema, "required"));
        if (isInput) {
            addRange(subject, "range", schema.getValue("minimum", ""), schema.getValue("maximum", ""));
            addRange(subject, "length", schema.getValue("minLength", ""), schema.getValue("maxLength", ""));
            addRange(subject, "length", schema.getValue("minItems", ""), schema.getValue("maxItems", ""));
        }
        var properties = object(schema, "properties");
        properties.fieldNames().forEach(name -> addSchema(subject + "." + name, object(properties, name), isInput));
        if (schema.getValue("items") instanceof JsonObject items) {
            addSchema(subject + "[]", items, isInput);
        }
        if (schema.getValue("additionalProperties") instanceof JsonObject values) {
            addSchema(subject + ".<name>", values, isInput);
        }
        for (var combination : List.of("allOf", "anyOf", "oneOf")) {
            objects(schema, combination).forEach(part -> addSchema(subject, part, isInput));
        }
    }

    private void addRange(String subject, String aspect, Object min, Object max) {
        var range = min + ".." + max;
        if (!range.equals("..")) {
            list.put(subject, aspect, range);
        }
    }
}
