package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.LoginSession;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Authenticates API callers by API token or session cookie, and rejects changes that a page of another
/// site may have caused.
final class ApiCallerAuthenticator {

    private static final String SCHEME = "Bearer ";
    private static final String CHALLENGE = "Bearer realm=\"usher\"";

    private final AuthenticationDependencies authentication;
    private final AdminConnectionLimiter connections;
    private final RequestOriginResolver origins;

    ApiCallerAuthenticator(AuthenticationDependencies authentication, AdminConnectionLimiter connections) {
        this.authentication = authentication;
        this.connections = connections;
        this.origins = new RequestOriginResolver(authentication.trustedProxies());
    }

    /// The authenticated caller, or the problem to answer with.
    private sealed interface Identity {
        record Authenticated(ApiUser user, @Nullable LoginSession session) implements Identity {}

        record Rejected(Problem problem) implements Identity {}
    }

    /// Calls `next` for an authenticated caller, and rejects all others before their body is read.
    void authenticate(RoutingContext context, Consumer<ApiCaller> next) {
        context.request().pause();
        identify(context)
                .onSuccess(identity -> {
                    switch (identity) {
                        case Identity.Authenticated(var user, var session) -> proceed(context, user, session, next);
                        case Identity.Rejected(var problem) -> AdminRouter.reject(context, problem);
                    }
                })
                .onFailure(problem -> {
                    context.request().resume();
                    context.fail(problem);
                });
    }

    /// Calls `next` without authentication, but rejects requests from pages of other sites.
    void allowAnonymous(RoutingContext context, Consumer<ApiCaller> next) {
        context.request().pause();
        if (origins.hasForeignHost(context.request())) {
            AdminRouter.reject(context, foreignHostProblem(context.request()));
        } else if (mayBeForged(context.request(), null)) {
            AdminRouter.reject(context, csrfProblem());
        } else {
            next.accept(caller(context.request(), ApiUser.ANONYMOUS, null));
        }
    }

    private void proceed(
            RoutingContext context, ApiUser user, @Nullable LoginSession session, Consumer<ApiCaller> next) {
        connections.onAuthenticated(context.request());
        if (session != null && mayBeForged(context.request(), session)) {
            AdminRouter.reject(context, csrfProblem());
        } else {
            next.accept(caller(context.request(), user, session));
        }
    }

    private ApiCaller caller(HttpServerRequest request, ApiUser user, @Nullable LoginSession session) {
        return new ApiCaller(user, origins.sourceAddress(request), RequestOriginResolver.isEncrypted(request), session);
    }

    private Future<Identity> identify(RoutingContext context) {
        var request = context.request();
        var authorization = request.getHeader("Authorization");
        var cookie = request.getCookie(LoginApiHandlers.cookieName(RequestOriginResolver.isEncrypted(request)));
        if (authorization == null && cookie != null) {
            var lookup = "true".equals(request.getHeader("X-Usher-Idle"))
                    ? authentication.logins().findWithoutRenewal(cookie.getValue())
                    : authentication.logins().findAndRenew(cookie.getValue());
            return Future.fromCompletionStage(lookup, context.vertx().getOrCreateContext())
                    .map(found -> found.<Identity>map(session -> new Identity.Authenticated(session.user(), session))
                            .orElseGet(() -> unauthorized("session_unknown", "The session has ended.", CHALLENGE)));
        }
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Future.succeededFuture(unauthorized(
                    "token_missing", "Send an API token as \"Authorization: Bearer <token>\".", CHALLENGE));
        }
        return Future.succeededFuture(findByToken(bearerToken(authorization)));
    }

    /// The API token in an `Authorization` header that was accepted.
    static String bearerToken(String authorization) {
        return authorization.substring(SCHEME.length()).strip();
    }

    private Identity findByToken(String token) {
        return authentication
                .apiTokens()
                .find(token)
                .<Identity>map(user -> new Identity.Authenticated(user, null))
                .orElseGet(() -> unauthorized(
                        "token_unknown", "No such API token is configured.", CHALLENGE + ", error=\"invalid_token\""));
    }

    /// Whether a page of another site may have made a browser send this.
    ///
    /// @param session whose CSRF token the request must have; null where there is no session yet
    private boolean mayBeForged(HttpServerRequest request, @Nullable LoginSession session) {
        var method = request.method();
        if (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)) {
            return false;
        }
        if (session == null) {
            return !origins.isSameOrigin(request);
        }
        var csrfToken = request.getHeader("X-CSRF-Token");
        return csrfToken == null
                || !MessageDigest.isEqual(
                        csrfToken.getBytes(StandardCharsets.UTF_8),
                        session.csrf().getBytes(StandardCharsets.UTF_8))
                || !origins.isSameOrigin(request);
    }

    private static Problem foreignHostProblem(HttpServerRequest request) {
        return new Problem(
                403,
                "foreign_host",
                "Host: " + request.authority() + " (expected: localhost or an IP address). To log in by this name,"
                        + " set admin.tls, or add your proxy's address to admin.trusted_proxies.");
    }

    private static Problem csrfProblem() {
        return new Problem(
                403,
                "csrf",
                "The request may come from another site (expected: X-CSRF-Token: csrf of the session, own Origin).");
    }

    static Problem missingPermission(ApiUser user, OperationAccessRule requiredPermissions) {
        var permissions = requiredPermissions.anyOf().stream()
                .sorted()
                .map(Permission::name)
                .collect(Collectors.joining(" or "));
        return new Problem(403, "permission_missing", user.name() + " lacks the permission " + permissions + ".");
    }

    private static Identity unauthorized(String code, String detail, String challenge) {
        return new Identity.Rejected(new Problem(401, code, detail, List.of(), Map.of("WWW-Authenticate", challenge)));
    }
}
