package dev.usher.gateway.app.quickstart;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/// Demo Director of the quickstart. Its port answers HTTP/1.1, HTTP/2 without TLS, gRPC and WebSocket:
///
/// - any HTTP request with its name, and `GET /_count` with its counters
/// - any gRPC call, and any HTTP request with protobuf, with an empty message, as OTLP expects; it counts
///   the log records in them
/// - a WebSocket with what it receives; at `/hello` with its name, and then it closes the WebSocket
///
/// On a second port it counts syslog messages: see [SampleSyslogReceiver].
///
/// Three of them must start fast and need little memory. So it uses blocking sockets and a virtual thread for
/// each connection, and loads libraries only when it gets HTTP/2 or OTLP. It starts with 0.3 s of CPU time and
/// 49 MiB; a server of Vert.x took 0.8 s and 157 MiB, with the startup cache.
///
/// *Thread-safe: connections share only the counters, which have one lock.*
public final class SampleDirector implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECTIONS_MAX = 2000;
    private static final int BACKLOG = 1024;
    private static final int IDLE_MILLIS = 10 * 60 * 1000;

    private final String name;
    private final ServerSocket server;
    private final Semaphore connectionSlots = new Semaphore(CONNECTIONS_MAX);
    private long requests;
    private long bytes;
    private long logRecords;
    private long syslogMessages;
    private long syslogBytes;

    SampleDirector(String name, int port) throws IOException {
        this(name, LOOPBACK, port);
    }

    private SampleDirector(String name, String address, int port) throws IOException {
        this.name = name;
        this.server = new ServerSocket(port, BACKLOG, InetAddress.ofLiteral(address));
    }

    /// `director NAME [ADDRESS:]PORT [FOLDER [SYSLOG_PORT]]`, with a folder of [SampleDirectorReleases].
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length < 2 || args.length > 4) {
            System.err.println("usage: usher director NAME [ADDRESS:]PORT [FOLDER [SYSLOG_PORT]]");
            System.exit(2);
        }
        ExitWhenQuickstartEnds.exitWhenReleased();
        var folder = args.length > 2 ? Path.of(args[2]) : null;
        if (folder != null
                && Files.readString(folder.resolve("version")).strip().equals(SampleDirectorReleases.NEVER_HEALTHY)) {
            System.out.println(args[0] + ": this release hangs at its start on purpose, to show a rollback");
            new CountDownLatch(1).await();
        }
        int colon = args[1].lastIndexOf(':');
        var address = colon < 0 ? LOOPBACK : args[1].substring(0, colon);
        try (var director = new SampleDirector(args[0], address, Integer.parseInt(args[1].substring(colon + 1)));
                var _ = args.length == 4 ? SampleSyslogReceiver.start(director, Integer.parseInt(args[3])) : null) {
            System.out.println(args[0] + ": listening on " + address + ":" + director.port());
            if (folder != null) {
                Files.writeString(folder.resolve("pid"), ProcessHandle.current().pid() + "\n");
            }
            director.serve();
        }
    }

    String name() {
        return name;
    }

    InetAddress address() {
        return server.getInetAddress();
    }

    int port() {
        return server.getLocalPort();
    }

    /// Accepts connections until closed. Above the limit, new connections wait in the backlog.
    void serve() throws IOException, InterruptedException {
        while (!server.isClosed()) {
            connectionSlots.acquire();
            var socket = server.accept();
            Thread.ofVirtual().start(() -> serve(socket));
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(IDLE_MILLIS);
            new SampleHttp1Connection(this, new BufferedInputStream(socket.getInputStream()), socket.getOutputStream())
                    .serve();
        } catch (IOException _) {
            // The client disconnected or was idle for too long, so nobody can receive an answer.
        } finally {
            connectionSlots.release();
        }
    }

    /// Answers a complete request, and counts it unless it is a health check or asks for the counters.
    SampleResponse respond(SampleRequest request) {
        if (request.isRead() && request.path().equals("/_count")) {
            return SampleResponse.json(counters());
        }
        long records;
        try {
            records = request.logRecords();
        } catch (IOException malformed) {
            return SampleResponse.refusal(request, malformed);
        }
        if (!request.isRead() || !request.path().equals("/health")) {
            count(request.length(), records);
        }
        return request.isProtobuf()
                ? SampleResponse.emptyMessage(request)
                : SampleResponse.json("{\"director\":\"" + name + "\",\"bytes\":" + request.length() + "}\n");
    }

    private synchronized void count(long length, long records) {
        requests++;
        bytes += length;
        logRecords += records;
    }

    synchronized void countSyslogMessage(long length) {
        syslogMessages++;
        syslogBytes += length;
    }

    synchronized String counters() {
        return "{\"requests\":" + requests + ",\"bytes\":" + bytes + ",\"log_records\":" + logRecords
                + ",\"syslog_messages\":" + syslogMessages + ",\"syslog_bytes\":" + syslogBytes + "}\n";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
