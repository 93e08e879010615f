package dev.usher.gateway.data.relay.http.h2;

import java.util.List;

/// What a reader of HTTP/2 has found in a frame or header block.
///
/// @param values the numbers, flags and data of the frame
record Http2FrameEvent(FrameType type, int streamId, List<?> values) {

    enum FrameType {
        DATA,
        HEADERS,
        RESET,
        SETTINGS,
        PING,
        GO_AWAY,
        WINDOW_UPDATE,
        ERROR
    }

    static Http2FrameEvent of(FrameType type, int streamId, Object... values) {
        return new Http2FrameEvent(type, streamId, List.of(values));
    }
}
