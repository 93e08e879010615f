package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

/// An HTTP/1.1 client on plain sockets: sends bytes in chosen pieces, and parses responses strictly.
public final class RawClient implements AutoCloseable {

    private static final int READ_TIMEOUT_MILLIS = 10_000;

    private final Socket socket;
    private final InputStream in;

    private RawClient(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), 64 * 1024);
    }

    public static RawClient connect(int port) throws IOException {
        return new RawClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /// Uses a connection that is open already.
    public static RawClient connect(Socket connected) throws IOException {
        return new RawClient(connected);
    }

    /// Connects from `source`, an address in 127.0.0.0/8.
    public static RawClient connectFrom(String source, int port) throws IOException {
        return new RawClient(new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(source), 0));
    }

    /// Connects with a receive buffer of 4 KiB, to act as a slow reader.
    public static RawClient connectSlowReader(int port) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return new RawClient(socket);
    }

    public static RawClient connectTls(int port, SSLContext context, String... protocols) throws IOException {
        return startTls(new Socket(InetAddress.getLoopbackAddress(), port), context, protocols);
    }

    /// Starts TLS on a connection that is open already.
    public static RawClient startTls(Socket connected, SSLContext context, String... protocols) throws IOException {
        var socket = (javax.net.ssl.SSLSocket)
                context.getSocketFactory().createSocket(connected, "localhost", connected.getPort(), true);
        if (protocols.length > 0) {
            socket.setEnabledProtocols(protocols);
        }
        socket.startHandshake();
        return new RawClient(socket);
    }

    public Socket socket() {
        return socket;
    }

    /// Sends each piece with a separate write.
    public RawClient send(String... pieces) throws IOException {
        for (var piece : pieces) {
            socket.getOutputStream().write(piece.getBytes(ISO_8859_1));
            socket.getOutputStream().flush();
        }
        return this;
    }

    /// Half-closes the connection: sends a FIN, and can still read.
    public RawClient halfClose() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    /// Sends a GET and reads the reply.
    public ReceivedResponse get(String path) throws IOException {
        return send("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n").reply();
    }

    /// Sends a POST and reads the reply.
    public ReceivedResponse post(String path, String body) throws IOException {
        return send("POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .reply();
    }

    /// Reads the next response, which may be an interim one (1xx); not for HEAD requests.
    public ReceivedResponse reply() throws IOException {
        return reply(false);
    }

    /// Reads the next response.
    ///
    /// @param head whether to stop after the head, as for HEAD requests
    public ReceivedResponse reply(boolean head) throws IOException {
        var line = line();
        var fields = new ArrayList<String>();
        for (var field = line(); !field.isEmpty(); field = line()) {
            fields.add(field);
        }
        var withoutBody = new ReceivedResponse(line, fields, "", List.of(), true);
        int status = withoutBody.status();
        if (head || status < 200 || status == 204 || status == 304) {
            return withoutBody;
        }
        var body = new StringBuilder();
        var trailers = new ArrayList<String>();
        boolean whole = readBody(withoutBody, body, trailers);
        return new ReceivedResponse(line, fields, body.toString(), trailers, whole);
    }

    private boolean readBody(ReceivedResponse reply, StringBuilder body, List<String> trailers) throws IOException {
        var length = reply.field("content-length");
        var coding = reply.field("transfer-encoding");
        try {
            if (!coding.isEmpty()) {
                if (!coding.equals("chunked") || !length.isEmpty()) {
                    throw new AssertionError("ambiguous or unknown framing: " + reply.fields());
                }
                readChunks(body, trailers);
                return true;
            }
            if (!length.isEmpty()) {
                readInto(body, Long.parseLong(length));
                return true;
            }
            return readUntilClose(body);
        } catch (EOFException | SocketException | javax.net.ssl.SSLException incomplete) {
            return false;
        }
    }

    private void readChunks(StringBuilder body, List<String> trailers) throws IOException {
        for (int size = Integer.parseInt(line(), 16); size > 0; size = Integer.parseInt(line(), 16)) {
            readInto(body, size);
            if (!line().isEmpty()) {
                throw new AssertionError("chunk without CRLF at its end");
            }
        }
        for (var line = line(); !line.isEmpty(); line = line()) {
            trailers.add(line);
        }
    }

    private void readInto(StringBuilder body, long count) throws IOException {
        for (long i = 0; i < count; i++) {
            body.append((char) readByte());
        }
    }

    private boolean readUntilClose(StringBuilder body) throws IOException {
        for (int b = in.read(); b >= 0; b = in.read()) {
            body.append((char) b);
        }
        return true;
    }

    /// Reads the next response, which must be a 200, and returns its body's length without storing it.
    public long readBodyLength() throws IOException {
        long length = -1;
        boolean status = true;
        for (var line = line(); !line.isEmpty(); line = line()) {
            if (status && !line.startsWith("HTTP/1.1 200")) {
                throw new AssertionError(line);
            }
            status = false;
            if (line.startsWith("Content-Length: ")) {
                length = Long.parseLong(line.substring("Content-Length: ".length()));
            }
        }
        if (length >= 0) {
            skip(length);
            return length;
        }
        long total = 0;
        for (int size = Integer.parseInt(line(), 16); size > 0; size = Integer.parseInt(line(), 16)) {
            skip(size);
            total += size;
            line();
        }
        line();
        return total;
    }

    /// Reads and discards `count` bytes.
    public void skip(long count) throws IOException {
        long left = count;
        var buffer = new byte[64 * 1024];
        while (left > 0) {
            int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (read < 0) {
                throw new EOFException(left + " bytes short");
            }
            left -= read;
        }
    }

    /// Reads `count` bytes as text.
    public String read(int count) throws IOException {
        var bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException((count - bytes.length) + " bytes short");
        }
        return new String(bytes, ISO_8859_1);
    }

    /// Reads until the gateway closes or resets the connection.
    public String readToEnd() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try {
            in.transferTo(bytes);
        } catch (SocketException reset) {
            bytes.write(new byte[0]);
        }
        return bytes.toString(ISO_8859_1);
    }

    /// Waits until the gateway closes or resets the connection; whether no byte arrived before that.
    public boolean ended() throws IOException {
        return readToEnd().isEmpty();
    }

    /// Reads to the end; false for a reset, and with TLS for a missing close_notify.
    public boolean closesCleanly() {
        try {
            in.transferTo(java.io.OutputStream.nullOutputStream());
            return true;
        } catch (IOException broken) {
            return false;
        }
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        while (true) {
            int b = readByte();
            if (b == '\r') {
                if (readByte() != '\n') {
                    throw new AssertionError("bare CR after: " + line);
                }
                return line.toString();
            }
            if (b == '\n') {
                throw new AssertionError("bare LF after: " + line);
            }
            line.append((char) b);
        }
    }

    private int readByte() throws IOException {
        int b = in.read();
        if (b < 0) {
            throw new EOFException();
        }
        return b;
    }

    public void reset() {
        ConnectionFaults.reset(socket);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
