package dev.usher.gateway.data.relay.http.message;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// A rejection as a `google.rpc.Status`, which gRPC and OTLP/HTTP use: a code, and when to try again where that
/// makes sense. Of the codes used here, telemetry exporters keep their data only for UNAVAILABLE. *Stateless.*
public final class RpcStatus {
    public static final int UNAVAILABLE = 14;

    private static final String RETRY_INFO = "type.googleapis.com/google.rpc.RetryInfo";
    private static final int INVALID_ARGUMENT = 3;
    private static final int PERMISSION_DENIED = 7;
    private static final int RESOURCE_EXHAUSTED = 8;
    private static final int UNIMPLEMENTED = 12;
    private static final int UNAUTHENTICATED = 16;

    private RpcStatus() {}

    public static int code(RejectionCause cause) {
        return switch (cause) {
            case NO_ROUTE, EXPORT_UNSUPPORTED -> UNIMPLEMENTED;
            case BAD_REQUEST, UNSUPPORTED_CODING, PLAIN_HTTP_ON_TLS, EXPORT_MALFORMED -> INVALID_ARGUMENT;
            case BODY_TOO_LARGE, HEADER_TOO_LARGE, EXPORT_TOO_LARGE -> RESOURCE_EXHAUSTED;
            default ->
                switch (ErrorResponse.status(cause)) {
                    case 401 -> UNAUTHENTICATED;
                    case 403 -> PERMISSION_DENIED;
                    default -> UNAVAILABLE;
                };
        };
    }

    public static boolean mayRetry(RejectionCause cause) {
        return code(cause) == UNAVAILABLE;
    }

    public static String message(RejectionCause cause, String detail) {
        return cause.code() + ": " + detail;
    }

    /// Returns a `google.rpc.Status` for the rejection, encoded as JSON.
    static byte[] jsonStatus(RejectionCause cause, String detail) {
        return HttpCharacters.bytes("{\"code\":" + code(cause) + ",\"message\":\"" + message(cause, detail) + "\"}\n");
    }

    /// Returns a `google.rpc.Status` for the rejection, encoded as Protocol Buffers. It has a
    /// `google.rpc.RetryInfo`, whose delay `randomNumber` varies, if another attempt may succeed.
    public static byte[] protobufStatus(RejectionCause cause, String detail, int randomNumber) {
        return protobufStatus(code(cause), message(cause, detail), randomNumber);
    }

    public static byte[] protobufStatus(int code, String message, int randomNumber) {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeInt32(1, code);
            out.writeString(2, message);
            if (code == UNAVAILABLE) {
                out.writeMessage(3, retryInfo(ErrorResponse.retryAfterSeconds(randomNumber)));
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// The delay in the `RetryInfo` of a Director's `google.rpc.Status`; negative if it has none or cannot be read.
    public static long waitMillis(byte[] status) {
        try {
            for (var bytes : values(status, 3)) {
                var detail = Any.parseFrom(bytes);
                if (detail.getTypeUrl().equals(RETRY_INFO)) {
                    var delay = com.google.protobuf.Duration.parseFrom(
                            ByteString.copyFrom(values(detail.getValue().toByteArray(), 1)));
                    return Math.clamp(delay.getSeconds(), 0, Integer.MAX_VALUE) * 1000L + delay.getNanos() / 1_000_000;
                }
            }
            return -1;
        } catch (IOException _) {
            return -1;
        }
    }

    private static List<ByteString> values(byte[] message, int field) throws IOException {
        return UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList();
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
