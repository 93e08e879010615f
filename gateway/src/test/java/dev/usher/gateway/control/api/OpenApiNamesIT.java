package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.server.TestAdminServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the names that `openapi.yaml` allows with those that the API accepts.
class OpenApiNamesIT {

    private static final List<String> NAMES = List.of(
            "a",
            "ab",
            "abc",
            "ABC",
            "1st",
            "a.b-c_d",
            "x".repeat(64),
            "x".repeat(65),
            "-abc",
            "_abc",
            ".abc",
            "a bc",
            "a/bc",
            "ab\nc",
            "ab\u00e9");

    private final JsonObject document = OpenApiDocument.read();
    private final StoredTestEstate estate;
    private final TestAdminServer server;

    OpenApiNamesIT(@TempDir Path folder) throws Exception {
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void nameSchemaMatchesNameSyntax() {
        var schema = new JsonObject().put("$ref", "#/components/schemas/Name");

        assertThat(NAMES).allMatch(name -> matches(schema, name) == NameSyntax.isValid(name));
    }

    @ParameterizedTest
    @CsvSource({
        "DirectorCreate, /directors",
        "ClusterCreate, /clusters",
        "TokenCreate, /clusters/made/tokens",
        "DeviceCreate, /devices"
    })
    void apiAcceptsExactlyTheNamesThatTheSchemaAllows(String schema, String path) throws Exception {
        var reference = new JsonObject().put("$ref", "#/components/schemas/" + schema);
        for (var name : NAMES) {
            var body = new JsonObject().put("name", name).encode();

            var response =
                    server.call("POST", path + "?dry_run=true", "all", body).body();

            assertThat(!isNameRejected(response)).as(name + ": " + response).isEqualTo(allows(reference, name));
        }
    }

    private static boolean isNameRejected(String response) {
        return new JsonObject(response)
                .getJsonArray("errors", new JsonArray()).stream()
                        .anyMatch(error -> "/name".equals(((JsonObject) error).getString("pointer")));
    }

    private boolean allows(JsonObject schema, String name) {
        var resolved = resolve(schema);
        var property = resolved.getJsonObject("properties", new JsonObject()).getJsonObject("name");
        return (property == null || matches(property, name))
                && resolved.getJsonArray("allOf", new JsonArray()).stream()
                        .allMatch(part -> allows((JsonObject) part, name));
    }

    private boolean matches(JsonObject schema, String name) {
        var resolved = resolve(schema);
        return name.length() >= resolved.getInteger("minLength")
                && name.length() <= resolved.getInteger("maxLength")
                && Pattern.matches(resolved.getString("pattern"), name);
    }

    private JsonObject resolve(JsonObject schema) {
        var reference = schema.getString("$ref");
        return reference == null ? schema : Objects.requireNonNull(OpenApiDocument.at(document, reference));
    }
}
