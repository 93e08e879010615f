package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static dev.usher.gateway.upgrade.RecordedInstallation.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs a gateway of the last release, built from its commit, beside today's on one PostgreSQL that the release has
/// filled.
@Tag("soak")
@Isolated("asserts how soon changes are in force")
@Tag("control")
class MixedGatewaysIT {

    private static final Duration IN_FORCE_WITHIN = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int READING_CONNECTIONS = 5;
    private static final String WEIGHTED = "{\"balancing\": {\"policy\": \"weighted\", \"slow_start\": \"10s\"}}";

    private final StubDirector director = StubDirector.answering("stub");
    private final TestPostgresql server = TestPostgresql.start();
    private final List<RecordedInstallation> gateways = new ArrayList<>();
    private volatile boolean sending = true;
    private int tokens;

    @TempDir
    private Path folder = Path.of("");

    MixedGatewaysIT() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        sending = false;
        gateways.forEach(RecordedInstallation::close);
        server.close();
        director.close();
    }

    @Test
    void theLastReleaseServesBesideTodaysAndIsTakenOverWithoutLoss() throws Exception {
        var old = install("old");
        var database = restore(old);
        var released = old.start(Release.LAST);
        var today = install("today");
        today.use(database);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var senders = new ArrayList<Future<List<String>>>();
            try {
                awaitServing(old);
                senders.add(threads.submit(() -> send(old, "a")));
                senders.add(threads.submit(() -> send(old, "b")));
                today.start();
                awaitServing(today);
                senders.add(threads.submit(() -> send(today, "c")));

                restrictThrough(today, LIMIT);
                restrictThrough(today, IN_FORCE_WITHIN);
                restrictThrough(old, IN_FORCE_WITHIN);
                assertThat(today.changeCluster(WEIGHTED).status()).isEqualTo(200);
                var preview = today.api
                        .post("/api/v1/clusters/managed/disable?dry_run=true", "{}")
                        .body();
                assertThat(preview).contains("This would refuse").doesNotContain("did not answer");
                cutConnections(database);
                restrictThrough(today, LIMIT);

                old.start("--takeover");
                assertThat(released.exitCode(90)).isZero();
                restrictThrough(old, LIMIT);
                restrictThrough(today, IN_FORCE_WITHIN);
            } finally {
                sending = false;
            }
            assertArrivedOnce(senders);
        }
        assertThat(released.output()).contains("0 requests cut").doesNotContain("cannot be read", "schema version");
    }

    @Test
    void eachVersionRevertsWhatTheOtherHasChanged() throws Exception {
        var old = install("old");
        var today = install("today");
        today.use(restore(old));
        old.start(Release.LAST);
        awaitServing(old);
        today.start();
        awaitServing(today);

        assertReverts(old, today);
        assertReverts(today, old);
    }

    /// The change has so many sources that its activity entry is stored in two tables.
    private static void assertReverts(RecordedInstallation editor, RecordedInstallation reverter) {
        var valid = editor.credential("valid");
        var blocks = IntStream.range(0, 500).mapToObj(i -> "\"10." + i / 250 + "." + i % 250 + ".0/24\"");
        allow(editor, blocks.collect(Collectors.joining(", ")) + ", \"0.0.0.0/0\"");
        reverter.awaitVerdict("127.0.0.2", valid, "200");
        editor.awaitVerdict("127.0.0.2", valid, "200");
        var entry = newestUpdate(reverter);
        assertThat(entry.getString("description")).endsWith("+10.1.249.0/24");

        assertThat(revert(reverter, entry).status()).isEqualTo(200);

        editor.awaitVerdict("127.0.0.2", valid, "acl_denied");
        reverter.awaitVerdict("127.0.0.2", valid, "acl_denied");
    }

    private RecordedInstallation install(String name) throws IOException {
        var installation = new RecordedInstallation(Release.LAST, POSTGRESQL, folder.resolve(name));
        installation.edit("gateway.yaml", text -> text.replace("{name: edge,", "{name: " + name + ","));
        gateways.add(installation);
        return installation;
    }

    private DatabaseLocation.Postgresql restore(RecordedInstallation installation) throws IOException, SQLException {
        var database = installation.restoreInto(server);
        try (var connection = server.connect(database)) {
            RecordedInstallation.leadTo(director, connection);
            // The recorded gateway is long gone.
            RecordedInstallation.execute(connection, "delete from gateway");
        }
        return database;
    }

    private static void awaitServing(RecordedInstallation gateway) {
        gateway.awaitVerdict("127.0.0.1", gateway.credential("valid"), "200");
    }

    /// A released gateway checks the version of the schema with each new connection.
    private void cutConnections(DatabaseLocation.Postgresql database) throws SQLException {
        try (var connection = server.connect(database)) {
            RecordedInstallation.execute(
                    connection,
                    "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'usher'");
        }
        // A gateway takes turns with its connections, and replaces each after a call has failed on it.
        for (var gateway : gateways) {
            var readsInARow = new AtomicInteger();
            Eventually.holds("the gateway reads the store again", LIMIT, () -> {
                boolean read = gateway.api.statusOrZero("/api/v1/activity?limit=1") == 200;
                return readsInARow.updateAndGet(count -> read ? count + 1 : 0) > READING_CONNECTIONS;
            });
        }
    }

    /// Admits another token and another address through `editor`, takes both back, and sees that at all gateways.
    private void restrictThrough(RecordedInstallation editor, Duration limit) {
        var valid = editor.credential("valid");
        allow(editor, "\"127.0.0.1\", \"127.0.0.2\"");
        var body = "{\"name\": \"agent-" + tokens++ + "\"}";
        var token = untilAnswered(() -> editor.api.post("/api/v1/clusters/managed/tokens", body))
                .json();
        gateways.forEach(gateway -> gateway.awaitVerdict("127.0.0.2", token.getString("value"), "200"));

        var revocation =
                untilAnswered(() -> editor.api.delete("/api/v1/clusters/managed/tokens/" + token.getString("id"), "*"));
        assertThat(revocation.status()).as(revocation.body()).isEqualTo(200);
        var untilRevoked = Eventually.holds(
                "the token is refused",
                limit,
                () -> gateways.stream()
                        .allMatch(gateway ->
                                gateway.verdict(token.getString("value")).startsWith("token_")));
        allow(editor, "\"127.0.0.1\"");
        var untilDenied = Eventually.holds(
                "the address is refused",
                limit,
                () -> gateways.stream()
                        .allMatch(gateway ->
                                gateway.verdict("127.0.0.2", "/", valid).equals("acl_denied")));
        System.out.printf(
                "in force at both gateways: the revocation after %d ms, the allow-list after %d ms%n",
                untilRevoked.toMillis(), untilDenied.toMillis());
    }

    private static JsonObject newestUpdate(RecordedInstallation gateway) {
        return gateway.api
                .get("/api/v1/activity?action=UpdatedCluster&limit=1")
                .json()
                .getJsonArray("items")
                .getJsonObject(0);
    }

    private static AdminApi.Response revert(RecordedInstallation gateway, JsonObject entry) {
        return gateway.api.post("/api/v1/activity/" + entry.getLong("id") + "/revert", "{}");
    }

    private static void allow(RecordedInstallation editor, String sources) {
        var change = untilAnswered(
                () -> editor.changeCluster("{\"access\": {\"restriction\": {\"sources\": [" + sources + "]}}}"));
        assertThat(change.status()).as(change.body()).isEqualTo(200);
    }

    /// The first change on a connection that was cut gets 503.
    private static AdminApi.Response untilAnswered(Supplier<AdminApi.Response> call) {
        var last = new AtomicReference<AdminApi.Response>();
        Eventually.holds("the store answers", LIMIT, () -> {
            last.set(call.get());
            return last.get().status() != 503;
        });
        return Objects.requireNonNull(last.get());
    }

    /// Sends numbered requests on a connection that it keeps for as long as it may, and never tries twice.
    ///
    /// @return their paths
    private List<String> send(RecordedInstallation gateway, String sender) throws IOException {
        var paths = new ArrayList<String>();
        while (sending) {
            try (var client = RawClient.connect(gateway.agentPort)) {
                for (boolean open = true; sending && open; LockSupport.parkNanos(PAUSE_NANOS)) {
                    paths.add("/load/" + sender + "/" + paths.size());
                    var response = client.send(
                                    RecordedInstallation.request(paths.getLast(), gateway.credential("valid")))
                            .reply();
                    assertThat(response.status()).as(response.body()).isEqualTo(200);
                    open = !response.field("connection").equals("close");
                }
            }
        }
        return paths;
    }

    private void assertArrivedOnce(List<Future<List<String>>> senders) throws Exception {
        var sent = new ArrayList<String>();
        for (var sender : senders) {
            assertThat(sender.get()).isNotEmpty();
            sent.addAll(sender.get());
        }
        var received = director.received().stream()
                .map(request -> request.line().split(" ", 3)[1])
                .filter(path -> path.startsWith("/load/"));
        assertThat(received.sorted().toList()).isEqualTo(sent.stream().sorted().toList());
        System.out.printf("each of %d requests was answered with 200 and arrived once%n", sent.size());
    }
}
