package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.delete;
import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.control.api.ApiOperation.post;
import static dev.usher.gateway.core.model.Permission.CLUSTER_READ;
import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.InventoryReader.InventoryView;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.TokenListItem;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// API handlers that list, show, create and revoke the access tokens of a cluster. *Thread-safe.*
///
/// Reads ask the store each time while it is reachable, as changes of the last use are not notified.
final class TokenApiHandlers {

    private static final String TOKENS = "/clusters/{name}/tokens";
    private static final String TOKEN = TOKENS + "/{id}";
    private static final String SHOWN_ONCE = "The value is shown this once.";
    private static final long COUNT_TIMEOUT_SECONDS = 1;

    private final InventoryReader inventoryReader;
    private final StoreApiHandlerFactory storeHandlers;
    private final @Nullable StoreApiDependencies storeDependencies;

    TokenApiHandlers(
            InventoryReader inventoryReader,
            StoreApiHandlerFactory storeHandlers,
            @Nullable StoreApiDependencies storeDependencies) {
        this.inventoryReader = inventoryReader;
        this.storeHandlers = storeHandlers;
        this.storeDependencies = storeDependencies;
    }

    List<ApiOperation> operations() {
        var read = OperationAccessRule.of(CLUSTER_READ);
        var update = OperationAccessRule.of(CLUSTER_UPDATE);
        return List.of(
                get(TOKENS, read, inventoryReader.readHandler(this::list))
                        .withQuery(ApiListFilter.SEARCH, CursorPagination.CURSOR, CursorPagination.LIMIT),
                post(TOKENS, update, create()).withDryRun(),
                get(TOKEN, read, inventoryReader.readHandler(this::show)),
                delete(TOKEN, update, revoke()).withDryRun());
    }

    private ApiResponse list(ApiRequest request, InventoryView view) {
        var cluster = view.inventory().cluster(request.pathName());
        if (cluster == null) {
            return ClusterApiHandlers.notFound(request);
        }
        var filter = ApiListFilter.of(request);
        var tokens = tokens(cluster, view).stream()
                .filter(token -> filter.matches(token.row().name().value(), true, true))
                .toList();
        var connections = openConnections();
        return CursorPagination.of(request).page(tokens, TokenListItem::sortKey, token -> json(token, connections));
    }

    private ApiResponse show(ApiRequest request, InventoryView view) {
        var cluster = view.inventory().cluster(request.pathName());
        if (cluster == null) {
            return ClusterApiHandlers.notFound(request);
        }
        return tokens(cluster, view).stream()
                .filter(token -> token.row().id().equals(request.pathParameter("id")))
                .findFirst()
                .<ApiResponse>map(token -> JsonResponse.ok(json(token, openConnections())))
                .orElseGet(() -> tokenNotFound(request));
    }

    /// Blocks while the store is read. While it is unreachable, they are those of the store copy.
    private List<TokenListItem> tokens(InventoryCluster cluster, InventoryView view) {
        var declared = cluster.declared() ? cluster.row().settings() : null;
        if (declared != null) {
            return TokenListItem.declared(
                    declared,
                    view.copy().tokens().stream()
                            .filter(TokenRow::revokesDeclaredToken)
                            .toList());
        }
        var name = cluster.view().settings().name();
        return TokenListItem.stored(
                storeDependencies == null || view.age() != null
                        ? view.copy().tokens(name)
                        : InventoryReader.awaitStore(
                                storeDependencies.store().read(transaction -> transaction.tokens(name))));
    }

    private ApiOperation.RequestHandler create() {
        return storeHandlers.changeHandler(
                (storeDependencies, request) -> NameSyntax.isValid(request.pathName())
                        ? storeDependencies
                                .tokens()
                                .create(
                                        request.author(),
                                        new ClusterName(request.pathName()),
                                        request.bodyText(),
                                        request.dryRun())
                        : CompletableFuture.completedFuture(new ChangeResult.NotFound<>()),
                ClusterApiHandlers::notFound,
                TokenApiHandlers::created);
    }

    private static JsonResponse created(ApiRequest request, AccessTokenLifecycle.CreatedToken created) {
        var token = created.token();
        var value = created.value();
        var expires = token.expiresEpochMillis();
        var json = new JsonObject();
        if (value != null) {
            json.put("id", token.id());
        }
        json.put("name", token.name().value());
        if (value != null) {
            json.put("value", value.reveal());
        }
        json.put("created_at", ClusterStatusJsonWriter.isoTime(token.createdEpochMillis()))
                .put("expires_at", expires == null ? null : ClusterStatusJsonWriter.isoTime(expires));
        putScope(json, token);
        if (value != null) {
            json.put("note", SHOWN_ONCE);
        }
        return new JsonResponse(201, json)
                .withHeader(
                        "Location", AdminRouter.API_PREFIX + "/clusters/" + token.cluster() + "/tokens/" + token.id());
    }

    /// Responds when all gateways have reported the connections that they closed, or did not in time.
    private ApiOperation.RequestHandler revoke() {
        ApiOperation.RequestHandler revocation = storeHandlers.changeHandler(
                (storeDependencies, request) -> NameSyntax.isValid(request.pathName())
                        ? storeDependencies
                                .tokens()
                                .revoke(
                                        request.author(),
                                        new ClusterName(request.pathName()),
                                        request.pathParameter("id"),
                                        request.dryRun())
                        : CompletableFuture.completedFuture(new ChangeResult.NotFound<>()),
                this::notFound,
                (_, row) -> JsonResponse.ok(new JsonObject()
                        .put("id", row.id())
                        .put("name", row.name().value())));
        var closedConnections = storeHandlers.queryHandler((storeDependencies, request) -> storeDependencies
                .revocationAwaiter()
                .await(request.pathParameter("id"))
                .thenApply(closed -> JsonResponse.ok(new JsonObject()
                        .put("connections_closed", closed.connections())
                        .put("gateways_unreachable", new JsonArray(closed.unreachableGateways())))));
        return request -> revocation
                .handle(request)
                .compose(response -> response instanceof JsonResponse && !request.dryRun()
                        ? closedConnections.handle(request)
                        : Future.succeededFuture(response));
    }

    /// Blocks while the store is read.
    private Problem notFound(ApiRequest request) {
        return inventoryReader.read().inventory().cluster(request.pathName()) == null
                ? ClusterApiHandlers.notFound(request)
                : tokenNotFound(request);
    }

    private static Problem tokenNotFound(ApiRequest request) {
        return new Problem(
                404,
                "token_not_found",
                request.pathParameter("id") + " (expected: the id of a token of " + request.pathName() + ")");
    }

    /// Open connections of each token; null when unknown, as when other gateways may have some and the
    /// store is unreachable. Waits for the event loops and the store.
    private @Nullable Map<TokenDigest, Integer> openConnections() {
        if (storeDependencies == null) {
            return null;
        }
        return storeDependencies
                .tokenConnections()
                .connections()
                .<@Nullable Map<TokenDigest, Integer>>handle((counts, _) -> counts)
                .completeOnTimeout(null, COUNT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /// The last use; what this gateway has not saved yet may be newer than the store.
    private @Nullable Long lastUsed(TokenRow row) {
        var stored = row.lastUsedEpochMillis();
        var recent =
                storeDependencies == null ? null : storeDependencies.tokenUses().lastUsedEpochMillis(row.digest());
        return stored == null || recent != null && recent > stored ? recent : stored;
    }

    private JsonObject json(TokenListItem token, @Nullable Map<TokenDigest, Integer> connections) {
        var row = token.row();
        var json = new JsonObject()
                .put("id", row.id())
                .put("name", row.name().value())
                .put("source", token.declared() ? "yaml" : "api")
                .put("created_at", token.declared() ? null : ClusterStatusJsonWriter.isoTime(row.createdEpochMillis()))
                .put("expires_at", isoTime(row.expiresEpochMillis()))
                .put("revoked_at", isoTime(row.revokedEpochMillis()))
                .put("last_used_at", isoTime(lastUsed(row)))
                .put("connections", connections == null ? null : connections.getOrDefault(row.digest(), 0));
        putScope(json, row);
        return json;
    }

    private static void putScope(JsonObject json, TokenRow row) {
        var listeners =
                row.listeners().stream().map(ListenerName::value).sorted().toList();
        json.put("listeners", new JsonArray(listeners)).put("sources", new JsonArray(row.sources()));
    }

    private static @Nullable String isoTime(@Nullable Long epochMillis) {
        return epochMillis == null ? null : ClusterStatusJsonWriter.isoTime(epochMillis);
    }
}
