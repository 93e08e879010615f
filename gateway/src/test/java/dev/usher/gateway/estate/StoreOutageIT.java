package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests gateways that start while their store is unreachable: they serve the store copy.
@Tag("soak")
@Order(1)
class StoreOutageIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final String yaml = """
            listeners:
              - {name: agents, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
            """.formatted(port);
    private final List<StubDirector> directors =
            List.of(StubDirector.answering("d-1"), StubDirector.answering("d-2"), StubDirector.answering("d-3"));

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void closeDirectors() {
        directors.forEach(StubDirector::close);
    }

    @Test
    void theStoreCopyIsServedWhileAnotherProcessLocksTheSqliteFile() throws IOException {
        var file = folder.resolve("usher.db");
        Files.writeString(folder.resolve("usher.db.key"), StoreEditor.SECRET_KEY);
        var url = "sqlite:" + file;
        var editor = new StoreEditor(new DatabaseLocation.Sqlite(file), yaml);
        editor.createCluster("local", directors);
        var token = editor.createToken("local", "ci");
        var value = Objects.requireNonNull(token.value());
        editor.close();
        try (var gateway = start(url)) {
            Eventually.holds("served", LIMIT, () -> status(value) == 200);
            awaitCopy(token.token().digest().toString());
            gateway.process().kill();
        }

        var lockHolder = new StoreEditor(new DatabaseLocation.Sqlite(file), yaml);
        try (var gateway = start(url).awaitReady()) {
            Eventually.holds("served from the store copy", LIMIT, () -> status(value) == 200);
            assertThat(status(TokenValue.generate(new SecureRandom()))).isEqualTo(401);
            assertThat(gateway.process().awaitOutput("the store is unreachable"))
                    .containsOnlyOnce("the store is unreachable; its copy ")
                    .containsPattern("is served, confirmed at \\S+Z, \\d+ s ago")
                    .doesNotContain(value.reveal());
            var store = storeStatus(gateway);
            assertThat(store.getBoolean("reachable")).isFalse();
            assertThat(store.getString("problem")).contains("the gateway's log has the details");
            gateway.process().awaitOutput("has it open");
            assertThat(store.getLong("copy_age_seconds")).isNotNegative();
            assertThat(gateway.adminApi().metrics())
                    .containsEntry("usher_store_reachable", 0.0)
                    .containsKey("usher_store_copy_age_seconds");

            lockHolder.revokeToken("local", token.token().id());
            assertThat(status(value)).isEqualTo(200);
            gateway.process().kill();
        }

        try (var gateway = start(url, "copy_valid_for: 0s")) {
            Eventually.holds("no copy is served", LIMIT, () -> status(value) == 503);
            // The output also has the lines of the previous start, which has served the copy.
            assertThat(gateway.process().awaitOutput("stored clusters answer 503"))
                    .containsOnlyOnce("is served, confirmed at")
                    .containsPattern("the store is unreachable, and its copy \\S+ is too old to be served");
            lockHolder.close();
            Eventually.holds("the store is read again", LIMIT, () -> status(value) == 401);
        }
    }

    @Test
    void theStoreCopyIsServedWhilePostgresqlIsDown() throws Exception {
        try (var server = TestPostgresql.start()) {
            var database = server.createDatabase();
            var url = TestPostgresql.url(database);
            try (var editor = new StoreEditor(database, yaml)) {
                editor.createCluster("local", directors);
                var token = editor.createToken("local", "ci");
                var value = Objects.requireNonNull(token.value());
                try (var gateway = start(url)) {
                    Eventually.holds("served", LIMIT, () -> status(value) == 200);
                    awaitCopy(token.token().digest().toString());
                    server.kill();
                    assertThat(status(value)).isEqualTo(200);
                    gateway.process().kill();
                }

                try (var _ = start(url).awaitReady()) {
                    Eventually.holds("served from the store copy", LIMIT, () -> status(value) == 200);

                    server.startServer();
                    Eventually.holds(
                            "the store is reachable again",
                            LIMIT,
                            () -> editor.store().availability().reachable());
                    var secondValue = Objects.requireNonNull(
                            editor.createToken("local", "other").value());
                    Eventually.holds("a change arrives", LIMIT, () -> status(secondValue) == 200);
                    editor.revokeToken("local", token.token().id());
                    Eventually.holds("a second change arrives", LIMIT, () -> status(value) == 401);
                }
            }
        }
    }

    /// Until the backup is restored the database is empty, which must not be taken for the current state.
    @Test
    void theStoreCopyIsServedUntilABackupIsRestored() throws Exception {
        try (var server = TestPostgresql.start()) {
            var database = server.createDatabase();
            var url = TestPostgresql.url(database);
            var editor = new StoreEditor(database, yaml);
            editor.createCluster("local", directors);
            var token = editor.createToken("local", "ci");
            var value = Objects.requireNonNull(token.value());
            editor.close();
            var backup = server.backup(database);
            try (var gateway = start(url)) {
                Eventually.holds("served", LIMIT, () -> status(value) == 200);
                awaitCopy(token.token().digest().toString());
                server.replaceByEmpty(database);
                Eventually.holds(
                        "the missing store is logged",
                        LIMIT,
                        () -> gateway.process().output().contains("an empty database"));
                assertThat(status(value)).isEqualTo(200);
                gateway.process().kill();
            }

            try (var gateway = start(url).awaitReady()) {
                Eventually.holds("served from the store copy", LIMIT, () -> status(value) == 200);
                server.restore(database, backup);
                try (var restored = new StoreEditor(database, yaml)) {
                    restored.revokeToken("local", token.token().id());
                    Eventually.holds("a change arrives", LIMIT, () -> status(value) == 401);
                }
                assertThat(storeStatus(gateway).getMap()).containsEntry("restored_at", null);

                server.replaceByEmpty(database);
                server.restore(database, backup);
                Eventually.holds(
                        "the status shows that changes were lost",
                        LIMIT,
                        () -> storeStatus(gateway).getInstant("restored_at") != null);
            }
        }
    }

    private static JsonObject storeStatus(GatewayProcess gateway) {
        return gateway.adminApi().get("/api/v1/status").json().getJsonObject("store");
    }

    private GatewayProcess start(String url) {
        return start(url, "copy_valid_for: 1h");
    }

    private GatewayProcess start(String url, String copySetting) {
        return GatewayProcess.start(
                folder,
                ports,
                "{ready_delay: 0s}",
                "store: {url: \"" + url + "\", secret_key: \"" + StoreEditor.SECRET_KEY + "\", " + copySetting + "}\n"
                        + yaml);
    }

    private void awaitCopy(String digest) {
        var copy = folder.resolve("data").resolve("it.store-copy.json");
        Eventually.holds("the copy is on disk", LIMIT, () -> {
            try {
                return Files.exists(copy) && Files.readString(copy).contains(digest);
            } catch (IOException _) {
                return false;
            }
        });
    }

    /// The status of a request with this token; 0 while nothing listens.
    private int status(TokenValue token) {
        try (var client = RawClient.connect(port)) {
            return client.send("GET / HTTP/1.1\r\nHost: usher\r\nAuthorization: Bearer ", token.reveal(), "\r\n\r\n")
                    .reply()
                    .status();
        } catch (IOException _) {
            return 0;
        }
    }
}
