package dev.usher.gateway.core.config.listener;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The protocols that `match.ingest` can name, each with the requests that its senders need. No request belongs to two
/// protocols. `docs/reference/ingest.md` is generated from this table, and says who sends each request.
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
public enum IngestProtocol {
    OTLP_HTTP(
            at(IngestProtocol.HTTP_LOGS_PATH, "POST", "OPTIONS"),
            at(IngestProtocol.HTTP_METRICS_PATH, "POST", "OPTIONS"),
            at(IngestProtocol.HTTP_TRACES_PATH, "POST", "OPTIONS"),
            at("/v1development/profiles", "POST"),
            at("/opentelemetry/v1/metrics", "POST"),
            at("/insert/opentelemetry/v1/logs", "POST"),
            at("/insert/opentelemetry/v1/traces", "POST")),
    OTLP_GRPC(
            at(IngestProtocol.GRPC_LOGS_PATH, "POST"),
            at(IngestProtocol.GRPC_METRICS_PATH, "POST"),
            at(IngestProtocol.GRPC_TRACES_PATH, "POST"),
            at("/opentelemetry.proto.collector.profiles.v1development.ProfilesService/Export", "POST")),
    OTEL_ARROW(
            at("/opentelemetry.proto.experimental.arrow.v1.ArrowLogsService/ArrowLogs", "POST"),
            at("/opentelemetry.proto.experimental.arrow.v1.ArrowMetricsService/ArrowMetrics", "POST"),
            at("/opentelemetry.proto.experimental.arrow.v1.ArrowTracesService/ArrowTraces", "POST")),
    REMOTE_WRITE(
            at("/api/v1/write", "POST"),
            at("/api/v1/push", "POST"),
            at("/api/v1/receive", "POST"),
            at("/api/prom/push", "POST")),
    LOKI_PUSH(at("/loki/api/v1/push", "POST"), at("/ready", "GET")),
    SPLUNK_HEC(
            at("/services/collector", "POST"),
            at("/services/collector/event", "POST"),
            at("/services/collector/event/1.0", "POST", "OPTIONS"),
            at("/services/collector/raw", "POST"),
            at("/services/collector/raw/1.0", "POST"),
            at("/services/collector/s2s", "POST"),
            at("/services/collector/ack", "POST"),
            at("/services/collector/health", "GET"),
            at("/services/collector/health/1.0", "GET")),
    ELASTICSEARCH_BULK(
            at("/_bulk", "POST", "PUT"),
            afterIndex("/_bulk", "POST", "PUT"),
            at("/", "GET", "HEAD"),
            at("/_license", "GET"),
            at("/_xpack", "GET"),
            at("/_cluster/health", "GET"),
            at("/_cat/health", "GET"),
            at("/_nodes/ingest", "GET"),
            beforeId("/_ingest/pipeline", "GET")),
    INFLUX_WRITE(
            at("/write", "POST"),
            at("/api/v2/write", "POST"),
            at("/api/v3/write_lp", "POST"),
            at("/ping", "GET", "HEAD"),
            at("/health", "GET"));

    /// The protocols that pass without being named. A bulk request of Elasticsearch can also delete.
    public static final List<IngestProtocol> SEND_ONLY =
            Stream.of(values()).filter(each -> each != ELASTICSEARCH_BULK).toList();

    public static final String HTTP_LOGS_PATH = "/v1/logs";
    public static final String HTTP_METRICS_PATH = "/v1/metrics";
    public static final String HTTP_TRACES_PATH = "/v1/traces";
    public static final String GRPC_LOGS_PATH = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";
    public static final String GRPC_METRICS_PATH = "/opentelemetry.proto.collector.metrics.v1.MetricsService/Export";
    public static final String GRPC_TRACES_PATH = "/opentelemetry.proto.collector.trace.v1.TraceService/Export";

    /// A path and the methods that are allowed for it.
    ///
    /// @param followsIndex whether a segment with the name of an index comes before `path`
    /// @param precedesId whether a segment with an id comes after `path`
    public record Endpoint(boolean followsIndex, String path, boolean precedesId, List<String> methods) {}

    private final List<Endpoint> endpoints;

    IngestProtocol(Endpoint... endpoints) {
        this.endpoints = List.of(endpoints);
    }

    /// Whether `path` ends with the path of an endpoint of any ingest protocol. Endpoints whose path is
    /// followed by an id do not count.
    public static boolean endsInEndpoint(String path) {
        return Stream.of(values())
                .flatMap(protocol -> protocol.endpoints.stream())
                .anyMatch(endpoint -> !endpoint.precedesId && path.endsWith(endpoint.path));
    }

    public List<Endpoint> endpoints() {
        return endpoints;
    }

    public boolean isGrpc() {
        return this == OTLP_GRPC || this == OTEL_ARROW;
    }

    /// Returns the protocol's name as it is written in a configuration, such as `otlp_http`.
    public String written() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static Endpoint at(String path, String... methods) {
        return new Endpoint(false, path, false, List.of(methods));
    }

    private static Endpoint afterIndex(String path, String... methods) {
        return new Endpoint(true, path, false, List.of(methods));
    }

    private static Endpoint beforeId(String path, String... methods) {
        return new Endpoint(false, path, true, List.of(methods));
    }
}
