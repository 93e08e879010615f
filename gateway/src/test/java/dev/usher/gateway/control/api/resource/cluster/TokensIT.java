package dev.usher.gateway.control.api.resource.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.core.model.TokenValue;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("quick")
class TokensIT {

    private static final String MADE = "/clusters/made/tokens";
    private static final String DECLARED = "/clusters/eu-west/tokens";

    /// Id of the declared token `old`: the first half of its digest.
    private static final String OLD = "ab".repeat(16);

    private final TokenRowCounter rowsRead = new TokenRowCounter();
    private final StoredTestEstate estate;
    private final TestAdminServer server;

    TokensIT(@TempDir Path folder) throws Exception {
        estate = new StoredTestEstate(folder, rowsRead::wrap).withSampleCluster();
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void createsATokenAndShowsItsValueOnce() throws Exception {
        var response = post(MADE, """
                {"name": "branch", "expires": "1_year", "listeners": ["agents"], "sources": ["10.0.0.0/8"]}""");

        var created = new JsonObject(response.body());
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(TokenValue.wellFormed(created.getString("value"))).isTrue();
        var path = MADE + "/" + created.getString("id");
        assertThat(response.headers().firstValue("Location")).contains("/api/v1" + path);
        var shown = get(path);
        assertThat(shown)
                .isEqualTo(new JsonObject()
                        .put("id", created.getString("id"))
                        .put("name", "branch")
                        .put("source", "api")
                        .put("created_at", created.getString("created_at"))
                        .put("expires_at", created.getString("expires_at"))
                        .putNull("revoked_at")
                        .putNull("last_used_at")
                        .put("connections", 0)
                        .put("requests", 0)
                        .put("bytes", 0)
                        .put("listeners", new JsonArray().add("agents"))
                        .put("sources", new JsonArray().add("10.0.0.0/8"))
                        .put("tenants", new JsonArray())
                        .put("also_in", new JsonArray())
                        .put("attributes", new JsonObject()));
        assertThat(get(MADE).getJsonArray("items")).containsExactly(shown);
    }

    @Test
    void aDryRunCreatesNothing() throws Exception {
        var response = post(MADE + "?dry_run=true", "{\"name\": \"branch\", \"expires\": \"unlimited\"}");

        assertThat(response.statusCode()).isEqualTo(200);
        var body = new JsonObject(response.body());
        assertThat(body.getBoolean("changed")).isTrue();
        assertThat(body.getMap())
                .doesNotContainKeys("id", "value")
                .containsKey("expires_at")
                .containsEntry("name", "branch");
        assertThat(get(MADE).getJsonArray("items")).isEmpty();
    }

    @Test
    void aRevokedTokenStaysInTheList() throws Exception {
        var id = create("branch");

        assertThat(call("DELETE", MADE + "/" + id + "?dry_run=true", null).statusCode())
                .isEqualTo(200);
        assertThat(get(MADE + "/" + id).getString("revoked_at")).isNull();
        assertThat(call("DELETE", MADE + "/" + id, null).statusCode()).isEqualTo(200);
        create("branch");

        assertThat(get(MADE + "/" + id).getString("revoked_at")).isNotNull();
        assertThat(get(MADE).getJsonArray("items")).hasSize(2);
    }

    @Test
    void revocationReportsClosedConnectionsAndUnreachableGateways() throws Exception {
        var id = create("branch");
        estate.storeDependencies()
                .store()
                .writeInternalState(transaction -> {
                    transaction.recordHeartbeat("edge-2", "");
                    transaction.recordHeartbeat("edge-3", "");
                    transaction.recordClosedConnections(id, "edge-3", 3);
                    return id;
                })
                .join();

        var response = call("DELETE", MADE + "/" + id, null);

        assertThat(new JsonObject(response.body()))
                .isEqualTo(new JsonObject()
                        .put("connections_closed", 3)
                        .put("gateways_unreachable", new JsonArray().add("edge-2")));
        assertThat(call("DELETE", MADE + "/" + id, null).statusCode()).isEqualTo(200);
    }

    @Test
    void declaredTokensAreListedAndCanBeRevoked() throws Exception {
        var before = get(DECLARED + "/" + OLD);
        assertThat(before.getString("source")).isEqualTo("yaml");
        assertThat(before.getString("created_at")).isNull();
        assertThat(before.getString("revoked_at")).isNull();

        assertThat(call("DELETE", DECLARED + "/" + OLD, null).statusCode()).isEqualTo(200);

        var after = get(DECLARED).getJsonArray("items");
        assertThat(after).hasSize(1);
        assertThat(after.getJsonObject(0).getString("name")).isEqualTo("old");
        assertThat(after.getJsonObject(0).getString("revoked_at")).isNotNull();
    }

    @Test
    void aPageHasTheLastUseThatAnotherGatewayStored() throws Exception {
        var id = create("branch");
        refreshStoreCopy();
        estate.storeDependencies()
                .store()
                .writeInternalState(transaction -> {
                    transaction.recordTokenUses(Map.of(id, 1000L));
                    return id;
                })
                .join();

        assertThat(get(MADE).getJsonArray("items").getJsonObject(0).getString("last_used_at"))
                .startsWith("1970-01-01T00:00:01");
    }

    @Test
    void aRequestReadsOnlyTheTokensThatItNeeds() throws Exception {
        for (var name : List.of("a", "b", "c", "d")) {
            create(name);
        }
        var id = create("e");
        refreshStoreCopy();
        rowsRead.take();

        get(MADE + "?limit=2");
        assertThat(rowsRead.take()).isEqualTo(3);
        get(MADE + "/" + id);
        assertThat(rowsRead.take()).isEqualTo(1);
        assertThat(post(MADE + "?dry_run=true", "{\"name\": \"f\"}").statusCode())
                .isEqualTo(200);
        assertThat(rowsRead.take()).isZero();
    }

    @Test
    void listsTokensByNamePageByPage() throws Exception {
        for (var name : List.of("c", "a", "e", "b", "d")) {
            create(name);
        }

        var names = new ArrayList<String>();
        var cursor = "";
        while (cursor != null) {
            var page = get(MADE + "?limit=2" + (cursor.isEmpty() ? "" : "&cursor=" + cursor));
            page.getJsonArray("items").forEach(item -> names.add(((JsonObject) item).getString("name")));
            cursor = page.getString("next_cursor");
        }

        assertThat(names).containsExactly("a", "b", "c", "d", "e");
        assertThat(get(MADE + "?search=D").getJsonArray("items")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET    | /clusters/none/tokens      |                                     | 404 | cluster_not_found",
                "GET    | /clusters/none/tokens/x    |                                     | 404 | cluster_not_found",
                "GET    | /clusters/made/tokens/x    |                                     | 404 | token_not_found",
                "DELETE | /clusters/none/tokens/x    |                                     | 404 | cluster_not_found",
                "DELETE | /clusters/made/tokens/x    |                                     | 404 | token_not_found",
                "DELETE | /clusters/eu-west/tokens/x |                                     | 404 | token_not_found",
                "POST   | /clusters/none/tokens      | {\"name\": \"a\"}                   | 404 | cluster_not_found",
                "POST   | /clusters/eu-west/tokens   | {\"name\": \"a\"}                   | 409 | declared_in_yaml",
                "POST   | /clusters/made/tokens      | {                                   | 400 | not_json",
                "POST   | /clusters/made/tokens      | {\"name\": \"a\", \"value\": \"b\"} | 422 | unknown_key",
                "POST   | /clusters/made/tokens      | {\"name\": \"a\", \"expires\": 3}   | 422 | invalid_value",
                "POST   | /clusters/made/tokens      | {\"listeners\": [\"x\"]}            | 422 | invalid_body",
                "GET    | /clusters/made/tokens?limit=0   |                                | 400 | bad_query",
                "GET    | /clusters/made/tokens?cursor=!  |                                | 400 | bad_query",
            })
    void reportsErrorsWithStatusAndCode(String method, String path, @Nullable String body, int status, String code)
            throws Exception {
        var response = call(method, path, body);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(new JsonObject(response.body()).getString("code")).isEqualTo(code);
    }

    @Test
    void nameIsTakenWhileItsTokenIsValid() throws Exception {
        create("branch");

        assertThat(post(MADE, "{\"name\": \"branch\"}").statusCode()).isEqualTo(409);
    }

    /// Dates the copy by the server's clock, or it would count as that of an unreachable store.
    private void refreshStoreCopy() {
        var stored = estate.storeDependencies();
        var reader = new StoreCopyCache(stored.store(), server.time);
        stored.copyCache()
                .updateFromStore(stored.store().read(reader::readAllRows).join());
    }

    private String create(String name) throws Exception {
        var response = post(MADE, "{\"name\": \"" + name + "\"}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return new JsonObject(response.body()).getString("id");
    }

    private JsonObject get(String path) throws Exception {
        var response = call("GET", path, null);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).doesNotContain("\"value\"");
        return new JsonObject(response.body());
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return call("POST", path, body);
    }

    private HttpResponse<String> call(String method, String path, @Nullable String body) throws Exception {
        return server.call(method, path, "all", body);
    }
}
