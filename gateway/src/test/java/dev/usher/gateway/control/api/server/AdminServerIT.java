package dev.usher.gateway.control.api.server;

import static dev.usher.gateway.control.cluster.ClusterFixtures.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.StubDataPlane;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.NoOperators;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.core.config.process.MetricsSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class AdminServerIT {

    private static final String ALL_PERMISSIONS = "all";
    private static final String READER = "reader";

    private final FakeTicker time = new FakeTicker();
    private final ClusterStateTracker clusterStates =
            new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
    private final StubDataPlane dataPlane = new StubDataPlane();
    private final AtomicBoolean eventLoopsRunning = new AtomicBoolean(true);
    private final AtomicBoolean notShuttingDown = new AtomicBoolean(true);
    private final HttpClient client = HttpClient.newHttpClient();
    private int port;
    private int metricsPort;

    @BeforeEach
    void start(Vertx vertx, VertxTestContext started) throws Exception {
        AdminServer.deploy(
                        vertx,
                        AdminServerBinding.plainHttp("127.0.0.1", 0),
                        new MetricsSettings(new HostAndPort("127.0.0.1", 0), null),
                        dependencies())
                .onSuccess(server -> {
                    port = server.port();
                    metricsPort = server.metricsPort();
                })
                .onComplete(started.succeedingThenComplete());
    }

    @BeforeEach
    void receiveRoster() {
        clusterStates.updateRoster(ClusterFixtures.roster(3, State.HEALTHY, time.nanos()));
    }

    @AfterEach
    void stop() {
        client.close();
    }

    @ParameterizedTest
    @CsvSource({"GET,/status", "GET,/directors", "GET,/clusters", "POST,/directors/director-1/drain", "GET,/nothing"})
    void rejectsRequestsWithoutAToken(String method, String path) throws Exception {
        var response = call(method, "/api/v1" + path, null, null);

        assertProblem(response, 401, "token_missing");
        assertThat(response.headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"usher\"");
    }

    @Test
    void rejectsUnknownTokens() throws Exception {
        assertProblem(call("GET", "/api/v1/status", "wrong", null), 401, "token_unknown");
    }

    @Test
    void drainNeedsThePermissionToUpdateDirectors() throws Exception {
        assertProblem(drain(READER, 1, null), 403, "permission_missing");
        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("healthy");
    }

    @Test
    void permissionToReadClustersDoesNotCoverDirectors() throws Exception {
        assertThat(call("GET", "/api/v1/clusters", READER, null).statusCode()).isEqualTo(200);
        assertProblem(call("GET", "/api/v1/directors", READER, null), 403, "permission_missing");
    }

    @Test
    void drainsADirector() throws Exception {
        dataPlane.setInFlight(1, 3);

        var response = drain(ALL_PERMISSIONS, 1, "{\"timeout\": \"90s\"}");

        var body = new JsonObject(response.body());
        assertThat(response.statusCode()).isEqualTo(202);
        assertThat(body.getString("state")).isEqualTo("draining");
        assertThat(body.getInteger("in_flight")).isEqualTo(3);
        assertThat(Instant.parse(body.getString("deadline")).toEpochMilli()).isEqualTo(time.epochMillis() + 90_000);
        assertThat(body.getString("note")).contains("does not survive a restart");
        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("draining");
    }

    @Test
    void directorIsDrainedWhenNothingIsInFlight() throws Exception {
        drain(ALL_PERMISSIONS, 1, null);

        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("drained");
    }

    @Test
    void undrainsADirector() throws Exception {
        drain(ALL_PERMISSIONS, 1, null);

        var response = call("POST", "/api/v1/directors/director-1/undrain", ALL_PERMISSIONS, null);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(response.body()).getString("state")).isEqualTo("healthy");
    }

    @Test
    void drainKeepsAMajorityUnlessForced() throws Exception {
        drain(ALL_PERMISSIONS, 1, null);

        assertProblem(drain(ALL_PERMISSIONS, 2, null), 409, "majority_required");
        assertThat(drain(ALL_PERMISSIONS, 2, "{\"force\": true}").statusCode()).isEqualTo(202);
    }

    @Test
    void countsOnlyHealthyDirectorsTowardsTheMajority() throws Exception {
        dataPlane.setUnhealthy(3);

        assertProblem(drain(ALL_PERMISSIONS, 1, null), 409, "majority_required");
        assertThat(drain(ALL_PERMISSIONS, 3, null).statusCode()).isEqualTo(202);
    }

    @Test
    void reportsEveryErrorInABody() throws Exception {
        var response = drain(ALL_PERMISSIONS, 1, "{\"timeout\": \"soon\", \"froce\": true}");

        var problem = assertProblem(response, 422, "invalid_body");
        assertThat(problem.getJsonArray("errors").stream().map(error -> ((JsonObject) error).getString("pointer")))
                .containsExactly("/timeout", "/froce");
    }

    @Test
    void rejectsTooLargeBodies() throws Exception {
        assertProblem(
                drain(ALL_PERMISSIONS, 1, "{\"timeout\": \"" + " ".repeat(ApiOperation.BODY_BYTES_MAX) + "\"}"),
                413,
                "body_too_large");
    }

    @Test
    void dryRunOfADrainChangesNothing() throws Exception {
        var dryDrain = call("POST", "/api/v1/directors/director-1/drain?dry_run=true", ALL_PERMISSIONS, null);

        assertThat(dryDrain.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(dryDrain.body()).getMap())
                .containsEntry("dry_run", true)
                .containsEntry("changed", true)
                .containsKey("deadline");
        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("healthy");

        drain(ALL_PERMISSIONS, 1, null);
        var dryUndrain = call("POST", "/api/v1/directors/director-1/undrain?dry_run=true", ALL_PERMISSIONS, null);
        assertThat(new JsonObject(dryUndrain.body()).getMap())
                .containsEntry("dry_run", true)
                .containsEntry("changed", true);
        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("drained");
        assertProblem(
                call("POST", "/api/v1/directors/director-2/drain?dry_run=true", ALL_PERMISSIONS, null),
                409,
                "majority_required");
    }

    @ParameterizedTest
    @CsvSource({
        "GET,/api/v1/status?colour=red,colour: unknown (expected: no parameter)",
        "GET,/api/v1/directors?limit=0,limit: 0 (expected: 1..1000)",
        "GET,/api/v1/directors?cursor=%C3%A4,cursor: unknown (expected: next_cursor of the previous page)",
        "GET,/api/v1/directors?status=up,status: up (expected: enabled or disabled)",
        "POST,/api/v1/directors/director-1/drain?dry_run=yes,dry_run: yes (expected: true or false)"
    })
    void rejectsInvalidQueryParameters(String method, String path, String detail) throws Exception {
        assertThat(assertProblem(call(method, path, ALL_PERMISSIONS, null), 400, "bad_query")
                        .getString("detail"))
                .isEqualTo(detail);
        assertThat(get("/api/v1/directors/director-1").getString("state")).isEqualTo("healthy");
    }

    @ParameterizedTest
    @CsvSource({
        "GET,/api/v1/directors/director-9,director_not_found",
        "POST,/api/v1/directors/director-9/drain,director_not_found",
        "POST,/api/v1/directors/director-9/undrain,director_not_found",
        "POST,/api/v1/directors/a%20b/drain,director_not_found",
        "GET,/api/v1/clusters/eu-east,cluster_not_found",
        "GET,/api/v1/nothing,not_found",
        "GET,/nothing,not_found"
    })
    void answersNotFoundForUnknownNamesAndPaths(String method, String path, String code) throws Exception {
        assertProblem(call(method, path, ALL_PERMISSIONS, null), 404, code);
    }

    @ParameterizedTest
    @CsvSource({
        "GET,/api/v1/directors/director-1/drain,POST",
        "POST,/api/v1/directors/director-1,'DELETE, GET, HEAD, PATCH'",
        "POST,/api/v1/status,'GET, HEAD'",
        "POST,/livez,'GET, HEAD'"
    })
    void listsTheAllowedMethods(String method, String path, String allowed) throws Exception {
        var response = call(method, path, ALL_PERMISSIONS, null);

        assertProblem(response, 405, "method_not_allowed");
        assertThat(response.headers().firstValue("Allow")).contains(allowed);
    }

    @Test
    void showsTheLastRosterAndItsAgeWhileDisconnected() throws Exception {
        var before = get("/api/v1/clusters/" + CLUSTER).getJsonObject("roster");
        var entries = List.of(ClusterFixtures.rosterEntry(State.HEALTHY, false, true, time.nanos()));
        clusterStates.updateRoster(new LastReadClusterRoster(CLUSTER, false, 0, 3, entries, time.nanos()));
        time.advance(Duration.ofSeconds(12));

        var cluster = get("/api/v1/clusters/" + CLUSTER);

        assertThat(before)
                .isEqualTo(new JsonObject()
                        .put("connected", true)
                        .put("age_seconds", 0)
                        .put("members", 3));
        assertThat(cluster.getJsonObject("roster"))
                .isEqualTo(new JsonObject()
                        .put("connected", false)
                        .put("age_seconds", 12)
                        .put("members", 3));
        assertThat(cluster.getJsonObject("quorum").getInteger("have")).isZero();
        assertThat(cluster.getJsonObject("quorum").getBoolean("ok")).isFalse();
    }

    @Test
    void showsAClusterWithItsDirectors() throws Exception {
        dataPlane.setUnhealthy(2);

        var cluster = get("/api/v1/clusters/" + CLUSTER);

        assertThat(cluster.getString("type")).isEqualTo("self_managed");
        assertThat(cluster.getInteger("directors_up")).isEqualTo(2);
        assertThat(cluster.getInteger("directors_down")).isEqualTo(1);
        assertThat(cluster.getJsonObject("quorum").getInteger("have")).isEqualTo(3);
        assertThat(cluster.getJsonObject("quorum").getInteger("need")).isEqualTo(2);
        assertThat(cluster.getJsonObject("quorum").getBoolean("ok")).isTrue();
        var first = cluster.getJsonArray("directors").getJsonObject(0);
        assertThat(first.getString("name")).isEqualTo("director-1");
        assertThat(first.getString("version")).isEqualTo("2.5.0");
        assertThat(first.getString("connection")).isEqualTo("connected");
        assertThat(first.getJsonObject("services").getInteger("http")).isEqualTo(9001);
        var second = cluster.getJsonArray("directors").getJsonObject(1);
        assertThat(second.getString("state")).isEqualTo("unhealthy");
        assertThat(second.getJsonObject("health").getString("reason")).isEqualTo("refused 127.0.0.1:9001");
        assertThat(second.getString("connection")).isEqualTo("not_connected");
    }

    @Test
    void lastPageHasNoCursor() throws Exception {
        var directors = get("/api/v1/directors");

        assertThat(directors.getJsonArray("items")).hasSize(3);
        assertThat(directors.containsKey("next_cursor")).isTrue();
        assertThat(directors.getValue("next_cursor")).isNull();
        assertThat(get("/api/v1/clusters").getJsonArray("items")).hasSize(1);
    }

    @Test
    void showsTheStatusOfTheGateway() throws Exception {
        var status = get("/api/v1/status");

        assertThat(status.getString("name")).isEqualTo("edge-1");
        assertThat(status.getBoolean("ready")).isTrue();
        assertThat(status.getInteger("directors_up")).isEqualTo(3);
        assertThat(status.getJsonObject("checks").getBoolean("listeners_bound")).isTrue();
    }

    @Test
    void isNotReadyWhileACheckFails() throws Exception {
        assertThat(call("GET", "/readyz", null, null).statusCode()).isEqualTo(200);

        notShuttingDown.set(false);

        var response = call("GET", "/readyz?verbose", null, null);
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body())
                .isEqualTo(
                        "[+] listeners_bound ok\n[+] event_loops_running ok\n[-] not_shutting_down not yet\nnot ready\n");
        assertThat(call("GET", "/livez", null, null).statusCode()).isEqualTo(200);
    }

    @Test
    void isNeitherAliveNorReadyWhileAnEventLoopHangs() throws Exception {
        eventLoopsRunning.set(false);

        assertThat(call("GET", "/livez", null, null).statusCode()).isEqualTo(503);
        assertThat(call("GET", "/readyz", null, null).statusCode()).isEqualTo(503);
    }

    @Test
    void servesMetricsWithoutATokenOnBothAddresses() throws Exception {
        assertThat(call("GET", "/metrics", null, null).body()).isEqualTo("usher_build_info 1\n");

        var metricsAddress = URI.create("http://127.0.0.1:" + metricsPort);
        assertThat(send(HttpRequest.newBuilder(metricsAddress.resolve("/metrics"))
                                .build())
                        .body())
                .isEqualTo("usher_build_info 1\n");
        assertThat(send(HttpRequest.newBuilder(metricsAddress.resolve("/livez")).build())
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void answersWhileUnauthenticatedConnectionsReachTheLimit() throws Exception {
        var request = "GET /api/v1/status HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + ALL_PERMISSIONS + "\r\n\r\n";
        var unauthenticated = new ArrayList<RawClient>();
        try (var authenticated = RawClient.connect(port)) {
            assertThat(authenticated.send(request).reply().status()).isEqualTo(200);

            for (int number = 0; number < AdminConnectionLimiter.MAX + 50; number++) {
                unauthenticated.add(RawClient.connect(port));
            }

            assertThat(call("GET", "/livez", null, null).statusCode()).isEqualTo(200);
            assertThat(call("GET", "/metrics", null, null).statusCode()).isEqualTo(200);
            assertThat(call("GET", "/api/v1/status", ALL_PERMISSIONS, null).statusCode())
                    .isEqualTo(200);
            assertThat(authenticated.send(request).reply().status()).isEqualTo(200);
            assertThat(unauthenticated.getFirst().ended()).isTrue();
        } finally {
            for (var connection : unauthenticated) {
                connection.close();
            }
        }
    }

    @Test
    void failureToStartNamesTheAddressInUse(Vertx vertx) throws Exception {
        var taken = AdminServerBinding.plainHttp("127.0.0.1", port);

        assertThat(AdminServer.deploy(vertx, taken, null, dependencies()).toCompletionStage())
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("cannot listen on 127.0.0.1:" + port);
    }

    @Test
    void servesTlsIfConfigured(Vertx vertx, @TempDir Path folder) throws Exception {
        var certificates = new TestCertificates();
        var issued = certificates.issue(folder, "admin", "localhost");
        var binding = new AdminServerBinding(
                "127.0.0.1",
                0,
                () -> TestCertificates.read(new CertificateFileSettings(issued.certificate(), issued.key())));
        var secure = AdminServer.deploy(vertx, binding, null, dependencies()).await(10, TimeUnit.SECONDS);

        try (var trusting =
                HttpClient.newBuilder().sslContext(certificates.clientContext()).build()) {
            var uri = URI.create("https://localhost:" + secure.port() + "/livez");
            var response = trusting.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.sslSession()).isPresent();
        }
    }

    @Test
    void answersHeadWithoutABody() throws Exception {
        var response = call("HEAD", "/api/v1/directors", ALL_PERMISSIONS, null);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        assertThat(response.headers().firstValueAsLong("Content-Length").orElse(0))
                .isGreaterThan(100);
    }

    @ParameterizedTest
    @CsvSource({"/livez", "/readyz", "/metrics", "/api/v1/status", "/nothing"})
    void everyResponseHasSecurityHeaders(String path) throws Exception {
        var headers = call("GET", path, ALL_PERMISSIONS, null).headers();

        assertThat(headers.firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(headers.firstValue("Cache-Control")).contains("no-store");
        assertThat(headers.firstValue("Content-Security-Policy"))
                .contains("default-src 'none'; frame-ancestors 'none'");
        assertThat(headers.firstValue("X-Frame-Options")).contains("DENY");
        assertThat(headers.firstValue("Referrer-Policy")).contains("no-referrer");
    }

    @Test
    void ignoresTheCaseOfTheBearerScheme() throws Exception {
        var request =
                HttpRequest.newBuilder(uri("/api/v1/status")).header("Authorization", "bearer " + ALL_PERMISSIONS);

        assertThat(send(request.build()).statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> drain(String token, int director, @Nullable String body) throws Exception {
        return call("POST", "/api/v1/directors/director-" + director + "/drain", token, body);
    }

    private JsonObject get(String path) throws Exception {
        var response = call("GET", path, ALL_PERMISSIONS, null);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
        return new JsonObject(response.body());
    }

    private HttpResponse<String> call(String method, String path, @Nullable String token, @Nullable String body)
            throws Exception {
        var publisher = body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
        var request = HttpRequest.newBuilder(uri(path)).method(method, publisher);
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return send(request.build());
    }

    private HttpResponse<String> send(HttpRequest request) throws Exception {
        return client.send(request, BodyHandlers.ofString());
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private static JsonObject assertProblem(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        var problem = new JsonObject(response.body());
        assertThat(problem.getString("code")).isEqualTo(code);
        assertThat(problem.getInteger("status")).isEqualTo(status);
        return problem;
    }

    private AdminApiDependencies dependencies() throws Exception {
        var apiTokens = new ApiTokenAuthenticator(List.of(
                TestOperators.apiToken(ALL_PERMISSIONS, Set.of(Permission.values())),
                TestOperators.apiToken(READER, Set.of(Permission.CLUSTER_READ))));
        return TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", time.epochMillis()),
                clusterStates,
                new SnapshotHolder(),
                dataPlane,
                new AuthenticationDependencies(
                        apiTokens, NoOperators.loginAuthenticator(time), IpAllowList.of(List.of())),
                null,
                () -> ClusterFixtures.declared(3),
                () -> "usher_build_info 1\n",
                List.of(
                        new ReadinessCondition("listeners_bound", () -> true),
                        new ReadinessCondition("event_loops_running", eventLoopsRunning::get, true),
                        new ReadinessCondition("not_shutting_down", notShuttingDown::get)),
                time);
    }
}
