package dev.usher.gateway.estate;

import static dev.usher.gateway.estate.ScriptedRolloutRun.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asks the gateway `idle` about traffic that only the gateway `busy` gets. Both use one store.
@Tag("soak")
@Tag("control")
class TrafficOfAllGatewaysIT {
    private static final String ABOVE_ZERO = "(?!0\\.0\\b)\\d+\\.\\d+";

    private final Path folder;
    private final LocalPorts ports = new LocalPorts();

    TrafficOfAllGatewaysIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void tablesShowTheTrafficOfAllGatewaysAndNameThem() throws IOException, SQLException {
        int listener = ports.findFree();
        try (var server = TestPostgresql.start();
                var director = StubDirector.answering("one");
                var pool = new MessagePool("udp")) {
            var common = """
                    store: {url: "%s", secret_key: "%s"}
                    clusters: [{name: main, directors: ["127.0.0.1:%d"]}, %s]
                    """.formatted(
                            TestPostgresql.url(server.createDatabase()),
                            StoreEditor.SECRET_KEY,
                            director.port(),
                            pool.clusterYaml());
            var http = "{name: in, address: '127.0.0.1:%d', target: {cluster: main}}";
            try (var idle = gateway("idle", common, http.formatted(ports.findFree()));
                    var _ = gateway("busy", common, http.formatted(listener) + ", " + pool.listenerYaml());
                    var _ = new SteadyPosts(listener)) {
                assertRequestsAreAddedUp(idle);
                assertMessagesAreAddedUp(idle, pool);
                assertARollingRunCountsMessages(idle, pool);

                server.kill();

                Eventually.holds(
                        "the table says that it lacks the other gateways",
                        LIMIT,
                        () -> usher(idle, "get clusters").contains("all figures are those of gateway idle alone"));
            }
        }
    }

    private static void assertRequestsAreAddedUp(GatewayProcess idle) {
        Eventually.holds(
                "the rate of the other gateway is shown",
                LIMIT,
                () -> usher(idle, "get cluster main").matches("(?s).*\nmain pool [^\n]* " + ABOVE_ZERO + " .*"));
        assertThat(usher(idle, "get directors --cluster main"))
                .contains("sums over the gateways busy, idle", "as gateway idle sees them")
                .containsPattern(" 127.0.0.1 " + ABOVE_ZERO);
        assertThat(usher(idle, "describe cluster main"))
                .contains("as gateway idle sees them")
                .containsPattern("REQ/S " + ABOVE_ZERO);
        assertThat(usher(idle, "get directors --watch")).startsWith("The rows are as gateway idle sees them.");
        var released = new JsonObject(usher(idle, "describe cluster main -o json")).getJsonObject("traffic");
        assertThat(released.getDouble("requests_per_second")).isIn(0.0, null);
    }

    private static void assertMessagesAreAddedUp(GatewayProcess idle, MessagePool pool) {
        Eventually.holds("the messages of the other gateway are shown", LIMIT, () -> {
            pool.send(1);
            return usher(idle, "get pools").contains("Messages a second, which REQ/S does not count: udp ")
                    && usher(idle, "describe pool udp").contains("\nMESSAGES/S ");
        });
    }

    private static void assertARollingRunCountsMessages(GatewayProcess idle, MessagePool pool) throws IOException {
        try (var run = new ScriptedRolloutRun(idle.commandEnvironment(), "udp --from udp-2 --soak 0s")) {
            run.awaitProgram();
            pool.send(7);
            run.endProgram(0);

            assertThat(run.awaitExit(0)).contains("Meanwhile the Directors got 7 messages.");
        }
    }

    private GatewayProcess gateway(String name, String common, String listeners) throws IOException {
        var yaml = common + "listeners: [" + listeners + "]\n";
        return GatewayProcess.startNamed(
                        name, Files.createDirectory(folder.resolve(name)), ports, "{ready_delay: 0s}", yaml)
                .awaitReady();
    }

    /// Runs a command, and returns both its streams with single spaces between columns. A watch ends at its first
    /// pause.
    private static String usher(GatewayProcess gateway, String line) {
        var output = new StringWriter();
        CommandEnvironment.Sleeper interrupting = _ -> {
            throw new InterruptedException();
        };
        Usher.execute(
                ScriptedRolloutRun.context(gateway.commandEnvironment(), output, interrupting), line.split(" ", -1));
        return output.toString().replaceAll(" +", " ");
    }
}
