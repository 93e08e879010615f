package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.AdminServer;
import dev.usher.gateway.control.api.AdminServerBinding;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.NoOperators;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.membership.time.FakeTicker;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Commands for clusters, Devices and tokens in the store, against a management API with a store.
@ExtendWith(VertxExtension.class)
class StoreCommandsIT {

    private final FakeTicker time = new FakeTicker();
    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final StoredTestEstate estate;

    StoreCommandsIT(@TempDir Path folder) {
        estate = new StoredTestEstate(folder).withSampleCluster();
    }

    @BeforeEach
    void serve(Vertx vertx, VertxTestContext started) throws Exception {
        environment.put(AdminApiClient.TOKEN_VARIABLE, "secret");
        AdminServer.start(vertx, AdminServerBinding.plainHttp("127.0.0.1", 0), null, apiDependencies())
                .onSuccess(server -> environment.put(AdminApiClient.URL_VARIABLE, "http://127.0.0.1:" + server.port()))
                .onComplete(started.succeedingThenComplete());
    }

    @AfterEach
    void stop() {
        estate.close();
    }

    @Test
    void printsDirectorsWithoutACluster() {
        assertThat(usher("get", "directors", "alone")).isZero();

        assertThat(out).hasToString("""
                NAME   CLUSTER  STATE    IN FLIGHT  VERSION  SIDECAR        ADDRESS    REASON
                alone  -        unknown  0          -        not_connected  127.0.0.1
                """);
        assertThat(usher("get", "directors", "-o", "json")).isZero();
    }

    @Test
    void printsDevices() {
        device("fw-2", "made");
        device("fw-1", null);

        assertThat(usher("get", "devices")).isZero();

        assertThat(out).hasToString("""
                NAME  TYPE      CLUSTER  DIRECTOR
                fw-1  firewall  -        -
                fw-2  firewall  made     -
                """);
    }

    @Test
    void readsAllPagesOfAList() {
        IntStream.range(0, 501).forEach(number -> device("fw-" + number, null));

        assertThat(usher("get", "devices", "-o", "json")).isZero();

        var list = new JsonObject(out.toString());
        assertThat(list.getJsonArray("items")).hasSize(501);
        assertThat(list.getMap()).containsEntry("next_cursor", null);
    }

    @Test
    void stopsAtTheLimit() {
        assertThat(usher("get", "directors", "--limit", "2", "-o", "json")).isZero();

        var list = new JsonObject(out.toString());
        assertThat(list.getJsonArray("items")).hasSize(2);
        assertThat(list.getString("next_cursor")).isNotNull();
        assertThat(usher("get", "directors", "--limit", "0")).isEqualTo(2);
    }

    @Test
    void printsTheActivityLog() {
        usher("disable", "cluster", "made");
        out.getBuffer().setLength(0);

        assertThat(usher("get", "activity", "--limit", "1")).isZero();

        assertThat(out.toString().lines().toList())
                .hasSize(2)
                .first()
                .asString()
                .matches("WHEN +WHO +FROM +WHAT +OBJECT +DESCRIPTION");
        assertThat(out.toString().lines().toList().getLast())
                .contains("secret@example.com  127.0.0.1  DisabledCluster  made ");
        assertThat(usher("get", "activity", "made")).isEqualTo(2);
    }

    @Test
    void enablesAndDisablesClustersAndDirectors() {
        assertThat(usher("disable", "cluster", "made")).isZero();
        assertThat(usher("enable", "cluster", "made")).isZero();
        assertThat(usher("disable", "director", "alone")).isZero();

        assertThat(out).hasToString("""
                Cluster made is disabled.
                Cluster made is enabled.
                Director alone is disabled.
                """);
        assertThat(usher("enable", "director", "alone", "-o", "json")).isZero();
        assertThat(out.toString()).contains("\"enabled\" : true");
    }

    @Test
    void printsWhyItCannotEnableOrDisable() {
        assertThat(usher("disable", "director", "d-1")).isOne();
        assertThat(err.toString()).endsWith("[409 director_in_cluster]\n");
        assertThat(usher("enable", "cluster", "none")).isOne();
        assertThat(err.toString()).endsWith("none (expected: the name of a cluster) [404 cluster_not_found]\n");
        assertThat(usher("enable", "roof", "none")).isEqualTo(2);
        assertThat(usher("enable", "cluster", "a/b")).isEqualTo(2);
    }

    @Test
    void createsATokenAndPrintsItsValueOnce() {
        assertThat(usher(
                        "token",
                        "create",
                        "made",
                        "branch",
                        "--expires",
                        "unlimited",
                        "--listener",
                        "agents",
                        "--source",
                        "10.0.0.0/8",
                        "--source",
                        "192.0.2.7"))
                .isZero();

        var lines = out.toString().lines().toList();
        assertThat(TokenValue.wellFormed(lines.getFirst().replaceFirst("value +", "")))
                .isTrue();
        assertThat(lines.subList(2, 7))
                .containsExactly(
                        "name     branch", "cluster  made", "expires  never", "", "The value is shown this once.");
        out.getBuffer().setLength(0);
        assertThat(usher("token", "list", "made")).isZero();
        assertThat(out.toString().lines().toList().getLast())
                .matches("[0-9a-f]{32}  branch  api +never +- +- +0 +agents +10.0.0.0/8, 192.0.2.7");
    }

    @Test
    void revokesAToken() {
        usher("token", "create", "made", "branch", "-o", "json");
        var id = new JsonObject(out.toString()).getString("id");
        out.getBuffer().setLength(0);

        assertThat(usher("token", "revoke", "made", id)).isZero();

        assertThat(out).hasToString(id + " is revoked: 0 connections closed.\n");
        out.getBuffer().setLength(0);
        assertThat(usher("token", "list", "made", "-o", "yaml")).isZero();
        assertThat(out.toString()).contains("revoked_at: \"20");
    }

    @Test
    void printsGatewaysThatDidNotConfirmARevocation() {
        estate.storeDependencies()
                .store()
                .writeInternalState(notes -> {
                    notes.recordHeartbeat("edge-2", "");
                    return 0;
                })
                .join();

        assertThat(usher("token", "revoke", "eu-west", "ab".repeat(16))).isZero();

        assertThat(out.toString())
                .endsWith(
                        " is revoked: 0 connections closed.\nNot confirmed by: edge-2, which may accept the token until it reaches the store.\n");
    }

    @Test
    void printsWhyATokenCannotBeCreatedOrRevoked() {
        assertThat(usher("token", "create", "eu-west", "branch")).isOne();
        assertThat(err.toString()).endsWith("[409 declared_in_yaml]\n");
        assertThat(usher("token", "create", "made", "branch", "--source", "nowhere", "--listener", "doors"))
                .isOne();
        assertThat(err.toString())
                .contains("--source: nowhere", "--listener: doors")
                .endsWith("[422 invalid_body]\n");
        assertThat(usher("token", "revoke", "made", "0")).isOne();
        assertThat(err.toString()).endsWith("[404 token_not_found]\n");
        assertThat(usher("token", "create", "made")).isEqualTo(2);
        assertThat(usher("token", "revoke", "made", "../x")).isEqualTo(2);
    }

    private void device(String name, @Nullable String cluster) {
        var body = new JsonObject().put("name", name).put("type", "firewall").put("cluster", cluster);
        estate.storeDependencies()
                .devices()
                .create(new ChangeAuthor("ops@example.com", ""), body.encode(), false)
                .join();
    }

    private int usher(String... arguments) {
        var terminal = Terminal.piped("", new PrintWriter(out, true), new PrintWriter(err, true));
        var context = new CommandContext(terminal, environment, time, time::advance, ZoneOffset.UTC, new Random(7));
        return Usher.commandLine(context).execute(arguments);
    }

    private AdminApiDependencies apiDependencies() throws Exception {
        var apiToken = TestOperators.apiToken("secret", Set.of(Permission.values()));
        return TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", time.epochMillis()),
                new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time),
                new SnapshotHolder(),
                List::of,
                new AuthenticationDependencies(
                        new ApiTokenAuthenticator(List.of(apiToken)),
                        NoOperators.loginAuthenticator(time),
                        IpAllowList.of(List.of())),
                estate.storeDependencies(),
                estate::declarations,
                () -> "",
                List.of(),
                time);
    }
}
