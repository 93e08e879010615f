package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;
import static dev.usher.gateway.reference.MarkdownPage.link;
import static dev.usher.gateway.reference.MarkdownPage.sentence;
import static dev.usher.gateway.upgrade.surface.ApiDescription.object;
import static dev.usher.gateway.upgrade.surface.ApiDescription.objects;
import static dev.usher.gateway.upgrade.surface.ApiDescription.texts;

import dev.usher.gateway.upgrade.surface.ApiDescription;
import dev.usher.gateway.upgrade.surface.ApiDescription.Operation;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The page of the management API, from its OpenAPI document and its error codes.
record ApiPage(ApiDescription api, SurfaceList errors, PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        page.heading(2, "Conventions");
        page.paragraph(api.document().getJsonObject("info").getString("description"));
        page.heading(2, "Operations");
        page.table(
                List.of("Operation", "What it does", "Permission"),
                api.operations().stream()
                        .map(operation -> List.of(
                                link(code(operation.name()), operation.name()),
                                operation.definition().getString("summary"),
                                permission(operation)))
                        .toList());
        for (var tag : objects(api.document(), "tags")) {
            page.heading(2, "Operations: " + tag.getString("name"));
            page.paragraph(sentence(tag.getString("description")));
            api.operations().stream()
                    .filter(operation -> texts(operation.definition(), "tags").contains(tag.getString("name")))
                    .forEach(operation -> addOperation(page, operation));
        }
        addErrors(page);
        page.heading(2, "Schemas");
        page.paragraph(notes.text("schemas"));
        var schemas = object(object(api.document(), "components"), "schemas");
        new TreeSet<>(schemas.fieldNames()).forEach(name -> {
            page.heading(3, name);
            SchemaTables.add(page, schemas.getJsonObject(name));
        });
        return page.text();
    }

    private static String permission(Operation operation) {
        var permissions = texts(operation.definition(), "x-permissions");
        if (operation.definition().containsKey("security")) {
            return "none, and no login";
        }
        return permissions.isEmpty() ? "none" : codes(permissions).replace(", ", " or ");
    }

    private void addOperation(MarkdownPage page, Operation operation) {
        var definition = operation.definition();
        page.heading(3, code(operation.name()));
        page.paragraph(sentence(definition.getString("summary")) + " " + description(definition));
        page.paragraph("Permission: " + permission(operation) + ".");
        page.table(
                List.of("Parameter", "In", "Value", "Meaning"),
                operation.parameters().stream()
                        .map(parameter -> List.of(
                                code(parameter.getString("name")),
                                parameter.getString("in")
                                        + (parameter.getBoolean("required", false) ? ", required" : ""),
                                SchemaTables.type(parameter.getJsonObject("schema")),
                                description(parameter)))
                        .toList());
        var request = object(object(api.resolve(object(definition, "requestBody")), "content"), "application/json");
        if (!request.isEmpty()) {
            page.paragraph("Body: " + SchemaTables.type(request.getJsonObject("schema")) + ".");
            SchemaTables.addFields(page, request.getJsonObject("schema"));
        }
        if (request.getValue("example") instanceof JsonObject example) {
            page.paragraph("```json\n" + example.encode() + "\n```");
        }
        addResponses(page, definition.getJsonObject("responses"));
    }

    private void addResponses(MarkdownPage page, JsonObject responses) {
        var statuses = new TreeSet<>(responses.fieldNames());
        for (var status : statuses.headSet("300")) {
            var response = api.resolve(responses.getJsonObject(status));
            var content = object(response, "content");
            var schema = object(object(content, "application/json"), "schema");
            var body = schema.isEmpty() ? codes(content.fieldNames()) : SchemaTables.type(schema);
            page.paragraph(
                    "Response " + status + (body.isEmpty() ? "" : " (" + body + ")") + ": " + description(response));
            SchemaTables.addFields(page, schema);
        }
        page.paragraph(link("Errors", "Error codes") + ": " + String.join(", ", statuses.tailSet("300")) + ".");
    }

    private void addErrors(MarkdownPage page) {
        page.heading(2, "Error codes");
        page.paragraph(notes.text("error codes"));
        var rules = ProjectFiles.read(ProjectFiles.GATEWAY_SOURCES.resolve("control/change/RuleViolation.java"));
        page.table(
                List.of("Code", "Status", "Meaning"),
                errors.subjects().stream()
                        .sorted(Comparator.comparing((String name) -> errors.value(name, "status"))
                                .thenComparing(Comparator.naturalOrder()))
                        .map(name -> List.of(
                                code(name),
                                javadoc(rules, name).equals("Warning only.") ? "warning" : errors.value(name, "status"),
                                notes.required("errors", name, javadoc(rules, name))))
                        .toList());
    }

    /// The comment of an enum constant; empty if it has none.
    private static String javadoc(String source, String constant) {
        var found = Pattern.compile("(?im)((?:^ *///.*\n)+) *" + constant + "\\(Kind")
                .matcher(source);
        return found.find()
                ? found.group(1)
                        .lines()
                        .map(line -> line.strip().substring(3).strip())
                        .collect(Collectors.joining(" "))
                : "";
    }

    private static String description(JsonObject owner) {
        return sentence(owner.getString("description", ""));
    }
}
