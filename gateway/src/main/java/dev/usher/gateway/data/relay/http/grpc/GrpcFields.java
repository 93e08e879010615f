package dev.usher.gateway.data.relay.http.grpc;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.LoopMarks;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and writes the header fields of a gRPC call: its status and its deadline. *Stateless.*
public final class GrpcFields {
    private static final byte[] STATUS = HttpCharacters.bytes("grpc-status:");
    private static final Pattern PUSHBACK = Pattern.compile("(?md)^grpc-retry-pushback-ms: ?(\\d{1,15})");

    /// Takes only what is valid base64, so that decoding cannot fail.
    private static final Pattern DETAILS =
            Pattern.compile("(?md)^grpc-status-details-bin: ?((?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2,3})?)");

    private GrpcFields() {}

    /// How a rejection looks to a client: an [RpcStatus] in trailer fields, each with its line break.
    ///
    /// @param randomNumber any number; spreads the retries of clients over time
    public static byte[] trailer(RejectionCause cause, String detail, int randomNumber) {
        var lines = "grpc-status: " + RpcStatus.code(cause) + "\r\ngrpc-message: " + RpcStatus.message(cause, detail)
                + "\r\n";
        if (cause == RejectionCause.LOOP_DETECTED) {
            lines += LoopMarks.STATUS_NAME + ": " + LoopMarks.STATUS_VALUE + "\r\n";
        }
        if (RpcStatus.mayRetry(cause)) {
            var details = RpcStatus.protobufStatus(cause, detail, randomNumber);
            lines += "grpc-status-details-bin: "
                    + Base64.getEncoder().withoutPadding().encodeToString(details) + "\r\n";
        }
        return HttpCharacters.bytes(lines);
    }

    /// The status in the head of a response that consists of nothing else; null if there is none.
    public static @Nullable Integer status(HttpHead response) {
        int i = response.indexOf("grpc-status", 0);
        return i < 0 ? null : parseStatus(response.bytes, response.valueStart[i]);
    }

    /// The status in a trailer; null if there is none.
    public static @Nullable Integer status(byte[] trailer) {
        int start = 0;
        while (start + STATUS.length < trailer.length) {
            if (Arrays.equals(trailer, start, start + STATUS.length, STATUS, 0, STATUS.length)) {
                int value = start + STATUS.length;
                return parseStatus(trailer, trailer[value] == ' ' ? value + 1 : value);
            }
            while (trailer[start] != '\n') {
                start++;
            }
            start++;
        }
        return null;
    }

    /// How long these fields ask the client to wait; negative if they do not say.
    public static long waitMillis(String lines) {
        var pushback = PUSHBACK.matcher(lines);
        var details = DETAILS.matcher(lines);
        return Math.max(
                pushback.find() ? Long.parseLong(pushback.group(1)) : -1,
                details.find() ? RpcStatus.waitMillis(Base64.getDecoder().decode(details.group(1))) : -1);
    }

    /// Statuses have at most two digits.
    private static @Nullable Integer parseStatus(byte[] bytes, int start) {
        int digit = bytes[start] - '0';
        int next = bytes[start + 1] - '0';
        if (digit < 0 || digit > 9) {
            return null;
        }
        return next < 0 || next > 9 ? digit : digit * 10 + next;
    }

    /// How long the client waits by `grpc-timeout`, digits and a unit; for ever if the field is missing or malformed.
    public static long timeoutNanos(HttpHead request) {
        int i = request.indexOf("grpc-timeout", 0);
        var value = i < 0 ? "" : request.value(i);
        if (!value.matches("\\d{1,8}[HMSmun]")) {
            return Long.MAX_VALUE;
        }
        var unit = switch (value.charAt(value.length() - 1)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            default -> TimeUnit.NANOSECONDS;
        };
        return unit.toNanos(Long.parseLong(value, 0, value.length() - 1, 10));
    }
}
