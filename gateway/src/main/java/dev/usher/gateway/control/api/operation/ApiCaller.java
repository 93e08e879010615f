package dev.usher.gateway.control.api.operation;

import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.authentication.LoginSession;
import org.jspecify.annotations.Nullable;

/// Who sent an API request, and from where.
///
/// @param ip source address; behind trusted proxies the one that they forwarded
/// @param encrypted whether the connection uses TLS
/// @param session null for API tokens and for requests without authentication
public record ApiCaller(
        ApiUser user,
        String ip,
        boolean encrypted,
        @Nullable LoginSession session) {

    public static final String BEARER = "Bearer ";

    /// The `ip` of a caller by the local socket.
    public static final String LOCAL_SOCKET = "local";

    /// With TLS the prefix `__Host-` keeps other hosts and plain HTTP from setting the cookie.
    public static String cookieName(boolean encrypted) {
        return encrypted ? "__Host-usher_session" : "usher_session";
    }

    /// The API token in an `Authorization` header that was accepted.
    public static String bearerToken(String authorization) {
        return authorization.substring(BEARER.length()).strip();
    }
}
