package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.director.GrpcConnection;
import dev.usher.benchmarks.wire.Http2Frames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The gRPC call that the load generators send: a message of 1 KiB with a bearer token. *Immutable.*
record GrpcCall(String token) {

    static final String PATH = "/benchmark.Ingest/Send";
    static final int MESSAGE_BYTES = 1024;

    /// A first byte of a message that gets the short answer.
    static final byte UNARY = 'x';

    Map<String, String> headers() {
        return Map.of("content-type", "application/grpc", "te", "trailers", "authorization", "Bearer " + token);
    }

    /// The HEADERS frame of a call over plain HTTP/2.
    byte[] headersFrame() {
        var fields = new ArrayList<>(List.of(":path", PATH, ":authority", "127.0.0.1"));
        headers().forEach((name, value) -> fields.addAll(List.of(name, value)));
        var indexed = new byte[] {Http2Frames.METHOD_POST, Http2Frames.SCHEME_HTTP};
        return Http2Frames.headers(false, indexed, fields.toArray(String[]::new));
    }

    /// A message with its prefix, together 1 KiB; its bytes are `content`, by which the Director selects its
    /// answer.
    static byte[] message(byte content) {
        return message(content, MESSAGE_BYTES);
    }

    static byte[] message(byte content, int bytes) {
        var length = bytes - GrpcConnection.MESSAGE_PREFIX_BYTES;
        var message = new byte[bytes];
        Arrays.fill(message, content);
        ByteBuffer.wrap(message).put((byte) 0).putInt(length);
        return message;
    }
}
