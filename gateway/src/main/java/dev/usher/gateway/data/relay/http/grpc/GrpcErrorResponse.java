package dev.usher.gateway.data.relay.http.grpc;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import java.util.Base64;

/// How a rejection looks to a gRPC client: an [RpcStatus] in the trailer. *Stateless.*
public final class GrpcErrorResponse {

    private GrpcErrorResponse() {}

    /// The trailer fields for `cause`, each with its line break.
    ///
    /// @param randomNumber any number; spreads the retries of clients over time
    public static byte[] trailer(RejectionCause cause, String detail, int randomNumber) {
        var lines = "grpc-status: " + RpcStatus.code(cause) + "\r\ngrpc-message: " + RpcStatus.message(cause, detail)
                + "\r\n";
        if (RpcStatus.mayRetry(cause)) {
            var details = RpcStatus.protobufStatus(cause, detail, randomNumber);
            lines += "grpc-status-details-bin: "
                    + Base64.getEncoder().withoutPadding().encodeToString(details) + "\r\n";
        }
        return HttpCharacters.bytes(lines);
    }
}
