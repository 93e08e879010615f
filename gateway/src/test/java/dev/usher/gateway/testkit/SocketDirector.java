package dev.usher.gateway.testkit;

import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/// A Director that is only a listening socket: the test accepts its connections, and reads them or not. Until then the
/// kernel acknowledges what arrives, as it does for a Director that hangs.
public final class SocketDirector implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final String name;
    private final ServerSocket server;
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();

    public SocketDirector(String name) {
        this(name, ServerSocketFactory.getDefault());
    }

    /// @param sockets may be those of TLS
    public SocketDirector(String name, ServerSocketFactory sockets) {
        this.name = name;
        try {
            this.server =
                    sockets.createServerSocket(FreePorts.reserveConsecutive(1), 128, InetAddress.getLoopbackAddress());
            server.setSoTimeout(TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String name() {
        return name;
    }

    public int port() {
        return server.getLocalPort();
    }

    /// Waits for the next connection.
    public Socket accept() throws IOException {
        var socket = server.accept();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        accepted.add(socket);
        return socket;
    }

    /// Reads the next connection that is not empty to its end and closes it, as a syslog server does.
    public String readNextConnection() throws IOException {
        var text = "";
        while (text.isEmpty()) {
            try (var socket = accept()) {
                text = Sockets.readToEnd(socket);
            }
        }
        return text;
    }

    /// Refuses new connections, and keeps those that it has.
    public void stopListening() throws IOException {
        server.close();
        FreePorts.awaitTcpClosed(port());
    }

    /// Does to its sockets what the death of a process does.
    public void kill() {
        try {
            stopListening();
            for (var socket : accepted) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
