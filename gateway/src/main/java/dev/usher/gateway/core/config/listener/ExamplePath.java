package dev.usher.gateway.core.config.listener;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Chooses the path that the console proposes for a first request by a route. *Stateless.*
public final class ExamplePath {

    private ExamplePath() {}

    /// That of OTLP logs where the route allows it. Null if the route takes no POST.
    public static @Nullable String of(RoutingRule route) {
        var match = route.match();
        if (!match.methods().isEmpty() && !match.methods().contains("POST")) {
            return null;
        }
        var prefix = Objects.requireNonNullElse(match.pathPrefix(), "");
        var paths = protocols(route).stream()
                .sorted()
                .flatMap(protocol -> protocol.endpoints().stream())
                .filter(endpoint -> endpoint.methods().contains("POST"))
                .map(IngestProtocol.Endpoint::path)
                .toList();
        return paths.stream()
                .filter(path -> !route.stripsPrefix() && path.startsWith(prefix))
                .findFirst()
                .orElseGet(() -> prefix.replaceFirst("/$", "") + paths.getFirst());
    }

    /// Without `match.ingest`, only its name tells that a service takes nothing but gRPC.
    private static List<IngestProtocol> protocols(RoutingRule route) {
        if (!route.match().ingest().isEmpty()) {
            return route.match().ingest();
        }
        return route.service().value().contains("grpc")
                ? List.of(IngestProtocol.OTLP_GRPC)
                : List.of(IngestProtocol.values());
    }
}
