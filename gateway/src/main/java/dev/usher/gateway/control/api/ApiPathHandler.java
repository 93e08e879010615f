package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.ApiResponse.StreamResponse;
import dev.usher.gateway.control.console.GzipEncoding;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Handles the requests of one path. Checks in this order: who calls, whether the method exists, whether
/// the caller may use it, whether query and headers are valid. Bodies of unauthenticated callers are not
/// read.
final class ApiPathHandler implements Handler<RoutingContext> {

    private final Vertx vertx;
    private final ApiCallerAuthenticator authenticator;
    private final Map<HttpMethod, ApiOperation> operations = new TreeMap<>(Comparator.comparing(HttpMethod::name));

    ApiPathHandler(Vertx vertx, ApiCallerAuthenticator authenticator) {
        this.vertx = vertx;
        this.authenticator = authenticator;
    }

    void add(ApiOperation operation) {
        if (operations.put(operation.method(), operation) != null) {
            throw new IllegalArgumentException(
                    operation.method() + " " + operation.path() + " is defined twice (expected: once)");
        }
    }

    @Override
    public void handle(RoutingContext context) {
        var operation = operation(context.request().method());
        if (operation != null && operation.requiredPermissions().anonymousAllowed()) {
            authenticator.allowAnonymous(context, caller -> serve(context, operation, caller));
            return;
        }
        authenticator.authenticate(context, caller -> {
            if (operation == null) {
                AdminRouter.reject(context, AdminRouter.methodNotAllowed(context, allowedMethods()));
            } else if (operation.requiredPermissions().allows(caller.user())) {
                serve(context, operation, caller);
            } else {
                AdminRouter.reject(
                        context,
                        ApiCallerAuthenticator.missingPermission(caller.user(), operation.requiredPermissions()));
            }
        });
    }

    private void serve(RoutingContext context, ApiOperation operation, ApiCaller caller) {
        var problem = limitsProblem(context, operation.limits());
        if (problem != null) {
            AdminRouter.reject(context, problem);
            return;
        }
        SizeLimitedBodyReader.read(context.request(), operation.limits().bodyBytesMax())
                .compose(body -> operation.handler().handle(apiRequest(context, operation, caller, body)))
                .compose(response -> respond(context, operation, response))
                .onFailure(context::fail);
    }

    private Future<Void> respond(RoutingContext context, ApiOperation operation, ApiResponse response) {
        if (response instanceof StreamResponse(var opener)) {
            AdminRouter.startStream(context, opener);
            return Future.succeededFuture();
        }
        boolean gzip = operation.isCompressible() && GzipEncoding.isAcceptedBy(context.request());
        var encoded = response instanceof Problem
                ? Future.succeededFuture(ApiResponseWriter.encode(response))
                : vertx.executeBlocking(
                        () -> gzip ? ApiResponseWriter.encodeWithGzip(response) : ApiResponseWriter.encode(response),
                        false);
        return encoded.map(sendable -> {
            AdminRouter.send(context, sendable);
            return null;
        });
    }

    private static ApiRequest apiRequest(
            RoutingContext context, ApiOperation operation, ApiCaller caller, Buffer body) {
        var request = context.request();
        var query = operation.limits().queryParameters().isEmpty()
                ? MultiMap.caseInsensitiveMultiMap()
                : context.queryParams();
        return new ApiRequest(caller, context.pathParams(), query, request.headers(), body);
    }

    private static @Nullable Problem limitsProblem(RoutingContext context, ApiOperation.RequestLimits limits) {
        for (var parameter : context.queryParams().names()) {
            var values = context.queryParams().getAll(parameter);
            var mistake = parameterMistake(parameter, values, limits);
            if (mistake != null) {
                return new Problem(400, "bad_query", mistake);
            }
        }
        return ifMatchProblem(context.request().getHeader("If-Match"), limits.ifMatchRequired());
    }

    /// The error in a query parameter; null for none. Unknown ones are rejected: a misspelt `dry_run` would
    /// otherwise change something.
    private static @Nullable String parameterMistake(
            String parameter, List<String> values, ApiOperation.RequestLimits limits) {
        if (!limits.queryParameters().contains(parameter)) {
            return parameter + ": unknown (expected: "
                    + (limits.queryParameters().isEmpty()
                            ? "no parameter"
                            : String.join(", ", new TreeSet<>(limits.queryParameters())))
                    + ")";
        }
        if (values.size() > 1) {
            return parameter + ": given " + values.size() + " times (expected: once)";
        }
        var value = values.getFirst();
        return parameter.equals(ApiOperation.DRY_RUN) && !value.equals("true") && !value.equals("false")
                ? parameter + ": " + value + " (expected: true or false)"
                : null;
    }

    private static @Nullable Problem ifMatchProblem(@Nullable String header, boolean required) {
        if (header == null) {
            return required
                    ? new Problem(
                            428,
                            "if_match_missing",
                            "If-Match: missing (expected: " + IfMatchRevision.EXPECTED_FORMAT + ").")
                    : null;
        }
        try {
            IfMatchRevision.parse(header);
            return null;
        } catch (IllegalArgumentException _) {
            return new Problem(
                    400,
                    "bad_if_match",
                    "If-Match: " + header + " (expected: " + IfMatchRevision.EXPECTED_FORMAT + ").");
        }
    }

    private @Nullable ApiOperation operation(HttpMethod method) {
        return operations.get(method.equals(HttpMethod.HEAD) ? HttpMethod.GET : method);
    }

    private String allowedMethods() {
        var methods = new ArrayList<String>();
        for (var method : operations.keySet()) {
            methods.add(method.name());
            if (method.equals(HttpMethod.GET)) {
                methods.add("HEAD");
            }
        }
        return String.join(", ", methods);
    }
}
