package dev.usher.gateway.control.api.resource.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the API of clusters and Directors with the stored cluster `made` of `d-1` to `d-3`, the Director
/// `alone`, and `eu-west` from the configuration file.
class ClusterApiHandlersIT {

    private static final String MADE = "/clusters/made";

    private final StoredTestEstate estate;
    private final TestAdminServer server;
    private final Path folder;

    ClusterApiHandlersIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void staleEditIsRejectedWithTheCurrentRevision() throws Exception {
        assertThat(call("PATCH", MADE, "\"1\"", "{\"retry\": {\"budget_percent\": 10}}")
                        .statusCode())
                .isEqualTo(200);

        var stale = call("PATCH", MADE, "\"1\"", "{\"retry\": {\"budget_percent\": 30}}");

        assertProblem(stale, 412, "stale");
        assertThat(stale.headers().firstValue("ETag")).contains("\"2\"");
        assertThat(get(MADE).getJsonObject("retry").getInteger("budget_percent"))
                .isEqualTo(10);
        assertProblem(call("PATCH", MADE, null, "{}"), 428, "if_match_missing");
        assertProblem(call("PATCH", MADE, "W/\"2\"", "{}"), 400, "bad_if_match");
    }

    @Test
    void reportsEveryErrorInABodyWithItsPointer() throws Exception {
        var rejected = call("POST", "/clusters", null, """
                {"name": "ab", "type": "self_managed", "colour": "red", "access": {"restriction": {"sources": ["10.0.0.300"]}},
                 "directors": [{"name": "d-1"}, {"name": "nobody"}]}""");

        var problem = assertProblem(rejected, 422, "invalid_body");
        var errors = problem.getJsonArray("errors").stream()
                .map(JsonObject.class::cast)
                .toList();
        assertThat(errors)
                .extracting(error -> error.getString("pointer"))
                .contains("/colour", "/access/restriction/sources/0");
        assertThat(errors)
                .extracting(error -> error.getString("detail"))
                .anyMatch(detail -> detail.contains("10.0.0.300: octet 4 is 300, expected 0..255"));
        assertProblem(call("POST", "/clusters", null, "{"), 400, "not_json");
        assertThat(call("GET", "/clusters/ab", null, null).statusCode()).isEqualTo(404);
    }

    @Test
    void showsTheSettingsOfServicesAsTheyWereGiven() throws Exception {
        assertThat(get(MADE).getJsonObject("services")).isEmpty();
        var tls = new JsonObject()
                .put("enabled", true)
                .put("ca", new TestCertificates().caPem())
                .put("server_name", "collectors.internal");
        var services = new JsonObject()
                .put("http", new JsonObject().put("protocol", "h2").put("tls", tls));

        var changed = call(
                "PATCH", MADE, "*", new JsonObject().put("services", services).encode());

        assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);
        assertThat(get(MADE).getJsonObject("services")).isEqualTo(services);
        assertProblem(
                call("PATCH", MADE, "*", "{\"services\": {\"gone\": {\"protocol\": \"h2\"}}}"), 422, "service_missing");
    }

    @Test
    void directorCannotBeInTwoClusters() throws Exception {
        var rejected = call("POST", "/clusters", null, """
                {"name": "another", "type": "self_managed", "directors": [{"name": "d-1"}, {"name": "d-2"}, {"name": "d-3"}]}""");

        var problem = assertProblem(rejected, 409, "director_in_cluster");
        assertThat(problem.getJsonArray("errors")).hasSize(3);
    }

    @Test
    void drainsOfOtherGatewaysCountTowardsTheMajority() throws Exception {
        estate.storeDependencies()
                .store()
                .change(changes -> {
                    changes.put(new DrainRow(
                            new DirectorName("director-1"), "other@example.com", 4_000_000_000_000L, false, 1));
                    changes.logActivity(new ChangeAuthor("other@example.com", "::1")
                            .activityEntry("Director", "director-1", "DrainedDirector", ""));
                    return 0;
                })
                .join();

        assertProblem(call("POST", "/directors/director-2/drain", null, null), 409, "majority_required");

        assertThat(get("/directors/director-2").getString("deadline")).isNull();
        assertThat(call("POST", "/directors/director-2/drain", null, "{\"force\": true}")
                        .statusCode())
                .isEqualTo(202);
    }

    @Test
    void savesTheDrainOfTheOperatorNotThatOfTheSidecar() throws Exception {
        server.clusterStates()
                .hold(new DirectorName("director-1"), HoldReason.SHUTDOWN, Duration.ofSeconds(5), false, Set.of());
        long now = server.time.epochMillis();

        var drained = call("POST", "/directors/director-1/drain", null, "{\"timeout\": \"10m\"}");

        assertThat(new JsonObject(drained.body()).getString("deadline"))
                .isEqualTo(Instant.ofEpochMilli(now + 5_000).toString());
        var saved = estate.storeDependencies()
                .store()
                .<List<DrainRow>>read(ReadTransaction::drains)
                .join();
        assertThat(saved)
                .map(row -> row.deadlineEpochMillis() - row.createdEpochMillis())
                .containsExactly(600_000L);
        assertThat(call("POST", "/directors/director-1/undrain", null, null).statusCode())
                .isEqualTo(200);
        assertThat(get("/directors/director-1").getString("deadline"))
                .isEqualTo(Instant.ofEpochMilli(now + 5_000).toString());
    }

    @Test
    void directorOfAClusterCannotBeDisabledOrDeleted() throws Exception {
        for (var action : List.of("enable", "disable")) {
            assertProblem(call("POST", "/directors/d-1/" + action, null, null), 409, "director_in_cluster");
        }
        assertProblem(call("DELETE", "/directors/d-1", "*", null), 409, "director_in_cluster");
        assertThat(get("/directors/d-1").getString("installation_type")).isEqualTo("cluster");
        assertThat(call("DELETE", MADE, "\"1\"", null).statusCode()).isEqualTo(204);
        assertThat(get("/directors/d-1").getString("installation_type")).isEqualTo("standalone");
    }

    @Test
    void dryRunShowsTheResultAndChangesNothing() throws Exception {
        var disabled = call("POST", MADE + "/disable?dry_run=true", null, null);
        var removed = call("DELETE", MADE + "?dry_run=true", "*", null);
        var created = call("POST", "/directors?dry_run=true", null, "{\"name\": \"other\", \"type\": \"managed\"}");

        assertThat(new JsonObject(disabled.body()))
                .contains(Map.entry("dry_run", true), Map.entry("changed", true), Map.entry("enabled", false));
        assertThat(removed.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(created.body()).containsKey("enrolment_key")).isFalse();
        assertThat(created.headers().map()).doesNotContainKey("Location");
        assertThat(get(MADE).getBoolean("enabled")).isTrue();
        assertThat(call("GET", "/directors/other", null, null).statusCode()).isEqualTo(404);
        assertThat(get("/activity?object=other").getJsonArray("items")).isEmpty();
    }

    @Test
    void declaredClusterCanOnlyBeEnabledAndDisabled() throws Exception {
        var declared = "/clusters/eu-west";

        assertProblem(call("PATCH", declared, "*", "{\"port\": 9000}"), 409, "declared_in_yaml");
        assertProblem(call("DELETE", declared, "*", null), 409, "declared_in_yaml");
        assertProblem(
                call("PUT", declared + "/access-restriction", "*", "{\"enabled\": true}"), 409, "declared_in_yaml");
        assertThat(get(declared).getString("source")).isEqualTo("yaml");

        assertThat(call("POST", declared + "/disable", "\"1\"", null).statusCode())
                .isEqualTo(200);
        assertThat(get(declared).getBoolean("enabled")).isFalse();
        assertThat(get(declared).getInteger("revision")).isEqualTo(2);
        assertThat(call("POST", declared + "/enable", null, null).statusCode()).isEqualTo(200);
        assertThat(get(declared).getBoolean("enabled")).isTrue();
    }

    @Test
    void whileTheStoreHangsReadsUseItsCopyAndShowTheAge() throws Exception {
        loadStoreCopy();
        assertThat(call("POST", MADE + "/disable", "*", null).statusCode()).isEqualTo(200);

        try (var _ = new BlockedStore(estate.storeDependencies().store())) {
            assertThat(getWithAge(MADE).getBoolean("enabled")).isTrue();
        }

        assertThat(get(MADE).getBoolean("enabled")).isFalse();
    }

    @Test
    void whileTheStoreHangsTokensComeFromItsCopy() throws Exception {
        loadStoreCopy();

        try (var _ = new BlockedStore(estate.storeDependencies().store())) {
            assertThat(getWithAge(MADE + "/tokens").getJsonArray("items")).isEmpty();
        }
    }

    private void loadStoreCopy() {
        var copyCache = estate.storeDependencies().copyCache();
        copyCache.updateFromStore(
                estate.storeDependencies().store().read(copyCache::readAllRows).join());
    }

    private JsonObject getWithAge(String path) throws Exception {
        var read = call("GET", path, null, null);
        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.headers().firstValue("Age")).isPresent();
        return new JsonObject(read.body());
    }

    /// Blocks all reading threads of a store until closed.
    private record BlockedStore(CompletableFuture<Integer> end) implements AutoCloseable {

        private static final int READS = 20;

        BlockedStore(Store store) {
            this(new CompletableFuture<>());
            for (int i = 0; i < READS; i++) {
                store.read(_ -> end.join());
            }
        }

        @Override
        public void close() {
            end.complete(0);
        }
    }

    @Test
    void whileTheStoreIsClosedReadsShowTheirAgeAndChangesFail() throws Exception {
        loadStoreCopy();
        estate.storeDependencies().store().close();

        var read = call("GET", MADE, null, null);

        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.headers().firstValue("Age")).isPresent();
        assertThat(new JsonObject(read.body()).getInteger("age_seconds")).isNotNegative();
        assertThat(get("/directors").getJsonArray("items")).hasSize(7);
        var rejected = call("POST", MADE + "/disable", null, null);
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
    }

    @Test
    void errorsDoNotRevealTheLocationOfTheStore() throws Exception {
        Files.move(folder.resolve("usher.db"), folder.resolve("away.db"));

        var rejected = call("POST", MADE + "/disable", null, null);

        assertProblem(rejected, 503, "store_unreachable");
        assertThat(rejected.body()).doesNotContain(folder.toString());
        assertThat(get("/status").getJsonObject("store").getString("problem")).doesNotContain(folder.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "clusters?search=WE,eu-west",
        "clusters?status=disabled,''",
        "clusters?status=enabled,eu-west made",
        "directors?search=d-,d-1 d-2 d-3",
        "directors?search=al&connection=not_connected,alone",
        "directors?connection=connected,''",
        "director-candidates?type=managed,alone d-1 d-2 d-3"
    })
    void filtersLists(String path, String names) throws Exception {
        assertThat(names(get("/" + path))).isEqualTo(names.isEmpty() ? List.of() : List.of(names.split(" ", -1)));
    }

    @Test
    void splitsListsIntoPages() throws Exception {
        var names = new ArrayList<String>();
        var path = "/directors?limit=3";
        for (String cursor = ""; cursor != null; ) {
            var page = get(path + (cursor.isEmpty() ? "" : "&cursor=" + cursor));
            assertThat(names(page)).hasSizeBetween(1, 3);
            names.addAll(names(page));
            cursor = page.getString("next_cursor");
        }

        assertThat(names).containsExactly("alone", "d-1", "d-2", "d-3", "director-1", "director-2", "director-3");
    }

    @Test
    void candidateHasEveryReasonWhyItCannotBeSelected() throws Exception {
        var candidates = get("/director-candidates?type=managed").getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .toList();

        assertThat(candidates.getFirst().getBoolean("selectable")).isFalse();
        assertThat(candidates.get(1).getJsonArray("reasons").stream()
                        .map(JsonObject.class::cast)
                        .map(reason -> reason.getString("code")))
                .contains("director_in_cluster", "director_type");
    }

    private static List<String> names(JsonObject page) {
        return page.getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .map(item -> item.getString("name"))
                .toList();
    }

    private JsonObject get(String path) throws Exception {
        var response = call("GET", path, null, null);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return new JsonObject(response.body());
    }

    private HttpResponse<String> call(String method, String path, @Nullable String revision, @Nullable String body)
            throws Exception {
        var request = server.request(method, path, body).header("Authorization", "Bearer all");
        if (revision != null) {
            request.header("If-Match", revision);
        }
        return server.send(request);
    }

    private static JsonObject assertProblem(HttpResponse<String> response, int status, String code) {
        var problem = new JsonObject(response.body());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(problem.getString("code")).isEqualTo(code);
        assertThat(problem.getString("type")).isEqualTo("urn:usher:problem:" + code);
        return problem;
    }
}
