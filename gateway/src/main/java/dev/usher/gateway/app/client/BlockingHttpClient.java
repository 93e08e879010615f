package dev.usher.gateway.app.client;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.gateway.app.client.HttpResponseReader.Response;
import dev.usher.membership.time.Ticker;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends HTTP/1.1 requests to one server; those that follow each other closely share a connection. It follows no
/// redirect, and never sends a change twice. *Confined to one thread.*
///
/// The JDK's `HttpClient` is too slow to start and stop for a command, and `HttpURLConnection` cannot send PATCH.
final class BlockingHttpClient implements AutoCloseable {

    /// Far below the idle timeouts of servers, so that a change after an editor or a question gets a new connection.
    static final Duration IDLE_MAX = Duration.ofMillis(500);

    private final SocketConnector connector;
    private final Ticker ticker;

    private @Nullable Socket connection;
    private long answeredNanos;

    BlockingHttpClient(SocketConnector connector, Ticker ticker) {
        this.connector = connector;
        this.ticker = ticker;
    }

    /// @param target only its path and query count
    Response send(String method, URI target, Map<String, String> headers, String body) throws IOException {
        var request = encode(method, target, headers, body);
        if (connection != null && ticker.nanos() - answeredNanos < IDLE_MAX.toNanos()) {
            try {
                return exchange(connection, request);
            } catch (IOException e) {
                // The server may just have closed the connection.
                if (!method.equals("GET") || e instanceof SocketTimeoutException) {
                    throw e;
                }
            }
        }
        close();
        connection = connector.connect();
        return exchange(connection, request);
    }

    @Override
    public void close() {
        try (var socket = connection) {
            connection = null;
            if (socket != null) {
                // Closing a TLS socket waits for the server as long as a read may.
                socket.setSoTimeout(1);
            }
        } catch (IOException _) {
            // No response is awaited on it.
        }
    }

    private byte[] encode(String method, URI target, Map<String, String> headers, String body) {
        var request = new StringBuilder(method + " " + target.getRawPath())
                .append(target.getRawQuery() == null ? "" : "?" + target.getRawQuery())
                .append(" HTTP/1.1\r\nHost: " + connector.hostAndPort() + "\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + escapeLine(value) + "\r\n"));
        request.append("Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n");
        return request.append(body).toString().getBytes(UTF_8);
    }

    private Response exchange(Socket socket, byte[] request) throws IOException {
        boolean reusable = false;
        try {
            socket.getOutputStream().write(request);
            var in = new BufferedInputStream(socket.getInputStream());
            var response = HttpResponseReader.read(in);
            reusable = response.keepAlive() && in.available() == 0;
            answeredNanos = ticker.nanos();
            return response;
        } finally {
            if (!reusable) {
                close();
            }
        }
    }
}
