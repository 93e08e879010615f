package dev.usher.gateway.control.api.resource.maintenance;

import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.cluster.RebalanceRequestBroadcaster;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/// Starts the rebalancing of a cluster: at all gateways of the store, or without one at this gateway. *Thread-safe.*
public record RebalanceApiHandler(Vertx vertx, AdminApiDependencies dependencies) {
    private record Started(String cluster, String gateways) {}

    public ApiOperation operation() {
        var update = OperationAccessRule.of(Permission.CLUSTER_UPDATE);
        return ApiOperation.post("/clusters/{name}/rebalance", update, this::rebalance)
                .withDryRun();
    }

    private Future<ApiResponse> rebalance(ApiRequest request) {
        var name = request.clusterName();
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
            throw request.clusterNotFound();
        }
        return request.dryRun()
                ? JsonResponse.noContent().asDryRun(true)
                : JsonResponse.ok(new Started(request.pathName(), gateways)).withStatus(202);
    }
}
