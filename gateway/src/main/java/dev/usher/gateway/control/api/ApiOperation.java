package dev.usher.gateway.control.api;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// One operation of the management API: how it is called, by whom, and what handles it. *Immutable.*
///
/// ```java
/// ApiOperation.delete("/devices/{name}", OperationAccessRule.of(DEVICE_DELETE), handler).withIfMatch()
/// ```
///
/// @param path below `/api/v1`, with `{name}` for a path parameter
/// @param limits what a request may contain
record ApiOperation(
        HttpMethod method,
        String path,
        OperationAccessRule requiredPermissions,
        RequestLimits limits,
        RequestHandler handler) {

    static final int BODY_BYTES_MAX = 1024 * 1024;

    /// The query parameter of a request that shows what would change, and changes nothing.
    static final String DRY_RUN = "dry_run";

    /// Runs on an event loop and must not block.
    @FunctionalInterface
    interface RequestHandler {
        Future<ApiResponse> handle(ApiRequest request);
    }

    /// What a request may contain; anything else is rejected.
    ///
    /// @param queryParameters accepted parameters, each at most once
    /// @param bodyBytesMax 0 where no body is read
    /// @param ifMatchRequired whether `If-Match` must name the revision to change
    record RequestLimits(Set<String> queryParameters, int bodyBytesMax, boolean ifMatchRequired) {
        public RequestLimits {
            queryParameters = Set.copyOf(queryParameters);
        }
    }

    static ApiOperation get(String path, OperationAccessRule requiredPermissions, RequestHandler handler) {
        return new ApiOperation(
                HttpMethod.GET, path, requiredPermissions, new RequestLimits(Set.of(), 0, false), handler);
    }

    static ApiOperation post(String path, OperationAccessRule requiredPermissions, RequestHandler handler) {
        return new ApiOperation(
                HttpMethod.POST,
                path,
                requiredPermissions,
                new RequestLimits(Set.of(), BODY_BYTES_MAX, false),
                handler);
    }

    static ApiOperation put(String path, OperationAccessRule requiredPermissions, RequestHandler handler) {
        return new ApiOperation(
                HttpMethod.PUT, path, requiredPermissions, new RequestLimits(Set.of(), BODY_BYTES_MAX, false), handler);
    }

    static ApiOperation patch(String path, OperationAccessRule requiredPermissions, RequestHandler handler) {
        return new ApiOperation(
                HttpMethod.PATCH,
                path,
                requiredPermissions,
                new RequestLimits(Set.of(), BODY_BYTES_MAX, false),
                handler);
    }

    static ApiOperation delete(String path, OperationAccessRule requiredPermissions, RequestHandler handler) {
        return new ApiOperation(
                HttpMethod.DELETE, path, requiredPermissions, new RequestLimits(Set.of(), 0, false), handler);
    }

    /// Wraps a function that returns its response at once.
    static RequestHandler immediate(Function<ApiRequest, ApiResponse> handler) {
        return request -> Future.succeededFuture(handler.apply(request));
    }

    ApiOperation withQuery(String... names) {
        var parameters = new TreeSet<>(limits.queryParameters);
        for (var name : names) {
            parameters.add(name);
        }
        return withLimits(new RequestLimits(parameters, limits.bodyBytesMax, limits.ifMatchRequired));
    }

    ApiOperation withDryRun() {
        return withQuery(DRY_RUN);
    }

    ApiOperation withBodyMax(int bytes) {
        return withLimits(new RequestLimits(limits.queryParameters, bytes, limits.ifMatchRequired));
    }

    /// The same operation, which requires `If-Match`.
    ApiOperation withIfMatch() {
        return withLimits(new RequestLimits(limits.queryParameters, limits.bodyBytesMax, true));
    }

    boolean isReadOnly() {
        return method.equals(HttpMethod.GET);
    }

    /// Whether its responses have no secret, which their compressed length could reveal (BREACH). Tokens and keys are
    /// shown only by the change that creates them, and the CSRF token only with its session.
    boolean isCompressible() {
        return isReadOnly() && !path.startsWith("/sessions");
    }

    private ApiOperation withLimits(RequestLimits newLimits) {
        return new ApiOperation(method, path, requiredPermissions, newLimits, handler);
    }
}
