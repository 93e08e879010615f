package dev.usher.gateway.data.relay.syslog;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A syslog Director that serves each connection as the test has last said: as a collector, or as a proxy without one.
/// *Thread-safe.*
final class ChangingDirector implements AutoCloseable {
    /// What it has read as a collector.
    final List<String> lines = new CopyOnWriteArrayList<>();

    /// Whether it accepts the next connection only when the last has ended, as `nc -lk` does.
    volatile boolean oneAtATime;

    private final ServerSocket server;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile Service service = this::collect;

    /// The socket is closed when it returns.
    interface Service {
        void serve(Socket socket) throws IOException;
    }

    ChangingDirector() {
        try {
            server = new ServerSocket(FreePorts.reserveConsecutive(1), 128, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::acceptAll);
    }

    /// A proxy that leaves the data unread, or reads it, and closes when its retries are over.
    static Service givingUp(Duration retries, boolean reads) {
        return socket -> {
            ConnectionFaults.pause(retries);
            if (reads) {
                socket.getInputStream().skipNBytes(socket.getInputStream().available());
            } else {
                socket.setSoLinger(true, 0);
            }
        };
    }

    /// A proxy that discards the data, and closes at its end or when its retries are over.
    static Service discarding(Duration retries) {
        return socket -> {
            socket.setSoTimeout((int) retries.toMillis());
            socket.getInputStream().readAllBytes();
        };
    }

    int port() {
        return server.getLocalPort();
    }

    /// For the connections to come.
    void serve(Service next) {
        service = next;
    }

    void collect(Socket socket) throws IOException {
        read(socket, lines::add);
    }

    /// A collector that ends its output after a silence, and reads on.
    void collectAndAskToLeave(Socket socket, Duration silence) throws IOException {
        socket.setSoTimeout((int) silence.toMillis());
        try {
            collect(socket);
        } catch (SocketTimeoutException _) {
            socket.shutdownOutput();
            socket.setSoTimeout(0);
            collect(socket);
        }
    }

    static void read(Socket socket, Consumer<String> onLine) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            onLine.accept(line);
        }
    }

    /// Ends all connections in order, as a proxy does whose collector has died.
    void endConnections() {
        endOutputs();
        for (var socket : open) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Ends its output on all connections, and reads on.
    void endOutputs() {
        for (var socket : open) {
            try {
                socket.shutdownOutput();
            } catch (IOException _) {
                // It has ended meanwhile.
            }
        }
    }

    private void acceptAll() {
        try {
            while (true) {
                var socket = server.accept();
                var chosen = service;
                open.add(socket);
                if (oneAtATime) {
                    run(chosen, socket);
                } else {
                    Thread.startVirtualThread(() -> run(chosen, socket));
                }
            }
        } catch (IOException _) {
            // It was stopped.
        }
    }

    private void run(Service chosen, Socket socket) {
        try (socket) {
            chosen.serve(socket);
        } catch (IOException _) {
            // One side has given the connection up.
        }
        open.remove(socket);
    }

    void stopListening() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        stopListening();
        endConnections();
    }
}
