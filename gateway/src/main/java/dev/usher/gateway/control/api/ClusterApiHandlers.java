package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.delete;
import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.control.api.ApiOperation.patch;
import static dev.usher.gateway.control.api.ApiOperation.post;
import static dev.usher.gateway.control.api.ApiOperation.put;
import static dev.usher.gateway.core.model.Permission.CLUSTER_CREATE;
import static dev.usher.gateway.core.model.Permission.CLUSTER_DELETE;
import static dev.usher.gateway.core.model.Permission.CLUSTER_READ;
import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.ApiResponse.TextResponse;
import dev.usher.gateway.control.api.InventoryReader.InventoryView;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.core.model.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// API handlers that list, show, create, change and delete clusters and their allow-lists. *Thread-safe.*
final class ClusterApiHandlers {

    private static final String CLUSTERS = "/clusters";
    private static final String CLUSTER = CLUSTERS + "/{name}";
    private static final String RESTRICTION = CLUSTER + "/access-restriction";
    private static final String VIEW = "view";

    private final InventoryReader inventoryReader;
    private final StoreApiHandlerFactory storeHandlers;

    ClusterApiHandlers(InventoryReader inventoryReader, StoreApiHandlerFactory storeHandlers) {
        this.inventoryReader = inventoryReader;
        this.storeHandlers = storeHandlers;
    }

    /// Starts a change of one cluster.
    private interface Change {
        CompletableFuture<ChangeResult<ClusterRow>> begin(ClusterEditor clusters, ClusterName name, ApiRequest request);
    }

    List<ApiOperation> operations() {
        var update = OperationAccessRule.of(CLUSTER_UPDATE);
        return List.of(
                get(
                                CLUSTERS,
                                OperationAccessRule.of(CLUSTER_READ),
                                inventoryReader.readHandler(ClusterApiHandlers::list))
                        .withQuery(
                                ApiListFilter.SEARCH,
                                ApiListFilter.STATUS,
                                ApiListFilter.TYPE,
                                ApiListFilter.SORT,
                                ConditionListQuery.STATE,
                                ConditionListQuery.ATTENTION,
                                VIEW,
                                CursorPagination.CURSOR,
                                CursorPagination.LIMIT),
                post(CLUSTERS, OperationAccessRule.of(CLUSTER_CREATE), create()).withDryRun(),
                get(
                        CLUSTER,
                        OperationAccessRule.of(CLUSTER_READ),
                        inventoryReader.readHandler(ClusterApiHandlers::show)),
                patch(CLUSTER, update, change(ClusterApiHandlers::update, this::changedResponse))
                        .withIfMatch()
                        .withDryRun(),
                delete(
                                CLUSTER,
                                OperationAccessRule.of(CLUSTER_DELETE),
                                change(ClusterApiHandlers::remove, (_, _) -> JsonResponse.noContent()))
                        .withIfMatch()
                        .withDryRun(),
                post(CLUSTER + "/enable", update, change(ClusterApiHandlers::enable, this::changedResponse))
                        .withDryRun(),
                post(CLUSTER + "/disable", update, change(ClusterApiHandlers::disable, this::changedResponse))
                        .withDryRun(),
                get(
                        CLUSTER + "/config",
                        OperationAccessRule.of(CLUSTER_READ),
                        storeHandlers.queryHandler(ClusterApiHandlers::sidecarConfig)),
                get(
                        RESTRICTION,
                        OperationAccessRule.of(CLUSTER_READ),
                        inventoryReader.readHandler(ClusterApiHandlers::showRestriction)),
                put(
                                RESTRICTION,
                                update,
                                change(
                                        ClusterApiHandlers::updateRestriction,
                                        ClusterApiHandlers::restrictionAfterChange))
                        .withIfMatch()
                        .withDryRun());
    }

    static Problem notFound(ApiRequest request) {
        return new Problem(404, "cluster_not_found", request.pathName() + " (expected: the name of a cluster)");
    }

    private static ApiResponse list(ApiRequest request, InventoryView view) {
        var filter = ApiListFilter.of(request);
        var type = ApiListFilter.type(request);
        boolean summary = ApiListFilter.isChosen(request, VIEW, "summary", "full");
        var query = new ConditionListQuery<InventoryCluster>(
                ClusterApiHandlers::name,
                cluster -> view.conditions().of(cluster.row().name()),
                summary ? view.json()::clusterSummary : view.json()::cluster);
        return query.page(request, view.inventory().clusters(), cluster -> {
            var settings = cluster.view().settings();
            return filter.matches(name(cluster), settings.enabled(), true) && (type == null || settings.type() == type);
        });
    }

    private static ApiResponse show(ApiRequest request, InventoryView view) {
        var cluster = view.inventory().cluster(request.pathName());
        return cluster == null
                ? notFound(request)
                : withEtag(JsonResponse.ok(view.json().cluster(cluster)), cluster);
    }

    private static ApiResponse showRestriction(ApiRequest request, InventoryView view) {
        var cluster = view.inventory().cluster(request.pathName());
        if (cluster == null) {
            return notFound(request);
        }
        var access = view.json().cluster(cluster).getJsonObject("access");
        return withEtag(JsonResponse.ok(access.getJsonObject("restriction")), cluster);
    }

    private static JsonResponse withEtag(JsonResponse response, InventoryCluster cluster) {
        return response.withHeader("ETag", IfMatchRevision.etag(cluster.row().revision()));
    }

    private static String name(InventoryCluster cluster) {
        return cluster.view().settings().name().value();
    }

    private ApiOperation.RequestHandler create() {
        return storeHandlers.changeHandler(
                (storeDependencies, request) ->
                        storeDependencies.clusters().create(request.author(), request.bodyText(), request.dryRun()),
                ClusterApiHandlers::notFound,
                (_, row) -> new JsonResponse(201, inventoryReader.jsonAfterChange(row))
                        .withHeader("ETag", IfMatchRevision.etag(row.revision()))
                        .withHeader("Location", AdminRouter.API_PREFIX + CLUSTERS + "/" + row.name()));
    }

    private ApiOperation.RequestHandler change(
            Change change, ChangeResponseMapper.SuccessResponse<ClusterRow> successResponse) {
        return storeHandlers.changeHandler(
                (storeDependencies, request) -> NameSyntax.isValid(request.pathName())
                        ? change.begin(storeDependencies.clusters(), new ClusterName(request.pathName()), request)
                        : CompletableFuture.completedFuture(new ChangeResult.NotFound<>()),
                ClusterApiHandlers::notFound,
                successResponse);
    }

    private JsonResponse changedResponse(ApiRequest request, ClusterRow row) {
        return JsonResponse.ok(inventoryReader.jsonAfterChange(row))
                .withHeader("ETag", IfMatchRevision.etag(row.revision()));
    }

    private static CompletableFuture<ChangeResult<ClusterRow>> update(
            ClusterEditor clusters, ClusterName name, ApiRequest request) {
        return clusters.update(
                request.author(), name, request.expectedRevision(), request.bodyText(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<ClusterRow>> remove(
            ClusterEditor clusters, ClusterName name, ApiRequest request) {
        return clusters.delete(request.author(), name, request.expectedRevision(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<ClusterRow>> enable(
            ClusterEditor clusters, ClusterName name, ApiRequest request) {
        return clusters.enable(request.author(), name, request.expectedRevision(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<ClusterRow>> disable(
            ClusterEditor clusters, ClusterName name, ApiRequest request) {
        return clusters.disable(request.author(), name, request.expectedRevision(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<ClusterRow>> updateRestriction(
            ClusterEditor clusters, ClusterName name, ApiRequest request) {
        return clusters.updateRestriction(
                request.author(), name, request.expectedRevision(), request.bodyText(), request.dryRun());
    }

    private static JsonResponse restrictionAfterChange(ApiRequest request, ClusterRow row) {
        var restriction = row.settings().access().restriction();
        return JsonResponse.ok(ClusterConfigurationJsonWriter.restriction(restriction))
                .withHeader("ETag", IfMatchRevision.etag(row.revision()));
    }

    private static CompletionStage<ApiResponse> sidecarConfig(
            StoreApiDependencies storeDependencies, ApiRequest request) {
        if (!NameSyntax.isValid(request.pathName())) {
            return CompletableFuture.completedFuture(notFound(request));
        }
        return storeDependencies
                .clusters()
                .sidecarConfig(new ClusterName(request.pathName()), storeDependencies.advertisedAddress())
                .thenApply(result -> switch (result) {
                    case ChangeResult.Done<String>(var yaml, var _, var _) -> yamlFile(request, yaml);
                    case ChangeResult.Rejected<String> refused -> ChangeResponseMapper.toProblem(refused);
                    case ChangeResult.NotFound<String> _, ChangeResult.Stale<String> _ -> notFound(request);
                });
    }

    private static ApiResponse yamlFile(ApiRequest request, String yaml) {
        var name = "attachment; filename=\"" + request.pathName() + ".yaml\"";
        return new TextResponse(200, "application/yaml", yaml, Map.of("Content-Disposition", name));
    }
}
