package dev.usher.gateway.testkit;

import dev.usher.foundation.time.Ticker;
import java.io.BufferedInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// A Director that records each event in a file before it responds: `RecordingDirector NAME PORT FILE
/// [ADDRESS]`.
///
/// An event is a complete request with `X-Request-Id`. Each is recorded as one line, by one write(2) to a
/// file opened for appending, so that every acknowledged event is on record even if the process is killed,
/// and a restarted Director continues the file. `X-Work` is a delay in milliseconds between record and
/// response. Other requests, such as health checks, are answered and not recorded.
public final class RecordingDirector implements AutoCloseable {

    private static final int BACKLOG = 1024;
    private static final String LOOPBACK = "127.0.0.1";

    private final String name;
    private final ServerSocket server;
    private final FileOutputStream recordFile;

    private RecordingDirector(String name, InetSocketAddress address, String file) throws IOException {
        this.name = name;
        this.recordFile = new FileOutputStream(file, true);
        this.server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(address, BACKLOG);
    }

    private static InetSocketAddress socketAddress(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    /// Starts one in this process, on a free port.
    public static RecordingDirector start(String name, Path recordFile) {
        try {
            var director = new RecordingDirector(name, socketAddress(LOOPBACK, 0), recordFile.toString());
            Thread.ofVirtual().start(director::serveUntilClosed);
            return director;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return server.getLocalPort();
    }

    public static void main(String[] arguments) throws IOException {
        var address = socketAddress(arguments.length > 3 ? arguments[3] : LOOPBACK, Integer.parseInt(arguments[1]));
        try (var director = new RecordingDirector(arguments[0], address, arguments[2])) {
            director.serve();
        }
    }

    private void serve() throws IOException {
        while (!server.isClosed()) {
            var socket = server.accept();
            Thread.ofVirtual().start(() -> serveConnection(socket));
        }
    }

    private void serveUntilClosed() {
        try {
            serve();
        } catch (IOException closed) {
            // Expected after close().
        }
    }

    private void serveConnection(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var in = new BufferedInputStream(socket.getInputStream(), 4096);
            var out = socket.getOutputStream();
            for (var head = SimpleHttpHead.read(in); head != null; head = SimpleHttpHead.read(in)) {
                answer(head, in.readNBytes(head.contentLength()), out);
            }
        } catch (IOException closed) {
            // The peer has closed the connection, or this process is ending.
        }
    }

    private void answer(SimpleHttpHead head, byte[] body, OutputStream out) throws IOException {
        var eventId = head.field("x-request-id");
        if (body.length < head.contentLength()) {
            return;
        }
        if (eventId != null) {
            record(eventId, head, body);
            var delay = head.field("x-work");
            if (delay != null) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Long.parseLong(delay)));
            }
        }
        var response = "HTTP/1.1 200 OK\r\nX-Director: " + name + "\r\nContent-Length: 2\r\n\r\nok";
        out.write(response.getBytes(StandardCharsets.US_ASCII));
    }

    private void record(String eventId, SimpleHttpHead head, byte[] body) throws IOException {
        var method = head.startLine().substring(0, head.startLine().indexOf(' '));
        var valid = body.length == 0 || new String(body, StandardCharsets.US_ASCII).startsWith(eventId + " ");
        var line =
                eventId + " " + Ticker.system().epochMillis() + " " + method + " " + (valid ? body.length : -1) + "\n";
        recordFile.write(line.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        try {
            server.close();
            recordFile.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
