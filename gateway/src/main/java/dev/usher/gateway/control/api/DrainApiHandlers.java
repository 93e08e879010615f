package dev.usher.gateway.control.api;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.DrainDeadline;
import dev.usher.gateway.control.cluster.DrainResult;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.condition.Condition;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.StoreUnavailableException.Reason;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// API handlers that drain and undrain Directors, and show the status of the gateway. *Thread-safe:* each
/// request reads the current state and keeps nothing.
final class DrainApiHandlers {

    private static final int LISTED_ROW_PROBLEMS_MAX = 20;

    private static final System.Logger LOG = System.getLogger(DrainApiHandlers.class.getName());
    private static final String NOT_PERSISTENT = "This does not survive a restart of the gateway.";
    private static final String NOT_SAVED_YET =
            "The store is unreachable: other gateways follow the drain when it answers, unless this one restarts."
                    + " Drains that they began meanwhile are unknown here, so fewer than a majority may remain.";
    private static final String SUPERSEDED =
            "This changed nothing: another gateway took a later command for the Director meanwhile.";
    private static final String NOT_REMOVED_YET =
            "The store is unreachable: other gateways undrain the Director when it answers, unless this one restarts.";

    private final Vertx vertx;
    private final AdminApiDependencies dependencies;
    private final DirectorHolds holds;
    private final SidecarDrainNotifier sidecarNotifier;

    DrainApiHandlers(Vertx vertx, AdminApiDependencies dependencies) {
        this.vertx = vertx;
        this.dependencies = dependencies;
        this.holds = dependencies.holds();
        this.sidecarNotifier = new SidecarDrainNotifier(vertx, dependencies.controlChannel());
    }

    Future<ApiResponse> status(ApiRequest request) {
        return onWorker(() -> status(request.user()));
    }

    private ApiResponse status(ApiUser user) {
        var gatewayInfo = dependencies.gatewayInfo();
        var snapshot = dependencies.snapshots().current();
        var statuses = directorStatuses();
        var directors = dependencies.clusterStates().clusters().stream()
                .flatMap(cluster -> cluster.directors().stream())
                .toList();
        long up = directors.stream().filter(statuses::isUp).count();
        long uptimeMillis = dependencies.ticker().epochMillis() - gatewayInfo.startedEpochMillis();
        var checks = new JsonObject();
        dependencies
                .readinessChecks()
                .forEach(check -> checks.put(check.name(), check.condition().getAsBoolean()));
        return JsonResponse.ok(new JsonObject()
                .put("name", gatewayInfo.name())
                .put("version", gatewayInfo.version())
                .put("started_at", ClusterStatusJsonWriter.isoTime(gatewayInfo.startedEpochMillis()))
                .put("uptime_seconds", Duration.ofMillis(uptimeMillis).toSeconds())
                .put("ready", new ReadinessReport(dependencies.readinessChecks()).ready())
                .put("checks", checks)
                .put(
                        "configuration",
                        ClusterStatusJsonWriter.configuration(
                                gatewayInfo.configuration().get()))
                .put("store", storeJson(user))
                .put("snapshot_version", snapshot.version())
                .put(
                        "listeners",
                        dependencies.declarations().get().listenerSettings().stream()
                                .map(listener -> listener(listener, user))
                                .toList())
                .put("certificates", certificates(gatewayInfo.certificates().get()))
                .put("attention", attention(user))
                .put("clusters", snapshot.clusters().size())
                .put("routes_to_unknown_clusters", routesToUnknownClusters(snapshot))
                .put("directors_up", up)
                .put("directors_down", directors.size() - up));
    }

    /// The one that expires first comes first.
    private List<JsonObject> certificates(Map<String, Instant> notAfter) {
        var now = Instant.ofEpochMilli(dependencies.ticker().epochMillis());
        return notAfter.entrySet().stream()
                .sorted(Map.Entry.<String, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(each -> new JsonObject()
                        .put("file", each.getKey())
                        .put("not_after", each.getValue().toString())
                        .put("expired", !now.isBefore(each.getValue())))
                .toList();
    }

    private JsonObject attention(ApiUser user) {
        var conditions =
                new InventoryReader(vertx, dependencies).readAvailable().conditions();
        long clusters = conditions.clusters().values().stream()
                .filter(Condition::needsAttention)
                .count();
        long directors = conditions.directors().values().stream()
                .filter(Condition::needsAttention)
                .count();
        return new JsonObject()
                .put("clusters", user.hasPermission(Permission.CLUSTER_READ) ? clusters : null)
                .put("directors", user.hasPermission(Permission.DIRECTOR_READ) ? directors : null);
    }

    private static JsonObject listener(ListenerSettings listener, ApiUser user) {
        var routes = user.hasPermission(Permission.CLUSTER_READ) ? listener.routes() : List.<RoutingRule>of();
        return new JsonObject()
                .put("name", listener.name().value())
                .put("protocol", listener.protocol().name().toString().toLowerCase(Locale.ROOT))
                .put("host", listener.address().host())
                .put("port", listener.address().port())
                .put("tls", listener.tls() != null)
                .put(
                        "clusters",
                        routes.stream()
                                .map(route -> route.cluster().value())
                                .distinct()
                                .toList());
    }

    private static JsonArray routesToUnknownClusters(ConfigurationSnapshot snapshot) {
        var routes = new JsonArray();
        snapshot.unknownClusters()
                .forEach((listener, clusters) -> clusters.forEach(cluster -> routes.add(
                        new JsonObject().put("listener", listener.value()).put("cluster", cluster.value()))));
        return routes;
    }

    /// Null without a store.
    private @Nullable JsonObject storeJson(ApiUser user) {
        var storeDependencies = dependencies.storeDependencies();
        if (storeDependencies == null) {
            return null;
        }
        var storeStatus = storeDependencies.copyCache().storeStatus();
        var age = storeStatus.copyAgeMillis();
        var restored = storeStatus.restoredEpochMillis();
        var problems = storeDependencies.copyCache().rowProblems();
        return new JsonObject()
                .put("rows_not_understood", problems.size())
                .put(
                        "not_understood",
                        problems.stream()
                                .filter(row -> user.hasPermission(permissionToRead(row)))
                                .limit(LISTED_ROW_PROBLEMS_MAX)
                                .map(RowProblem::toString)
                                .toList())
                .put("reachable", storeStatus.reachable())
                .put("since", ClusterStatusJsonWriter.isoTime(storeStatus.sinceEpochMillis()))
                .put("problem", storeStatus.reachable() ? "" : AdminRouter.describe(Reason.STORE_UNREACHABLE))
                .put("copy_age_seconds", age == null ? null : TimeUnit.MILLISECONDS.toSeconds(age))
                .put("restored_at", restored == null ? null : ClusterStatusJsonWriter.isoTime(restored));
    }

    private static Permission permissionToRead(RowProblem row) {
        if (row.isIn(RowFormat.DEVICE)) {
            return Permission.DEVICE_READ;
        }
        return row.isIn(RowFormat.DIRECTOR) ? Permission.DIRECTOR_READ : Permission.CLUSTER_READ;
    }

    /// Drains the Director at all gateways, and notifies its sidecar.
    Future<ApiResponse> drain(ApiRequest request) {
        return switch (DrainRequestBody.parse(request.contentType(), request.body())) {
            case DrainRequestBody.ParseResult.Invalid(var problem) -> Future.succeededFuture(problem);
            case DrainRequestBody.ParseResult.Valid(var body) ->
                change(
                        request,
                        SidecarDrainNotifier.DrainAction.DRAIN,
                        director -> dependencies
                                .clusterStates()
                                .previewDrain(director, body.timeout(), body.force(), unhealthyDirectors()),
                        director -> holds.drain(
                                request.author(), director, body.timeout(), body.force(), unhealthyDirectors()));
        };
    }

    Future<ApiResponse> undrain(ApiRequest request) {
        return change(
                request,
                SidecarDrainNotifier.DrainAction.UNDRAIN,
                dependencies.clusterStates()::previewUndrain,
                director -> holds.undrain(request.author(), director));
    }

    /// Runs on a worker thread, as responses show the state of all clusters.
    private Future<ApiResponse> change(
            ApiRequest request,
            SidecarDrainNotifier.DrainAction action,
            Function<DirectorName, DrainResult> preview,
            Function<DirectorName, CompletableFuture<DirectorHolds.Outcome>> change) {
        if (!NameSyntax.isValid(request.pathName())) {
            return Future.succeededFuture(notFound(request.pathName()));
        }
        var director = new DirectorName(request.pathName());
        if (request.dryRun()) {
            return onWorker(() -> toResponse(preview.apply(director), null, request, action));
        }
        return vertx.executeBlocking(() -> change.apply(director), false)
                .compose(outcome -> Future.fromCompletionStage(outcome, vertx.getOrCreateContext()))
                .compose(outcome -> onWorker(() -> toResponse(outcome.result(), outcome.saving(), request, action))
                        .compose(response -> outcome.saving() == DirectorHolds.Saving.SUPERSEDED
                                ? Future.succeededFuture(response)
                                : sidecarNotifier.notifySidecar(response, request, action)));
    }

    private Set<DirectorName> unhealthyDirectors() {
        return directorStatuses().unhealthyDirectors();
    }

    /// @param saving null for a dry run
    private ApiResponse toResponse(
            DrainResult result,
            DirectorHolds.@Nullable Saving saving,
            ApiRequest request,
            SidecarDrainNotifier.DrainAction action) {
        return switch (result) {
            case DrainResult.UnknownDirector(var director) -> notFound(director.value());
            case DrainResult.TooFewRemaining tooFew -> majorityProblem(tooFew);
            case DrainResult.Draining(var _, var director, var drain) -> {
                if (saving == null) {
                    yield dryRunResponse(director, drain);
                }
                log(request, action);
                var json = directorJson(director)
                        .put("deadline", ClusterStatusJsonWriter.isoTime(drain.untilEpochMillis()));
                yield new JsonResponse(
                        202,
                        switch (saving) {
                            case NONE -> json.put("note", NOT_PERSISTENT);
                            case DONE -> json;
                            case PENDING -> json.put("note", NOT_SAVED_YET);
                            case SUPERSEDED -> json.put("note", SUPERSEDED);
                        });
            }
            case DrainResult.NotDraining(var _, var director) -> {
                if (saving == null) {
                    yield dryRunResponse(director, null);
                }
                log(request, action);
                var json = directorJson(director);
                yield JsonResponse.ok(
                        switch (saving) {
                            case NONE, DONE -> json;
                            case PENDING -> json.put("note", NOT_REMOVED_YET);
                            case SUPERSEDED -> json.put("note", SUPERSEDED);
                        });
            }
        };
    }

    /// @param newDeadline deadline of the drain after the change; null for no drain
    private JsonResponse dryRunResponse(DirectorName director, @Nullable DrainDeadline newDeadline) {
        var currentDeadline = dependencies
                .clusterStates()
                .deadline(director, HoldReason.OPERATOR)
                .orElse(null);
        var changed = newDeadline == null
                ? currentDeadline != null
                : currentDeadline == null || currentDeadline.untilEpochMillis() != newDeadline.untilEpochMillis();
        var json = directorJson(director).put("dry_run", true).put("changed", changed);
        return JsonResponse.ok(
                newDeadline == null
                        ? json
                        : json.put("deadline", ClusterStatusJsonWriter.isoTime(newDeadline.untilEpochMillis())));
    }

    private JsonObject directorJson(DirectorName director) {
        var view = dependencies.clusterStates().clusters().stream()
                .flatMap(cluster -> cluster.director(director).stream())
                .findFirst()
                .orElseThrow();
        var statuses = directorStatuses();
        return new JsonObject()
                .put("director", director.value())
                .put("cluster", view.cluster().value())
                .put("state", statuses.state(view))
                .put("in_flight", statuses.inFlight(view));
    }

    private static Problem majorityProblem(DrainResult.TooFewRemaining tooFew) {
        return new Problem(
                409,
                "majority_required",
                "Without " + tooFew.director() + " only " + tooFew.remaining() + " of the " + tooFew.configured()
                        + " Directors of " + tooFew.cluster() + " could take requests (expected: at least "
                        + tooFew.required() + "; force drains it anyway).",
                List.of(),
                Map.of());
    }

    private static Problem notFound(String director) {
        return new Problem(404, "director_not_found", director + " (expected: the name of a Director of a cluster)");
    }

    private static void log(ApiRequest request, SidecarDrainNotifier.DrainAction action) {
        var user = request.user();
        LOG.log(Level.INFO, "{0} of {1} by {2} ({3})", action.label(), request.pathName(), user.name(), user.email());
    }

    private Future<ApiResponse> onWorker(Callable<ApiResponse> work) {
        return vertx.executeBlocking(work, false).map(Objects::requireNonNull);
    }

    private DirectorStatusLookup directorStatuses() {
        return DirectorStatusLookup.capture(dependencies.directorStatusProvider());
    }
}
