package dev.usher.gateway.control.api.resource.diagnostics;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.CursorPagination;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.report.GatewayDirectory;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/// Lists the gateways on the store with their listeners; only this one while the store is unavailable. *Thread-safe.*
public record GatewayApiHandler(Vertx vertx, GatewayDirectory directory) {
    private record Completeness(boolean storeUnavailable) {}

    public ApiOperation operation() {
        return ApiOperation.get(
                        "/gateways",
                        OperationAccessRule.of(Permission.CLUSTER_READ),
                        request -> ApiOperation.onWorker(vertx, () -> list(request)))
                .withPages();
    }

    private JsonResponse list(ApiRequest request) {
        var pagination = CursorPagination.of(request);
        var gateways = new ArrayList<>(List.of(directory.self()));
        boolean storeUnavailable = false;
        try {
            gateways.addAll(InventoryReader.awaitStore(directory.others()));
        } catch (StoreUnavailableException _) {
            storeUnavailable = true;
        }
        return pagination
                .sortedPage(gateways, GatewayDirectory.Entry::id, entry -> entry)
                .with(new Completeness(storeUnavailable));
    }
}
