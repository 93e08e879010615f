package dev.usher.gateway.estate;

import static dev.usher.gateway.estate.ScriptedRolloutRun.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// `usher rollout run` at one gateway without a store. Each test has a pool of its own.
@Tag("soak")
@Tag("rollouts")
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutRunIT {
    private static final String CHECKS = "path: /health, interval: 200ms, timeout: 10s";

    private final LocalPorts ports = new LocalPorts();
    private final Map<String, Integer> listeners = new HashMap<>();
    private final List<RestartableCollector> collectors = new ArrayList<>();
    private @Nullable GatewayProcess gateway;

    @BeforeAll
    void start(@TempDir Path folder) {
        var yaml = new StringBuilder("clusters:\n");
        for (var name : List.of("exit", "broken", "held", "cut", "taken", "signal", "last", "crash", "single")) {
            yaml.append(pool(name, 2, CHECKS));
        }
        yaml.append(pool("only", 1, CHECKS)).append(pool("pair", 2, CHECKS));
        yaml.append(pool("full", 2, CHECKS)).append(pool("alone", 2, CHECKS));
        for (var name : List.of("four", "foreign", "half")) {
            yaml.append(pool(name, 4, CHECKS));
        }
        yaml.append(pool("stale", 2, CHECKS + ", unhealthy_after: 100"));
        yaml.append(pool("rare", 2, "path: /health, interval: 1s, timeout: 10s"));
        yaml.append(pool("none", 2, "check: none")).append("listeners:\n");
        listeners.forEach((name, port) ->
                yaml.append("  - {name: %s, address: '127.0.0.1:%d', target: {cluster: %s, service: http}}\n"
                        .formatted(name, port, name)));
        gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml.toString());
        gateway.awaitReady();
    }

    @AfterAll
    void stop() {
        gateway().close();
        collectors.forEach(RestartableCollector::close);
    }

    @Test
    void fourCollectorsRestartInTurnAndNoRequestFails() throws IOException {
        try (var posts = new SteadyPosts(listener("four"));
                var run = run("four --soak 0s")) {
            var names = List.of("four-1", "four-2", "four-3", "four-4");
            for (var name : names) {
                assertThat(run.awaitProgram()).containsExactly(name, "127.0.0.1");
                assertThat(names)
                        .allSatisfy(
                                each -> assertThat(state(each)).isEqualTo(each.equals(name) ? "drained" : "healthy"));
                collector(name).restart();
                run.endProgram(0);
            }

            assertThat(run.awaitExit(0)).contains("[4/4] four-4: done", "Meanwhile 0 of", "Completed: 4 of 4");
            assertThat(posts.statuses).containsExactly(200);
        }
    }

    @Test
    void onlyChecksAfterTheProgramsEndCount() throws IOException {
        try (var run = run("rare --soak 0s --from rare-2")) {
            run.awaitProgram();
            collector("rare-2").checks.set(0);
            run.endProgram(0);
            run.awaitOutput("undrained");

            assertThat(collector("rare-2").checks).hasValueGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void aDirectorThatFailsItsChecksStaysDrained() throws IOException {
        try (var run = run("stale --health-timeout 500ms")) {
            run.awaitProgram();
            collector("stale-1").healthStatus = 503;
            run.endProgram(0);

            assertThat(run.awaitExit(1))
                    .contains("not healthy within 500ms", "stale-1 failed drained", "stale-2 not_started healthy");
        }
    }

    @Test
    void aFailedProgramStopsTheRunAndTheAdviceContinuesIt() throws IOException {
        try (var run = run("exit --soak 0s")) {
            run.awaitProgram();
            run.endProgram(0);
            run.awaitProgram();
            run.endProgram(7);

            assertThat(run.awaitExit(1))
                    .contains("exit code 7", "exit-1 done healthy", "exit-2 failed drained")
                    .contains("usher undrain exit-2\n usher rollout run exit --from exit-2 --soak 0s -- bash -c '");
        }
        post("exit-2/undrain");
        try (var run = run("exit --from exit-2 --soak 0s")) {
            assertThat(run.awaitProgram()).startsWith("exit-2");
            run.endProgram(0);

            assertThat(run.awaitExit(0)).contains("exit-1 skipped healthy", "exit-2 done healthy");
        }
    }

    @Test
    void aDirectorThatPassesChecksButFailsRequestsIsDrainedAgain() throws IOException {
        try (var _ = new SteadyPosts(listener("broken"));
                var run = run("broken")) {
            run.awaitProgram();
            collector("broken-1").status = 500;
            run.endProgram(0);

            assertThat(run.awaitExit(1))
                    .contains("its service http failed", "broken-1 failed drain", "broken-2 not_started healthy")
                    .containsPattern("Meanwhile [1-9]");
        }
    }

    @Test
    void aFullDirectorPassesWhileItsPeerRefusesToo() throws IOException {
        collector("full-1").acceptsOneOf = 3;
        collector("full-2").acceptsOneOf = 4;
        try (var _ = new SteadyPosts(listener("full"));
                var run = run("full --from full-2 --soak 1s --health-timeout 5s")) {
            run.awaitProgram();
            run.endProgram(0);

            assertThat(run.awaitExit(0)).contains("full-2 done healthy");
        }
    }

    @Test
    void aDirectorThatRefusesWhileItsPeerAcceptsIsDrainedAgain() throws IOException {
        try (var _ = new SteadyPosts(listener("alone"));
                var run = run("alone")) {
            run.awaitProgram();
            collector("alone-1").acceptsOneOf = 4;
            run.endProgram(0);

            assertThat(run.awaitExit(1)).contains("its service http failed", "alone-1 failed drain");
        }
    }

    @Test
    void aCrashDuringTheSoakStopsTheRunWithoutTraffic() throws IOException {
        try (var run = run("crash")) {
            run.awaitProgram();
            run.endProgram(0);
            run.awaitOutput("watching");
            collector("crash-1").close();

            assertThat(run.awaitExit(1)).contains("it is unhealthy at gateway it", "crash-2 not_started healthy");
        }
    }

    @Test
    void withoutHealthChecksTrafficFindsADirectorThatHasNotReturned() throws IOException {
        try (var posts = new SteadyPosts(listener("none"));
                var run = run("none --soak 1s")) {
            run.awaitProgram();
            collector("none-1").restart();
            run.endProgram(0);
            run.awaitProgram();
            collector("none-2").close();
            run.endProgram(0);

            assertThat(run.awaitExit(1)).contains("health.check is none", "none-1 done healthy", "none-2 failed");
            assertThat(posts.statuses).containsExactly(200);
        }
    }

    @Test
    void anInterruptedDrainIsEndedAndCutsNothing() throws IOException {
        try (var request = holdRequestAtFirst("held");
                var run = run("held")) {
            run.awaitOutput("draining");
            run.interrupt();

            assertThat(run.awaitExit(1))
                    .contains("held-1 not_started healthy", "--from held-1")
                    .doesNotContain("running", "usher undrain");
            collector("held-1").release();
            assertThat(request.reply().status()).isEqualTo(200);
        }
    }

    @Test
    void whatTheDeadlineCutsIsReported() throws IOException {
        try (var _ = holdRequestAtFirst("cut");
                var run = run("cut --drain-timeout 1s")) {
            run.awaitProgram();
            run.endProgram(1);

            assertThat(run.awaitExit(1)).contains("1 were cut");
        }
    }

    @Test
    void aSingleDrainReportsItsCutsToo() throws IOException {
        try (var _ = holdRequestAtFirst("single")) {
            var output = new StringWriter();

            int code = Usher.execute(
                    ScriptedRolloutRun.context(
                            gateway().commandEnvironment(),
                            output,
                            Usher.systemContext().sleeper()),
                    "drain",
                    "single-1",
                    "--timeout",
                    "1s",
                    "--wait");

            assertThat(code).isZero();
            assertThat(output.toString()).contains("Cut at the deadline: 1");
        }
    }

    @Test
    void ctrlCEndsTheProgramAndSaysHowToGoOn(@TempDir Path folder) {
        // A process in the background would inherit that SIGINT is ignored.
        var prefix = new ArrayList<>(List.of("env", "--default-signal=INT"));
        gateway().commandEnvironment().forEach((name, value) -> prefix.add(name + "=" + value));
        try (var command = JavaProcess.startWithPrefix(
                prefix,
                folder.resolve("log"),
                JavaProcess.SMALL_JVM_FLAGS,
                Usher.class,
                "rollout",
                "run",
                "signal",
                "--",
                "sh",
                "-c",
                "echo $USHER_DIRECTOR asks; read answer")) {
            command.awaitOutput("signal-1 asks");
            var programs =
                    ProcessHandle.of(command.pid()).orElseThrow().children().toList();

            command.signal("INT");

            assertThat(command.exitCode(60)).isEqualTo(130);
            assertThat(command.output().replaceAll(" +", " "))
                    .contains("signal-1 interrupted drained", "signal-2 not_started healthy", "--from signal-1");
            assertThat(programs).hasSize(1).noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    void somebodyElsesDrainAllowsNoStepAndStays() throws IOException {
        try (var run = run("foreign --soak 0s")) {
            run.awaitProgram();
            assertThat(post("foreign-4/drain").getBoolean("already_drained")).isFalse();
            run.endProgram(0);

            assertThat(run.awaitExit(1))
                    .contains("foreign-1 done healthy", "Stopped at foreign-2: foreign-4 is drained");
        }
        assertThat(refusal("foreign --from foreign-4")).contains("drained already");
        assertThat(post("foreign-4/drain").getBoolean("already_drained")).isTrue();
    }

    @Test
    void aDrainThatSomebodyHasReplacedIsNotEnded() throws IOException {
        try (var run = run("taken")) {
            run.awaitProgram();
            post("taken-1/undrain");
            post("taken-1/drain");
            run.endProgram(0);

            assertThat(run.awaitExit(1))
                    .contains("somebody else", "taken-1 failed drained")
                    .doesNotContain("usher undrain");
        }
    }

    @Test
    void neitherTheLastDirectorNorTheMajorityIsTakenOut() throws IOException {
        for (var name : List.of("last-2", "half-3", "half-4")) {
            collector(name).close();
            Eventually.holds(name + " is unhealthy", LIMIT, () -> state(name).equals("unhealthy"));
        }

        assertThat(refusal("last"))
                .contains("it is the last Director", "0 of 2 Directors would serve")
                .doesNotContain("majority");
        assertThat(refusal("half")).contains("1 of 4 Directors would serve").doesNotContain("last Director");
        try (var run = run("last --from last-2 --soak 0s")) {
            run.awaitProgram();
            collector("last-2").restart();
            run.endProgram(0);
            assertThat(run.awaitExit(0)).contains("last-2 done healthy");
        }
    }

    @Test
    void aDrainOfAPoolsLastDirectorIsRefusedWithTheFlagThatForcesIt() {
        usher("drain pair-1", 0);

        for (var pool : Map.of("only", "only-1", "pair", "pair-2").entrySet()) {
            assertThat(usher("drain " + pool.getValue(), 1))
                    .startsWith(pool.getValue() + " is the last Director of " + pool.getKey())
                    .endsWith("; --force drains it anyway). [409 majority_required]\n");
            usher("drain --force " + pool.getValue(), 0);
        }
    }

    @Test
    void unknownNamesAreRefusedWithThoseThatExist() throws IOException {
        assertThat(refusal("last --from four-1")).contains("--from: four-1 (expected: last-1, last-2)");
        assertThat(refusal("nothing")).contains("no cluster named nothing", "These exist");
    }

    private String pool(String name, int size, String health) {
        var members = RestartableCollector.start(name, size);
        collectors.addAll(members);
        listeners.put(name, ports.findFree());
        return "  - {name: %s, type: pool, balancing: {policy: round_robin}, health: {%s}, directors: %s}\n"
                .formatted(name, health, RestartableCollector.yaml(members));
    }

    private RawClient holdRequestAtFirst(String pool) throws IOException {
        return collector(pool + "-1").holdRequest(listener(pool), collector(pool + "-2"));
    }

    private String usher(String line, int exitCode) {
        var output = new StringWriter();
        var context = ScriptedRolloutRun.context(gateway().commandEnvironment(), output, _ -> {});
        assertThat(Usher.execute(context, line.split(" ", -1)))
                .as(output.toString())
                .isEqualTo(exitCode);
        return output.toString();
    }

    private String refusal(String arguments) throws IOException {
        try (var run = run(arguments)) {
            assertThat(run.awaitExit(1)).doesNotContain("draining", "running");
            return run.output();
        }
    }

    private ScriptedRolloutRun run(String arguments) throws IOException {
        return new ScriptedRolloutRun(gateway().commandEnvironment(), arguments);
    }

    private JsonObject post(String path) {
        return gateway().adminApi().post("/api/v1/directors/" + path, "{}").json();
    }

    private String state(String director) {
        return gateway().adminApi().director(director).getString("state");
    }

    private RestartableCollector collector(String name) {
        return collectors.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    private int listener(String pool) {
        return Objects.requireNonNull(listeners.get(pool));
    }

    private GatewayProcess gateway() {
        return Objects.requireNonNull(gateway);
    }
}
