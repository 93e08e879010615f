package dev.usher.gateway.monitoring;

import static dev.usher.gateway.monitoring.MonitoringFiles.objects;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the queries of the board and the alerts in a real Prometheus, beside a real gateway under load.
@Tag("soak")
class BoardAndAlertsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");
    private static final Pattern LEGEND_LABEL = Pattern.compile("\\{\\{(\\w+)}}");

    private final JsonObject board = MonitoringFiles.board();

    @TempDir
    Path folder = Path.of("");

    /// A query of the board, and the labels that Grafana takes from its result.
    private record BoardQuery(String expression, List<String> labels) {}

    @Test
    void everyQueryIsAnsweredAndNamesOnlyWhatTheGatewayExports() throws Exception {
        var ports = new LocalPorts();
        try (var estate = new MonitoredEstate(folder, ports);
                var prometheus = new PrometheusProcess(
                        folder, ports.findFree(), estate.api().url())) {
            estate.completeStart();
            prometheus.awaitReady();

            awaitAnswers(estate, prometheus);

            assertNamesAreExported(new ExportedNames(prometheus.query("{job=\"usher\"}")));
            assertAlertsDescribeTheEstate(prometheus);
            assertMetricsAreClean(estate.api().get("/metrics").body());
        }
    }

    /// The gateway collects the uses of tokens every 15 s, and a rate takes two scrapes.
    private void awaitAnswers(MonitoredEstate estate, PrometheusProcess prometheus) {
        var unanswered = new ArrayList<>(boardQueries());
        assertThat(unanswered).hasSizeGreaterThan(40);
        try {
            Eventually.holds("every query has data", LIMIT, () -> {
                estate.sendTraffic();
                while (!unanswered.isEmpty() && isAnswered(unanswered.getFirst(), prometheus)) {
                    unanswered.removeFirst();
                }
                return unanswered.isEmpty();
            });
        } catch (AssertionError failure) {
            unanswered.removeIf(query -> isAnswered(query, prometheus));
            throw new AssertionError("without data: " + unanswered, failure);
        }
    }

    private static boolean isAnswered(BoardQuery query, PrometheusProcess prometheus) {
        return prometheus.query(query.expression).stream()
                .anyMatch(series -> series.fieldNames().containsAll(query.labels));
    }

    private List<BoardQuery> boardQueries() {
        var queries = new ArrayList<BoardQuery>();
        objects(board.getJsonObject("annotations"), "list").forEach(each -> queries.add(query(each, "titleFormat")));
        objects(board.getJsonObject("templating"), "list")
                .filter(variable -> variable.getString("type").equals("query"))
                .map(variable -> LABEL_VALUES
                        .matcher(variable.getString("query"))
                        .results()
                        .findFirst()
                        .orElseThrow())
                .forEach(call -> queries.add(new BoardQuery(withValues(call.group(1)), List.of(call.group(2)))));
        objects(board, "panels")
                .flatMap(panel -> objects(panel, "targets"))
                .forEach(target -> queries.add(query(target, "legendFormat")));
        return queries;
    }

    private static BoardQuery query(JsonObject target, String legendKey) {
        var labels = LEGEND_LABEL.matcher(target.getString(legendKey, "")).results();
        return new BoardQuery(
                withValues(target.getString("expr")),
                labels.map(label -> label.group(1)).toList());
    }

    private static String withValues(String expression) {
        return expression
                .replace("$job", "usher")
                .replace("$gateway", ".*")
                .replace("$cluster", ".*")
                .replace("$__rate_interval", "1m")
                .replace("$__range", "3h");
    }

    /// An answer does not show that for the parts of a query which are joined by `or`, nor for a quiet alert.
    private void assertNamesAreExported(ExportedNames exported) {
        var queries = Stream.of(
                        boardQueries().stream().map(BoardQuery::expression),
                        MonitoringFiles.alerts().stream().map(alert -> alert.getString("expr")),
                        MonitoringFiles.alertTests().stream()
                                .flatMap(test -> objects(test, "input_series"))
                                .map(input -> input.getString("series")))
                .flatMap(each -> each);
        assertThat(queries.flatMap(query -> exported.unknownIn(query).stream()).distinct())
                .isEmpty();
        assertThat(exported.unknownIn("sum by (a) (usher_b or usher_tokens{c=\"1\", state=~\"valid|d\"})"))
                .containsExactlyInAnyOrder("a", "usher_b", "c", "state=d");
    }

    private static void assertAlertsDescribeTheEstate(PrometheusProcess prometheus) {
        var expected = List.of(
                "east-2 of east is down: refused.",
                "A route leads to the cluster wets, which does not exist or lacks the service.",
                "1 of the tokens of west will expire within 7 days. Extend or replace them.");
        Eventually.holds(
                "these alerts are pending: " + expected,
                LIMIT,
                () -> summaries(prometheus).containsAll(expected));
        assertThat(summaries(prometheus)).noneMatch(summary -> summary.contains("sidecars of east"));
        assertThat(prometheus.rules())
                .hasSameSizeAs(MonitoringFiles.alerts())
                .allSatisfy(rule -> assertThat(rule.getString("lastError", "")).isEmpty());
    }

    private static List<String> summaries(PrometheusProcess prometheus) {
        return prometheus.rules().stream()
                .flatMap(rule -> objects(rule, "alerts"))
                .map(alert -> alert.getJsonObject("annotations").getString("summary"))
                .toList();
    }

    private void assertMetricsAreClean(String metrics) {
        TestCertificates.write(folder.resolve("metrics"), metrics);
        assertThat(ExternalProgram.run(folder, "sh", "-c", "promtool check metrics < metrics"))
                .isEmpty();
        // A discovered Director is named after its address.
        assertThat(metrics.replace("director=\"edge-127.0.0.", ""))
                .doesNotContain("127.0.0.")
                .contains(
                        "usher_ready 1.0",
                        "usher_store_reachable 1.0",
                        "usher_config_last_reload_successful 1.0",
                        "usher_cluster_quorum_state{cluster=\"east\",state=\"unused\"} 1.0",
                        "usher_rollout_condition{cluster=\"east\",condition=\"healthy\",",
                        "usher_cluster_sidecars_needed{cluster=\"west\"} 2.0",
                        "usher_device_silent{device=\"fw-1\"} 0.0",
                        "{certificate=\"estate/authority\"}",
                        "{certificate=\"cluster/west/authority\"}",
                        "clients.crt\"}");
    }
}
