package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import org.jspecify.annotations.Nullable;

/// A request as routing sees it: tests of its host, path and headers, which create no strings.
///
/// An instance is valid only during the call that receives it. *Confined to one event loop.*
public interface RoutableRequest {

    /// Whether the path starts with `prefix`, both normalised by
    /// [dev.usher.gateway.core.net.UrlPathNormaliser].
    boolean pathStartsWith(String prefix);

    /// Whether the normalised path ends with `suffix`, or with that and a slash.
    default boolean pathEndsWith(String suffix) {
        return false;
    }

    /// Whether the path has a segment `..`, which servers resolve differently.
    boolean pathHasParentSegment();

    /// Whether the request is a gRPC call by POST whose path has the form of a gRPC method's name.
    default boolean callsGrpcMethod() {
        return false;
    }

    /// Whether some server could read the path as having a segment `..`, which would lead out of a prefix that
    /// is put before the path.
    default boolean pathMayLeavePrefix() {
        return false;
    }

    /// Returns how many arguments the query has, with the empty ones.
    default int queryArguments() {
        return 0;
    }

    /// Returns how many bytes at the start of the path match `prefix` as whole segments, or -1 if the path does
    /// not begin with those segments.
    default int lengthOfSegments(String prefix) {
        return -1;
    }

    /// Whether the host the request names equals `host` (lower case, without a port).
    boolean hostIs(String host);

    /// Whether the host the request names ends with `suffix` (lower case, starting with a dot) and is
    /// longer.
    boolean hostEndsWith(String suffix);

    /// Whether the request has the header field `name` (lower case), with exactly this value each time it
    /// occurs. A field that `Connection` lists counts as missing.
    boolean hasField(String name, String value);

    /// Whether the request is an HTTP request with this method.
    default boolean methodIs(String method) {
        return false;
    }

    /// Whether the path, as it was sent, is the path of `endpoint`, with the index or id that the endpoint may
    /// have in it. A doubled or trailing slash is ignored.
    ///
    /// @param prefix a prefix that may come before the endpoint's path; null for none
    default boolean pathIs(IngestProtocol.Endpoint endpoint, @Nullable String prefix) {
        return false;
    }

    /// Whether the request has a header field or query parameter from which some servers take another method or
    /// path.
    default boolean overridesMethodOrPath() {
        return false;
    }

    default boolean isGrpc() {
        return false;
    }

    /// Whether data follows the request's head although its method needs none, as in a WebSocket or an OPTIONS
    /// with a body.
    default boolean hasDataDespiteMethod() {
        return false;
    }

    /// Whether the request has the method of a health check or a preflight, and so delivers no data.
    default boolean mayBeCheckOrPreflight() {
        return methodIs("GET")
                || methodIs("HEAD")
                || methodIs("OPTIONS")
                || (callsGrpcMethod() && pathStartsWith("/grpc.health.v1.Health/"));
    }

    /// Returns the hash, by [HashKeys], of the value of the first header field `name` (lower case), or 0 if
    /// there is no such field or `Connection` lists it.
    default long hashOfField(String name) {
        return 0;
    }

    /// Returns the hash, by [HashKeys], of the value of the query parameter `name`, or 0 if there is no such
    /// parameter.
    default long hashOfQueryParameter(String name) {
        return 0;
    }
}
