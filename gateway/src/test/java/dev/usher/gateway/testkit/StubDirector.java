package dev.usher.gateway.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;

/// A scripted Director on plain sockets. It records all bytes and requests, and parses requests as
/// leniently as a careless server. *Thread-safe:* a virtual thread for each connection.
public final class StubDirector implements AutoCloseable {

    private final String name;
    private final ServerSocket server;
    private final Script script;
    private final List<StubDirectorConnection> connections = new CopyOnWriteArrayList<>();
    private final List<ReceivedRequest> received = new CopyOnWriteArrayList<>();
    private final List<Throwable> scriptErrors = new CopyOnWriteArrayList<>();
    private final Set<StubDirectorConnection> openConnections = ConcurrentHashMap.newKeySet();

    /// Serves one connection, which is closed when the script returns.
    @FunctionalInterface
    public interface Script {

        void serve(StubDirectorConnection connection) throws Exception;
    }

    private StubDirector(String name, ServerSocket server, Script script) {
        this.name = name;
        this.server = server;
        this.script = script;
    }

    /// Answers each request with 200 and its own name.
    public static StubDirector answering(String name) {
        return scripted(name, connection -> {
            while (connection.request() != null) {
                connection.ok(name);
            }
        });
    }

    /// Answers like [#answering], but each request only after `release` has reached zero.
    public static StubDirector answeringAfter(CountDownLatch release, String name) {
        return scripted(name, connection -> {
            while (connection.request() != null) {
                ConnectionFaults.await(
                        name + " may answer, or the gateway has closed the connection",
                        () -> isReleasedSoon(release) || closed(connection.socket()));
                connection.socket().setSoTimeout(0);
                connection.ok(name);
            }
        });
    }

    /// Hundreds of connections that only polled would starve the other virtual threads.
    private static boolean isReleasedSoon(CountDownLatch release) {
        try {
            return release.await(50, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean closed(Socket socket) {
        try {
            socket.setSoTimeout(1);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    /// Starts a Director that runs `script` for each connection.
    public static StubDirector scripted(String name, Script script) {
        return onPort(name, 0, script);
    }

    /// The same on a port that the test has reserved.
    public static StubDirector onPort(String name, int port, Script script) {
        return start(name, ServerSocketFactory.getDefault(), port, script);
    }

    /// The same with TLS.
    public static StubDirector withTls(String name, SSLContext context, Script script) {
        return start(name, context.getServerSocketFactory(), 0, script);
    }

    private static StubDirector start(String name, ServerSocketFactory sockets, int port, Script script) {
        try {
            var server = sockets.createServerSocket(port, 512, InetAddress.getLoopbackAddress());
            var director = new StubDirector(name, server, script);
            Thread.ofVirtual().start(director::accept);
            return director;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                var socket = server.accept();
                socket.setTcpNoDelay(true);
                var connection = new StubDirectorConnection(socket, received);
                connections.add(connection);
                openConnections.add(connection);
                Thread.ofVirtual().start(() -> serve(connection, socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void serve(StubDirectorConnection connection, Socket socket) {
        try (socket) {
            script.serve(connection);
        } catch (IOException error) {
            connection.onError(error);
        } catch (Exception | AssertionError error) {
            scriptErrors.add(error);
        } finally {
            openConnections.remove(connection);
        }
    }

    public String name() {
        return name;
    }

    public int port() {
        return server.getLocalPort();
    }

    /// All parsed requests, in the order in which their heads were read.
    public List<ReceivedRequest> received() {
        return received;
    }

    /// All connections so far, open or closed.
    public List<StubDirectorConnection> connections() {
        return connections;
    }

    /// Number of open connections.
    public int openConnections() {
        return openConnections.size();
    }

    /// What scripts have thrown, except I/O errors of their connections.
    public List<Throwable> scriptErrors() {
        return scriptErrors;
    }

    /// Clears the recorded requests and connections.
    public void clearRecords() {
        received.clear();
        connections.clear();
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
