package dev.usher.gateway.control.api.resource.session;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.authentication.OidcException;
import dev.usher.gateway.control.authentication.OidcLogins;
import dev.usher.gateway.control.change.RuleViolation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// API handlers for logins by OpenID Connect. *Thread-safe.*
public record OidcApiHandlers(Vertx vertx, OidcLogins logins) {

    private static final String PATH = "/sessions/oidc";

    private record Offer(boolean enabled) {}

    public List<ApiOperation> operations() {
        var anybody = OperationAccessRule.ANONYMOUS;
        return List.of(
                ApiOperation.get(
                        PATH, anybody, ApiOperation.immediate(_ -> JsonResponse.ok(new Offer(logins.isConfigured())))),
                ApiOperation.post(PATH + "/start", anybody, this::start).withBodyMax(LoginRequestBody.BODY_BYTES_MAX),
                ApiOperation.post(PATH + "/finish", anybody, this::finish)
                        .withBodyMax(LoginRequestBody.BODY_BYTES_MAX));
    }

    private Future<ApiResponse> start(ApiRequest request) {
        var fields = LoginRequestBody.fields(request);
        var errors = new ArrayList<RuleViolation>();
        var given = fields.remove("callback_port");
        int port = given instanceof Integer number ? number : 0;
        if (given != null && (port < 1 || port > 0xffff)) {
            var shown = given instanceof Number ? given : "not a number";
            errors.add(new RuleViolation(
                    "/callback_port", RuleViolation.Code.INVALID_VALUE, shown + " (expected: 1..65535)"));
        }
        LoginRequestBody.requireValid(fields, "callback_port", errors);
        return respond(logins.start(port, request.caller().ip()).thenApply(JsonResponse::ok));
    }

    private Future<ApiResponse> finish(ApiRequest request) {
        var fields = LoginRequestBody.fields(request);
        var errors = new ArrayList<RuleViolation>();
        var response =
                LoginRequestBody.text("response", fields.remove("response"), LoginRequestBody.BODY_BYTES_MAX, errors);
        var verifier = fields.remove("verifier") instanceof String text ? text : "";
        if (!verifier.matches("[A-Za-z0-9_-]{43}")) {
            errors.add(new RuleViolation(
                    "/verifier",
                    RuleViolation.Code.INVALID_VALUE,
                    "(not shown) (expected: that of the login's start)"));
        }
        LoginRequestBody.requireValid(fields, "response, verifier", errors);
        var caller = request.caller();
        return respond(logins.finish(verifier, response, caller.ip())
                .thenApply(result -> LoginApiHandlers.toResponse(result, caller.encrypted())));
    }

    private Future<ApiResponse> respond(CompletableFuture<ApiResponse> response) {
        return Future.fromCompletionStage(response, vertx.getOrCreateContext())
                .recover(failure -> failure.getCause() instanceof OidcException e
                        ? Future.succeededFuture(toProblem(e))
                        : Future.failedFuture(failure));
    }

    private static Problem toProblem(OidcException failure) {
        var detail = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case NOT_CONFIGURED -> new Problem(409, "no_oidc", detail);
            case REFUSED -> LoginApiHandlers.refused(detail);
            case PROVIDER_UNAVAILABLE ->
                new Problem(503, "provider_unavailable", detail).withHeader("Retry-After", "5");
            case BUSY -> LoginApiHandlers.retryLater(503, "login_busy", detail, Duration.ofSeconds(1));
        };
    }
}
