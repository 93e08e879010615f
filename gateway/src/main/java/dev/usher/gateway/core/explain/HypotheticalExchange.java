package dev.usher.gateway.core.explain;

import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request, connection or datagram that is not really sent, but for which `explain` tells what the gateway
/// would do.
///
/// @param host the request's host, or the server name of TLS; may be empty
/// @param headers the request's header lines, such as `x-tenant: acme`
/// @param token the token that the sender would present; null for none
/// @param traceId the id of one trace in a trace export; null for none
/// @param resource the attributes of one resource in an OTLP export; empty for none
public record HypotheticalExchange(
        ListenerName listener,
        IpAddress source,
        String host,
        String path,
        List<String> headers,
        @Nullable SentToken token,
        String method,
        @Nullable TraceId traceId,
        Map<String, String> resource) {

    /// The token that a hypothetical sender presents.
    ///
    /// @param digest the digest of the token's value; null to take the token called `name` from the cluster
    ///     that the exchange is routed to
    public record SentToken(TokenName name, @Nullable TokenDigest digest) {}

    public HypotheticalExchange {
        headers = List.copyOf(headers);
        resource = Map.copyOf(resource);
    }

    /// Returns this exchange with another path. An empty path stands for the first path of OTLP that has a route.
    public HypotheticalExchange at(String other) {
        return new HypotheticalExchange(listener, source, host, other, headers, token, method, traceId, resource);
    }

    /// Creates an exchange with the method POST, and without a trace id or a resource.
    public HypotheticalExchange(
            ListenerName listener,
            IpAddress source,
            String host,
            String path,
            List<String> headers,
            @Nullable SentToken token) {
        this(listener, source, host, path, headers, token, "POST");
    }

    /// Creates an exchange without a trace id or a resource.
    public HypotheticalExchange(
            ListenerName listener,
            IpAddress source,
            String host,
            String path,
            List<String> headers,
            @Nullable SentToken token,
            String method) {
        this(listener, source, host, path, headers, token, method, null, Map.of());
    }
}
