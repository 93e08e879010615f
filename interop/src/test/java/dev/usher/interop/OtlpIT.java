package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.model.TokenValue;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.logs.OtlpGrpcLogRecordExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The exporters of the OpenTelemetry SDK lose no record while access tokens are renewed, Directors are killed and
/// drained, and the gateway is restarted.
@Tag("peers")
class OtlpIT {

    private static final int ROUND_RECORDS_PER_PROTOCOL = 50_000;
    private static final int ROUND_STEPS = 5;
    private static final int STEP_RECORDS = ROUND_RECORDS_PER_PROTOCOL / ROUND_STEPS;
    private static final int BATCH_RECORDS = 40;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// The most attempts that the SDK allows, over about 40 seconds: longer than a restart on a busy machine.
    private static final RetryPolicy RETRY_POLICY = RetryPolicy.builder()
            .setMaxAttempts(5)
            .setInitialBackoff(Duration.ofSeconds(1))
            .setBackoffMultiplier(3)
            .setMaxBackoff(Duration.ofSeconds(27))
            .build();

    private final SecureRandom random = new SecureRandom();
    private final HttpClient client = HttpClient.newHttpClient();
    private final int port = FreePorts.reserveConsecutive(1);
    private final int coordinationPort = FreePorts.reserveConsecutive(2 * OtlpCollectors.COUNT);
    private final List<String> failedExports = new CopyOnWriteArrayList<>();
    private int records;

    /// The exporters send it. Written by the test, read by their threads.
    private volatile TokenValue token = TokenValue.generate(random);

    private TokenValue previousToken = token;

    @TempDir
    private Path folder = Path.of("");

    private OtlpCollectors collectors;
    private PackagedGateway gateway;

    @BeforeEach
    void start() {
        collectors = new OtlpCollectors(folder);
        gateway = new PackagedGateway(folder, yaml(token));
        for (int i = 0; i < OtlpCollectors.COUNT; i++) {
            gateway.awaitState("director-" + i, "healthy");
        }
    }

    @AfterEach
    void stop() {
        try (var _ = client;
                var _ = collectors;
                var _ = gateway) {
            // Closes all, even if one of them fails.
        }
    }

    @Test
    void defaultExportersFareAsWithoutAGateway() throws IOException {
        var comparison = new OtlpComparison(folder, headers());
        comparison.compareGrpc(collectors.grpcPort(1), port);
        comparison.compareHttp(collectors.httpPort(1), port);
    }

    @Test
    @Tag("soak")
    void everyRecordArrivesWhenEachDisturbanceComesTwice() {
        exportDuringDisturbances(2);
    }

    private void exportDuringDisturbances(int rounds) {
        var grpcExporter = OtlpGrpcLogRecordExporter.builder()
                .setEndpoint("http://127.0.0.1:" + port)
                .setHeaders(this::headers)
                .setTimeout(LIMIT)
                .setRetryPolicy(RETRY_POLICY)
                .build();
        var httpExporter = OtlpHttpLogRecordExporter.builder()
                .setEndpoint("http://127.0.0.1:" + port + "/v1/logs")
                .setHeaders(this::headers)
                .setTimeout(LIMIT)
                .setRetryPolicy(RETRY_POLICY)
                .build();
        try (var grpc = provider(grpcExporter);
                var http = provider(httpExporter)) {
            var loggers = List.of(grpc.get("grpc"), http.get("http"));
            for (int round = 0; round < rounds; round++) {
                int director = round;
                exportDuring("use of a new token", loggers, this::useNewToken);
                exportDuring("revocation of the previous token", loggers, this::revokePreviousToken);
                exportDuring("end of a Director", loggers, () -> killAndRestart(director));
                exportDuring("drain", loggers, () -> {
                    gateway.drain("director-2", "30s");
                    gateway.undrain("director-2");
                });
                exportDuring("restart of the gateway", loggers, gateway::restart);
            }
        }
        assertThat(records).isEqualTo(2 * rounds * ROUND_RECORDS_PER_PROTOCOL);
        System.out.printf(
                "%d records arrived, and %d duplicates; requests that the gateway ended: %s%n",
                records, collectors.received().duplicates(), gateway.rejections());
    }

    private Map<String, String> headers() {
        return Map.of("Authorization", "Bearer " + token.reveal());
    }

    private SdkLoggerProvider provider(LogRecordExporter exporter) {
        return SdkLoggerProvider.builder()
                .addLogRecordProcessor(
                        BatchLogRecordProcessor.builder(new FailureRecordingExporter(exporter, failedExports))
                                .setMaxQueueSize(2 * STEP_RECORDS)
                                .setMaxExportBatchSize(BATCH_RECORDS)
                                .setScheduleDelay(Duration.ofMillis(100))
                                .setExporterTimeout(LIMIT)
                                .build())
                .build();
    }

    /// Exports some records with each logger, runs `disturbance` when a quarter of them has arrived, and waits for the
    /// rest.
    private void exportDuring(String description, List<Logger> loggers, Runnable disturbance) {
        int before = records;
        for (int i = 0; i < STEP_RECORDS; i++) {
            for (var logger : loggers) {
                logger.logRecordBuilder()
                        .setBody("GET /orders/17 answered 200 after 12 ms")
                        .setAttribute("id", records++)
                        .emit();
            }
        }
        awaitRecords("before " + description, before + (records - before) / 4);
        int arrivedBefore = arrivedRecords();
        disturbance.run();
        int arrivedMeanwhile = arrivedRecords() - arrivedBefore;
        var rest = awaitRecords("after " + description, records);
        System.out.printf(
                "%s: %d records arrived meanwhile, the rest within %d ms%n",
                description, arrivedMeanwhile, rest.toMillis());
    }

    private Duration awaitRecords(String description, int count) {
        try {
            return Eventually.holds(count + " records arrived " + description, LIMIT, () -> arrivedRecords() >= count);
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    "%s; only %d did. Failed exports: %s. Ended by the gateway: %s"
                            .formatted(timeout.getMessage(), arrivedRecords(), failedExports, gateway.rejections()),
                    timeout);
        }
    }

    private int arrivedRecords() {
        return collectors.received().ids().cardinality();
    }

    private void useNewToken() {
        previousToken = token;
        var next = TokenValue.generate(random);
        gateway.configure(yaml(previousToken, next));
        Eventually.holds("the new token is accepted", LIMIT, () -> status(next) == 200);
        token = next;
    }

    /// No request uses that token any more, as all records before this step have arrived.
    private void revokePreviousToken() {
        var id = previousToken.digest().toString().substring("sha256:".length(), "sha256:".length() + 32);
        var response = gateway.call("DELETE", "/api/v1/clusters/local/tokens/" + id, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(status(previousToken)).isEqualTo(401);
    }

    private void killAndRestart(int director) {
        var name = "director-" + director;
        collectors.kill(director);
        gateway.awaitState(name, "unhealthy");
        collectors.restart(director);
        gateway.awaitState(name, "healthy");
    }

    /// The status of an export without records.
    private int status(TokenValue candidate) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/logs"))
                .timeout(LIMIT)
                .header("Authorization", "Bearer " + candidate.reveal())
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return client.send(request, BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String yaml(TokenValue... tokens) {
        var yaml = new StringBuilder("""
                store: {}
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    token: required
                    routes:
                      - {match: {path_prefix: /v1/}, target: {cluster: local, service: otlp_http}}
                      - {target: {cluster: local, service: otlp_grpc}}
                clusters:
                  - name: local
                    health: {check: grpc, service: otlp_grpc, timeout: 5s}
                    access: {tokens: {enabled: true, list: [%s]}}
                    directors:
                """.formatted(
                        port,
                        Stream.of(tokens)
                                .map(value -> "{name: t%s, digest: \"%s\", expires: unlimited}"
                                        .formatted(value.digest().toString().substring(7, 15), value.digest()))
                                .collect(Collectors.joining(", "))));
        for (int i = 0; i < OtlpCollectors.COUNT; i++) {
            yaml.append(
                    "      - {name: director-%d, address: 127.0.0.1, port: %d, services: {otlp_grpc: %d, otlp_http: %d}}\n"
                            .formatted(i, coordinationPort + 2 * i, collectors.grpcPort(i), collectors.httpPort(i)));
        }
        return yaml.toString();
    }

    /// Keeps the reason of each export that the SDK gave up.
    private record FailureRecordingExporter(LogRecordExporter delegate, List<String> failures)
            implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> logs) {
            var result = delegate.export(logs);
            return result.whenComplete(() -> {
                var error = result.getFailureThrowable();
                if (error != null) {
                    failures.add(error + ", caused by " + error.getCause());
                }
            });
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }
    }
}
