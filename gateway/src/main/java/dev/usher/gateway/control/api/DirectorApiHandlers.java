package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.delete;
import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.control.api.ApiOperation.patch;
import static dev.usher.gateway.control.api.ApiOperation.post;
import static dev.usher.gateway.core.model.Permission.CLUSTER_CREATE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_CREATE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_DELETE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_READ;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_UPDATE;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.InventoryReader.InventoryView;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryDirector;
import dev.usher.gateway.control.cluster.rules.NewClusterDirectorCandidates;
import dev.usher.gateway.control.cluster.rules.NewClusterDirectorCandidates.Candidate;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.model.DirectorName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// API handlers that list, show, create, change and delete Directors, renew their enrolment keys, and list
/// candidates for a new cluster. *Thread-safe.*
final class DirectorApiHandlers {

    private static final String DIRECTORS = "/directors";
    private static final String DIRECTOR = DIRECTORS + "/{name}";
    private static final String INSTALLATION_TYPE = "installation_type";
    private static final String SHOWN_ONCE =
            "The key is shown only now, is valid for one enrolment, and replaces the previous key.";

    private final InventoryReader inventoryReader;
    private final StoreApiHandlerFactory storeHandlers;
    private final BooleanSupplier controlChannelOpen;
    private final Supplier<SidecarSetup> setup;

    /// @param controlChannelOpen whether sidecars can connect to this gateway
    /// @param setup may block
    DirectorApiHandlers(
            InventoryReader inventoryReader,
            StoreApiHandlerFactory storeHandlers,
            BooleanSupplier controlChannelOpen,
            Supplier<SidecarSetup> setup) {
        this.inventoryReader = inventoryReader;
        this.storeHandlers = storeHandlers;
        this.controlChannelOpen = controlChannelOpen;
        this.setup = setup;
    }

    /// Starts a change of one Director.
    private interface Change<T> {
        CompletableFuture<ChangeResult<T>> begin(DirectorEditor directors, DirectorName name, ApiRequest request);
    }

    List<ApiOperation> operations() {
        var update = OperationAccessRule.of(DIRECTOR_UPDATE);
        return List.of(
                get(
                                DIRECTORS,
                                OperationAccessRule.of(DIRECTOR_READ),
                                inventoryReader.readHandler(DirectorApiHandlers::list))
                        .withQuery(
                                ApiListFilter.SEARCH,
                                ApiListFilter.STATUS,
                                ApiListFilter.CONNECTION,
                                ApiListFilter.TYPE,
                                ApiListFilter.SORT,
                                ConditionListQuery.STATE,
                                ConditionListQuery.ATTENTION,
                                ApiListFilter.CLUSTER,
                                INSTALLATION_TYPE,
                                CursorPagination.CURSOR,
                                CursorPagination.LIMIT),
                post(DIRECTORS, OperationAccessRule.of(DIRECTOR_CREATE), create())
                        .withDryRun(),
                get(
                        DIRECTOR,
                        OperationAccessRule.of(DIRECTOR_READ),
                        inventoryReader.readHandler(DirectorApiHandlers::show)),
                patch(DIRECTOR, update, change(DirectorApiHandlers::update, this::changedResponse))
                        .withIfMatch()
                        .withDryRun(),
                delete(
                                DIRECTOR,
                                OperationAccessRule.of(DIRECTOR_DELETE),
                                change(DirectorApiHandlers::remove, (_, _) -> JsonResponse.noContent()))
                        .withIfMatch()
                        .withDryRun(),
                post(DIRECTOR + "/enable", update, change(DirectorApiHandlers::enable, this::changedResponse))
                        .withDryRun(),
                post(DIRECTOR + "/disable", update, change(DirectorApiHandlers::disable, this::changedResponse))
                        .withDryRun(),
                post(DIRECTOR + "/enrolment-key", update, renewEnrolmentKey()).withDryRun(),
                get(
                                "/director-candidates",
                                OperationAccessRule.of(DIRECTOR_READ, CLUSTER_CREATE),
                                inventoryReader.readHandler(DirectorApiHandlers::candidates))
                        .withQuery(
                                ApiListFilter.TYPE,
                                ApiListFilter.SEARCH,
                                ApiListFilter.SORT,
                                CursorPagination.CURSOR,
                                CursorPagination.LIMIT));
    }

    static Problem notFound(ApiRequest request) {
        return new Problem(404, "director_not_found", request.pathName() + " (expected: the name of a Director)");
    }

    private static ApiResponse list(ApiRequest request, InventoryView view) {
        var filter = ApiListFilter.of(request);
        var type = ApiListFilter.type(request);
        var clusterName = request.query(ApiListFilter.CLUSTER);
        var standalone = ApiListFilter.choice(request, INSTALLATION_TYPE, "standalone", "cluster");
        var query = new ConditionListQuery<InventoryDirector>(
                director -> director.name().value(),
                director -> view.conditions().of(director.name()),
                director -> view.json().director(director, view.context()));
        return query.page(request, view.inventory().directors(), director -> {
            var cluster = director.cluster();
            return filter.matches(director.name().value(), director.enabled(), director.connected())
                    && (type == null || director.type() == type)
                    && (standalone == null || standalone == (cluster == null))
                    && (clusterName == null
                            || (cluster != null && cluster.row().name().value().equals(clusterName)));
        });
    }

    private static ApiResponse show(ApiRequest request, InventoryView view) {
        var director = view.inventory().director(request.pathName());
        return director == null
                ? notFound(request)
                : withEtag(JsonResponse.ok(view.json().director(director, view.context())), director);
    }

    private static JsonResponse withEtag(JsonResponse response, InventoryDirector director) {
        var row = director.row();
        return row == null ? response : response.withHeader("ETag", IfMatchRevision.etag(row.revision()));
    }

    private static ApiResponse candidates(ApiRequest request, InventoryView view) {
        var filter = ApiListFilter.of(request);
        boolean selectableFirst = ApiListFilter.isChosen(request, ApiListFilter.SORT, "selectable", "name");
        var candidates = NewClusterDirectorCandidates.candidates(view.context(), ApiListFilter.type(request)).stream()
                .filter(candidate -> filter.matches(candidate.director().name().value(), true, true))
                .toList();
        Function<Candidate, String> key = candidate -> (selectableFirst ? rank(candidate) : 0) + " "
                + candidate.director().name();
        return JsonResponse.ok(
                CursorPagination.of(request).sortedPage(candidates, key, candidate -> json(candidate, view)));
    }

    /// Directors in a cluster come last: there can be many, and no change makes them selectable.
    private static int rank(Candidate candidate) {
        if (candidate.reasons().isEmpty()) {
            return 0;
        }
        return candidate.reasons().stream().anyMatch(reason -> reason.code() == RuleViolation.Code.DIRECTOR_IN_CLUSTER)
                ? 2
                : 1;
    }

    private static JsonObject json(Candidate candidate, InventoryView view) {
        var row = candidate.director();
        var report = Objects.requireNonNull(view.inventory().director(row.name().value()))
                .sidecarReport();
        var reasons = candidate.reasons().stream()
                .map(reason ->
                        new JsonObject().put("code", reason.code().label()).put("detail", reason.detail()))
                .toList();
        return new JsonObject()
                .put("name", row.name().value())
                .put("type", row.type().label())
                .put("connection", view.context().connected().test(row.name()) ? "connected" : "not_connected")
                .put("address", row.address().isEmpty() ? null : row.address())
                .put("port", row.port() == 0 ? null : row.port())
                .put("version", report == null || report.version().isEmpty() ? null : report.version())
                .put("selectable", reasons.isEmpty())
                .put("reasons", new JsonArray(reasons));
    }

    private ApiOperation.RequestHandler create() {
        return storeHandlers.changeHandler(
                (storeDependencies, request) ->
                        storeDependencies.directors().create(request.author(), request.bodyText(), request.dryRun()),
                DirectorApiHandlers::notFound,
                (_, created) -> new JsonResponse(
                                201,
                                withEnrolmentKey(
                                        inventoryReader.jsonAfterChange(created.director()),
                                        created.director().name(),
                                        created.enrolmentKey()))
                        .withHeader(
                                "ETag", IfMatchRevision.etag(created.director().revision()))
                        .withHeader(
                                "Location",
                                AdminRouter.API_PREFIX + DIRECTORS + "/"
                                        + created.director().name()));
    }

    private ApiOperation.RequestHandler renewEnrolmentKey() {
        var renewal = change(
                (directors, name, request) -> directors.regenerateKey(request.author(), name, request.dryRun()),
                (_, renewed) -> new JsonResponse(
                        201,
                        withEnrolmentKey(
                                new JsonObject()
                                        .put("director", renewed.director().value()),
                                renewed.director(),
                                renewed.enrolmentKey())));
        return request -> controlChannelOpen.getAsBoolean()
                ? renewal.handle(request)
                : Future.succeededFuture(new Problem(
                        409,
                        "no_control_channel",
                        "This gateway has no control channel (expected: control in its configuration)."));
    }

    private JsonObject withEnrolmentKey(JsonObject json, DirectorName director, @Nullable String key) {
        return key == null
                ? json
                : json.put("enrolment_key", key)
                        .put("note", SHOWN_ONCE)
                        .put("setup", setup.get().json(director, key));
    }

    private <T> ApiOperation.RequestHandler change(
            Change<T> change, ChangeResponseMapper.SuccessResponse<T> successResponse) {
        return storeHandlers.changeHandler(
                (storeDependencies, request) -> NameSyntax.isValid(request.pathName())
                        ? change.begin(storeDependencies.directors(), new DirectorName(request.pathName()), request)
                        : CompletableFuture.completedFuture(new ChangeResult.NotFound<>()),
                DirectorApiHandlers::notFound,
                successResponse);
    }

    private JsonResponse changedResponse(ApiRequest request, DirectorRow row) {
        return JsonResponse.ok(inventoryReader.jsonAfterChange(row))
                .withHeader("ETag", IfMatchRevision.etag(row.revision()));
    }

    private static CompletableFuture<ChangeResult<DirectorRow>> update(
            DirectorEditor directors, DirectorName name, ApiRequest request) {
        return directors.update(
                request.author(), name, request.expectedRevision(), request.bodyText(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<DirectorRow>> remove(
            DirectorEditor directors, DirectorName name, ApiRequest request) {
        return directors.delete(request.author(), name, request.expectedRevision(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<DirectorRow>> enable(
            DirectorEditor directors, DirectorName name, ApiRequest request) {
        return directors.enable(request.author(), name, request.expectedRevision(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<DirectorRow>> disable(
            DirectorEditor directors, DirectorName name, ApiRequest request) {
        return directors.disable(request.author(), name, request.expectedRevision(), request.dryRun());
    }
}
