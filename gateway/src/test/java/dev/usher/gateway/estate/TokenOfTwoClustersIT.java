package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stored token of the pool `logs` has the pool `metrics` in its `also_in`.
@Tag("soak")
@Tag("control")
class TokenOfTwoClustersIT {
    private static final String CLUSTERS = "/api/v1/clusters";

    private final LocalPorts ports = new LocalPorts();
    private final int agents = ports.findFree();

    @Test
    void oneTokenReachesBothClustersUntilOneRevocation(@TempDir Path folder) {
        try (var logs = StubDirector.answering("logs");
                var metrics = StubDirector.answering("metrics");
                var gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                        store:
                        listeners:
                          - name: agents
                            address: "127.0.0.1:%d"
                            routes:
                              - {match: {path_prefix: /v1/metrics}, target: {cluster: metrics, service: http}}
                              - {match: {path_prefix: /v1/logs}, target: {cluster_of: token, service: http}}
                        """.formatted(agents))) {
            var admin = gateway.awaitReady().adminApi();
            admin.post(CLUSTERS, pool(logs));
            admin.post(CLUSTERS, pool(metrics));

            var token = admin.post(CLUSTERS + "/logs/tokens", "{\"name\": \"shop\", \"also_in\": [\"metrics\"]}")
                    .json();
            awaitAnswers(token.getString("value"), "200");
            assertThat(logs.received())
                    .isNotEmpty()
                    .allMatch(each -> each.line().contains("/v1/logs"));
            assertThat(metrics.received())
                    .isNotEmpty()
                    .allMatch(each -> each.line().contains("/v1/metrics"));

            admin.delete(CLUSTERS + "/metrics/tokens/" + token.getString("id"), "*");
            awaitAnswers(token.getString("value"), "401 token_revoked");
        }
    }

    private static String pool(StubDirector director) {
        return """
            {"name": "%1$s", "type": "pool", "health": {"check": "none"}, "access": {"tokens": {"enabled": true}},
             "directors": [{"name": "%1$s-1", "address": "127.0.0.1", "services": {"http": %2$d}}]}""".formatted(director.name(), director.port());
    }

    private void awaitAnswers(String token, String expected) {
        Eventually.holds(
                "logs and metrics get " + expected,
                Duration.ofMinutes(1),
                () -> answer("/v1/logs", token).equals(expected)
                        && answer("/v1/metrics", token).equals(expected));
    }

    private String answer(String path, String token) {
        try (var client = RawClient.connect(agents)) {
            var reply = client.send("POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n"
                            + "Authorization: Bearer " + token + "\r\n\r\n")
                    .reply();
            return (reply.status() + " " + reply.code()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
