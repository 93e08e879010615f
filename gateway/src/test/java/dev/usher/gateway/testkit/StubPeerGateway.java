package dev.usher.gateway.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import javax.net.ServerSocketFactory;

/// Stands for the admin address of another gateway, which is ready until it is given another answer. *Thread-safe.*
public final class StubPeerGateway implements AutoCloseable {
    private final ServerSocket server;
    private volatile String answer = "HTTP/1.1 200 OK\r\ncontent-length: 6\r\n\r\nready\n";

    public StubPeerGateway(ServerSocketFactory sockets) throws IOException {
        server = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::serve);
    }

    public int port() {
        return server.getLocalPort();
    }

    public void answerWith(String text) {
        answer = text;
    }

    private void serve() {
        while (!server.isClosed()) {
            try (var socket = server.accept()) {
                if (socket.getInputStream().read(new byte[4096]) > 0) {
                    socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException _) {
                // The client spoke no TLS or has left, or the server is closed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
