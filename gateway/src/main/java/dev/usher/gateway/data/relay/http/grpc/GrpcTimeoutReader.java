package dev.usher.gateway.data.relay.http.grpc;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import java.util.concurrent.TimeUnit;

/// Reads how long a gRPC client waits for its response. *Stateless.*
public final class GrpcTimeoutReader {

    /// The client has set no limit.
    static final long NONE = Long.MAX_VALUE;

    private static final int DIGITS_MAX = 8;

    private GrpcTimeoutReader() {}

    /// The value of `grpc-timeout`, digits and a unit; [#NONE] if the field is missing or malformed.
    public static long nanos(HttpHead request) {
        int i = request.indexOf("grpc-timeout", 0);
        return i < 0 ? NONE : parse(request.value(i));
    }

    private static long parse(String value) {
        if (!value.matches("\\d{1," + DIGITS_MAX + "}[HMSmun]")) {
            return NONE;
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
