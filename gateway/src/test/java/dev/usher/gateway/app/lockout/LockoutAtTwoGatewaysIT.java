package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two gateways share a store, and the one that is asked has no traffic, nor even the other's listener.
@Tag("soak")
@Tag("control")
class LockoutAtTwoGatewaysIT {
    private static final String MAIN = "/api/v1/clusters/main";

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theOtherGatewayNamesItsSendersOrIsNamedAsSilent() throws Exception {
        try (var server = TestPostgresql.start();
                var director = StubDirector.answering("d-1")) {
            var database = server.createDatabase();
            var url = TestPostgresql.url(database);
            try (var busy = start("busy", port, url);
                    var idle = start("idle", ports.findFree(), url)) {
                var api = idle.adminApi();
                api.post("/api/v1/clusters", """
                        {"name": "main", "type": "pool", "health": {"check": "none"}, "access": {"tokens": {"enabled": true}},
                         "directors": [{"name": "d-1", "address": "127.0.0.1", "services": {"http": %d}}]}""".formatted(director.port()));
                var shop = serveWithNewToken(api, "shop");
                serveWithNewToken(api, "bank");
                var manifest = Files.writeString(
                        folder.resolve("main.yaml"), "clusters: [{name: main, access: {deny: [127.1.0.1]}}]");
                Supplier<String> diff =
                        () -> CommandResult.of(idle.commandEnvironment(), "diff", "-f", manifest.toString())
                                .outWithCode(1);

                assertThat(diff.get())
                        .contains("refuse 2 senders", "127.1.0.1  token bank  at-busy")
                        .doesNotContain("unknown");
                assertThat(api.delete(MAIN + "/tokens/" + shop + "?dry_run=true", "*")
                                .json()
                                .encode())
                        .contains("\"count\":1", "\"token\":\"shop\"", "token_revoked", "[\"busy\",\"idle\"]");
                assertThat(api.delete(MAIN + "?dry_run=true", "*").json().encode())
                        .contains("\"count\":2", "unknown_cluster");

                try {
                    freezeOutsideAWrite(busy, server.dataSource(database));
                    assertThat(diff.get()).contains("It is unknown", "Gateway busy did not answer");
                } finally {
                    busy.process().signal("CONT");
                }
            }
        }
    }

    /// Freezes `gateway` at a moment at which it does not hold the store's lock for writing. A frozen writer
    /// blocks all others until PostgreSQL disconnects it, and a preview then reports a busy store instead.
    private static void freezeOutsideAWrite(GatewayProcess gateway, DataSource store) {
        Eventually.holds("the gateway is frozen outside a write", Duration.ofSeconds(30), () -> {
            gateway.process().signal("CONT");
            boolean hasEndedItsWrites = writersFinish(store);
            gateway.process().signal("STOP");
            return hasEndedItsWrites && writersFinish(store);
        });
    }

    /// Whether the transactions that hold the store's lock for writing, or wait for it, end within a second.
    private static boolean writersFinish(DataSource store) {
        try (var connection = store.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("begin; set local lock_timeout = '1s'; lock table counter in exclusive mode; rollback");
            return true;
        } catch (SQLException problem) {
            assertThat(problem.getSQLState()).as("the state of a lock timeout").isEqualTo("55P03");
            return false;
        }
    }

    /// Returns the id of the token.
    private String serveWithNewToken(AdminApi api, String name) {
        var token =
                api.post(MAIN + "/tokens", JsonObject.of("name", name).encode()).json();
        new SampleAgent("127.1.0.1", port, "/", token.getString("value")).awaitServed();
        return token.getString("id");
    }

    private GatewayProcess start(String name, int listenerPort, String url) throws IOException {
        var yaml = """
                store: {url: "%s", secret_key: "%s"}
                listeners: [{name: at-%s, address: "127.0.0.1:%d", target: {cluster: main, service: http}}]
                """.formatted(url, Base64.getEncoder().encodeToString(new byte[32]), name, listenerPort);
        return GatewayProcess.startNamed(
                        name, Files.createDirectories(folder.resolve(name)), ports, "{ready_delay: 0s}", yaml)
                .awaitReady();
    }
}
