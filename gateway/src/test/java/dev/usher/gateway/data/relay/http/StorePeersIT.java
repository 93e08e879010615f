package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The OpenTelemetry SDK for Python and Prometheus write to real stores, with one token and through one address.
/// VictoriaMetrics is started below `/insert/42`, so that it has the paths of one tenant of its cluster version.
@Tag("full")
class StorePeersIT {
    private static final String VICTORIA_METRICS = "/opt/usher-tests/victoria-metrics/usr/bin/victoria-metrics";
    private static final String OPENTELEMETRY_PYTHON = "/opt/usher-tests/opentelemetry/bin/python";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TOKEN = "token-of-the-agents";
    private static final String QUERY = "/api/v1/series?match[]=from_prometheus";
    private static final String DELETE = "/api/v1/admin/tsdb/delete_series?match[]=from_prometheus";

    private final int victoriaPort = new LocalPorts().findFree();
    private final int prometheusPort = new LocalPorts().findFree();
    private final Path folder;

    StorePeersIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void oneTokenWritesToStoresWithDifferentPrefixesAndCanNeitherQueryNorDelete() throws IOException {
        try (var victoria = startVictoriaMetrics();
                var prometheus = startPrometheusAsStore();
                var gateway = startGateway()) {
            victoria.awaitListening(victoriaPort);
            prometheus.awaitListening(prometheusPort);

            try (var sender = startPrometheusAsSender(gateway.port())) {
                runSdk(gateway.port());
                Eventually.holds("the stores have the data of both senders", LIMIT, () -> {
                    sender.assertRunning();
                    return storesHaveAllData();
                });
            }

            for (var prefix : List.of("", "/archive")) {
                assertOnlyWritingPasses(gateway.port(), prefix);
            }
            assertThat(storesHaveAllData()).isTrue();
            assertTheRefusedRequestsWorkDirectly(victoriaPort, "/insert/42/prometheus");
            assertTheRefusedRequestsWorkDirectly(prometheusPort, "/prom");
        }
    }

    private boolean storesHaveAllData() {
        // VictoriaMetrics otherwise shows new series only after some seconds.
        send(victoriaPort, "GET /insert/42/internal/force_flush");
        var export = "GET /insert/42/api/v1/export?match[]=";
        return send(victoriaPort, export + "from_sdk").body().contains("\"values\":[3")
                && send(victoriaPort, export + "from_prometheus").body().contains("\"values\":[7")
                && send(prometheusPort, "GET /prom/api/v1/query?query=from_prometheus")
                        .body()
                        .contains(",\"7\"]");
    }

    private static void assertOnlyWritingPasses(int port, String prefix) {
        for (var method : List.of("GET ", "POST ")) {
            for (var path : List.of(QUERY, DELETE)) {
                assertThat(send(port, method + prefix + path).code())
                        .isEqualTo(method.equals("GET ") ? "no_route" : "not_ingest");
                assertThat(send(port, method + prefix + "/api/v1/write/../../.." + path)
                                .code())
                        .isEqualTo("bad_request");
            }
        }
    }

    private static void assertTheRefusedRequestsWorkDirectly(int port, String prefix) {
        assertThat(send(port, "GET " + prefix + QUERY).body()).contains("from_prometheus");
        assertThat(send(port, "POST " + prefix + DELETE).status()).isEqualTo(204);
    }

    private static ReceivedResponse send(int port, String methodAndPath) {
        try (var client = RawClient.connect(port)) {
            client.socket().setSoTimeout((int) LIMIT.toMillis());
            return client.send(methodAndPath + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + TOKEN
                            + "\r\nContent-Length: 0\r\n\r\n")
                    .reply();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestGateway startGateway() {
        var access = """
                access: {tokens: {enabled: true, list: [
                  {name: agents, digest: '%s', expires: unlimited, attributes: {tenant: '42'}}]}}""".formatted(TestGatewayOptions.digest(TOKEN));
        return TestGatewayOptions.with()
                .listener("""
                        timeouts: {connect: 1m}, routes: [
                          {match: {ingest: remote_write, path_prefix: /archive}, strip_prefix: true,
                           target: {cluster: victoria, service: write}},
                          {match: {ingest: otlp_http}, target: {cluster: victoria, service: otlp}},
                          {match: {ingest: remote_write}, target: {cluster: prometheus}}]""")
                .clusters("""
                        [{name: prometheus, directors: ['http://127.0.0.1:%1$d/prom'], %3$s},
                         {name: victoria, type: pool, health: {service: write}, %3$s,
                          directors: [{name: victoria, address: 127.0.0.1, services: {otlp: %2$d, write: %2$d}}],
                          services: {otlp: {path_prefix: '/insert/{tenant}/opentelemetry'},
                                     write: {path_prefix: '/insert/{tenant}/prometheus'}}}]""".formatted(prometheusPort, victoriaPort, access))
                .start();
    }

    private ExternalProgram startVictoriaMetrics() {
        return ExternalProgram.start(
                folder,
                List.of(
                        VICTORIA_METRICS,
                        "-httpListenAddr=127.0.0.1:" + victoriaPort,
                        "-http.pathPrefix=/insert/42",
                        "-storageDataPath=victoria"));
    }

    private ExternalProgram startPrometheusAsStore() throws IOException {
        Files.writeString(folder.resolve("store.yml"), "");
        return ExternalProgram.start(
                folder,
                List.of(
                        "prometheus",
                        "--config.file=store.yml",
                        "--storage.tsdb.path=store",
                        "--web.listen-address=127.0.0.1:" + prometheusPort,
                        "--web.route-prefix=/prom",
                        "--web.enable-remote-write-receiver",
                        "--web.enable-admin-api"));
    }

    private ExternalProgram startPrometheusAsSender(int port) throws IOException {
        Files.writeString(
                folder.resolve("rules.yml"),
                "groups: [{name: a, rules: [{record: from_prometheus, expr: vector(7)}]}]");
        Files.writeString(folder.resolve("sender.yml"), """
                global: {evaluation_interval: 200ms}
                rule_files: [rules.yml]
                remote_write:
                  - url: http://127.0.0.1:%1$d/api/v1/write
                    authorization: {credentials: %2$s}
                    queue_config: {batch_send_deadline: 200ms}
                  - url: http://127.0.0.1:%1$d/archive/api/v1/write
                    authorization: {credentials: %2$s}
                    queue_config: {batch_send_deadline: 200ms}
                """.formatted(port, TOKEN));
        return ExternalProgram.start(
                folder,
                List.of(
                        "prometheus",
                        "--config.file=sender.yml",
                        "--storage.tsdb.path=sender",
                        "--web.listen-address=127.0.0.1:0"));
    }

    private void runSdk(int port) {
        var output = ExternalProgram.run(
                folder,
                "env",
                "no_proxy=127.0.0.1",
                "OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:" + port,
                "OTEL_EXPORTER_OTLP_HEADERS=Authorization=Bearer%20" + TOKEN,
                "OTEL_EXPORTER_OTLP_TIMEOUT=60",
                OPENTELEMETRY_PYTHON,
                Path.of("src/test/resources/peers/otlp_counter.py")
                        .toAbsolutePath()
                        .toString());
        assertThat(output).doesNotContain("Failed to export");
    }
}
