package dev.usher.gateway.control.api.resource.diagnostics;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.CursorPagination;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.explain.HypotheticalExchange.SentToken;
import dev.usher.gateway.core.explain.TraceId;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.net.IpAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains exchanges at this gateway: a hypothetical one, or those that are live or have ended lately. *Thread-safe.*
public record ExplainApiHandler(Vertx vertx, InventoryReader reader, AdminApiDependencies dependencies) {
    private static final String SCOPE = "scope";
    private static final String REQUEST_ID = "request_id";
    private static final String LISTENER = "listener";
    private static final String SOURCE = "source";
    private static final String HOST = "host";
    private static final String PATH = "path";
    private static final String METHOD = "method";
    private static final String HEADERS = "headers";
    private static final String TOKEN = "token";
    private static final String TRACE_ID = "trace_id";
    private static final String RESOURCE = "resource";
    private static final Duration EVENT_LOOP_TIMEOUT = Duration.ofSeconds(5);

    /// The response with the explanations that one gateway gives.
    ///
    /// @param ageSeconds the age of the gateway's copy of the store while the store is unreachable; else null
    private record Explanations(
            String gateway, @OmittedIfNull @Nullable Long ageSeconds, List<ExplanationResponse> items) {}

    public ApiOperation operation() {
        return ApiOperation.get("/explain", OperationAccessRule.of(Permission.DEVICE_READ), this::handle)
                .withQuery(
                        SCOPE,
                        REQUEST_ID,
                        LISTENER,
                        SOURCE,
                        HOST,
                        METHOD,
                        PATH,
                        HEADERS,
                        TOKEN,
                        TRACE_ID,
                        RESOURCE,
                        CursorPagination.LIMIT);
    }

    private Future<ApiResponse> handle(ApiRequest request) {
        return vertx.executeBlocking(() -> ask(request), false)
                .compose(answer -> Future.fromCompletionStage(
                        Objects.requireNonNull(answer).orTimeout(EVENT_LOOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                        vertx.getOrCreateContext()))
                .compose(explanations -> ApiOperation.onWorker(vertx, () -> response(request.user(), explanations)))
                .recover(ExplainApiHandler::toProblem);
    }

    private static Future<ApiResponse> toProblem(Throwable failure) {
        return switch (failure instanceof CompletionException ? failure.getCause() : failure) {
            case IllegalArgumentException invalid ->
                Future.succeededFuture(new Problem(400, "bad_query", String.valueOf(invalid.getMessage())));
            case TimeoutException _ ->
                Future.succeededFuture(new Problem(503, "overloaded", "An event loop did not answer in time."));
            case null, default -> Future.failedFuture(failure);
        };
    }

    private CompletableFuture<List<Explanation>> ask(ApiRequest request) {
        boolean describesOne = request.query(REQUEST_ID) == null && request.query(SOURCE) != null;
        var scope = request.query(SCOPE, describesOne ? "hypothetical" : "recent");
        return switch (scope) {
            case "hypothetical" ->
                dependencies.explainer().explain(hypothetical(request)).thenApply(List::of);
            case "live" -> find(request, true, false, false);
            case "refused" -> find(request, false, true, false);
            case "recent" -> find(request, true, true, true);
            default -> throw ProblemException.badQuery(SCOPE, scope, "hypothetical, live, recent or refused");
        };
    }

    private CompletableFuture<List<Explanation>> find(
            ApiRequest request, boolean live, boolean refused, boolean served) {
        for (var key : List.of(HOST, METHOD, PATH, HEADERS, TRACE_ID, RESOURCE)) {
            if (request.query(key) != null) {
                throw ProblemException.badQuery(key, "only for a hypothetical exchange", "with source");
            }
        }
        var token = token(request);
        var filter = new ExplainQuery(
                live,
                refused,
                served,
                request.query(REQUEST_ID),
                request.query(LISTENER) == null ? null : new ListenerName(name(request, LISTENER)),
                source(request),
                token == null ? null : token.name().value());
        return dependencies
                .explainer()
                .find(filter, CursorPagination.of(request).limit());
    }

    private HypotheticalExchange hypothetical(ApiRequest request) {
        var source = source(request);
        if (source == null || request.query(REQUEST_ID) != null) {
            throw ProblemException.badQuery(SCOPE, "hypothetical", "with source, and without request_id");
        }
        var method = request.query(METHOD, "POST");
        if (!method.matches("[A-Za-z]{1,20}")) {
            throw ProblemException.badQuery(METHOD, method, "an HTTP method, such as OPTIONS");
        }
        var traceId = request.query(TRACE_ID);
        var resource = resource(request);
        return new HypotheticalExchange(
                listener(request),
                source,
                request.query(HOST, ""),
                request.query(PATH, traceId != null ? "/v1/traces" : resource.isEmpty() ? "/" : ""),
                request.query(HEADERS, "").lines().toList(),
                token(request),
                method.toUpperCase(Locale.ROOT),
                traceId == null ? null : TraceId.parse(traceId),
                resource);
    }

    private static Map<String, String> resource(ApiRequest request) {
        var attributes = new HashMap<String, String>();
        request.query(RESOURCE, "").lines().filter(line -> !line.isBlank()).forEach(line -> {
            var nameAndValue = line.split("=", 2);
            if (nameAndValue.length < 2
                    || nameAndValue[0].isBlank()
                    || attributes.put(nameAndValue[0].strip(), nameAndValue[1]) != null) {
                throw ProblemException.badQuery(
                        RESOURCE, line, "NAME=VALUE, such as service.name=shop, and each name once");
            }
        });
        return attributes;
    }

    private ListenerName listener(ApiRequest request) {
        var names = dependencies.snapshots().current().listeners().keySet().stream()
                .map(ListenerName::value)
                .sorted()
                .toList();
        var name = request.query(LISTENER) == null && names.size() == 1 ? names.getFirst() : request.query(LISTENER);
        if (name == null || !names.contains(name)) {
            throw ProblemException.badQuery(LISTENER, Objects.toString(name, "missing"), String.join(", ", names));
        }
        return new ListenerName(name);
    }

    private static @Nullable IpAddress source(ApiRequest request) {
        var text = request.query(SOURCE);
        try {
            return text == null ? null : IpAddress.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            throw ProblemException.badQuery(SOURCE, text, "an IP address");
        }
    }

    /// Returns the token that the query parameter `token` identifies, or null without that parameter. A text
    /// that is no token's id is taken for a token's name. A token's secret value is refused as a bad query.
    /// Blocks while the store is read.
    private @Nullable SentToken token(ApiRequest request) {
        var text = request.query(TOKEN);
        if (text == null) {
            return null;
        }
        // The answer would show whether a token has this name.
        OperationAccessRule.of(Permission.CLUSTER_READ).check(request.user());
        if (TokenValue.wellFormed(text) || TokenValue.JWT.matcher(text).find()) {
            throw ProblemException.badQuery(TOKEN, "(not shown)", "the id or name of a token, never its value");
        }
        var name = new TokenName(TokenName.isOfJwt(text) ? text : name(request, TOKEN));
        var view = reader.readAvailable();
        var declared = view.context().declared().clusters().stream()
                .flatMap(cluster -> cluster.access().tokens().list().stream())
                .filter(token -> AccessTokenLifecycle.id(token).equals(text))
                .map(token -> new SentToken(token.name(), token.digest()));
        var stored = view.copy().tokens().stream()
                .filter(row -> row.id().equals(text))
                .map(row -> new SentToken(row.name(), row.digest()));
        return Stream.concat(declared, stored).findFirst().orElse(new SentToken(name, null));
    }

    private static String name(ApiRequest request, String key) {
        var text = Objects.requireNonNull(request.query(key));
        if (!NameSyntax.isValid(text)) {
            throw ProblemException.badQuery(key, text, NameSyntax.EXPECTED);
        }
        return text;
    }

    private ApiResponse response(ApiUser user, List<Explanation> explanations) {
        var store = dependencies.storeDependencies();
        var status = store == null ? null : store.copyCache().storeStatus();
        var ageMillis = status == null || status.reachable() ? null : status.copyAgeMillis();
        Long ageSeconds = ageMillis == null ? null : TimeUnit.MILLISECONDS.toSeconds(ageMillis);
        var items = explanations.stream()
                .map(each -> ExplanationResponse.of(each, user))
                .toList();
        return JsonResponse.ok(new Explanations(dependencies.gatewayInfo().name(), ageSeconds, items));
    }
}
