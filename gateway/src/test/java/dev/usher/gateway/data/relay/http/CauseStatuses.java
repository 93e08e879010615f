package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import dev.usher.gateway.data.relay.http.websocket.CloseFrames;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.nio.charset.StandardCharsets;

/// Lists each cause code with what the relays of HTTP, gRPC and WebSocket send for it.
public final class CauseStatuses {
    private CauseStatuses() {}

    /// The HTTP status is 0 where the gateway sends no response.
    public static SurfaceList list() {
        var list = new SurfaceList();
        for (var cause : RejectionCause.values()) {
            int status = ErrorResponse.status(cause);
            var trailer =
                    new String(GrpcFields.trailer(cause, ErrorResponse.detail(cause), 0), StandardCharsets.US_ASCII);
            list.put(cause.code(), "http", status);
            list.put(
                    cause.code(),
                    "retry_after",
                    status != 0 && ErrorResponse.of(cause, 0).fields().containsKey("Retry-After"));
            list.put(cause.code(), "grpc", RpcStatus.code(cause));
            list.put(cause.code(), "retry_info", trailer.contains("grpc-status-details-bin"));
            list.put(cause.code(), "websocket", CloseFrames.closeCode(cause));
        }
        return list;
    }
}
