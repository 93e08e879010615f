package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// An HTTP/2 client or server on a plain socket that sends any frames, valid or not. It grants the gateway no more than
/// the windows that every connection starts with, unless told to.
public final class RawHttp2Connection implements AutoCloseable {

    private static final int READ_TIMEOUT_MILLIS = 10_000;
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private boolean holdsNextFrame;
    private final Map<Integer, Response> responses = new HashMap<>();
    private final Set<Integer> ended = new HashSet<>();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);

    /// A received frame.
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Frame(int type, int flags, int streamId, byte[] payload) {

        public boolean is(byte frameType) {
            return type == frameType;
        }

        public boolean endsStream() {
            return (flags & Http2Flags.END_STREAM) != 0;
        }

        /// The error code of a GOAWAY or RST_STREAM.
        public int errorCode() {
            int offset = is(Http2FrameTypes.GO_AWAY) ? Integer.BYTES : 0;
            return Unpooled.wrappedBuffer(payload).getInt(offset);
        }
    }

    /// A complete response, or request.
    public record Response(Map<String, String> headers, String body, Map<String, String> trailers) {

        public String status() {
            return headers.getOrDefault(":status", "");
        }
    }

    private RawHttp2Connection(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    /// Connects and sends the preface with empty settings.
    public static RawHttp2Connection connect(int port) throws IOException {
        return connect(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /// Sends the preface with empty settings on a socket, which may have TLS.
    public static RawHttp2Connection connect(Socket socket) throws IOException {
        var client = new RawHttp2Connection(socket);
        client.out.writeBytes(PREFACE);
        return client.frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    }

    /// Accepts a connection as a server, reads the preface and sends settings.
    ///
    /// @param settings identifiers and values, in turn
    public static RawHttp2Connection accept(ServerSocket listener, int... settings) throws IOException {
        listener.setSoTimeout(READ_TIMEOUT_MILLIS);
        var server = new RawHttp2Connection(listener.accept());
        var preface = server.in.readNBytes(PREFACE.length());
        if (!new String(preface, ISO_8859_1).equals(PREFACE)) {
            throw new IOException("not the HTTP/2 preface: " + new String(preface, ISO_8859_1));
        }
        var payload = Unpooled.buffer(settings.length * 3);
        for (int i = 0; i < settings.length; i += 2) {
            payload.writeShort(settings[i]).writeInt(settings[i + 1]);
        }
        return server.frame(Http2FrameTypes.SETTINGS, 0, 0, payload.array());
    }

    public synchronized RawHttp2Connection frame(byte type, int flags, int streamId, byte[] payload)
            throws IOException {
        var data = new DataOutputStream(unsent);
        data.writeInt(payload.length << 8 | type);
        data.writeByte(flags);
        data.writeInt(streamId);
        data.write(payload);
        if (!holdsNextFrame) {
            unsent.writeTo(out);
            unsent.reset();
        }
        holdsNextFrame = false;
        return this;
    }

    /// Sends a request's head.
    ///
    /// @param fields as in `:path: /` or `content-type: text/plain`
    public RawHttp2Connection headers(int streamId, boolean endStream, String... fields) throws IOException {
        int flags = Http2Flags.END_HEADERS | (endStream ? Http2Flags.END_STREAM : 0);
        return frame(Http2FrameTypes.HEADERS, flags, streamId, encode(fields));
    }

    /// Sends a request's head with the usual pseudo fields.
    public RawHttp2Connection request(int streamId, String method, String path, boolean endStream, String... fields)
            throws IOException {
        var all = new String[fields.length + 4];
        all[0] = ":method: " + method;
        all[1] = ":scheme: http";
        all[2] = ":path: " + path;
        all[3] = ":authority: a";
        System.arraycopy(fields, 0, all, 4, fields.length);
        return headers(streamId, endStream, all);
    }

    /// Asks for a WebSocket (RFC 8441).
    public RawHttp2Connection webSocket(int streamId, String... fields) throws IOException {
        var all = Stream.concat(Stream.of(":protocol: websocket"), Stream.of(fields));
        return request(streamId, "CONNECT", "/", false, all.toArray(String[]::new));
    }

    public RawHttp2Connection data(int streamId, String data, boolean endStream) throws IOException {
        return frame(Http2FrameTypes.DATA, endStream ? Http2Flags.END_STREAM : 0, streamId, data.getBytes(ISO_8859_1));
    }

    /// Sends a response's head.
    public RawHttp2Connection respond(int streamId, int status, boolean endStream, String... fields)
            throws IOException {
        return headers(
                streamId,
                endStream,
                Stream.concat(Stream.of(":status: " + status), Stream.of(fields))
                        .toArray(String[]::new));
    }

    /// Says that streams with a higher number than `lastStreamId` are not processed.
    public RawHttp2Connection goAway(int lastStreamId, Http2Error error) throws IOException {
        return frame(
                Http2FrameTypes.GO_AWAY,
                0,
                0,
                Unpooled.buffer(2 * Integer.BYTES)
                        .writeInt(lastStreamId)
                        .writeInt((int) error.code())
                        .array());
    }

    public RawHttp2Connection windowUpdate(int streamId, int increment) throws IOException {
        return frame(
                Http2FrameTypes.WINDOW_UPDATE,
                0,
                streamId,
                Unpooled.buffer(Integer.BYTES).writeInt(increment).array());
    }

    public RawHttp2Connection reset(int streamId, int errorCode) throws IOException {
        return frame(
                Http2FrameTypes.RST_STREAM,
                0,
                streamId,
                Unpooled.buffer(Integer.BYTES).writeInt(errorCode).array());
    }

    /// Encodes fields by HPACK as literals.
    public static byte[] encode(String... fields) {
        var block = new ByteArrayOutputStream();
        for (var field : fields) {
            int separator = field.indexOf(": ", 1);
            block.write(0);
            writeText(block, field.substring(0, separator));
            writeText(block, field.substring(separator + 2));
        }
        return block.toByteArray();
    }

    private static void writeText(ByteArrayOutputStream block, String text) {
        if (text.length() < 0x7f) {
            block.write(text.length());
        } else {
            block.write(0x7f);
            int rest = text.length() - 0x7f;
            for (; rest >= 0x80; rest >>>= 7) {
                block.write(rest & 0x7f | 0x80);
            }
            block.write(rest);
        }
        block.writeBytes(text.getBytes(ISO_8859_1));
    }

    /// Reads the next frame.
    ///
    /// @throws EOFException when the gateway has closed the connection
    public Frame nextFrame() throws IOException {
        int lengthAndType = in.readInt();
        int flags = in.readUnsignedByte();
        int streamId = in.readInt();
        var payload = new byte[lengthAndType >>> 8];
        in.readFully(payload);
        return new Frame(lengthAndType & 0xff, flags, streamId, payload);
    }

    /// Reads frames until one of `type`.
    public Frame awaitFrame(byte type) throws IOException {
        var frame = nextFrame();
        while (!frame.is(type)) {
            frame = nextFrame();
        }
        return frame;
    }

    /// Reads the next request's head; its stream has the frame's number.
    public Frame nextRequest() throws IOException {
        return awaitFrame(Http2FrameTypes.HEADERS);
    }

    /// Reads the response on one stream, and what arrives meanwhile on others.
    public Response response(int streamId) throws IOException {
        while (!ended.contains(streamId)) {
            var frame = nextFrame();
            if (frame.is(Http2FrameTypes.RST_STREAM) && frame.streamId == streamId) {
                throw new IOException("stream reset with error " + frame.errorCode());
            }
            var before = responses.getOrDefault(frame.streamId, new Response(Map.of(), "", Map.of()));
            if (frame.is(Http2FrameTypes.DATA)) {
                var body = before.body + new String(frame.payload, ISO_8859_1);
                responses.put(frame.streamId, new Response(before.headers, body, Map.of()));
            } else if (frame.is(Http2FrameTypes.HEADERS)) {
                var fields = decode(frame);
                responses.put(
                        frame.streamId,
                        before.headers.isEmpty()
                                ? new Response(fields, "", Map.of())
                                : new Response(before.headers, before.body, fields));
            }
            if (frame.endsStream() && responses.containsKey(frame.streamId)) {
                ended.add(frame.streamId);
            }
        }
        return Objects.requireNonNull(responses.get(streamId));
    }

    /// Decodes a HEADERS frame.
    public Map<String, String> decode(Frame frame) {
        int priorityBytes = (frame.flags & Http2Flags.PRIORITY) == 0 ? 0 : 5;
        try {
            var fields = new LinkedHashMap<String, String>();
            decoder.decodeHeaders(
                            frame.streamId,
                            Unpooled.wrappedBuffer(frame.payload).skipBytes(priorityBytes))
                    .forEach(field -> fields.put(
                            field.getKey().toString(), field.getValue().toString()));
            return fields;
        } catch (Http2Exception e) {
            throw new AssertionError(e);
        }
    }

    /// Whether the gateway ends the connection with this error code in its last GOAWAY.
    public boolean endsWithError(int errorCode) throws IOException {
        int last = -1;
        try {
            while (true) {
                var frame = nextFrame();
                last = frame.is(Http2FrameTypes.GO_AWAY) ? frame.errorCode() : last;
            }
        } catch (EOFException | SocketException end) {
            return last == errorCode;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /// Sends the next two frames by one write, so that nothing is answered between them.
    public RawHttp2Connection together() {
        holdsNextFrame = true;
        return this;
    }
}
