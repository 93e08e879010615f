package dev.usher.gateway.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A Prometheus that scrapes one gateway and evaluates the alerts. *Confined to one thread.*
final class PrometheusProcess implements AutoCloseable {
    private final ExternalProgram program;
    private final AdminApi api;

    PrometheusProcess(Path folder, int port, String gatewayUrl) {
        TestCertificates.write(folder.resolve("prometheus.yaml"), """
                global: {scrape_interval: 2s, scrape_timeout: 2s, evaluation_interval: 2s}
                rule_files: ["%s"]
                scrape_configs: [{job_name: usher, static_configs: [{targets: ["%s"]}]}]
                """.formatted(
                        MonitoringFiles.ALERTS, gatewayUrl.replace("http://", "")));
        this.program = ExternalProgram.start(
                folder,
                List.of(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=prometheus",
                        "--web.listen-address=127.0.0.1:" + port));
        this.api = new AdminApi(port, "none");
    }

    void awaitReady() {
        Eventually.holds("Prometheus is ready", Duration.ofMinutes(2), () -> {
            program.assertRunning();
            return api.statusOrZero("/-/ready") == 200;
        });
    }

    /// The labels of each series that has a number now.
    List<JsonObject> query(String expression) {
        return MonitoringFiles.objects(data("query?query=" + URLEncoder.encode(expression, UTF_8)), "result")
                .filter(series -> !series.getJsonArray("value").getString(1).equals("NaN"))
                .map(series -> series.getJsonObject("metric"))
                .toList();
    }

    /// All rules, each with its health and its pending and firing alerts.
    List<JsonObject> rules() {
        return MonitoringFiles.objects(data("rules"), "groups")
                .flatMap(group -> MonitoringFiles.objects(group, "rules"))
                .toList();
    }

    private JsonObject data(String request) {
        var response = api.get("/api/v1/" + request);
        assertThat(response.status()).as("%s: %s", request, response.body()).isEqualTo(200);
        return response.json().getJsonObject("data");
    }

    @Override
    public void close() {
        api.close();
        program.close();
    }
}
