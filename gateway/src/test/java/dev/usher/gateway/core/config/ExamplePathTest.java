package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.ExamplePath;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExamplePathTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            match: {host: a.example} | http | /v1/logs
            match: {path_prefix: /v1/} | http | /v1/logs
            match: {path_prefix: /v1/}, strip_prefix: true | http | /v1/v1/logs
            match: {path_prefix: /lab/} | http | /lab/v1/logs
            match: {ingest: [otlp_grpc, otlp_http]} | http | /v1/logs
            match: {ingest: loki_push, path_prefix: /eu} | http | /eu/loki/api/v1/push
            match: {method: POST} | otlp_grpc | /opentelemetry.proto.collector.logs.v1.LogsService/Export
            match: {method: GET} | http |
            """)
    void theExampleIsARequestOfItsRoute(String keys, String service, @Nullable String path) {
        var yaml = """
                version: 1
                store:
                listeners: [{name: agents, address: ":8080", routes: [{%s, target: {cluster_of: token, service: %s}}]}]
                """.formatted(keys, service);

        var listeners = GatewayConfiguration.parse("usher.yaml", yaml, Path.of("."), _ -> "")
                .value()
                .listeners();

        assertThat(ExamplePath.of(listeners.getFirst().routes().getFirst())).isEqualTo(path);
    }
}
