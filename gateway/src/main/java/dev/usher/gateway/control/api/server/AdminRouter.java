package dev.usher.gateway.control.api.server;

import dev.usher.foundation.memory.HeapFullException;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.console.ConsoleFileHandler;
import dev.usher.gateway.control.console.ManualHandler;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maps the paths of the management API, console, health endpoints and metrics to their handlers.
final class AdminRouter {

    /// How many metrics pages one connection may have at most that are being rendered or wait to be read. The
    /// pages are large and may need no authentication, so not every stream of an HTTP/2 connection may hold one.
    static final int UNSENT_METRICS_MAX = 2;

    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final System.Logger LOG = System.getLogger(AdminRouter.class.getName());

    private static final Pattern ENCODED_DOT = Pattern.compile("%2e", Pattern.CASE_INSENSITIVE);

    private final Vertx vertx;
    private final AdminApiDependencies dependencies;
    private final Router router;
    private final Map<HttpConnection, Integer> unsentMetrics = new HashMap<>();

    private AdminRouter(Vertx vertx, AdminApiDependencies dependencies) {
        this.vertx = vertx;
        this.dependencies = dependencies;
        this.router = Router.router(vertx);
    }

    /// Returns the router of the admin server: management API, console, manual, health endpoints and metrics.
    static Router adminRouter(Vertx vertx, AdminApiDependencies dependencies, AdminConnectionLimiter connections) {
        var routes = new AdminRouter(vertx, dependencies);
        routes.router.route().handler(AdminRouter::rejectDotSegments);
        var authenticator = new ApiCallerAuthenticator(dependencies.authentication(), connections);
        routes.addHealthAndMetrics(authenticator);
        routes.addApi(ApiOperationTable.all(vertx, dependencies), authenticator);
        routes.router.routeWithRegex(ConsoleFileHandler.PATHS).handler(onlyGet(new ConsoleFileHandler()));
        routes.router.routeWithRegex(ManualHandler.PATHS).handler(onlyGet(new ManualHandler()));
        return routes.withFallbacks();
    }

    /// Returns the router of the local socket, which serves the management API and the further operations
    /// `own`.
    static Router local(
            Vertx vertx,
            AdminApiDependencies dependencies,
            AdminConnectionLimiter connections,
            List<ApiOperation> own) {
        var routes = new AdminRouter(vertx, dependencies);
        routes.router.route().handler(AdminRouter::rejectDotSegments);
        routes.addApi(
                Stream.concat(ApiOperationTable.all(vertx, dependencies).stream(), own.stream())
                        .toList(),
                new ApiCallerAuthenticator(dependencies.authentication(), connections));
        return routes.withFallbacks();
    }

    /// Returns the router of the listener that serves only the metrics.
    ///
    /// @param tokenFile the file with the token that scrapers must send; null if they need none
    static Router metrics(Vertx vertx, AdminApiDependencies dependencies, @Nullable Path tokenFile) {
        var routes = new AdminRouter(vertx, dependencies);
        var token = tokenFile == null ? null : new ScrapeToken(tokenFile);
        routes.get("/metrics", context -> routes.metrics(context, token));
        return routes.withFallbacks();
    }

    /// Refuses a request with 400 if its path has a segment `.` or `..`, also a percent-encoded one. Vert.x
    /// resolves such segments, so a request for a token named `..` would otherwise reach the token's cluster.
    private static void rejectDotSegments(RoutingContext context) {
        var path = context.request().path();
        boolean hasDotSegment = path != null
                && Arrays.stream(path.split("/", -1))
                        .map(segment -> ENCODED_DOT.matcher(segment).replaceAll("."))
                        .anyMatch(segment -> segment.equals(".") || segment.equals(".."));
        if (hasDotSegment) {
            throw new ProblemException(400, "bad_path", "path: " + path + " (expected: no segment . or ..)");
        }
        context.next();
    }

    private void addHealthAndMetrics(ApiCallerAuthenticator authenticator) {
        get("/livez", this::livez);
        get("/readyz", this::readyz);
        get("/metrics", context -> metricsForViewers(context, authenticator));
    }

    /// Sends the metrics to a client on this machine, or to a caller who may read all objects, because the
    /// metrics name clusters, tokens, tenants, Directors and Devices.
    private void metricsForViewers(RoutingContext context, ApiCallerAuthenticator authenticator) {
        if (authenticator.isFromLoopback(context.request())) {
            metrics(context, null);
            return;
        }
        authenticator
                .authenticate(context)
                .map(caller -> {
                    Stream.of(Permission.CLUSTER_READ, Permission.DIRECTOR_READ, Permission.DEVICE_READ)
                            .forEach(needed -> OperationAccessRule.of(needed).check(caller.user()));
                    metrics(context, null);
                    return caller;
                })
                .onFailure(context::fail);
    }

    /// Adds the routes of the API operations, and one that answers any other API path with 404 after
    /// authentication. The routes are sorted by path, so that `/things/some` is matched before
    /// `/things/{name}`.
    private void addApi(List<ApiOperation> operations, ApiCallerAuthenticator authenticator) {
        var budget = new ApiHeapBudget(vertx, Runtime.getRuntime().maxMemory());
        var handlers = new TreeMap<String, ApiPathHandler>();
        for (var operation : operations) {
            handlers.computeIfAbsent(operation.path(), _ -> new ApiPathHandler(vertx, authenticator, budget))
                    .add(operation);
        }
        handlers.forEach(
                (path, handler) -> router.route(ApiOperation.PATH_PREFIX + path.replaceAll("\\{(\\w+)}", ":$1"))
                        .handler(handler));
        router.route("/api/*").handler(context -> {
            context.request().pause();
            authenticator.authenticate(context).onComplete(_ -> notFound(context), context::fail);
        });
    }

    private Router withFallbacks() {
        router.route().handler(AdminRouter::notFound);
        router.route().failureHandler(AdminRouter::onFailure);
        return router;
    }

    private void get(String path, Handler<RoutingContext> handler) {
        router.route(path).handler(onlyGet(handler));
    }

    private static Handler<RoutingContext> onlyGet(Handler<RoutingContext> handler) {
        return context -> {
            var method = context.request().method();
            if (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)) {
                ApiResponseWriter.addSecurityHeaders(context.response());
                handler.handle(context);
            } else {
                throw ApiPathHandler.methodNotAllowed(context, "GET, HEAD");
            }
        };
    }

    private void livez(RoutingContext context) {
        boolean alive = dependencies.readinessChecks().stream()
                .filter(ReadinessCondition::liveness)
                .allMatch(check -> check.condition().getAsBoolean());
        ApiResponseWriter.sendText(context.request(), alive ? 200 : 503, alive ? "ok\n" : "not alive\n");
    }

    private void readyz(RoutingContext context) {
        boolean ready = true;
        var details = new StringBuilder();
        for (var check : dependencies.readinessChecks()) {
            boolean passes = check.condition().getAsBoolean();
            ready &= passes;
            details.append(passes ? "[+] " : "[-] ")
                    .append(check.name())
                    .append(passes ? " ok\n" : " " + check.problem().get() + "\n");
        }
        var verbose = context.request().params().contains("verbose") ? details.toString() : "";
        ApiResponseWriter.sendText(context.request(), ready ? 200 : 503, verbose + (ready ? "ready\n" : "not ready\n"));
    }

    /// Sends the metrics page, which a worker thread renders, as that takes milliseconds. Answers 429 if the
    /// connection already has [#UNSENT_METRICS_MAX] unsent pages.
    ///
    /// @param token the token that the request must have; null if it needs none
    private void metrics(RoutingContext context, @Nullable ScrapeToken token) {
        var connection = context.request().connection();
        if (unsentMetrics.getOrDefault(connection, 0) >= UNSENT_METRICS_MAX) {
            var detail = "Too many scrapes on this connection (expected: at most " + UNSENT_METRICS_MAX + " at once).";
            throw new ProblemException(new Problem(429, "too_many_scrapes", detail).withHeader("Retry-After", "1"));
        }
        unsentMetrics.merge(connection, 1, Integer::sum);
        var authorization = context.request().getHeader("Authorization");
        Callable<Buffer> render = () -> {
            if (token != null) {
                token.check(authorization);
            }
            return Buffer.buffer(dependencies.metrics().get());
        };
        vertx.executeBlocking(render, false)
                .onFailure(context::fail)
                .compose(page -> ApiResponseWriter.sendBody(context.request(), METRICS_TYPE, page))
                .onComplete(_ -> onMetricsSent(connection));
    }

    private void onMetricsSent(HttpConnection connection) {
        unsentMetrics.merge(connection, -1, Integer::sum);
        unsentMetrics.remove(connection, 0);
    }

    private static void notFound(RoutingContext context) {
        context.fail(new ProblemException(404, "not_found", "No such path."));
    }

    /// Answers a request that was refused or has failed with an error response, unless the client has
    /// disconnected. It also discards the rest of the request's body.
    private static void onFailure(RoutingContext context) {
        if (!context.request().isEnded()) {
            context.request().resume();
        }
        if (isClientGone(context)) {
            LOG.log(Level.DEBUG, "the client disconnected before the response", context.failure());
        } else {
            ApiResponseWriter.send(context.request(), toProblem(context));
        }
    }

    private static Problem toProblem(RoutingContext context) {
        var failure = context.failure() instanceof CompletionException wrapped ? wrapped.getCause() : context.failure();
        if (failure instanceof ProblemException refused) {
            return refused.problem();
        }
        if (failure instanceof HeapFullException full) {
            return ApiHeapBudget.heapFull(String.valueOf(full.getMessage())).problem();
        }
        if (failure instanceof StoreUnavailableException unavailable) {
            var path = context.request().path();
            LOG.log(Level.WARNING, "{0}: answered with 503: {1}", path, unavailable.getMessage());
            return Problem.storeUnavailable(unavailable.reason());
        }
        if (context.statusCode() >= 400 && context.statusCode() < 500) {
            return new Problem(context.statusCode(), "bad_request", "The request is malformed.");
        }
        LOG.log(Level.ERROR, "a management API request failed", context.failure());
        return new Problem(500, "internal", "Internal error of the gateway; its log has the details.");
    }

    /// Whether the client has disconnected: the response is closed, or the request's body broke off. Both are
    /// checked because with HTTP/2, reading a body fails before the response counts as closed.
    private static boolean isClientGone(RoutingContext context) {
        return context.response().closed() || context.failure() instanceof SizeLimitedBodyReader.BodyIncomplete;
    }
}
