package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutableRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the path and query that a Director gets differ from the sender's. The head keeps the sender's, so retries,
/// fallbacks and copies all start from those. *Immutable.*
///
/// @param strippedBytes how many bytes are removed from the beginning of the sender's path
/// @param prefix the prefix that is put before the rest of the path; null if nothing is added
/// @param segment the value of the token attribute that the prefix contains; empty if it contains none
/// @param query the query arguments that replace the sender's
/// @param arguments those arguments as they stand in the URL
public record PathRewrite(
        int strippedBytes, @Nullable PathPrefix prefix, String segment, ServiceQuery query, String arguments) {

    /// Returns how the route of an authenticated exchange changes the path of `request`, or null if the
    /// Director gets the sender's path.
    public static @Nullable PathRewrite of(AuthenticatedExchange exchange, RoutableRequest request) {
        var prefix = exchange.routed().pathPrefix();
        var stripped = exchange.routed().strippedPrefix();
        var query = exchange.routed().headers().query();
        if ((prefix == null && stripped == null && query.isEmpty()) || request.callsGrpcMethod()) {
            return null;
        }
        if (exchange.awaitsTenants(request)) {
            return of(exchange.withAnyTenant(), request);
        }
        // `OPTIONS *` asks about the whole server, which here is the prefix.
        int strippedBytes = request.pathStartsWith("*") ? 1 : 0;
        return new PathRewrite(
                stripped == null ? strippedBytes : request.lengthOfSegments(stripped),
                prefix,
                prefix == null ? "" : Objects.requireNonNull(prefix.segment(exchange.attributes())),
                query,
                query.encode(exchange.attributes()));
    }

    /// Returns the most bytes that this rewrite adds to a request's head.
    public int length() {
        int ofQuery = query.isEmpty() ? 0 : arguments.length() + 1;
        return prefix == null
                ? ofQuery
                : prefix.before().length() + segment.length() + prefix.after().length() + ofQuery;
    }

    /// Writes the Director's path and query.
    void writeTarget(byte[] bytes, int pathStart, int pathEnd, int queryEnd, ByteBuf out) {
        int start = pathStart + strippedBytes;
        if (prefix != null) {
            ByteBufUtil.writeAscii(out, prefix.before());
            ByteBufUtil.writeAscii(out, segment);
            ByteBufUtil.writeAscii(out, prefix.after());
            // Prometheus and others do not take their endpoint with a closing slash.
            if (prefix.looksWhole() && start == pathEnd - 1 && bytes[start] == '/') {
                start = pathEnd;
            }
        } else if (start == pathEnd) {
            out.writeByte('/');
        }
        if (query.isEmpty()) {
            out.writeBytes(bytes, start, queryEnd - start);
            return;
        }
        // The service's arguments come first, as many backends take the first of a name.
        out.writeBytes(bytes, start, pathEnd - start).writeByte('?');
        ByteBufUtil.writeAscii(out, arguments);
        if (queryEnd > pathEnd) {
            var sent = new String(bytes, pathEnd + 1, queryEnd - pathEnd - 1, StandardCharsets.ISO_8859_1);
            for (var argument : sent.split("&", -1)) {
                if (!argument.isEmpty() && !isReplaced(argument)) {
                    out.writeByte('&').writeCharSequence(argument, StandardCharsets.ISO_8859_1);
                }
            }
        }
    }

    /// Whether a sender's argument has the name of one that the service sets. Backends that are built with Go
    /// before 1.17 also begin an argument after a semicolon.
    private boolean isReplaced(String argument) {
        for (var piece : argument.split(";", -1)) {
            if (query.replaces(HttpCharacters.decode(piece.split("=", 2)[0]))) {
                return true;
            }
        }
        return false;
    }

    /// Returns how many arguments the query between `pathEnd` and `queryEnd` has.
    static int countArguments(byte[] bytes, int pathEnd, int queryEnd) {
        int count = 0;
        for (int i = pathEnd; i < queryEnd; i++) {
            count += i == pathEnd || bytes[i] == '&' ? 1 : 0;
        }
        return count;
    }

    /// Returns the path that the Director gets, as text for logs.
    ///
    /// @param sendersPath the sender's path, as [TokenMask] gives it
    public String apply(String sendersPath) {
        var rest = sendersPath.substring(Math.min(strippedBytes, sendersPath.length()));
        if (prefix == null) {
            return rest.isEmpty() ? "/" : rest;
        }
        return prefix.before() + segment + prefix.after() + (prefix.looksWhole() && rest.equals("/") ? "" : rest);
    }
}
