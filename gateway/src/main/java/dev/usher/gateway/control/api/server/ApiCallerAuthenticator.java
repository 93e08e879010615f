package dev.usher.gateway.control.api.server;

import static dev.usher.gateway.control.api.operation.ApiCaller.BEARER;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.gateway.control.api.operation.ApiCaller;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.LoginSession;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/// Authenticates API callers by API token, session or the local socket, and rejects changes that a page of another
/// site may have caused.
final class ApiCallerAuthenticator {

    static final String CHALLENGE = "Bearer realm=\"usher\"";

    private final AuthenticationDependencies authentication;
    private final AdminConnectionLimiter connections;
    private final RequestOriginResolver origins;

    ApiCallerAuthenticator(AuthenticationDependencies authentication, AdminConnectionLimiter connections) {
        this.authentication = authentication;
        this.connections = connections;
        this.origins = new RequestOriginResolver(authentication.trustedProxies());
    }

    /// Finds the caller; throws or fails with a [ProblemException] for one that is not authenticated.
    Future<ApiCaller> authenticate(RoutingContext context) {
        return identify(context).map(caller -> {
            connections.onAuthenticated(context.request());
            if (caller.session() != null && mayBeForged(context.request(), caller.session())) {
                throw csrfProblem();
            }
            return caller;
        });
    }

    /// Returns the anonymous caller of an operation that needs no authentication. Throws a [ProblemException]
    /// for requests from pages of other sites.
    ApiCaller anonymous(HttpServerRequest request) {
        if (origins.hasForeignHost(request)) {
            throw foreignHostProblem(request);
        }
        if (mayBeForged(request, null)) {
            throw csrfProblem();
        }
        return caller(request, ApiUser.ANONYMOUS, null);
    }

    /// Whether the request's client is on this machine. Behind a trusted proxy, that is the proxy's client.
    boolean isFromLoopback(HttpServerRequest request) {
        return HostSyntax.isLoopback(origins.sourceAddress(request));
    }

    private ApiCaller caller(HttpServerRequest request, ApiUser user, @Nullable LoginSession session) {
        return new ApiCaller(user, origins.sourceAddress(request), RequestOriginResolver.isEncrypted(request), session);
    }

    private Future<ApiCaller> identify(RoutingContext context) {
        var request = context.request();
        var local = authentication.logins().local();
        if (RequestOriginResolver.isLocal(request)) {
            var owner = local.user()
                    .orElseThrow(() ->
                            unauthorized("token_missing", "The gateway has users (expected: usher login).", CHALLENGE));
            return Future.succeededFuture(caller(request, owner, null));
        }
        boolean idle = "true".equals(request.getHeader("X-Usher-Idle"));
        var authorization = request.getHeader("Authorization");
        var cookie = request.getCookie(ApiCaller.cookieName(RequestOriginResolver.isEncrypted(request)));
        if (authorization == null && cookie != null) {
            var lookup = idle
                    ? authentication.logins().findWithoutRenewal(cookie.getValue())
                    : authentication.logins().findAndRenew(cookie.getValue());
            return Future.fromCompletionStage(lookup, context.vertx().getOrCreateContext())
                    .map(found -> found.map(session -> caller(request, session.user(), session))
                            .orElseThrow(() -> unauthorized("session_unknown", "The session has ended.", CHALLENGE)));
        }
        if (authorization == null || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw unauthorized("token_missing", "Send an API token as \"Authorization: Bearer <token>\".", CHALLENGE);
        }
        var token = ApiCaller.bearerToken(authorization);
        var byLink = local.findSession(token, !idle).orElse(null);
        if (byLink != null) {
            return Future.succeededFuture(caller(request, byLink.user(), byLink));
        }
        var user = authentication.apiTokens().find(token);
        if (user.isEmpty()) {
            throw unauthorized(
                    "token_unknown", "No such API token is configured.", CHALLENGE + ", error=\"invalid_token\"");
        }
        return Future.succeededFuture(caller(request, user.get(), null));
    }

    /// Whether a page of another site may have made a browser send this changing request (CSRF).
    ///
    /// @param session the session whose CSRF token the request must have; null where there is no session yet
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

    private static ProblemException foreignHostProblem(HttpServerRequest request) {
        return new ProblemException(
                403,
                "foreign_host",
                "Host: " + request.authority() + " (expected: localhost or an IP address). To log in by this name,"
                        + " set admin.tls, or add your proxy's address to admin.trusted_proxies.");
    }

    private static ProblemException csrfProblem() {
        return new ProblemException(
                403,
                "csrf",
                "The request may come from another site (expected: X-CSRF-Token: csrf of the session, own Origin).");
    }

    static ProblemException unauthorized(String code, String detail, String challenge) {
        return new ProblemException(new Problem(401, code, detail).withHeader("WWW-Authenticate", challenge));
    }
}
