package dev.usher.gateway.control.api.resource.diagnostics;

import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;
import static dev.usher.gateway.core.model.Permission.DEVICE_UPDATE;

import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.api.resource.StoreApiHandlerFactory;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.revert.ClusterRevert;
import dev.usher.gateway.control.revert.RevertPlanner;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// API handler that takes back the update of an activity entry. *Thread-safe.*
public record RevertApiHandler(StoreApiHandlerFactory storeHandlers) {

    private record Revert(String objectType, String object, String description, List<JsonObject> changes) {}

    public ApiOperation operation() {
        var handler = storeHandlers.changeHandler(
                RevertApiHandler::revert, RevertApiHandler::notFound, RevertApiHandler::toResponse);
        return ApiOperation.post(
                        "/activity/{id}/revert", OperationAccessRule.of(CLUSTER_UPDATE, DEVICE_UPDATE), handler)
                .withDryRun();
    }

    private static CompletionStage<ChangeResult<RevertPlanner.Reverted>> revert(
            StoreApiDependencies dependencies, ApiRequest request) {
        var id = request.pathParameter("id");
        if (!id.matches("\\d{1,18}")) {
            throw notFound(request);
        }
        var planner = new RevertPlanner(
                new ClusterRevert(dependencies.clusters(), dependencies.rollouts()),
                dependencies.tokens(),
                dependencies.devices());
        var store = dependencies.store();
        return store.read(records -> records.wholeActivityEntry(Long.parseLong(id)))
                .thenCompose(found -> {
                    var saved = found.orElseThrow(() -> notFound(request));
                    var needed = saved.entry().objectType().equals("Device") ? DEVICE_UPDATE : CLUSTER_UPDATE;
                    OperationAccessRule.of(needed).check(request.user());
                    return ChangePlan.execute(
                            store, request.dryRun(), records -> planner.plan(records, request.author(), saved));
                });
    }

    private static JsonResponse toResponse(RevertPlanner.Reverted reverted) {
        var entry = reverted.entry();
        return JsonResponse.ok(new Revert(
                entry.objectType(),
                entry.object(),
                entry.description(),
                reverted.change().shownFields()));
    }

    private static ProblemException notFound(ApiRequest request) {
        return new ProblemException(
                404, "entry_not_found", request.pathParameter("id") + " (expected: the id of an activity entry)");
    }
}
