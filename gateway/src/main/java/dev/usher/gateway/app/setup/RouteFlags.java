package dev.usher.gateway.app.setup;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags that say which requests pass an HTTP listener, and the routes that they stand for.
final class RouteFlags {
    private static final List<String> GRPC_CONTENT_TYPES = List.of("application/grpc", "application/grpc+proto");
    private static final List<String> GRPC_PROTOCOLS = Stream.of(IngestProtocol.values())
            .filter(IngestProtocol::isGrpc)
            .map(IngestProtocol::written)
            .toList();

    @Option(
            names = "--ingest",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "PROTOCOL",
            description = "Passes on only the requests by which these protocols send data, such as otlp_http. Default"
                    + " of usher init: all but elasticsearch_bulk.")
    private @Nullable List<String> ingest;

    @Option(
            names = "--path-prefix",
            paramLabel = "PATH",
            description = "Passes on the requests whose path starts like this, besides those of ingest protocols; may"
                    + " be repeated. / passes everything, also queries.")
    private List<String> pathPrefixes = new ArrayList<>();

    /// Returns the name of one of these flags that was given, or null if none was.
    @Nullable
    String firstGiven() {
        return ingest != null ? "--ingest" : pathPrefixes.isEmpty() ? null : "--path-prefix";
    }

    /// Lets the protocols pass that can only send, unless `--ingest` names others.
    ///
    /// @param splitsExports whether the pool splits OTLP exports. It cannot split OTel Arrow, whose exporters turn
    ///     to OTLP if they have no route.
    void defaultToSendOnly(boolean splitsExports) {
        if (ingest == null) {
            ingest = IngestProtocol.SEND_ONLY.stream()
                    .filter(protocol -> !splitsExports || protocol != IngestProtocol.OTEL_ARROW)
                    .map(IngestProtocol::written)
                    .toList();
        }
    }

    /// Whether `--ingest` lets the requests of this protocol pass.
    boolean passes(String protocol) {
        return ingest == null || ingest.stream().map(TypedText::keyword).anyMatch(protocol::equals);
    }

    boolean passesGrpc() {
        return GRPC_PROTOCOLS.stream().anyMatch(this::passes) || !pathPrefixes.isEmpty();
    }

    /// Returns an object with the listener's `target`, or with its `routes` if they have to tell requests apart.
    ///
    /// @param grpcTarget the target of gRPC calls; null if the Directors have no port of their own for them
    JsonObject routes(JsonObject target, @Nullable JsonObject grpcTarget) {
        if (firstGiven() == null && grpcTarget == null) {
            return JsonObject.of("target", target);
        }
        var routes = new ArrayList<JsonObject>();
        var others = new ArrayList<>(ingest == null ? GRPC_PROTOCOLS : ingest);
        var grpc = others.stream()
                .filter(each -> GRPC_PROTOCOLS.contains(TypedText.keyword(each)))
                .toList();
        if (grpcTarget != null && !grpc.isEmpty()) {
            routes.add(route(JsonObject.of("ingest", grpc), grpcTarget));
            others.removeAll(grpc);
        }
        if (routes.isEmpty() || !others.isEmpty()) {
            routes.add(route(JsonObject.of("ingest", others), target));
        }
        var matches = firstGiven() == null
                ? Stream.of(new JsonObject())
                : pathPrefixes.stream().map(prefix -> JsonObject.of("path_prefix", prefix));
        matches.forEach(match -> {
            if (grpcTarget != null) {
                GRPC_CONTENT_TYPES.forEach(type ->
                        routes.add(route(match.copy().put("header", JsonObject.of("content-type", type)), grpcTarget)));
            }
            routes.add(route(match, target));
        });
        return JsonObject.of("routes", routes);
    }

    private static JsonObject route(JsonObject match, JsonObject target) {
        return match.isEmpty() ? JsonObject.of("target", target) : JsonObject.of("match", match, "target", target);
    }
}
