package dev.usher.gateway.control.api.resource.cluster;

import static dev.usher.gateway.control.api.operation.ApiOperation.delete;
import static dev.usher.gateway.control.api.operation.ApiOperation.get;
import static dev.usher.gateway.control.api.operation.ApiOperation.patch;
import static dev.usher.gateway.control.api.operation.ApiOperation.post;
import static dev.usher.gateway.core.model.Permission.CLUSTER_READ;
import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;

import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.operation.ApiListFilter;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.CursorPagination;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.api.resource.InventoryReader.InventoryView;
import dev.usher.gateway.control.api.resource.StoreApiHandlerFactory;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.control.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.TokenListItem;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// API handlers that list, show, create, change and revoke the access tokens of a cluster. *Thread-safe.*
///
/// Reads choose their tokens in the store copy, and ask the store for only those rows while it is reachable, as
/// changes of the last use are not notified.
public record TokenApiHandlers(
        InventoryReader reader,
        StoreApiHandlerFactory storeHandlers,
        @Nullable StoreApiDependencies storeDependencies,
        Function<TokenDigest, @Nullable Long> lastUsesHere) {

    private static final String TOKENS = "/clusters/{name}/tokens";
    private static final String TOKEN = TOKENS + "/{id}";
    private static final String SHOWN_ONCE = "The value is shown this once.";
    private static final long COUNT_TIMEOUT_SECONDS = 1;
    private static final long TRAFFIC_TIMEOUT_SECONDS = 3;

    private record TokenResponse(
            String id,
            TokenName name,
            @OmittedIfNull @Nullable ClusterName cluster,
            String source,
            @Nullable Long createdEpochMillis,
            @Nullable Long expiresEpochMillis,
            @Nullable Long revokedEpochMillis,
            @Nullable Long lastUsedEpochMillis,
            @Nullable Integer connections,
            Set<ListenerName> listeners,
            List<String> sources,
            Map<String, String> attributes,
            @OmittedIfNull @Nullable String tenantFrom,
            List<String> tenants,
            List<ClusterName> alsoIn,
            @OmittedIfNull @Nullable String bytesPerSecond,
            @Nullable Long requests,
            @Nullable Long bytes,
            @OmittedIfNull @Nullable String replacedBy,
            @OmittedIfNull @Nullable List<Sender> senders) {}

    private record Sender(String address, long lastSeenEpochMillis) {}

    private record OldToken(String id, TokenName name, long expiresEpochMillis) {}

    /// The response that describes a newly created token. In a dry run it has no id, value or note. The value
    /// of an imported token is empty.
    private record NewToken(
            @OmittedIfNull @Nullable String id,
            TokenName name,
            @OmittedIfNull @Nullable String value,
            long createdEpochMillis,
            @Nullable Long expiresEpochMillis,
            Set<ListenerName> listeners,
            List<String> sources,
            Map<String, String> attributes,
            @OmittedIfNull @Nullable String tenantFrom,
            List<String> tenants,
            List<ClusterName> alsoIn,
            @OmittedIfNull @Nullable String bytesPerSecond,
            @OmittedIfNull @Nullable OldToken replaces,
            @OmittedIfNull @Nullable String note) {}

    private record TokenToRevoke(String id, TokenName name) {}

    private record Revocation(int connectionsClosed, List<String> gatewaysUnreachable) {}

    public List<ApiOperation> operations() {
        var read = OperationAccessRule.of(CLUSTER_READ);
        var update = OperationAccessRule.of(CLUSTER_UPDATE);
        return List.of(
                get(TOKENS, read, reader.readHandler(this::list)).withPages(ApiListFilter.SEARCH),
                post(TOKENS, update, storeHandlers.addingRows(create())).withDryRun(),
                post("/clusters/{name}/import-tokens", update, storeHandlers.addingRows(importAll()))
                        .withDryRun(),
                post(TOKEN + "/rotate", update, rotate()).withDryRun(),
                get(TOKEN, read, reader.readHandler(this::show)),
                patch(TOKEN, update, change()).withDryRun(),
                delete(TOKEN, update, revoke()).withDryRun());
    }

    private JsonResponse list(ApiRequest request, InventoryView view) {
        var cluster = view.cluster(request);
        var filter = ApiListFilter.of(request);
        var pagination = CursorPagination.of(request);
        var tokens = tokens(
                cluster,
                view,
                pagination.afterKey(),
                row -> filter.matches(row.name().value()),
                pagination.limit() + 1);
        var connections = openConnections();
        var traffic = traffic(tokens, view);
        return pagination.firstPage(tokens, TokenListItem::sortKey, token -> toResponse(token, connections, traffic));
    }

    private JsonResponse show(ApiRequest request, InventoryView view) {
        var cluster = view.cluster(request);
        var id = request.pathParameter("id");
        return tokens(cluster, view, "", row -> row.id().equals(id), 1).stream()
                .findFirst()
                .map(token -> JsonResponse.ok(toResponse(token, openConnections(), traffic(List.of(token), view))))
                .orElseThrow(() -> tokenNotFound(request));
    }

    /// Returns the cluster's first `count` tokens after `afterKey` that pass `wanted`. Blocks while the store
    /// is read. While the store is unreachable, the tokens come from its copy in memory.
    private List<TokenListItem> tokens(
            InventoryCluster cluster, InventoryView view, String afterKey, Predicate<TokenRow> wanted, int count) {
        var copy = view.copy();
        if (cluster.declared()) {
            return TokenListItem.declared(
                            cluster.row().settings(), copy.indexedTokens().declaredRevocations())
                    .stream()
                    .filter(token -> token.sortKey().compareTo(afterKey) > 0 && wanted.test(token.row()))
                    .limit(count)
                    .toList();
        }
        var name = cluster.view().settings().name();
        Function<StoreCopy, List<TokenRow>> choose = from -> from.indexedTokens().after(name, afterKey).stream()
                .filter(wanted)
                .limit(count)
                .toList();
        var chosen = choose.apply(copy);
        if (storeDependencies == null || view.age() != null) {
            return stored(chosen);
        }
        var copyCache = storeDependencies.copyCache();
        return stored(InventoryReader.awaitStore(storeDependencies.store().read(transaction -> {
            // Another gateway may have made a change that this one has not heard of yet.
            var rows = copy.matches(transaction.changeCounters())
                    ? chosen
                    : choose.apply(copyCache.readAllRows(transaction));
            var uses = transaction.tokenLastUses(rows.stream().map(TokenRow::id).toList());
            return rows.stream().map(row -> row.withLastUse(uses.get(row.id()))).toList();
        })));
    }

    private static List<TokenListItem> stored(List<TokenRow> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(TokenRow::name).thenComparing(TokenRow::id))
                .map(row -> new TokenListItem(row, false))
                .toList();
    }

    private ApiOperation.RequestHandler create() {
        return storeHandlers.changeHandler(
                (store, request) -> store.tokens()
                        .create(request.author(), request.clusterName(), request.bodyText(), request.dryRun()),
                ApiRequest::clusterNotFound,
                token -> created(token, null));
    }

    private ApiOperation.RequestHandler importAll() {
        return storeHandlers.changeHandler(
                (store, request) -> store.tokens()
                        .importAll(request.author(), request.clusterName(), request.bodyText(), request.dryRun()),
                ApiRequest::clusterNotFound,
                JsonResponse::ok);
    }

    private ApiOperation.RequestHandler rotate() {
        return storeHandlers.changeHandler(
                (store, request) -> store.tokens()
                        .rotate(
                                request.author(),
                                request.clusterName(),
                                request.pathParameter("id"),
                                request.bodyText(),
                                request.dryRun()),
                this::notFound,
                rotated -> created(rotated.successor(), rotated.old()));
    }

    private static JsonResponse created(AccessTokenLifecycle.CreatedToken created, @Nullable TokenRow old) {
        var token = created.token();
        var value = created.value();
        var shown = value == null ? "" : value.reveal();
        var body = new NewToken(
                created.dryRun() ? null : token.id(),
                token.name(),
                created.dryRun() ? null : shown,
                token.createdEpochMillis(),
                token.expiresEpochMillis(),
                new TreeSet<>(token.listeners()),
                token.sources(),
                new TreeMap<>(token.attributes()),
                token.tenantSelection().tenantFrom(),
                token.tenantSelection().tenants(),
                token.alsoIn(),
                limit(token),
                old == null ? null : new OldToken(old.id(), old.name(), old.endEpochMillis()),
                value == null ? null : SHOWN_ONCE);
        return JsonResponse.ok(body).createdAt("/clusters/" + token.cluster() + "/tokens/" + token.id());
    }

    private ApiOperation.RequestHandler change() {
        return storeHandlers.changeHandler(
                (store, request) -> store.tokens()
                        .update(
                                request.author(),
                                request.clusterName(),
                                request.pathParameter("id"),
                                request.bodyText(),
                                request.dryRun()),
                this::notFound,
                row -> JsonResponse.ok(toResponse(new TokenListItem(row, false), null, null)));
    }

    /// Returns the handler that revokes a token. It responds when all gateways have reported the connections
    /// that they closed, or have failed to do so in time.
    private ApiOperation.RequestHandler revoke() {
        ApiOperation.RequestHandler revocation = storeHandlers.changeHandler(
                (store, request) -> store.tokens()
                        .revoke(request.author(), request.clusterName(), request.pathParameter("id"), request.dryRun()),
                this::notFound,
                row -> JsonResponse.ok(new TokenToRevoke(row.id(), row.name())));
        var closedConnections = storeHandlers.queryHandler((store, request) -> store.revocationAwaiter()
                .await(request.pathParameter("id"))
                .thenApply(
                        closed -> JsonResponse.ok(new Revocation(closed.connections(), closed.unreachableGateways()))));
        return request -> revocation
                .handle(request)
                .compose(response -> response instanceof JsonResponse && !request.dryRun()
                        ? closedConnections.handle(request)
                        : Future.succeededFuture(response));
    }

    /// Returns the 404 problem for the cluster if that does not exist, and otherwise for the token. Blocks
    /// while the store is read.
    private ProblemException notFound(ApiRequest request) {
        return reader.read().inventory().cluster(request.pathName()) == null
                ? request.clusterNotFound()
                : tokenNotFound(request);
    }

    private static ProblemException tokenNotFound(ApiRequest request) {
        return new ProblemException(
                404,
                "token_not_found",
                request.pathParameter("id") + " (expected: the id of a token of " + request.pathName() + ")");
    }

    /// Returns the open connections of each token at all gateways. Returns null without a store, if a shared
    /// store is unreachable, or after one second without a result. Waits for the event loops and the store.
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

    /// Returns a function that gives the traffic of each of `tokens` at all gateways. Returns null without a
    /// store, or if the store does not answer in time. Waits for the event loops and the store.
    private @Nullable Function<TokenDigest, TokenTraffic> traffic(List<TokenListItem> tokens, InventoryView view) {
        if (storeDependencies == null || view.age() != null) {
            return null;
        }
        var here = storeDependencies.tokenUses().traffic();
        var digests = tokens.stream().map(token -> token.row().digest()).toList();
        return here.collect()
                .thenCombine(storeDependencies.store().read(rows -> rows.tokenTraffic(digests)), (_, stored) -> stored)
                .<@Nullable Function<TokenDigest, TokenTraffic>>handle((stored, _) -> stored == null
                        ? null
                        : digest ->
                                stored.getOrDefault(digest, TokenTraffic.NONE).plus(here.unwritten(digest)))
                .completeOnTimeout(null, TRAFFIC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /// Returns when the token was last used, in epoch milliseconds; null if no use is known. It takes the later
    /// of the stored time and a use that this gateway has not saved yet.
    private @Nullable Long lastUsed(TokenRow row) {
        var stored = row.lastUsedEpochMillis();
        var recent = lastUsesHere.apply(row.digest());
        return stored == null || recent != null && recent > stored ? recent : stored;
    }

    private TokenResponse toResponse(
            TokenListItem token,
            @Nullable Map<TokenDigest, Integer> connections,
            @Nullable Function<TokenDigest, TokenTraffic> traffic) {
        var row = token.row();
        var sent = traffic == null ? null : traffic.apply(row.digest());
        return new TokenResponse(
                row.id(),
                row.name(),
                row.alsoIn().isEmpty() ? null : row.cluster(),
                token.declared() ? "yaml" : "api",
                token.declared() ? null : row.createdEpochMillis(),
                row.expiresEpochMillis(),
                row.revokedEpochMillis(),
                lastUsed(row),
                connections == null ? null : connections.getOrDefault(row.digest(), 0),
                new TreeSet<>(row.listeners()),
                row.sources(),
                new TreeMap<>(row.attributes()),
                row.tenantSelection().tenantFrom(),
                row.tenantSelection().tenants(),
                row.alsoIn(),
                limit(row),
                sent == null ? null : (Long) sent.requests(),
                sent == null ? null : (Long) sent.bytes(),
                row.replacedBy(),
                sent == null || row.replacedBy() == null ? null : senders(sent));
    }

    private static @Nullable String limit(TokenRow row) {
        return row.bytesPerSecond() == TokenByteRate.UNLIMITED ? null : TokenByteRate.format(row.bytesPerSecond());
    }

    private static List<Sender> senders(TokenTraffic traffic) {
        return traffic.senders().entrySet().stream()
                .map(each -> new Sender(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingLong(Sender::lastSeenEpochMillis)
                        .reversed()
                        .thenComparing(Sender::address))
                .toList();
    }
}
