package dev.usher.gateway.control.api;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.cluster.RebalanceRequestBroadcaster;
import dev.usher.gateway.core.model.ClusterName;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;

/// Starts the rebalancing of a cluster: at all gateways of the store, or without one at this gateway. *Thread-safe.*
record RebalanceApiHandler(Vertx vertx, AdminApiDependencies dependencies) {
    Future<ApiResponse> rebalance(ApiRequest request) {
        if (!NameSyntax.isValid(request.pathName())) {
            return Future.succeededFuture(ClusterApiHandlers.notFound(request));
        }
        var name = new ClusterName(request.pathName());
        boolean served = dependencies.snapshots().current().cluster(name) != null;
        var stored = dependencies.storeDependencies();
        if (stored == null) {
            if (served && !request.dryRun()) {
                dependencies.rebalance().accept(name);
            }
            return Future.succeededFuture(response(request, served, "this"));
        }
        var store = stored.store();
        // A cluster that was just created is not in the snapshot yet.
        var found = store.read(rows -> served || rows.cluster(name).isPresent())
                .thenCompose(exists -> exists && !request.dryRun()
                        ? RebalanceRequestBroadcaster.save(store, request.author(), name)
                                .thenApply(_ -> true)
                        : CompletableFuture.completedFuture(exists));
        return Future.fromCompletionStage(found, vertx.getOrCreateContext())
                .map(exists -> response(request, exists, "all"));
    }

    private static ApiResponse response(ApiRequest request, boolean exists, String gateways) {
        if (!exists) {
            return ClusterApiHandlers.notFound(request);
        }
        return request.dryRun()
                ? JsonResponse.ok(new JsonObject().put("dry_run", true).put("changed", true))
                : new JsonResponse(
                        202, new JsonObject().put("cluster", request.pathName()).put("gateways", gateways));
    }
}
