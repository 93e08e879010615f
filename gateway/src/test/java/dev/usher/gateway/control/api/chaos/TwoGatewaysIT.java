package dev.usher.gateway.control.api.chaos;

import static dev.usher.gateway.control.api.chaos.ExpectedEstate.CONFLICT;
import static dev.usher.gateway.control.api.chaos.ExpectedEstate.CREATED;
import static dev.usher.gateway.control.api.chaos.ExpectedEstate.OK;
import static dev.usher.gateway.control.api.chaos.ExpectedEstate.PRECONDITION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.TestPostgresql;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends conflicting changes at the same moment to two gateways that share a PostgreSQL database.
@Tag("soak")
class TwoGatewaysIT {

    private static final int ROUNDS = 20;

    @TempDir
    private Path folder = Path.of("");

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<KillableApiServer> gateways = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        var server = TestPostgresql.start();
        resources.add(server);
        var store = StoreConfigurations.postgresql(server.createDatabase());
        for (var name : List.of("first", "second")) {
            var gateway = new KillableApiServer(KillableApiServer.createFolder(folder, name), store);
            resources.addFirst(gateway);
            gateways.add(gateway);
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (var resource : resources) {
            resource.close();
        }
    }

    @Test
    void oneOfTwoConcurrentEditsOfARevisionSucceeds() {
        IntStream.rangeClosed(1, 4).forEach(this::createDirector);
        create(
                "clusters",
                "{\"name\": \"eu-west\", \"type\": \"self_managed\", \"directors\": ["
                        + "{\"name\": \"d-1\"}, {\"name\": \"d-2\"}, {\"name\": \"d-3\"}]}");
        create("devices", "{\"name\": \"device\", \"type\": \"firewall\"}");
        var log = new ArrayList<>(gateways.getFirst().activityLog());

        var revisions = new ArrayList<>(List.of("\"1\"", "\"1\"", "\"1\""));
        for (int round = 0; round < ROUNDS; round++) {
            int port = 9200 + 10 * round;
            edit(revisions, 0, "PATCH", "directors/d-4", "", ports(port), log, "Director d-4 UpdatedDirector");
            edit(
                    revisions,
                    1,
                    round % 2 == 0 ? "PATCH" : "PUT",
                    "clusters/eu-west",
                    round % 2 == 0 ? "" : "/access-restriction",
                    round % 2 == 0 ? ports(port) : List.of(sources("192.0.2." + round), sources("198.51.100." + round)),
                    log,
                    "Cluster eu-west UpdatedCluster");
            edit(
                    revisions,
                    2,
                    "PATCH",
                    "devices/device",
                    "",
                    List.of("{\"type\": \"a" + round + "\"}", "{\"type\": \"b" + round + "\"}"),
                    log,
                    "Device device UpdatedDevice");
        }

        assertThat(gateways.getFirst().activityLog()).isEqualTo(log);
        assertThat(gateways.getLast().activityLog()).isEqualTo(log);
    }

    @Test
    void oneOfTwoConcurrentCreationsOfANameSucceeds() {
        var log = new ArrayList<String>();
        for (int round = 0; round < ROUNDS; round++) {
            var name = "new-" + round;
            var responses = sendToBoth("POST", "directors", List.of(director(name, 1), director(name, 2)), null);

            assertThat(statuses(responses)).containsExactly(CREATED, CONFLICT);
            log.add("Director " + name + " CreatedDirector");
        }

        assertThat(gateways.getLast().activityLog()).isEqualTo(log);
    }

    /// Sends both edits with the same revision. The rejected one gets the revision that the other one
    /// created.
    private void edit(
            List<String> revisions,
            int number,
            String method,
            String object,
            String subPath,
            List<String> bodies,
            List<String> log,
            String logEntry) {
        var before = revisions.get(number);
        var responses = sendToBoth(method, object + subPath, bodies, before);

        assertThat(statuses(responses)).as(object + " " + before).containsExactly(OK, PRECONDITION_FAILED);
        var etags = responses.stream().map(TwoGatewaysIT::etag).distinct().toList();
        assertThat(etags).hasSize(1).doesNotContain(before);
        log.add(logEntry);
        var after = etags.getFirst();
        revisions.set(number, after);
        for (var gateway : gateways) {
            Eventually.holds(
                    "both gateways return the new revision",
                    KillableApiServer.TIMEOUT,
                    () -> etag(gateway.getResponse(object)).equals(after));
        }
    }

    private List<HttpResponse<String>> sendToBoth(
            String method, String path, List<String> bodies, @Nullable String ifMatch) {
        var calls = IntStream.range(0, gateways.size())
                .mapToObj(i -> gateways.get(i).send(method, path, bodies.get(i), ifMatch))
                .toList();
        return calls.stream().map(call -> call.join()).toList();
    }

    private static List<Integer> statuses(List<HttpResponse<String>> responses) {
        return responses.stream().map(HttpResponse::statusCode).sorted().toList();
    }

    private static String etag(HttpResponse<String> response) {
        return response.headers().firstValue("ETag").orElse("");
    }

    private void createDirector(int number) {
        create("directors", director("d-" + number, number));
    }

    private void create(String path, String body) {
        var response = gateways.getFirst().send("POST", path, body, null).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(CREATED);
    }

    private static String director(String name, int number) {
        return """
                {"name": "%s", "type": "self_managed", "address": "127.0.0.%d", "port": 9100, "services": {"http": 80}}
                """.formatted(name, number);
    }

    private static List<String> ports(int port) {
        return List.of("{\"port\": " + port + "}", "{\"port\": " + (port + 2) + "}");
    }

    private static String sources(String source) {
        return "{\"enabled\": true, \"sources\": [\"" + source + "\"]}";
    }
}
