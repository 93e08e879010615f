package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `usher drain --wait` asks a process that has no traffic, while another one has a request in flight.
@Tag("soak")
class DrainWaitIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final LocalPorts ports = new LocalPorts();
    private final int busyPort = ports.findFree();
    private final CountDownLatch release = new CountDownLatch(1);
    private final List<StubDirector> directors = List.of(startDirector("d-1"), startDirector("d-2"));

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void close() throws Exception {
        release.countDown();
        for (var each : opened) {
            each.close();
        }
    }

    @Test
    void itWaitsForTheOtherGatewayOfTheStore() throws Exception {
        var store = postgresql();
        var busy = start("busy", busyPort, store);
        var idle = start("idle", ports.findFree(), store).awaitReady();
        busy.awaitReady();

        var output = assertWaitsFor(holdRequest(), idle);

        assertThat(output).endsWith("is drained: nothing in flight at any gateway.\n");
        busy.process().terminate();
        assertThat(busy.process().exitCode(90)).isZero();
        var director = idle.adminApi().director(director(true));
        assertThat(director.getJsonArray("unreported_gateways")).isEmpty();
        assertThat(director.getJsonArray("gateways")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "store: {}"})
    @Tag("upgrades")
    void itWaitsForAProcessThatWasReplacedTwoTakeoversAgo(String store) throws Exception {
        var first = start("busy", busyPort, store).awaitReady();
        var request = holdRequest();
        var third = open(open(first.takeOver()).takeOver());
        awaitLog(third, "waiting for process " + first.process().pid());

        assertThat(drain(third, director(false)).exitCode(90)).isZero();
        assertWaitsFor(request, third);
    }

    @Test
    @Tag("upgrades")
    void itWaitsForAReplacedProcessOfTheOtherGateway() throws Exception {
        var store = postgresql();
        var busy = start("busy", busyPort, store).awaitReady();
        var idle = start("idle", ports.findFree(), store).awaitReady();
        var request = holdRequest();
        awaitLog(open(busy.takeOver()), "shutting down: waiting up to");

        assertWaitsFor(request, idle);
    }

    @Test
    @Tag("upgrades")
    void itWaitsForAReplacedProcessOfTheLastRelease() throws Exception {
        var store = postgresql();
        var busy = start("busy", busyPort, store);
        busy.process().close();
        var file = folder.resolve("busy/gateway.yaml").toString();
        var released = open(Release.LAST.start(folder.resolve("released.log"), List.of("-Xmx192m"), "gateway", file));
        Eventually.holds("the release is ready", LIMIT, busy.adminApi()::ready);
        var idle = start("idle", ports.findFree(), store).awaitReady();
        var request = holdRequest();
        awaitLog(open(busy.startSuccessor()), "took over from process " + released.pid());

        assertWaitsFor(request, idle);
    }

    @Test
    @Tag("upgrades")
    void withoutAStoreADrainOutlastsATakeover() throws Exception {
        var first = start("busy", busyPort, "").awaitReady();
        var request = holdRequest();
        var drained = director(true);
        first.adminApi().post("/api/v1/directors/" + drained + "/drain", "{\"timeout\": \"5m\"}");

        var second = open(first.takeOver());
        awaitLog(second, "shutting down: waiting up to");

        assertThat(second.adminApi().director(drained).getString("state")).isEqualTo("drained");
        assertWaitsFor(request, second);
        try (var client = RawClient.connect(busyPort)) {
            for (int i = 0; i < 20; i++) {
                assertThat(client.get("/").body()).startsWith("d-").isNotEqualTo(drained);
            }
        }
    }

    /// Returns what the command has printed.
    private String assertWaitsFor(RawClient request, GatewayProcess asked) throws IOException {
        var name = director(true);
        var command = drain(asked, name);
        Eventually.holds("the command prints", LIMIT, () -> command.output().contains(name + " is "));
        assertThat(command.output()).contains(name + " is draining");
        Eventually.holds("all have applied the drain", LIMIT, () -> {
            var director = asked.adminApi().director(name);
            return director.getInteger("in_flight_total") == 1
                    && !director.encode().contains("\"applied\":false");
        });
        var director = asked.adminApi().director(name);
        assertThat(director.getMap()).containsEntry("state", "drained").containsEntry("in_flight", 0);
        assertThat(director.getJsonObject("condition").getMap())
                .containsEntry("state", "draining")
                .containsEntry("reason", "Finishes its requests at busy.");
        assertThat(command.alive()).isTrue();

        release.countDown();

        assertThat(request.reply().status()).isEqualTo(200);
        assertThat(command.exitCode(90)).as(command::output).isZero();
        return command.output();
    }

    private JavaProcess drain(GatewayProcess asked, String director) throws IOException {
        var log = Files.createTempFile(folder, "drain", ".log");
        var arguments = new String[] {"drain", director, "--wait", "--force", "--timeout", "5m"};
        return open(JavaProcess.start(
                log, JavaProcess.SMALL_JVM_FLAGS, asked.commandEnvironment(), Usher.class, arguments));
    }

    private RawClient holdRequest() throws IOException {
        var client = open(RawClient.connect(busyPort)).send("POST / HTTP/1.1\r\nHost: it\r\nContent-Length: 0\r\n\r\n");
        Eventually.holds(
                "a Director has the request",
                LIMIT,
                () -> directors.stream().anyMatch(each -> !each.received().isEmpty()));
        return client;
    }

    private String director(boolean withRequest) {
        return directors.getFirst().received().isEmpty() == withRequest ? "d-2" : "d-1";
    }

    private static void awaitLog(GatewayProcess gateway, String text) {
        Eventually.holds(text, LIMIT, () -> gateway.process().output().contains(text));
    }

    /// It holds a request for as long as takeovers take.
    private StubDirector startDirector(String name) {
        return open(StubDirector.scripted(name, connection -> {
            while (connection.request() != null) {
                release.await();
                connection.ok(name);
            }
        }));
    }

    private String postgresql() throws Exception {
        var url = TestPostgresql.url(open(TestPostgresql.start()).createDatabase());
        return "store: {url: '%s', secret_key: '%s'}"
                .formatted(url, Base64.getEncoder().encodeToString(new byte[32]));
    }

    private GatewayProcess start(String name, int port, String store) throws IOException {
        var yaml = """
                %s
                listeners:
                  - {name: http, address: "127.0.0.1:%d", timeouts: {response: 5m}, target: {cluster: main, service: http}}
                clusters:
                  - name: main
                    type: pool
                    health: {check: tcp, service: http}
                    directors:
                      - {name: d-1, address: 127.0.0.1, services: {http: %d}}
                      - {name: d-2, address: 127.0.0.1, services: {http: %d}}
                """.formatted(
                store, port, directors.getFirst().port(), directors.getLast().port());
        var own = Files.createDirectory(folder.resolve(name));
        return open(GatewayProcess.startNamed(name, own, ports, "{ready_delay: 0s, drain_timeout: 5m}", yaml));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }
}
