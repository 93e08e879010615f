package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// One connection of a [StubDirector], for its script: parses requests leniently, and writes any bytes.
public final class StubDirectorConnection {

    private static final int RECORDED_BYTES_MAX = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final List<ReceivedRequest> received;
    private final ByteArrayOutputStream recordedBytes = new ByteArrayOutputStream();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable IOException error;

    StubDirectorConnection(Socket socket, List<ReceivedRequest> received) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), 64 * 1024);
        this.received = received;
    }

    public Socket socket() {
        return socket;
    }

    /// Reads the next request with its body; null when the gateway has closed the connection.
    public @Nullable ReceivedRequest request() throws IOException {
        var request = head();
        if (request != null) {
            readBody(request);
        }
        return request;
    }

    /// Reads the next request's head; null when the gateway has closed the connection.
    public @Nullable ReceivedRequest head() throws IOException {
        var line = line();
        while (line != null && line.isEmpty()) {
            line = line();
        }
        if (line == null) {
            return null;
        }
        var request = new ReceivedRequest(line, readLines(), new StringBuilder(), new ArrayList<>());
        received.add(request);
        return request;
    }

    private List<String> readLines() throws IOException {
        var lines = new ArrayList<String>();
        for (var line = line(); ; line = line()) {
            if (line == null) {
                throw new EOFException("end of stream in a head: " + lines);
            }
            if (line.isEmpty()) {
                return lines;
            }
            lines.add(line);
        }
    }

    /// Reads the whole body of `request`.
    public void readBody(ReceivedRequest request) throws IOException {
        if (request.chunked()) {
            readChunks(request);
            return;
        }
        var lengths = request.fieldValues("content-length");
        if (!lengths.isEmpty()) {
            readInto(request, Long.parseLong(lengths.getLast()));
        }
    }

    private void readChunks(ReceivedRequest request) throws IOException {
        while (true) {
            var line = line();
            if (line == null) {
                throw new EOFException("before a chunk");
            }
            int size = Integer.parseInt(line.split(";", -1)[0].strip(), 16);
            if (size == 0) {
                request.trailers().addAll(readLines());
                return;
            }
            readInto(request, size);
            line();
        }
    }

    private void readInto(ReceivedRequest request, long count) throws IOException {
        for (long i = 0; i < count; i++) {
            request.body().append((char) readByte());
        }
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

    /// Reads and discards everything until the gateway closes the connection; returns the number of bytes.
    public long readToEnd() throws IOException {
        return in.transferTo(java.io.OutputStream.nullOutputStream());
    }

    /// Reads and discards a chunked body; returns its length.
    public long skipChunkedBody() throws IOException {
        long total = 0;
        for (int size = chunkSize(); size > 0; size = chunkSize()) {
            skip(size);
            total += size;
            line();
        }
        readLines();
        return total;
    }

    private int chunkSize() throws IOException {
        var line = line();
        if (line == null) {
            throw new EOFException("before a chunk");
        }
        return Integer.parseInt(line, 16);
    }

    /// Reads `count` bytes as text.
    public String read(int count) throws IOException {
        var text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append((char) readByte());
        }
        return text.toString();
    }

    private int readByte() throws IOException {
        int b = in.read();
        if (b < 0) {
            throw new EOFException();
        }
        record(b);
        return b;
    }

    /// The next line without its CRLF or LF; null at the end of the stream.
    private @Nullable String line() throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b >= 0; b = in.read()) {
            record(b);
            if (b == '\n') {
                int length = line.length();
                if (length > 0 && line.charAt(length - 1) == '\r') {
                    line.setLength(length - 1);
                }
                return line.toString();
            }
            line.append((char) b);
        }
        ended.countDown();
        return line.isEmpty() ? null : line.toString();
    }

    private synchronized void record(int b) {
        if (recordedBytes.size() < RECORDED_BYTES_MAX) {
            recordedBytes.write(b);
        }
    }

    /// All recorded bytes: heads, and bodies that were not discarded.
    public synchronized String recordedBytes() {
        return recordedBytes.toString(ISO_8859_1);
    }

    /// Sends a 200 response with `body`.
    public void ok(String body) throws IOException {
        send("HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    public void send(String text) throws IOException {
        send(text.getBytes(ISO_8859_1));
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    public void reset() {
        ConnectionFaults.reset(socket);
    }

    /// Reads a WebSocket up to the first byte of a close frame, which no frame before it may contain, and answers.
    public void answerCloseFrame() throws IOException {
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == 0x88) {
                send(WebSocketFrames.close(1000, ""));
                awaitEnd();
                return;
            }
        }
    }

    /// Waits until the gateway has closed the connection; discards what still arrives.
    public void awaitEnd() throws IOException {
        readToEnd();
        ended.countDown();
    }

    void onError(IOException cause) {
        error = cause;
        ended.countDown();
    }

    /// The I/O error that ended the script; null when there was none.
    public @Nullable IOException error() {
        return error;
    }

    /// Whether the gateway has closed the connection.
    public boolean ended() {
        return ended.getCount() == 0;
    }
}
