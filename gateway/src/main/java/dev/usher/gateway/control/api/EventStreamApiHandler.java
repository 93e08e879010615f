package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.LoginSession;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// API handler that opens a stream of server-sent events. *Thread-safe.*
final class EventStreamApiHandler {

    static final String TICKS = "ticks";
    private static final Map<String, String> RETRY_AFTER = Map.of("Retry-After", "5");

    private final Vertx vertx;
    private final EventBroadcaster events;
    private final AuthenticationDependencies authentication;

    EventStreamApiHandler(Vertx vertx, EventBroadcaster events, AuthenticationDependencies authentication) {
        this.vertx = vertx;
        this.events = events;
        this.authentication = authentication;
    }

    ApiResponse subscribe(ApiRequest request) {
        boolean ticks;
        try {
            ticks = ApiListFilter.isChosen(request, TICKS, "true", "false");
        } catch (CursorPagination.InvalidQueryParameter invalid) {
            return invalid.problem();
        }
        var lastId = request.headers().get("Last-Event-ID");
        var subscriber = new EventBroadcaster.Subscriber(
                request.user(), lastId == null ? "" : lastId, ticks, reauthentication(request));
        return new ApiResponse.StreamResponse(httpRequest -> open(httpRequest, subscriber));
    }

    private @Nullable Problem open(HttpServerRequest httpRequest, EventBroadcaster.Subscriber subscriber) {
        return switch (events.subscribe(vertx.getOrCreateContext(), httpRequest, subscriber)) {
            case OPEN -> null;
            case FULL ->
                new Problem(
                        503,
                        "too_many_streams",
                        "Too many event streams are open (expected: at most " + EventBroadcaster.STREAMS_MAX + ", and "
                                + EventBroadcaster.USER_STREAMS_MAX + " of one user).",
                        List.of(),
                        RETRY_AFTER);
            case CLOSED -> new Problem(503, "shutting_down", "The gateway is shutting down.", List.of(), RETRY_AFTER);
        };
    }

    /// Authenticates the subscriber again while the stream is open. This does not renew its login session,
    /// which would otherwise never end.
    private Supplier<CompletableFuture<Optional<ApiUser>>> reauthentication(ApiRequest request) {
        if (request.caller().session() != null) {
            var cookie = cookie(request);
            return () -> authentication
                    .logins()
                    .findWithoutRenewal(cookie)
                    .thenApply(found -> found.map(LoginSession::user));
        }
        var token = ApiCallerAuthenticator.bearerToken(
                Objects.requireNonNull(request.headers().get("Authorization")));
        return () ->
                CompletableFuture.completedFuture(authentication.apiTokens().find(token));
    }

    private static String cookie(ApiRequest request) {
        var name = LoginApiHandlers.cookieName(request.caller().encrypted());
        return ServerCookieDecoder.STRICT.decode(request.headers().get("Cookie")).stream()
                .filter(cookie -> cookie.name().equals(name))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
    }
}
