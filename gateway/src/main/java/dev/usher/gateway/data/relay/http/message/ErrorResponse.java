package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The HTTP response to a rejected request. Its body is a problem document (RFC 9457) or OTLP's status, and a
/// 503 has `Retry-After`. *Immutable.*
///
/// @param fields the values of the header fields by name, in the order in which they are written
@SuppressWarnings("ArrayRecordComponent") // Never compared; only copied to buffers.
public record ErrorResponse(int status, String title, Map<String, String> fields, byte[] body) {

    private static final int RETRY_AFTER_SPREAD_SECONDS = 3;
    private static final Pattern UNSAFE = Pattern.compile("[\"\\\\%]|[^ -~]");

    /// The HTTP status and the explanation for each cause that gets a response. For all other causes, and where
    /// no request was read, as at a connection limit, the connection is closed without a response.
    ///
    /// Whatever is refused for the moment gets 503, which is the only status that all senders repeat.
    private static final Map<RejectionCause, Problem> PROBLEMS = Map.ofEntries(
            problem(RejectionCause.BAD_REQUEST, 400, "The request is not valid HTTP."),
            problem(RejectionCause.PLAIN_HTTP_ON_TLS, 400, "This port speaks TLS: use https:// instead of http://."),
            problem(
                    RejectionCause.TOKEN_MISSING,
                    401,
                    "An access token is required, for example as Authorization: Bearer."),
            problem(RejectionCause.TOKEN_UNKNOWN, 401, "The access token is unknown."),
            problem(RejectionCause.TOKEN_EXPIRED, 401, "The access token has expired."),
            problem(RejectionCause.TOKEN_REVOKED, 401, "The access token was revoked."),
            problem(
                    RejectionCause.TOKEN_AMBIGUOUS,
                    401,
                    "The access token is ambiguous: more than one cluster accepts it."),
            problem(
                    RejectionCause.ACL_DENIED,
                    403,
                    "The source address is not on the allow-list, or is on the deny list."),
            problem(
                    RejectionCause.TOKEN_SCOPE,
                    403,
                    "The access token is not valid for this listener or from this source address."),
            problem(
                    RejectionCause.TOKEN_ATTRIBUTE_MISSING,
                    503,
                    "The gateway has no tenant for this request, or its token lacks an attribute that this service needs."),
            problem(RejectionCause.JWT_TOO_LARGE, 401, "The JWT is longer than 8KiB."),
            problem(
                    RejectionCause.JWT_MALFORMED,
                    401,
                    "The token is no signed JWT with a subject and exp, or no access token."),
            problem(
                    RejectionCause.JWT_ALGORITHM,
                    401,
                    "The algorithm of the JWT is not asymmetric, or does not fit its key."),
            problem(RejectionCause.JWT_ISSUER, 401, "The issuer of the JWT is not accepted here."),
            problem(RejectionCause.JWT_KEY_UNKNOWN, 401, "The issuer does not publish the key that the JWT names."),
            problem(RejectionCause.JWT_SIGNATURE, 401, "The signature of the JWT is wrong."),
            problem(RejectionCause.JWT_AUDIENCE, 401, "The JWT is meant for another audience."),
            problem(RejectionCause.JWT_NOT_YET_VALID, 401, "The JWT is not valid yet."),
            problem(RejectionCause.JWT_SUBJECT, 403, "The subject of the JWT is not allowed here."),
            problem(RejectionCause.JWT_CLAIM, 403, "A claim of the JWT is missing, or is no valid attribute."),
            problem(RejectionCause.JWT_KEYS_UNAVAILABLE, 503, "The gateway cannot get the keys of the JWT's issuer."),
            problem(RejectionCause.JWT_UNCHECKED, 503, "The JWT cannot be checked at this moment."),
            problem(
                    RejectionCause.JWT_LAPSED,
                    503,
                    "The JWT of this stream is no longer valid; open it again with a new one."),
            problem(RejectionCause.NO_ROUTE, 404, "No route matches this host, path and method."),
            problem(
                    RejectionCause.NOT_INGEST,
                    503,
                    "The request belongs to no ingest protocol that passes here. If it only sends data, the gateway needs"
                            + " a route with match: {path_prefix: PATH} (flag: --path-prefix PATH). Such a route"
                            + " also passes queries and deletions at that path."),
            problem(RejectionCause.HEADER_TIMEOUT, 408, "The request's head did not arrive in time."),
            problem(RejectionCause.BODY_TOO_LARGE, 413, "The request's body is larger than this listener allows."),
            problem(RejectionCause.EXPORT_MALFORMED, 400, "The export is not valid OTLP."),
            problem(RejectionCause.EXPORT_TOO_LARGE, 413, "The export is too large."),
            problem(RejectionCause.EXPORT_UNSUPPORTED, 415, "The gateway cannot read this export."),
            problem(RejectionCause.CONNECTION_LIMIT, 503, "The listener has no place left for this sender."),
            problem(RejectionCause.SOURCE_LIMIT, 503, "The source address has reached its connection limit."),
            problem(RejectionCause.RATE_LIMITED, 503, "Too many requests."),
            problem(
                    RejectionCause.OVER_FAIR_SHARE,
                    503,
                    "The Directors are full, and this tenant sends more than its share."),
            problem(RejectionCause.INTERNAL_ERROR, 503, "Internal error of the gateway; see its log."),
            problem(
                    RejectionCause.HEADER_TOO_LARGE,
                    431,
                    "The request's headers are larger than the listener or the Director allows."),
            problem(RejectionCause.DIRECTOR_CONNECT_FAILED, 503, "No Director could be connected."),
            problem(RejectionCause.DIRECTOR_TLS_FAILED, 503, "The TLS handshake with the Director failed."),
            problem(
                    RejectionCause.DIRECTOR_WITHOUT_HTTP2,
                    502,
                    "The Director does not speak HTTP/2, which this request needs."),
            problem(
                    RejectionCause.DIRECTOR_RESET,
                    502,
                    "The connection to the Director ended before a usable answer had come."),
            problem(RejectionCause.UNSUPPORTED_CODING, 501, "Only the transfer coding chunked is supported."),
            problem(
                    RejectionCause.DIRECTOR_DRAINED,
                    503,
                    "The Director was taken out of service before it had answered."),
            problem(RejectionCause.REBALANCED, 503, "Open the stream again; a less loaded Director will take it."),
            problem(RejectionCause.CLUSTER_DISABLED, 503, "The cluster is disabled."),
            problem(
                    RejectionCause.UNKNOWN_CLUSTER,
                    503,
                    "The route for this request leads to a cluster that does not exist."),
            problem(RejectionCause.LOOP_DETECTED, 503, "The request has come back to a gateway that has relayed it."),
            problem(RejectionCause.ROUTE_CHANGED, 503, "The route for this request was changed."),
            problem(RejectionCause.LISTENER_CHANGED, 503, "The listener was changed or removed; connect again."),
            // Not 401: the client may have a new certificate by now.
            problem(
                    RejectionCause.CLIENT_CERTIFICATE_INVALID,
                    503,
                    "The client certificate of this connection is no longer accepted; connect again."),
            problem(RejectionCause.NO_HEALTHY_DIRECTOR, 503, "No Director of the cluster takes requests now."),
            problem(RejectionCause.OVERLOADED, 503, "The gateway or the Directors are at their limit."),
            problem(RejectionCause.NOT_READY, 503, "The gateway is not ready yet."),
            problem(RejectionCause.SHUTTING_DOWN, 503, "The gateway is shutting down."),
            problem(RejectionCause.DIRECTOR_TIMEOUT, 504, "The Director did not answer in time."));

    private record Problem(int status, String detail) {}

    private static Map.Entry<RejectionCause, Problem> problem(RejectionCause cause, int status, String detail) {
        return Map.entry(cause, new Problem(status, detail));
    }

    /// The usual status for `cause`; 0 where the connection is closed without a response.
    public static int status(RejectionCause cause) {
        var problem = PROBLEMS.get(cause);
        return problem == null ? 0 : problem.status;
    }

    /// Explains `cause` to a client.
    public static String detail(RejectionCause cause) {
        var problem = PROBLEMS.get(cause);
        return problem == null ? "The gateway ended the request." : problem.detail;
    }

    /// Returns the explanation of `cause` for a client. It includes `loggedDetail` where that names the
    /// [RequestRule] that a request has broken, or what is wrong with an export or with a token's form or
    /// times, or why no route passes it. Other details of the log are not for clients.
    public static String detail(RejectionCause cause, @Nullable String loggedDetail) {
        return switch (cause) {
            case BAD_REQUEST,
                    NO_ROUTE,
                    TOKEN_EXPIRED,
                    JWT_NOT_YET_VALID,
                    JWT_MALFORMED,
                    EXPORT_MALFORMED,
                    EXPORT_TOO_LARGE,
                    EXPORT_UNSUPPORTED ->
                // The text is written unescaped into JSON and `grpc-message`.
                loggedDetail == null
                        ? detail(cause)
                        : detail(cause) + " " + UNSAFE.matcher(loggedDetail).replaceAll("'");
            case HEADER_TOO_LARGE ->
                RequestRule.FIELD_COUNT.text.equals(loggedDetail) ? RequestRule.FIELD_COUNT.text : detail(cause);
            default -> detail(cause);
        };
    }

    /// After how many seconds a client should try again.
    ///
    /// @param randomNumber any number; spreads the retries of clients over time
    public static int retryAfterSeconds(int randomNumber) {
        return 1 + Math.floorMod(randomNumber, RETRY_AFTER_SPREAD_SECONDS);
    }

    /// Creates the standard response for `cause`, with a problem document and without a request id.
    ///
    /// @param cause a cause that has an HTTP status
    /// @param randomNumber any number; spreads the retries of clients over time
    public static ErrorResponse of(RejectionCause cause, int randomNumber) {
        return of(cause, detail(cause), RefusalStyle.STANDARD, null, randomNumber);
    }

    /// Creates the response for `cause` with the explanation `detail`, in the status and format that `style`
    /// gives for the sender.
    ///
    /// @param requestId the id under which the access log and `explain` have the request; null for none
    public static ErrorResponse of(
            RejectionCause cause, String detail, RefusalStyle style, @Nullable String requestId, int randomNumber) {
        int status = style.status(cause);
        var title = status == 413
                ? "Content Too Large"
                : HttpResponseStatus.valueOf(status).reasonPhrase();
        var body = switch (style.format()) {
            case PROBLEM ->
                HttpCharacters.bytes("{\"type\":\"about:blank\",\"title\":\"" + title + "\",\"status\":" + status
                        + ",\"code\":\"" + cause.code() + "\",\"detail\":\"" + detail + "\"}\n");
            case OTLP_PROTOBUF -> RpcStatus.protobufStatus(cause, detail, randomNumber);
            case OTLP_JSON -> RpcStatus.jsonStatus(cause, detail);
        };
        var fields = new LinkedHashMap<String, String>();
        fields.put("Content-Type", style.format().contentType);
        fields.put("Content-Length", Integer.toString(body.length));
        fields.put("Cache-Control", "no-store");
        switch (status) {
            case 401 -> fields.put("WWW-Authenticate", "Bearer realm=\"usher\"");
            case 503 -> fields.put("Retry-After", Integer.toString(retryAfterSeconds(randomNumber)));
            default -> {}
        }
        var proxyStatus = ProxyStatusField.valueFor(cause);
        if (proxyStatus != null) {
            fields.put(ProxyStatusField.NAME, proxyStatus);
        }
        if (requestId != null) {
            fields.put("X-Request-Id", requestId);
        }
        return new ErrorResponse(status, title, fields, body);
    }

    /// Writes this response to `out` as HTTP/1.1.
    ///
    /// @param withBody false for HEAD, whose response has no body
    /// @param close whether the connection closes after the response
    /// @return the number of body bytes that were written
    public int write(boolean withBody, boolean close, ByteBuf out) {
        var head = new StringBuilder(256)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(title);
        fields.forEach(
                (name, value) -> head.append("\r\n").append(name).append(": ").append(value));
        head.append(close ? "\r\nConnection: close\r\n\r\n" : "\r\n\r\n");
        out.writeBytes(HttpCharacters.bytes(head.toString()));
        if (withBody) {
            out.writeBytes(body);
        }
        return withBody ? body.length : 0;
    }

    /// The response to plain HTTP on a TLS port.
    public static ByteBuf plainHttpOnTls(ByteBufAllocator allocator) {
        var out = allocator.directBuffer(512);
        of(RejectionCause.PLAIN_HTTP_ON_TLS, 0).write(true, true, out);
        return out;
    }
}
