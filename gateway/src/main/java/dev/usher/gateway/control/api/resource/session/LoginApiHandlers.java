package dev.usher.gateway.control.api.resource.session;

import dev.usher.gateway.control.api.operation.ApiCaller;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.authentication.LoginAuthenticator;
import dev.usher.gateway.control.authentication.LoginResult;
import dev.usher.gateway.control.authentication.LoginSession;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/// API handlers for login, logout and the current session. *Thread-safe.*
public record LoginApiHandlers(Vertx vertx, LoginAuthenticator logins) {

    private static final String SESSION_PATH = "/sessions/current";

    private record Session(String email, List<String> permissions, String csrf, long expiresEpochMillis) {}

    public List<ApiOperation> operations() {
        var current = ApiOperation.immediate(request -> toResponse(session(request.caller())));
        return List.of(
                ApiOperation.post("/sessions", OperationAccessRule.ANONYMOUS, this::login)
                        .withBodyMax(LoginRequestBody.BODY_BYTES_MAX),
                ApiOperation.get(SESSION_PATH, OperationAccessRule.ANY_USER, current),
                ApiOperation.delete(SESSION_PATH, OperationAccessRule.ANY_USER, request -> logout(request.caller())));
    }

    private Future<ApiResponse> login(ApiRequest request) {
        var body = LoginRequestBody.parse(request);
        var login = logins.login(body.email(), body.password(), request.caller().ip());
        return Future.fromCompletionStage(login, vertx.getOrCreateContext())
                .map(result -> toResponse(result, request.caller().encrypted()));
    }

    private Future<ApiResponse> logout(ApiCaller caller) {
        var expired = setCookie("", caller.encrypted()) + "; Max-Age=0";
        return Future.fromCompletionStage(logins.logout(session(caller), caller.ip()), vertx.getOrCreateContext())
                .map(JsonResponse.noContent().withHeader("Set-Cookie", expired));
    }

    private static LoginSession session(ApiCaller caller) {
        if (caller.session() == null) {
            throw new ProblemException(
                    404, "session_not_found", "The request has no login session (expected: a session cookie).");
        }
        return caller.session();
    }

    static ApiResponse toResponse(LoginResult result, boolean encrypted) {
        return switch (result) {
            case LoginResult.LoggedIn(var cookie, var session) ->
                toResponse(session).createdAt(SESSION_PATH).withHeader("Set-Cookie", setCookie(cookie, encrypted));
            case LoginResult.WrongCredentials _ -> refused("The e-mail address or the password is wrong.");
            case LoginResult.TooManyFailures(var delay) ->
                retryLater(429, "too_many_attempts", "Too many logins failed.", delay.plusSeconds(1));
            case LoginResult.UsersUnknown _ ->
                Problem.storeUnavailable(StoreUnavailableException.Reason.STORE_UNREACHABLE);
            case LoginResult.Busy _ ->
                retryLater(503, "login_busy", "Too many logins are being checked.", Duration.ofSeconds(1));
        };
    }

    static Problem refused(String detail) {
        return new Problem(401, "login_refused", detail).withHeader("WWW-Authenticate", "Bearer realm=\"usher\"");
    }

    static Problem retryLater(int status, String code, String detail, Duration delay) {
        var seconds = Long.toString(delay.toSeconds());
        return new Problem(status, code, detail + " Try again in " + seconds + " s.")
                .withHeader("Retry-After", seconds);
    }

    private static String setCookie(String value, boolean encrypted) {
        return ApiCaller.cookieName(encrypted) + "=" + value + "; Path=/; HttpOnly; SameSite=Strict"
                + (encrypted ? "; Secure" : "");
    }

    private static JsonResponse toResponse(LoginSession session) {
        var user = session.user();
        var permissions =
                user.permissions().stream().sorted().map(Permission::name).toList();
        return JsonResponse.ok(new Session(user.email(), permissions, session.csrf(), session.expiresEpochMillis()));
    }
}
