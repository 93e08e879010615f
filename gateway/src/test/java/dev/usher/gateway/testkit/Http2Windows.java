package dev.usher.gateway.testkit;

import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.ByteBuffer;

/// How many bytes an HTTP/2 server lets a client send before it has read any of them.
public record Http2Windows(int connectionBytes, int streamBytes) {

    /// What a server allows that announces nothing else (RFC 9113, 6.9.2).
    public static final Http2Windows OF_THE_PROTOCOL =
            new Http2Windows(Http2CodecUtil.DEFAULT_WINDOW_SIZE, Http2CodecUtil.DEFAULT_WINDOW_SIZE);

    /// Reads what the server announces on a new connection, until it has answered two pings in turn.
    public static Http2Windows grantedTo(RawHttp2Connection client) throws IOException {
        var windows = OF_THE_PROTOCOL;
        for (int ping = 0; ping < 2; ping++) {
            client.frame(Http2FrameTypes.PING, 0, 0, new byte[Long.BYTES]);
            for (var frame = client.nextFrame(); !frame.is(Http2FrameTypes.PING); frame = client.nextFrame()) {
                windows = windows.after(frame);
            }
        }
        return windows;
    }

    private Http2Windows after(RawHttp2Connection.Frame frame) {
        var payload = ByteBuffer.wrap(frame.payload());
        if (frame.is(Http2FrameTypes.WINDOW_UPDATE)) {
            return new Http2Windows(connectionBytes + payload.getInt(), streamBytes);
        }
        int announced = streamBytes;
        while (frame.is(Http2FrameTypes.SETTINGS) && payload.hasRemaining()) {
            char setting = payload.getChar();
            int value = payload.getInt();
            announced = setting == Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE ? value : announced;
        }
        return new Http2Windows(connectionBytes, announced);
    }
}
