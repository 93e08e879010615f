package dev.usher.gateway.control.api.resource.diagnostics;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.foundation.time.SteadyClock;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.cluster.DirectorInventory;
import dev.usher.gateway.control.condition.Condition;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.StoreUnavailableException.Reason;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.ServiceName;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the status of this gateway, without the parts that the user may not read. *Thread-safe.*
public record StatusApiHandler(
        Vertx vertx, InventoryReader reader, AdminApiDependencies dependencies, SteadyClock clock) {

    private static final int LISTED_ROW_PROBLEMS_MAX = 20;

    private record Status(
            String name,
            String version,
            long startedEpochMillis,
            long uptimeSeconds,
            boolean ready,
            Map<String, Boolean> checks,
            ConfigurationLoadStatus configuration,
            @Nullable StoreState store,
            long snapshotVersion,
            List<Listener> listeners,
            List<CertificateFile> certificates,
            Attention attention,
            int clusters,
            List<UnknownRoute> routesToUnknownClusters,
            long directorsUp,
            long directorsDown) {}

    private record StoreState(
            int rowsNotUnderstood,
            List<String> notUnderstood,
            boolean reachable,
            long sinceEpochMillis,
            String problem,
            @Nullable Long copyAgeSeconds,
            @Nullable Long restoredEpochMillis) {}

    private record Listener(
            ListenerName name,
            ListenerProtocol.Name protocol,
            String host,
            int port,
            boolean tls,
            List<ClusterName> clusters) {}

    private record CertificateFile(String file, Instant notAfter, boolean expired) {}

    private record Attention(
            @Nullable Long clusters, @Nullable Long directors) {}

    private record UnknownRoute(ListenerName listener, ClusterName cluster) {}

    public ApiOperation operation() {
        return ApiOperation.get(
                "/status",
                OperationAccessRule.ANY_USER,
                request -> ApiOperation.onWorker(vertx, () -> JsonResponse.ok(status(request.user()))));
    }

    private Status status(ApiUser user) {
        var gatewayInfo = dependencies.gatewayInfo();
        var snapshot = dependencies.snapshots().current();
        var view = reader.readAvailable();
        var directors = dependencies.clusterStates().clusters().stream()
                .flatMap(cluster -> cluster.directors().stream())
                .toList();
        long up = directors.stream().filter(view.statuses()::isUp).count();
        long uptimeMillis = clock.millis() - gatewayInfo.startedEpochMillis();
        var checks = new LinkedHashMap<String, Boolean>();
        for (var check : dependencies.readinessChecks()) {
            checks.put(check.name(), check.condition().getAsBoolean());
        }
        var listeners = dependencies.declarations().get().listenerSettings();
        var conditions = view.conditions();
        var attention = new Attention(
                user.hasPermission(Permission.CLUSTER_READ) ? needingAttention(conditions.clusters()) : null,
                user.hasPermission(Permission.DIRECTOR_READ) ? needingAttention(conditions.directors()) : null);
        var unknownRoutes = snapshot.unknownClusters().entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(cluster -> new UnknownRoute(each.getKey(), cluster)))
                .toList();
        return new Status(
                gatewayInfo.name(),
                gatewayInfo.version(),
                gatewayInfo.startedEpochMillis(),
                Duration.ofMillis(uptimeMillis).toSeconds(),
                !checks.containsValue(false),
                checks,
                configuration(user),
                store(user),
                snapshot.version(),
                listeners.stream()
                        .map(listener -> listener(listener, view.inventory(), user))
                        .toList(),
                certificates(gatewayInfo.certificates().get()),
                attention,
                snapshot.clusters().size(),
                unknownRoutes,
                up,
                directors.size() - up);
    }

    /// Returns how the configuration was loaded. The problem of a reload needs `CLUSTER_READ`, because it quotes
    /// the file, with the names of tokens and tenants.
    private ConfigurationLoadStatus configuration(ApiUser user) {
        var status = dependencies.gatewayInfo().configuration().get();
        return status.reloadProblem() == null || user.hasPermission(Permission.CLUSTER_READ)
                ? status
                : new ConfigurationLoadStatus(
                        status.loadedEpochMillis(), "the details need the permission CLUSTER_READ");
    }

    /// Lists the certificate files with their expiry, the earliest first.
    private List<CertificateFile> certificates(Map<String, ValidityPeriod> validities) {
        var now = Instant.ofEpochMilli(dependencies.ticker().epochMillis());
        return validities.entrySet().stream()
                .map(each -> new CertificateFile(
                        each.getKey(),
                        each.getValue().notAfter(),
                        !now.isBefore(each.getValue().notAfter())))
                .sorted(Comparator.comparing(CertificateFile::notAfter).thenComparing(CertificateFile::file))
                .toList();
    }

    private static long needingAttention(Map<?, Condition> conditions) {
        return conditions.values().stream().filter(Condition::needsAttention).count();
    }

    /// Returns the sorted names of the clusters that have `service`. It reads the inventory, as the snapshot
    /// gets a stored change only a moment after its writer has the answer.
    private static List<ClusterName> clustersWith(ServiceName service, DirectorInventory inventory) {
        return inventory.clusters().stream()
                .map(cluster -> cluster.row().settings())
                .filter(cluster -> cluster.serviceNames().contains(service))
                .map(ClusterSettings::name)
                .sorted()
                .toList();
    }

    private static Listener listener(ListenerSettings listener, DirectorInventory inventory, ApiUser user) {
        var routes = user.hasPermission(Permission.CLUSTER_READ)
                ? listener.routes().stream()
                        .flatMap(route -> route.clusterOf() == null
                                ? Stream.of(route)
                                : route.forClusters(clustersWith(route.service(), inventory)))
                        .toList()
                : List.<RoutingRule>of();
        return new Listener(
                listener.name(),
                listener.protocol().name(),
                listener.address().host(),
                listener.address().port(),
                listener.tls() != null,
                RoutingRule.servicesOf(routes).stream()
                        .map(ServiceTarget::cluster)
                        .distinct()
                        .toList());
    }

    /// Returns the state of the store, listing only the unreadable rows that `user` may see; null without a
    /// store.
    private @Nullable StoreState store(ApiUser user) {
        var store = dependencies.storeDependencies();
        if (store == null) {
            return null;
        }
        var status = store.copyCache().storeStatus();
        var age = status.copyAgeMillis();
        var problems = store.copyCache().rowProblems();
        var unreachable = status.tlsProblem().isEmpty()
                ? Problem.storeUnavailable(Reason.STORE_UNREACHABLE).detail()
                : "The store is not used, because " + status.tlsProblem() + ".";
        return new StoreState(
                problems.size(),
                problems.stream()
                        .filter(row -> user.hasPermission(permissionToRead(row)))
                        .limit(LISTED_ROW_PROBLEMS_MAX)
                        .map(RowProblem::toString)
                        .toList(),
                status.reachable(),
                status.sinceEpochMillis(),
                status.reachable() ? "" : unreachable,
                age == null ? null : TimeUnit.MILLISECONDS.toSeconds(age),
                status.restoredEpochMillis());
    }

    private static Permission permissionToRead(RowProblem row) {
        if (row.isIn(RowFormat.DEVICE)) {
            return Permission.DEVICE_READ;
        }
        return row.isIn(RowFormat.DIRECTOR) ? Permission.DIRECTOR_READ : Permission.CLUSTER_READ;
    }
}
