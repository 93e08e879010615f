package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;

/// Recognises long-lived streams, and ends them so that their Agents open them again. *Stateless;* to be called on the
/// exchange's event loop.
public final class LongLivedStreamCloser {
    private static final String EVENT_STREAM = "text/event-stream";

    private LongLivedStreamCloser() {}

    public static boolean mayBecomeStream(HttpHead request) {
        return request.isGrpc || request.isWebSocketUpgrade() || request.methodIs("GET");
    }

    /// Whether `response` has server-sent events, and `request` may be repeated.
    static boolean isEventStream(HttpHead request, HttpHead response) {
        if (response.status != 200 || !request.methodIs("GET")) {
            return false;
        }
        for (int i = 0; i < response.fieldCount; i++) {
            if (HttpCharacters.equalsIgnoreCase(
                    response.bytes, response.lineStart[i], response.nameEnd[i], "content-type")) {
                int end = Math.min(response.valueEnd[i], response.valueStart[i] + EVENT_STREAM.length());
                // A compressed body that ends early is an error to the client.
                return HttpCharacters.equalsIgnoreCase(response.bytes, response.valueStart[i], end, EVENT_STREAM)
                        && (end == response.valueEnd[i] || response.bytes[end] == ';' || response.bytes[end] == ' ')
                        && !response.hasField("content-encoding");
            }
        }
        return false;
    }

    /// Whether it is an open WebSocket, event stream or gRPC stream.
    public static boolean isStream(HttpExchange exchange) {
        return exchange.isLive()
                && exchange.summary().cause == null
                && (exchange.isWebSocket() || exchange.summary().eventStream || isGrpcStream(exchange));
    }

    /// Unary calls and uploads get one message, after their request. A call with a deadline ends by itself.
    private static boolean isGrpcStream(HttpExchange exchange) {
        return exchange.client() instanceof Http2ClientStream client
                && GrpcMessagePosition.messages(client.grpcPosition) > (client.remoteEnded() ? 1 : 0)
                && !exchange.requestHead().hasField("grpc-timeout");
    }

    /// Whether a stream can end now. Some gRPC clients report a partial message as INTERNAL, and do not retry.
    public static boolean canMove(HttpExchange exchange) {
        if (exchange.isWebSocket()) {
            return true;
        }
        var grace = exchange.authenticated().routed().cluster().rebalance().grace();
        boolean withinMessage = exchange.client() instanceof Http2ClientStream client
                && !GrpcMessagePosition.atBoundary(client.grpcPosition);
        return !withinMessage
                && exchange.pendingBytes() == 0
                && exchange.loop.lastNanos() - exchange.summary().authorisedNanos >= grace.toNanos();
    }

    /// Ends a WebSocket with 1012 as a drain does, a gRPC stream with UNAVAILABLE, an event stream regularly.
    public static void move(HttpExchange exchange) {
        if (exchange.summary().eventStream) {
            exchange.summary().cause = RejectionCause.REBALANCED;
            exchange.client().end(HttpOutputBuffer.NO_TRAILER);
            exchange.onResponseEnd();
        } else {
            exchange.cutAfter(0, RejectionCause.REBALANCED);
        }
    }
}
