package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.opentelemetry.exporter.internal.FailedExportException.GrpcExportException;
import io.opentelemetry.exporter.internal.FailedExportException.HttpExportException;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.logs.OtlpGrpcLogRecordExporter;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Exports the same batches directly and through a gateway, and compares what arrives and what the SDK reports. The
/// exporters have their default settings, apart from the endpoint and the token.
///
/// @param folder that of the [OtlpCollectors]
record OtlpComparison(Path folder, Map<String, String> headers) {

    /// The SDK's default.
    private static final int BATCH_RECORDS_MAX = 512;

    private record Result(String answer, ByteString received) {}

    void compareGrpc(int directPort, int gatewayPort) throws IOException {
        try (var direct = grpc(directPort);
                var proxied = grpc(gatewayPort)) {
            compare(direct, proxied);
        }
    }

    void compareHttp(int directPort, int gatewayPort) throws IOException {
        try (var direct = http(directPort);
                var proxied = http(gatewayPort)) {
            compare(direct, proxied);
        }
    }

    private LogRecordExporter grpc(int port) {
        return OtlpGrpcLogRecordExporter.builder()
                .setEndpoint("http://127.0.0.1:" + port)
                .setHeaders(this::headers)
                .build();
    }

    private LogRecordExporter http(int port) {
        return OtlpHttpLogRecordExporter.builder()
                .setEndpoint("http://127.0.0.1:" + port + "/v1/logs")
                .setHeaders(this::headers)
                .build();
    }

    private void compare(LogRecordExporter direct, LogRecordExporter proxied) throws IOException {
        for (int size : List.of(1, BATCH_RECORDS_MAX)) {
            var batch = batch(OtlpCollector.KEPT, size);
            var expected = export(direct, batch);
            assertThat(expected.answer).isEqualTo("success");
            assertThat(expected.received.size()).isGreaterThan(size * 1000);
            assertThat(export(proxied, batch)).isEqualTo(expected);
        }
        var invalid = batch(OtlpCollector.REFUSED, 1);
        var refusal = export(direct, invalid);
        assertThat(refusal.answer).matches("gRPC INVALID_ARGUMENT refused|HTTP 400");
        assertThat(export(proxied, invalid)).isEqualTo(refusal);
    }

    private static List<LogRecordData> batch(String scope, int size) {
        var batch = new ArrayList<LogRecordData>();
        try (var provider = SdkLoggerProvider.builder()
                .addLogRecordProcessor((_, log) -> batch.add(log.toLogRecordData()))
                .build()) {
            for (int id = 0; id < size; id++) {
                provider.get(scope)
                        .logRecordBuilder()
                        .setBody("order paid\n".repeat(100))
                        .setAttribute("id", id)
                        .emit();
            }
        }
        return batch;
    }

    private Result export(LogRecordExporter exporter, List<LogRecordData> batch) throws IOException {
        var kept = Files.write(folder.resolve(OtlpCollector.KEPT), new byte[0]);
        var result = exporter.export(batch).join(1, TimeUnit.MINUTES);
        var answer = switch (result.getFailureThrowable()) {
            case null -> result.isSuccess() ? "success" : "no answer";
            case GrpcExportException grpc
            when grpc.getResponse() != null ->
                "gRPC " + grpc.getResponse().getStatusCode() + " "
                        + grpc.getResponse().getStatusDescription();
            case HttpExportException http
            when http.getResponse() != null -> "HTTP " + http.getResponse().getStatusCode();
            case Throwable other -> other.toString();
        };
        return new Result(answer, ByteString.copyFrom(Files.readAllBytes(kept)));
    }
}
