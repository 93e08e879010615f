package dev.usher.gateway.estate;

import static dev.usher.gateway.estate.ScriptedRolloutRun.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.Dnsmasq;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `usher rollout run` after the one-line start, with DNS, with two gateways and with sidecars.
@Tag("soak")
@Tag("rollouts")
class RolloutRunSetupsIT {
    /// Fails if the program's output is a pipe of its own, which would end a collector that the program has started.
    private static final String SHARES_STANDARD_ERROR = "[ /proc/$$/fd/1 -ef /proc/$$/fd/2 ]";

    private final Path folder;
    private final LocalPorts ports = new LocalPorts();
    private final int listener = ports.findFree();
    private final List<RestartableCollector> collectors = RestartableCollector.start("main", 2);
    private final RestartableCollector first = collectors.getFirst();
    private final RestartableCollector second = collectors.getLast();

    RolloutRunSetupsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        collectors.forEach(RestartableCollector::close);
    }

    @Test
    void afterTheOneLineStartItNeedsNoLoginAndPassesArgumentsUnchanged() throws IOException {
        int admin = ports.findFree();
        var start = "gateway --listen 127.0.0.1:%d --to localhost:%d,127.0.0.1:%d --admin %d"
                .formatted(listener, first.port, second.port, admin);
        var file = "@" + Files.writeString(folder.resolve("words"), "expanded");
        var json = folder.resolve("result.json");
        try (var api = new AdminApi(admin, "none");
                var _ = JavaProcess.start(
                        folder.resolve("gateway.log"), List.of("-Xmx192m"), Usher.class, start.split(" ", -1))) {
            Eventually.holds("the gateway is ready", Duration.ofMinutes(2), api::ready);
            var words = Stream.concat(
                    Stream.of(("rollout run collectors --soak 0s -o json --url " + api.url() + " -- sh -c")
                            .split(" ", -1)),
                    Stream.of(
                            "printf '<%s>' $USHER_DIRECTOR $USHER_DIRECTOR_ADDRESS \"$@\"; " + SHARES_STANDARD_ERROR,
                            "sh",
                            "ops@{address}",
                            file,
                            "--",
                            "--help",
                            "-o",
                            "",
                            "a b;$HOME",
                            "{other}"));

            try (var command = JavaProcess.startWithPrefix(
                    List.of("sh", "-c", "exec \"$@\" >\"$0\"", json.toString()),
                    folder.resolve("usher.log"),
                    JavaProcess.SMALL_JVM_FLAGS,
                    Usher.class,
                    words.toArray(String[]::new))) {
                assertThat(command.exitCode(120)).as(command.output()).isZero();
                assertThat(command.output())
                        .contains(
                                "<collectors-localhost-%d><localhost><ops@localhost><%s><--><--help><-o><><a b;$HOME><{other}>"
                                        .formatted(first.port, file),
                                "<ops@127.0.0.1>");
                assertThat(new JsonObject(Files.readString(json)).getString("state"))
                        .isEqualTo("completed");
            }
        }
    }

    @Test
    void aDirectorFromDnsIsPassedByItsAddressAndMayLeaveWhileItRestarts() throws IOException {
        var both = "127.0.0.1 one.test two.test\n";
        try (var dns = new Dnsmasq(
                        folder,
                        both,
                        "--srv-host=_c._tcp.test,one.test," + first.port,
                        "--srv-host=_c._tcp.test,two.test," + second.port);
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", """
                        listeners: [{name: in, address: "127.0.0.1:%d", target: {cluster: main}}]
                        clusters:
                          - {name: main, type: pool, discover: {srv: _c._tcp.test, resolvers: ["%s"], refresh: 1s}}
                        """.formatted(listener, dns.address()));
                var run = new ScriptedRolloutRun(gateway.awaitReady().commandEnvironment(), "main --soak 0s")) {
            var director = run.awaitProgram();
            assertThat(director).endsWith("127.0.0.1");
            var stopped = director.getFirst().endsWith("-" + first.port) ? first : second;
            stopped.close();
            dns.serve(stopped.equals(first) ? "127.0.0.1 two.test\n" : "127.0.0.1 one.test\n");
            run.endProgram(0);
            run.awaitOutput("waiting for its return");
            stopped.restart();
            dns.serve(both);
            run.awaitProgram();
            run.endProgram(0);

            assertThat(run.awaitExit(0)).contains("Completed: 2 of 2");
        }
    }

    @Test
    void trafficAtTheOtherGatewayIsAwaitedAndJudged() throws IOException, SQLException {
        try (var server = TestPostgresql.start()) {
            var store = TestPostgresql.url(server.createDatabase());
            try (var idle = gateway("idle", ports.findFree(), store);
                    var busy = gateway("busy", listener, store)) {
                idle.awaitReady();
                busy.awaitReady();
                restartOneAndBreakTheOther(idle, busy);
            }
        }
    }

    @Test
    void aStepDoesNotPassWhileTheStoreHidesTheOtherGatewaysAnswers() throws IOException, SQLException {
        try (var server = TestPostgresql.start()) {
            var store = TestPostgresql.url(server.createDatabase());
            try (var _ = gateway("busy", listener, store).awaitReady();
                    var idle = gateway("idle", ports.findFree(), store).awaitReady();
                    var _ = new SteadyPosts(listener);
                    var run = new ScriptedRolloutRun(idle.commandEnvironment(), "main --from main-2 --soak 10s")) {
                run.awaitProgram();
                run.endProgram(0);
                run.awaitOutput("watching its answers");

                server.kill();
                second.status = 500;

                assertThat(run.awaitExit(1)).contains("Stopped at main-2: the store is unavailable");
            }
        }
    }

    private void restartOneAndBreakTheOther(GatewayProcess idle, GatewayProcess busy) throws IOException {
        try (var request = first.holdRequest(listener, second);
                var posts = new SteadyPosts(listener);
                var run = new ScriptedRolloutRun(idle.commandEnvironment(), "main --soak 1s")) {
            Eventually.holds(
                    "the drain arrives",
                    LIMIT,
                    () -> "draining".equals(busy.adminApi().director("main-1").getString("state")));
            first.checks.set(0);
            Eventually.holds("both gateways check thrice", LIMIT, () -> first.checks.get() >= 6);
            assertThat(run.output()).doesNotContain("running");
            first.release();
            assertThat(request.reply().status()).isEqualTo(200);
            run.awaitProgram();
            first.restart();
            run.endProgram(0);
            run.awaitProgram();
            assertThat(posts.statuses).containsExactly(200);

            second.status = 500;
            run.endProgram(0);

            assertThat(run.awaitExit(1)).contains("main-1 done healthy", "Stopped at main-2: its service http failed");
        }
    }

    @Test
    void aGatewayThatCannotReportIsWaitedForUntilTheDeadline() throws IOException, SQLException {
        try (var estate = new TwoGatewayEstate(folder)) {
            estate.second.start(null);
            estate.second.awaitReady();
            estate.first.start(null);
            estate.first.awaitReady();
            estate.second.cutFromStore();
            long start = Ticker.system().nanos();

            try (var run = new ScriptedRolloutRun(
                    estate.first.commandEnvironment(), "local --from d-3 --soak 0s --drain-timeout 8s")) {
                run.awaitProgram();
                assertThat(Duration.ofNanos(Ticker.system().nanos() - start)).isGreaterThan(Duration.ofSeconds(8));
                run.endProgram(0);
                assertThat(run.awaitExit(0)).contains("no report from second", "could not report: second");
            }
        }
    }

    @Test
    void aClusterWithSidecarsIsRestartedButNotWithoutItsStore() throws IOException, SQLException {
        try (var estate = new TwoGatewayEstate(folder)) {
            estate.first.start(null);
            estate.second.start(null);
            estate.startSidecars(null);

            try (var run = new ScriptedRolloutRun(estate.first.commandEnvironment(), "local --soak 1s")) {
                assertThat(run.awaitProgram()).startsWith("d-1");
                estate.awaitEverywhere("drained", "draining");
                for (var next : List.of("d-2", "d-3")) {
                    run.endProgram(0);
                    assertThat(run.awaitProgram()).startsWith(next);
                }
                run.endProgram(0);
                assertThat(run.awaitExit(0)).contains("d-1 done healthy", "Completed: 3 of 3");
            }
            estate.first.cutFromStore();
            try (var run = new ScriptedRolloutRun(estate.first.commandEnvironment(), "local")) {
                assertThat(run.awaitExit(1))
                        .contains("the store is unavailable")
                        .doesNotContain("running");
            }
        }
    }

    private GatewayProcess gateway(String name, int port, String store) throws IOException {
        return GatewayProcess.startNamed(
                name, Files.createDirectory(folder.resolve(name)), ports, "{ready_delay: 0s}", """
                store: {url: "%s", secret_key: "%s"}
                listeners: [{name: in, address: "127.0.0.1:%d", target: {cluster: main, service: http}}]
                clusters:
                  - name: main
                    type: pool
                    balancing: {policy: round_robin}
                    health: {path: /health, timeout: 10s}
                    directors: %s
                """.formatted(
                                store, StoreEditor.SECRET_KEY, port, RestartableCollector.yaml(collectors)));
    }
}
