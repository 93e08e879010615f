package dev.usher.gateway.data.relay.http.grpc;

import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds the status of a gRPC call for the access log. *Stateless.*
public final class GrpcStatusReader {

    private static final byte[] FIELD = HttpCharacters.bytes("grpc-status:");

    private GrpcStatusReader() {}

    /// The status in the head of a response that consists of nothing else; null if there is none.
    public static @Nullable Integer find(HttpHead response) {
        for (int i = 0; i < response.fieldCount; i++) {
            int start = response.lineStart[i];
            if (response.nameEnd[i] - start == FIELD.length - 1 && startsWithField(response.bytes, start)) {
                return parse(response.bytes, response.valueStart[i]);
            }
        }
        return null;
    }

    /// The status in a trailer; null if there is none.
    public static @Nullable Integer find(byte[] trailer) {
        int start = 0;
        while (start + FIELD.length < trailer.length) {
            if (startsWithField(trailer, start)) {
                int value = start + FIELD.length;
                return parse(trailer, trailer[value] == ' ' ? value + 1 : value);
            }
            while (trailer[start] != '\n') {
                start++;
            }
            start++;
        }
        return null;
    }

    /// Whether a trailer has more than status and message.
    public static boolean hasDetails(byte[] trailer) {
        return new String(trailer, StandardCharsets.ISO_8859_1).contains("grpc-status-details-bin:");
    }

    private static boolean startsWithField(byte[] bytes, int start) {
        return Arrays.equals(bytes, start, start + FIELD.length, FIELD, 0, FIELD.length);
    }

    /// Statuses have at most two digits.
    private static @Nullable Integer parse(byte[] bytes, int start) {
        int digit = bytes[start] - '0';
        int next = bytes[start + 1] - '0';
        if (digit < 0 || digit > 9) {
            return null;
        }
        return next < 0 || next > 9 ? digit : digit * 10 + next;
    }
}
