package dev.usher.gateway.fuzz;

import dev.usher.gateway.data.relay.http.websocket.WebSocketTrackerChecks;

/// Jazzer target: the frames of a WebSocket. [WebSocketTrackerChecks] says what must hold.
public final class WebSocketFuzz {
    /// More than the shortest frame that needs eight bytes for its length.
    private static final int BYTES_MAX = 70_000;

    private WebSocketFuzz() {}

    /// The first byte chooses the size of the pieces.
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length > 1) {
            var bytes = Repetitions.expand(data, 1, BYTES_MAX);
            WebSocketTrackerChecks.check(bytes, Repetitions.pieceBytes(data[0], bytes));
        }
    }
}
