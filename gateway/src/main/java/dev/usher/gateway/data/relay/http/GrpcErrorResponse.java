package dev.usher.gateway.data.relay.http;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;

/// How a rejection looks to a gRPC client: a status, and when to try again where that makes sense. Telemetry exporters
/// drop their data for other statuses, and for RESOURCE_EXHAUSTED without RetryInfo. *Stateless.*
final class GrpcErrorResponse {

    static final byte[] CONTENT_TYPE = HttpCharacters.bytes("content-type: application/grpc\r\n");

    private static final String RETRY_INFO = "type.googleapis.com/google.rpc.RetryInfo";

    /// The numbers of the statuses in use.
    private enum Status {
        INVALID_ARGUMENT(3),
        PERMISSION_DENIED(7),
        RESOURCE_EXHAUSTED(8),
        UNIMPLEMENTED(12),
        UNAVAILABLE(14),
        UNAUTHENTICATED(16);

        private final int code;

        Status(int code) {
            this.code = code;
        }
    }

    private GrpcErrorResponse() {}

    /// The trailer fields for `cause`, each with its line break.
    ///
    /// @param randomNumber any number; spreads the retries of clients over time
    static byte[] trailer(RejectionCause cause, String detail, int randomNumber) {
        var status = status(cause);
        var lines = "grpc-status: " + status.code + "\r\ngrpc-message: " + message(cause, detail) + "\r\n";
        if (mayRetry(cause, status)) {
            var details = protobufStatus(cause, detail, randomNumber);
            lines += "grpc-status-details-bin: "
                    + Base64.getEncoder().withoutPadding().encodeToString(details) + "\r\n";
        }
        return HttpCharacters.bytes(lines);
    }

    static int statusCode(RejectionCause cause) {
        return status(cause).code;
    }

    private static Status status(RejectionCause cause) {
        return switch (cause) {
            case TOKEN_MISSING, TOKEN_UNKNOWN, TOKEN_EXPIRED, TOKEN_REVOKED -> Status.UNAUTHENTICATED;
            case ACL_DENIED, TOKEN_SCOPE -> Status.PERMISSION_DENIED;
            case NO_ROUTE -> Status.UNIMPLEMENTED;
            case BAD_REQUEST, UNSUPPORTED_CODING, PLAIN_HTTP_ON_TLS -> Status.INVALID_ARGUMENT;
            case BODY_TOO_LARGE, HEADER_TOO_LARGE, CONNECTION_LIMIT, SOURCE_LIMIT, RATE_LIMITED ->
                Status.RESOURCE_EXHAUSTED;
            default -> Status.UNAVAILABLE;
        };
    }

    private static boolean mayRetry(RejectionCause cause, Status status) {
        return switch (cause) {
            case BODY_TOO_LARGE, HEADER_TOO_LARGE -> false;
            default -> status == Status.UNAVAILABLE || status == Status.RESOURCE_EXHAUSTED;
        };
    }

    private static String message(RejectionCause cause, String detail) {
        return cause.code() + ": " + detail;
    }

    /// A `google.rpc.Status` in JSON.
    static byte[] jsonStatus(RejectionCause cause, String detail) {
        return HttpCharacters.bytes(
                "{\"code\":" + statusCode(cause) + ",\"message\":\"" + message(cause, detail) + "\"}\n");
    }

    /// A `google.rpc.Status`, with a `google.rpc.RetryInfo` if another attempt may succeed.
    static byte[] protobufStatus(RejectionCause cause, String detail, int randomNumber) {
        var status = status(cause);
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeInt32(1, status.code);
            out.writeString(2, message(cause, detail));
            if (mayRetry(cause, status)) {
                out.writeMessage(3, retryInfo(ErrorResponse.retryAfterSeconds(randomNumber)));
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static Any retryInfo(int seconds) throws IOException {
        var bytes = ByteString.newOutput();
        var out = CodedOutputStream.newInstance(bytes);
        out.writeMessage(
                1, com.google.protobuf.Duration.newBuilder().setSeconds(seconds).build());
        out.flush();
        return Any.newBuilder()
                .setTypeUrl(RETRY_INFO)
                .setValue(bytes.toByteString())
                .build();
    }
}
