package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.InventoryReader.InventoryView;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.status.TrafficSeries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/// Shows what this gateway relayed to clusters and Directors in the last 15 minutes. *Thread-safe.*
record TrafficApiHandlers(InventoryReader reader, AdminApiDependencies dependencies) {
    private static final int NAMES_MAX = 100;

    List<ApiOperation> operations() {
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

    private ApiResponse cluster(ApiRequest request, InventoryView view) {
        var cluster = view.inventory().cluster(request.pathName());
        if (cluster == null) {
            return ClusterApiHandlers.notFound(request);
        }
        var history = dependencies.traffic().get();
        var directors = cluster.view().directors().stream()
                .map(director -> director.settings().name().value())
                .map(name -> TrafficJsonWriter.series(history.director(name)).put("name", name))
                .toList();
        return JsonResponse.ok(
                body(history, history.cluster(request.pathName())).put("directors", new JsonArray(directors)));
    }

    private ApiResponse director(ApiRequest request, InventoryView view) {
        if (view.inventory().director(request.pathName()) == null) {
            return DirectorApiHandlers.notFound(request);
        }
        var history = dependencies.traffic().get();
        return JsonResponse.ok(body(history, history.director(request.pathName())));
    }

    private JsonObject body(TrafficHistory history, TrafficSeries total) {
        return new JsonObject()
                .put("gateway", dependencies.gatewayInfo().name())
                .put("step_seconds", TrafficSeries.STEP.toSeconds())
                .put("end", Instant.ofEpochMilli(history.endEpochMillis()).toString())
                .put("total", TrafficJsonWriter.series(total));
    }

    private ApiResponse clusters(ApiRequest request, InventoryView view) {
        return summaries(
                request,
                name -> view.inventory().cluster(name) != null,
                dependencies.traffic().get()::cluster);
    }

    private ApiResponse directors(ApiRequest request, InventoryView view) {
        return summaries(
                request,
                name -> view.inventory().director(name) != null,
                dependencies.traffic().get()::director);
    }

    private ApiResponse summaries(
            ApiRequest request, Predicate<String> exists, Function<String, TrafficSeries> series) {
        var names =
                List.of(Objects.requireNonNullElse(request.query("names"), "").split(",", -1));
        if (names.size() > NAMES_MAX) {
            throw new CursorPagination.InvalidQueryParameter(
                    "names: " + names.size() + " names (expected: at most " + NAMES_MAX + ")");
        }
        var items = names.stream()
                .distinct()
                .filter(exists)
                .map(name -> TrafficJsonWriter.summary(series.apply(name)).put("name", name))
                .toList();
        return JsonResponse.ok(new JsonObject()
                .put("gateway", dependencies.gatewayInfo().name())
                .put("items", new JsonArray(items)));
    }
}
