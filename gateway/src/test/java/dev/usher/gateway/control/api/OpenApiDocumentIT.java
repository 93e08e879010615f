package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compares `openapi.yaml` with the operations of the management API.
class OpenApiDocumentIT {

    private final JsonObject document = OpenApiDocument.read();
    private final TestAdminServer server;

    OpenApiDocumentIT() throws Exception {
        server = new TestAdminServer();
    }

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    @Test
    void documentsExactlyTheExistingOperations() {
        assertThat(server.operations().stream().map(OpenApiDocumentIT::name))
                .containsExactlyInAnyOrderElementsOf(
                        OpenApiDocument.calls(document).keySet());
    }

    @Test
    void documentsTheParametersAndPermissionsOfEachOperation() {
        for (var operation : server.operations()) {
            var documented =
                    Objects.requireNonNull(OpenApiDocument.calls(document).get(name(operation)));
            var limits = operation.limits();

            assertThat(parameters(documented, "query"))
                    .as(name(operation))
                    .isEqualTo(new TreeSet<>(limits.queryParameters()));
            assertThat(requiredParameters(documented).contains("If-Match"))
                    .as(name(operation))
                    .isEqualTo(limits.ifMatchRequired());
            assertThat(documented.getJsonArray("x-permissions").stream().collect(Collectors.toSet()))
                    .as(name(operation))
                    .isEqualTo(operation.requiredPermissions().anyOf().stream()
                            .map(Permission::name)
                            .collect(Collectors.toSet()));
            assertThat(documented.containsKey("security")
                            && documented.getJsonArray("security").isEmpty())
                    .as(name(operation))
                    .isEqualTo(operation.requiredPermissions().anonymousAllowed());
            assertThat(!documented.containsKey("requestBody") || limits.bodyBytesMax() > 0)
                    .as(name(operation))
                    .isTrue();
        }
    }

    /// Except sessions and taps, which change no object.
    @Test
    void everyChangeSupportsDryRun() {
        assertThat(server.operations().stream()
                        .filter(operation -> !operation.isReadOnly()
                                && !operation.path().matches("/(sessions|taps|read-sources|read-devices).*")))
                .hasSizeGreaterThan(10)
                .allMatch(operation -> operation.limits().queryParameters().contains(ApiOperation.DRY_RUN));
    }

    @Test
    void everyReferenceResolves() {
        references(document)
                .forEach(reference -> assertThat(OpenApiDocument.at(document, reference))
                        .as(reference)
                        .isNotNull());
        assertThat(document.getJsonObject("components").getJsonObject("schemas").fieldNames())
                .allMatch(name -> references(document).anyMatch(("#/components/schemas/" + name)::equals));
    }

    @Test
    void everyUserCanReadTheDocument() throws Exception {
        var request = server.request("GET", "/openapi.yaml", null).header("Authorization", "Bearer none");

        var response = server.send(request);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/yaml");
        assertThat(OpenApiDocument.parse(response.body())).isEqualTo(document);
    }

    private static String name(ApiOperation operation) {
        return operation.method() + " " + operation.path();
    }

    private Set<String> parameters(JsonObject call, String in) {
        return OpenApiDocument.parameters(document, call)
                .filter(parameter -> in.equals(parameter.getString("in")))
                .map(parameter -> parameter.getString("name"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> requiredParameters(JsonObject call) {
        return OpenApiDocument.parameters(document, call)
                .filter(parameter -> parameter.getBoolean("required", false))
                .map(parameter -> parameter.getString("name"))
                .collect(Collectors.toSet());
    }

    private static Stream<String> references(Object node) {
        return switch (node) {
            case JsonObject object ->
                object.stream()
                        .flatMap(entry -> entry.getKey().equals("$ref")
                                ? Stream.of((String) entry.getValue())
                                : references(entry.getValue()));
            case JsonArray array -> array.stream().flatMap(OpenApiDocumentIT::references);
            case null, default -> Stream.empty();
        };
    }
}
