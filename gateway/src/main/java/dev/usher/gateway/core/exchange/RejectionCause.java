package dev.usher.gateway.core.exchange;

import java.util.Locale;

/// Why a connection or exchange was rejected or aborted: the stable codes that logs, metrics and replies
/// share.
///
/// The relay of each protocol decides how a cause looks on the wire.
public enum RejectionCause {
    /// The request, connection or datagram violates its protocol, or is invalid in another way.
    BAD_REQUEST,
    /// Plain HTTP arrived on a port that expects TLS.
    PLAIN_HTTP_ON_TLS,
    /// A token is required, and the sender has presented none.
    TOKEN_MISSING,
    /// The sender's token is unknown to its cluster, or to all clusters if the token is to choose the cluster.
    TOKEN_UNKNOWN,
    TOKEN_EXPIRED,
    TOKEN_REVOKED,
    /// The route chooses the cluster by the sender's token, and several clusters accept that token.
    TOKEN_AMBIGUOUS,
    /// The source address is not on the allow-list or is on the deny list, or a PROXY header came from a peer
    /// that is not an accepted proxy.
    ACL_DENIED,
    /// The token is valid, but not for this listener or source address.
    TOKEN_SCOPE,
    /// The gateway cannot tell the Director the tenant, or another attribute of the sender that the service needs.
    TOKEN_ATTRIBUTE_MISSING,
    /// No route of the listener matches.
    NO_ROUTE,
    /// A POST or PUT is refused only because it belongs to no ingest protocol that its route passes.
    NOT_INGEST,
    /// The request's head, the PROXY header or the token of a TCP connection did not arrive in time.
    HEADER_TIMEOUT,
    /// A request's body, a message or a datagram exceeds its size limit.
    BODY_TOO_LARGE,
    /// The listener has reached its limit of connections or UDP sessions, or the limit of open files allows no
    /// more. Or the listener is nearly full, and the sender's cluster and tenant hold more places than are free.
    CONNECTION_LIMIT,
    /// The source address has reached its limit of connections or UDP sessions.
    SOURCE_LIMIT,
    /// A rate limit is exceeded, such as that for connections, handshakes, requests, datagrams or bytes.
    RATE_LIMITED,
    /// The request's head, the PROXY header or the lines with the token of a TCP connection exceed a size
    /// limit.
    HEADER_TOO_LARGE,
    /// No connection to a Director could be opened.
    DIRECTOR_CONNECT_FAILED,
    /// The TLS handshake with the Director failed.
    DIRECTOR_TLS_FAILED,
    /// The Director does not speak HTTP/2, which the request needs. It may serve other requests well, so this
    /// does not count as its failure.
    DIRECTOR_WITHOUT_HTTP2,
    /// The Director closed the connection early, sent an invalid response, or became unreachable while it had
    /// the request.
    DIRECTOR_RESET,
    /// The Director was drained, and the exchange had not ended by itself.
    DIRECTOR_DRAINED,
    /// A long-lived stream or connection was ended so that its sender opens it again, at a less loaded Director
    /// or at another gateway.
    REBALANCED,
    /// The request's body has a transfer coding other than `chunked`.
    UNSUPPORTED_CODING,
    CLUSTER_DISABLED,
    /// The route leads to a cluster that does not exist.
    UNKNOWN_CLUSTER,
    /// After a change of the configuration, the route leads to another cluster or service, or the Director was
    /// removed or has another address.
    ROUTE_CHANGED,
    /// No Director of the cluster can take the request.
    NO_HEALTHY_DIRECTOR,
    /// A limit of the gateway or of a Director is reached.
    OVERLOADED,
    /// The gateway has not yet loaded the configuration that the exchange needs, or has not yet checked the
    /// cluster's Directors.
    NOT_READY,
    SHUTTING_DOWN,
    /// A bug in the gateway.
    INTERNAL_ERROR,
    /// The Director did not answer in time.
    DIRECTOR_TIMEOUT,
    TLS_HANDSHAKE_FAILED,
    /// The connection or UDP session has carried no data for too long.
    IDLE_TIMEOUT,
    /// The client sent its body, or read its response, too slowly.
    SLOW_CLIENT,
    /// The client certificate that a connection began with is no longer accepted; a new handshake may present a
    /// better one.
    CLIENT_CERTIFICATE_INVALID,
    /// The connection's listener was removed from the configuration or replaced, or no longer accepts the proxy
    /// through which an HTTP connection came.
    LISTENER_CHANGED,
    /// The request has passed the same route of this listener before.
    LOOP_DETECTED,
    /// An export that is to be split is truncated, or is not OTLP.
    EXPORT_MALFORMED,
    /// An OTLP export that is to be split exceeds a limit of its size or structure.
    EXPORT_TOO_LARGE,
    /// An OTLP export that is to be split has a content type or an encoding that the gateway cannot read.
    EXPORT_UNSUPPORTED,
    /// A connection to a syslog listener began with a TLS handshake in the place of a message.
    TLS_ON_PLAIN_SYSLOG,
    /// A connection to a syslog listener began with the `open` command of RELP in the place of a message.
    RELP_ON_SYSLOG,
    JWT_TOO_LARGE,
    JWT_MALFORMED,
    JWT_ALGORITHM,
    JWT_ISSUER,
    JWT_KEY_UNKNOWN,
    JWT_SIGNATURE,
    JWT_AUDIENCE,
    JWT_NOT_YET_VALID,
    JWT_SUBJECT,
    JWT_CLAIM,
    JWT_KEYS_UNAVAILABLE,
    /// The gateway cannot check a new JWT now, for example because too many JWTs wait for their check.
    JWT_UNCHECKED,
    /// The JWT that an exchange began with has expired, or its issuer's keys have changed. The sender probably
    /// has a new JWT.
    JWT_LAPSED,
    /// The cluster is full, and the request's tenant has sent more than its share.
    OVER_FAIR_SHARE;

    private final String code = name().toLowerCase(Locale.ROOT);

    /// Returns the code of this cause in logs, metrics and replies, such as `token_expired`.
    public String code() {
        return code;
    }

    /// Whether this cause is an ordinary reason to end an exchange and not a failure: a drain, rebalancing, a
    /// changed route or listener, a shutdown, an idle timeout or a lapsed JWT.
    public boolean isPlanned() {
        return switch (this) {
            case DIRECTOR_DRAINED,
                    REBALANCED,
                    ROUTE_CHANGED,
                    SHUTTING_DOWN,
                    IDLE_TIMEOUT,
                    LISTENER_CHANGED,
                    JWT_LAPSED -> true;
            default -> false;
        };
    }

    public boolean isAboutToken() {
        return code.startsWith("token_") || code.startsWith("jwt_");
    }

    /// Whether this cause is a failure of the Director: a failed connect or TLS handshake, a broken connection
    /// or a timeout.
    public boolean directorFailed() {
        return switch (this) {
            case DIRECTOR_CONNECT_FAILED, DIRECTOR_TLS_FAILED, DIRECTOR_RESET, DIRECTOR_TIMEOUT -> true;
            default -> false;
        };
    }
}
