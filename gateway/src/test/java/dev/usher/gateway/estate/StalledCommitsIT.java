package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs two gateways on a PostgreSQL server that answers queries, but lets every write wait.
@Tag("soak")
@Tag("control")
class StalledCommitsIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String REACHABLE = "usher_store_reachable";

    private final Path folder;
    private final LocalPorts ports = new LocalPorts();

    StalledCommitsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            alter system set synchronous_standby_names = 'standby' | alter system reset synchronous_standby_names
            begin; lock table counter in exclusive mode            | commit
            """)
    void writesThatKeepTimingOutAreAnOutageInWhichADrainWorks(String stall, String repair)
            throws IOException, SQLException {
        try (var server = TestPostgresql.start();
                var first = StubDirector.answering("first");
                var second = StubDirector.answering("second")) {
            var database = server.createDatabase();
            try (var near = gateway("near", database, first, second);
                    var far = gateway("far", database, first, second);
                    var connection = server.connect(database);
                    var statement = connection.createStatement()) {
                statement.execute(stall);
                statement.execute("select pg_reload_conf()");

                awaitMetric(near, 0);
                awaitMetric(far, 0);
                assertThat(near.process().output()).containsOnlyOnce("writes keep timing out");
                assertThat(usher(near, "status"))
                        .contains("the store does not answer, or takes no writes")
                        .doesNotContain("has died");
                assertThat(near.runCommand("drain", "first", "--wait")).isZero();
                assertThat(near.adminApi().director("first").getString("state")).isEqualTo("drained");

                statement.execute(repair);
                statement.execute("select pg_reload_conf()");

                awaitMetric(near, 1);
                awaitMetric(far, 1);
                Eventually.holds(
                        "the other gateway follows the drain",
                        LIMIT,
                        () -> far.adminApi()
                                .director("first")
                                .getString("state")
                                .equals("drained"));
            }
        }
    }

    private static void awaitMetric(GatewayProcess gateway, double value) {
        Eventually.holds(
                REACHABLE + " is " + value,
                LIMIT,
                () -> Double.valueOf(value).equals(gateway.adminApi().metric(REACHABLE)));
    }

    private GatewayProcess gateway(String name, DatabaseLocation.Postgresql database, StubDirector... directors)
            throws IOException {
        var yaml = """
                store: {url: "%s", secret_key: "%s"}
                listeners: [{name: in, address: "127.0.0.1:%d", target: {cluster: main, service: http}}]
                clusters:
                  - name: main
                    type: pool
                    directors:
                      - {name: first, address: 127.0.0.1, services: {http: %d}}
                      - {name: second, address: 127.0.0.1, services: {http: %d}}
                """.formatted(
                        TestPostgresql.url(database),
                        StoreEditor.SECRET_KEY,
                        ports.findFree(),
                        directors[0].port(),
                        directors[1].port());
        return GatewayProcess.startNamed(
                        name, Files.createDirectory(folder.resolve(name)), ports, "{ready_delay: 0s}", yaml)
                .awaitReady();
    }

    private static String usher(GatewayProcess gateway, String command) {
        var output = new StringWriter();
        Usher.execute(ScriptedRolloutRun.context(gateway.commandEnvironment(), output, _ -> {}), command);
        return output.toString().replaceAll("\\s+", " ");
    }
}
