package dev.usher.gateway.data.relay.http.websocket;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The frames with which the gateway closes a WebSocket (RFC 6455, 5.5.1). *Stateless.*
public final class CloseFrames {

    private static final byte CLOSE_FRAME = (byte) 0x88;
    private static final byte MASKED = (byte) 0x80;
    private static final short GOING_AWAY = 1001;
    private static final short POLICY_VIOLATION = 1008;
    private static final short INTERNAL_ERROR = 1011;
    private static final short SERVICE_RESTART = 1012;
    private static final short TRY_AGAIN_LATER = 1013;

    private CloseFrames() {}

    static boolean asksToReconnect(RejectionCause cause) {
        return closeCode(cause) == SERVICE_RESTART;
    }

    public static short closeCode(RejectionCause cause) {
        return switch (cause) {
            case CLIENT_CERTIFICATE_INVALID -> POLICY_VIOLATION;
            case OVERLOADED, RATE_LIMITED -> TRY_AGAIN_LATER;
            case IDLE_TIMEOUT -> GOING_AWAY;
            case INTERNAL_ERROR -> INTERNAL_ERROR;
            default ->
                switch (ErrorResponse.status(cause)) {
                    case 401, 403 -> POLICY_VIOLATION;
                    default -> SERVICE_RESTART;
                };
        };
    }

    static byte[] forClient(RejectionCause cause) {
        var text = cause.code().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(4 + text.length)
                .put(CLOSE_FRAME)
                .put((byte) (2 + text.length))
                .putShort(closeCode(cause))
                .put(text)
                .array();
    }

    static byte[] forDirector(int mask) {
        return ByteBuffer.allocate(8)
                .put(CLOSE_FRAME)
                .put((byte) (MASKED | 2))
                .putInt(mask)
                .putShort((short) (GOING_AWAY ^ mask >>> 16))
                .array();
    }
}
