package dev.usher.gateway.control.api.resource.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.TrafficLedger;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rollout operations with a real store. No coordinator runs, so each rollout stays as the command left it.
class RolloutApiHandlersIT {
    private static final String ROLLOUT = "/clusters/made/rollout";

    private final StoredTestEstate estate;
    private final TestAdminServer server;

    RolloutApiHandlersIT(@TempDir Path folder) throws Exception {
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void aDryRunStartsNothing() throws Exception {
        assertThat(post("/start?dry_run=true", "{'version': '2.5.0'}", 200).getString("to"))
                .isEqualTo("2.5.0");

        assertThat(get(ROLLOUT).getString("state")).isEqualTo("idle");
        assertThat(post("/pause", null, 409).getString("code")).isEqualTo("no_rollout");
    }

    @Test
    void reportsAllMistakesOfAStartTogether() throws Exception {
        var problem = post("/start", "{'version': '../x', 'soak': 'long', 'canary': 15, 'force': true}", 422);

        assertThat(values(problem, "errors", "pointer"))
                .containsExactlyInAnyOrder("/version", "/soak", "/canary", "/force");
    }

    @Test
    void logsEachCommandOnceHoweverOftenItIsSent() throws Exception {
        for (var command : List.of(
                "/start {'version':'2.5.0'}",
                "/start {'version':'2.6.0'}",
                "/pause {}",
                "/resume {}",
                "/abort {}",
                "/undo {}")) {
            var parts = command.split(" ", 2);
            post(parts[0], parts[1], 202);
            post(parts[0], parts[1], 202);
        }

        assertThat(values(get("/activity?text=rollout"), "items", "action").reversed())
                .containsExactly(
                        "StartedRollout",
                        "QueuedRollout",
                        "PausedRollout",
                        "ResumedRollout",
                        "AbortedRollout",
                        "UndidRollout");
        assertThat(get(ROLLOUT).getValue("next")).isNull();
    }

    @Test
    void keepsTheLastFiftyRolloutsAndSumsTheLedgersOfAllGateways() throws Exception {
        post("/start", "{'version': '2.5.0'}", 202);
        var cluster = new ClusterName("made");
        estate.storeDependencies()
                .store()
                .writeInternalState(transaction -> {
                    var rows = transaction.rollouts();
                    var first = new JsonObject(rows.records(cluster, 2, 1).getFirst());
                    for (int number = 2; number <= 52; number++) {
                        rows.putRecord(
                                cluster, number, first.put("number", number).encode());
                    }
                    rows.putLedger(
                            cluster, 52, 1, "g1", new TrafficLedger(1, 1, 1, 1, 1, 1, 1, TrafficLedger.Messages.NONE));
                    rows.putLedger(
                            cluster,
                            52,
                            1,
                            "g1",
                            new TrafficLedger(1, 2, 3, 4, 5, 6, 7, new TrafficLedger.Messages(9, 8, 1, 2)));
                    rows.putLedger(
                            cluster,
                            52,
                            1,
                            "g2",
                            new TrafficLedger(10, 20, 30, 40, 50, 60, 70, new TrafficLedger.Messages(90, 80, 10, 20)));
                    return true;
                })
                .join();

        var page = get(ROLLOUT + "s?limit=48");
        var rest = get(ROLLOUT + "s?cursor=" + page.getString("next_cursor"));

        assertThat(values(rest, "items", "id")).containsExactly("4", "3");
        var ledger = get(ROLLOUT).getJsonObject("ledger");
        assertThat(ledger.getJsonObject("messages"))
                .isEqualTo(JsonObject.of("received", 99, "handed_over", 88, "failed", 11, "possibly_duplicated", 22));
        assertThat(rest.encode()).doesNotContain("messages");
        ledger.remove("messages");
        assertThat(ledger.getMap().values()).containsExactly(11, 22, 33, 44, 55, 66, 70);
    }

    @Test
    void rolloutsAreDeletedWithTheirCluster() throws Exception {
        post("/start", "{'version': '2.5.0'}", 202);

        server.callWithRevision(1, "DELETE", "/clusters/made", null);

        assertThat(get(ROLLOUT).getString("code")).isEqualTo("cluster_not_found");
        assertThat(estate.storeDependencies()
                        .store()
                        .read(rows -> rows.rollouts().records(new ClusterName("made"), 2, 1))
                        .join())
                .isEmpty();
    }

    private JsonObject get(String path) throws Exception {
        return new JsonObject(server.call("GET", path, "all", null).body());
    }

    private JsonObject post(String command, @Nullable String body, int expectedStatus) throws Exception {
        var response = server.call("POST", ROLLOUT + command, "all", body == null ? null : body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(expectedStatus);
        return new JsonObject(response.body());
    }

    private static List<String> values(JsonObject json, String list, String key) {
        return json.getJsonArray(list).stream()
                .map(item -> ((JsonObject) item).getString(key))
                .toList();
    }
}
