package dev.usher.gateway.control.api.resource.diagnostics;

import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.api.resource.InventoryReader.InventoryView;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.status.TrafficSeries;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Shows what this gateway relayed to clusters and Directors in the last 15 minutes. *Thread-safe.*
public record TrafficApiHandlers(InventoryReader reader, AdminApiDependencies dependencies) {
    private static final int NAMES_MAX = 100;

    private record History(String gateway, long stepSeconds, Instant end, TrafficResponse total) {}

    private record Named(@Flattened Record traffic, String name) {}

    private record ByDirector(List<Named> directors) {}

    private record Summaries(String gateway, List<Named> items) {}

    public List<ApiOperation> operations() {
        var clusterRead = OperationAccessRule.of(Permission.CLUSTER_READ);
        var directorRead = OperationAccessRule.of(Permission.DIRECTOR_READ);
        return List.of(
                ApiOperation.get("/clusters/{name}/traffic", clusterRead, reader.readHandler(this::cluster)),
                ApiOperation.get("/directors/{name}/traffic", directorRead, reader.readHandler(this::director)),
                ApiOperation.get("/cluster-traffic", clusterRead, reader.readHandler(this::clusters))
                        .withQuery("names"),
                ApiOperation.get("/director-traffic", directorRead, reader.readHandler(this::directors))
                        .withQuery("names"));
    }

    private JsonResponse cluster(ApiRequest request, InventoryView view) {
        var cluster = view.cluster(request);
        var history = dependencies.traffic().get();
        var directors = cluster.view().directors().stream()
                .map(director -> director.settings().name().value())
                .map(name -> new Named(TrafficResponse.of(history.director(name)), name))
                .toList();
        return response(history, history.cluster(request.pathName())).with(new ByDirector(directors));
    }

    private JsonResponse director(ApiRequest request, InventoryView view) {
        var history = dependencies.traffic().get();
        return response(history, history.director(view.director(request).name().value()));
    }

    private JsonResponse response(TrafficHistory history, TrafficSeries total) {
        var gateway = dependencies.gatewayInfo().name();
        var end = Instant.ofEpochMilli(history.endEpochMillis());
        return JsonResponse.ok(new History(gateway, TrafficSeries.STEP.toSeconds(), end, TrafficResponse.of(total)));
    }

    private JsonResponse clusters(ApiRequest request, InventoryView view) {
        return summaries(
                request,
                name -> view.inventory().cluster(name) != null,
                dependencies.traffic().get()::cluster);
    }

    private JsonResponse directors(ApiRequest request, InventoryView view) {
        return summaries(
                request,
                name -> view.inventory().director(name) != null,
                dependencies.traffic().get()::director);
    }

    private JsonResponse summaries(
            ApiRequest request, Predicate<String> exists, Function<String, TrafficSeries> series) {
        var names = List.of(request.query("names", "").split(",", -1));
        if (names.size() > NAMES_MAX) {
            throw ProblemException.badQuery("names", names.size() + " names", "at most " + NAMES_MAX);
        }
        var items = names.stream()
                .distinct()
                .filter(exists)
                .map(name -> new Named(TrafficResponse.summary(series.apply(name)), name))
                .toList();
        return JsonResponse.ok(new Summaries(dependencies.gatewayInfo().name(), items));
    }
}
