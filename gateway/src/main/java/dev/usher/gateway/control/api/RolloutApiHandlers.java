package dev.usher.gateway.control.api;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.rollout.RolloutEditor;
import dev.usher.gateway.control.rollout.RolloutView;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// API handlers that show and control the rollouts of a cluster. *Thread-safe.*
final class RolloutApiHandlers {
    private static final String ROLLOUT = "/clusters/{name}/rollout";

    /// Bodies are parsed within the store's transaction.
    private static final int BODY_BYTES_MAX = 8 * 1024;

    private final StoreApiHandlerFactory storeHandlers;

    RolloutApiHandlers(StoreApiHandlerFactory storeHandlers) {
        this.storeHandlers = storeHandlers;
    }

    List<ApiOperation> operations() {
        var read = OperationAccessRule.of(Permission.CLUSTER_READ);
        var operations = new ArrayList<ApiOperation>();
        operations.add(ApiOperation.get(ROLLOUT, read, query(RolloutApiHandlers::show)));
        operations.add(ApiOperation.get(ROLLOUT + "s", read, query(RolloutApiHandlers::list))
                .withQuery(CursorPagination.CURSOR, CursorPagination.LIMIT));
        for (var action : RolloutEditor.Action.values()) {
            var path = ROLLOUT + "/" + action.name().toLowerCase(Locale.ROOT);
            operations.add(ApiOperation.post(path, OperationAccessRule.of(Permission.CLUSTER_UPDATE), command(action))
                    .withBodyMax(BODY_BYTES_MAX)
                    .withDryRun());
        }
        return operations;
    }

    private ApiOperation.RequestHandler query(StoreApiHandlerFactory.Query query) {
        return storeHandlers.queryHandler((store, request) -> NameSyntax.isValid(request.pathName())
                ? query.begin(store, request)
                : CompletableFuture.completedFuture(ClusterApiHandlers.notFound(request)));
    }

    private static CompletionStage<ApiResponse> show(StoreApiDependencies store, ApiRequest request) {
        return store.rollouts()
                .view(new ClusterName(request.pathName()))
                .thenApply(view -> view.isEmpty()
                        ? ClusterApiHandlers.notFound(request)
                        : JsonResponse.ok(RolloutJsonWriter.status(view.get())));
    }

    private static CompletionStage<ApiResponse> list(StoreApiDependencies store, ApiRequest request) {
        var page = CursorPagination.of(request);
        if (!page.afterKey().matches("\\d{0,9}")) {
            throw CursorPagination.invalidCursor();
        }
        int before = page.afterKey().isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(page.afterKey());
        return store.rollouts()
                .history(new ClusterName(request.pathName()), before, page.limit() + 1)
                .thenApply(found -> {
                    if (found.isEmpty()) {
                        return ClusterApiHandlers.notFound(request);
                    }
                    var items = found.get().stream()
                            .limit(page.limit())
                            .map(each -> RolloutJsonWriter.rollout(each.rollout(), each.ledgers()))
                            .toList();
                    return CursorPagination.page(
                            items,
                            found.get().size() > items.size() ? items.getLast().getString("id") : null);
                });
    }

    private ApiOperation.RequestHandler command(RolloutEditor.Action action) {
        return storeHandlers.<RolloutView>changeHandler(
                (store, request) -> NameSyntax.isValid(request.pathName())
                        ? store.rollouts()
                                .editor()
                                .command(
                                        request.author(),
                                        new ClusterName(request.pathName()),
                                        action,
                                        request.bodyText(),
                                        request.dryRun())
                        : CompletableFuture.completedFuture(new ChangeResult.NotFound<>()),
                ClusterApiHandlers::notFound,
                (_, view) -> new JsonResponse(202, RolloutJsonWriter.status(view)));
    }
}
