package dev.usher.gateway.estate.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Serves a gateway's empty connections as a collector does, and leaves those with a message to the test.
/// *Thread-safe.*
final class MessageConnections implements AutoCloseable {
    private final ServerSocket server;
    private final BlockingQueue<Accepted> accepted = new LinkedBlockingQueue<>();

    /// @param in at the beginning of the connection
    record Accepted(Socket socket, InputStream in) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    MessageConnections(ServerSocket server) {
        this.server = server;
        Thread.ofPlatform().daemon().start(this::acceptAll);
    }

    Accepted next(Duration limit) throws InterruptedException, IOException {
        var next = Objects.requireNonNull(accepted.poll(limit.toSeconds(), TimeUnit.SECONDS), "no message came");
        next.socket.setSoTimeout((int) limit.toMillis());
        return next;
    }

    private void acceptAll() {
        try {
            while (true) {
                var socket = server.accept();
                Thread.startVirtualThread(() -> awaitMessage(socket));
            }
        } catch (IOException _) {
            // It was closed.
        }
    }

    private void awaitMessage(Socket socket) {
        try {
            var in = new BufferedInputStream(socket.getInputStream());
            in.mark(Integer.MAX_VALUE);
            var start = new StringBuilder();
            while (start.indexOf("<13>") < 0) {
                var next = in.readNBytes(1);
                if (next.length == 0) {
                    socket.close();
                    return;
                }
                start.append(new String(next, ISO_8859_1));
            }
            in.reset();
            accepted.add(new Accepted(socket, in));
        } catch (IOException _) {
            // The gateway has reset it.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
