package dev.usher.gateway.data.relay.http.grpc;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.ProxyStatusField;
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

    /// Finds the value of `grpc-status-details-bin` among header lines. It captures only valid base64, so that
    /// decoding cannot fail.
    private static final Pattern DETAILS =
            Pattern.compile("(?md)^grpc-status-details-bin: ?((?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2,3})?)");

    private static final Pattern ABOUT_STATUS =
            Pattern.compile("(?imd)^grpc-(status|status-details-bin|retry-pushback-ms):.*\n");

    private GrpcFields() {}

    /// Returns the trailer fields that tell a gRPC client of a rejection: an [RpcStatus], with a line break
    /// after each field.
    ///
    /// @param randomNumber any number; it varies the retry delay, which spreads the retries of clients over
    ///     time
    public static byte[] trailer(RejectionCause cause, String detail, int randomNumber) {
        var lines = "grpc-status: " + RpcStatus.code(cause) + "\r\ngrpc-message: " + RpcStatus.message(cause, detail)
                + "\r\n";
        var proxyStatus = ProxyStatusField.valueFor(cause);
        if (proxyStatus != null) {
            lines += ProxyStatusField.NAME + ": " + proxyStatus + "\r\n";
        }
        if (RpcStatus.mayRetry(cause)) {
            lines += detailsLine(RpcStatus.protobufStatus(cause, detail, randomNumber));
        }
        return HttpCharacters.bytes(lines);
    }

    /// Returns the header `lines` with the status UNAVAILABLE and a time to wait in place of their own status.
    /// Their `grpc-message` stays.
    public static String asUnavailable(String lines, int randomNumber) {
        return ABOUT_STATUS.matcher(lines).replaceAll("") + "grpc-status: " + RpcStatus.UNAVAILABLE + "\r\n"
                + detailsLine(RpcStatus.protobufStatus(RpcStatus.UNAVAILABLE, "", randomNumber));
    }

    private static String detailsLine(byte[] status) {
        return "grpc-status-details-bin: "
                + Base64.getEncoder().withoutPadding().encodeToString(status) + "\r\n";
    }

    /// Returns the `grpc-status` in a response's head, or null if there is none. Only a response that consists
    /// of nothing but its head has the status there.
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

    /// Returns how many milliseconds the header `lines` ask the client to wait before a retry, or a negative
    /// number if they do not say. It is the longer of `grpc-retry-pushback-ms` and the delay in
    /// `grpc-status-details-bin`.
    public static long waitMillis(String lines) {
        var pushback = PUSHBACK.matcher(lines);
        var details = DETAILS.matcher(lines);
        return Math.max(
                pushback.find() ? Long.parseLong(pushback.group(1)) : -1,
                details.find() ? RpcStatus.waitMillis(Base64.getDecoder().decode(details.group(1))) : -1);
    }

    /// Parses the gRPC status code at `start`, which has at most two digits. Returns null if there is no digit
    /// at `start`.
    private static @Nullable Integer parseStatus(byte[] bytes, int start) {
        int digit = bytes[start] - '0';
        int next = bytes[start + 1] - '0';
        if (digit < 0 || digit > 9) {
            return null;
        }
        return next < 0 || next > 9 ? digit : digit * 10 + next;
    }

    /// Returns the timeout in the request's `grpc-timeout` field, in nanoseconds. Returns `Long.MAX_VALUE` if
    /// the field is missing, or is not digits followed by a unit.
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
