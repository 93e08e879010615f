package dev.usher.gateway.app.client;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.client.HttpResponseReader.Response;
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

    static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(30);

    private final TcpOrTlsConnector connector;
    private final Ticker ticker;
    private final ResponseDeadline deadline;

    private Duration responseTimeout = TIMEOUT_DEFAULT;
    private @Nullable Socket connection;
    private long answeredNanos;

    BlockingHttpClient(TcpOrTlsConnector connector, Ticker ticker) {
        this.connector = connector;
        this.ticker = ticker;
        this.deadline = new ResponseDeadline(ticker);
    }

    void setResponseTimeout(Duration timeout) {
        responseTimeout = timeout;
    }

    /// @param target only its path and query count
    Response send(String method, URI target, Map<String, String> headers, String body) throws IOException {
        var request = encode(method, target, headers, body);
        deadline.start(responseTimeout);
        var reused = connection != null && ticker.nanos() - answeredNanos < IDLE_MAX.toNanos() ? connection : null;
        boolean changesNothing = method.equals("GET") || "dry_run=true".equals(target.getRawQuery());
        return changesNothing ? sendRead(reused, request) : sendChange(reused, request);
    }

    private Response sendRead(@Nullable Socket reused, byte[] request) throws IOException {
        if (reused != null) {
            try {
                return exchange(reused, request);
            } catch (SocketTimeoutException e) {
                throw e;
            } catch (IOException _) {
                // The server may just have closed the connection.
            }
        }
        return exchange(reconnect(), request);
    }

    private Response sendChange(@Nullable Socket reused, byte[] request) throws IOException {
        var socket = reused != null && isOpenAndSilent(reused) ? reused : reconnect();
        try {
            return exchange(socket, request);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ". The change may or may not have been made.", e);
        }
    }

    private static boolean isOpenAndSilent(Socket socket) throws IOException {
        int timeout = socket.getSoTimeout();
        try {
            socket.setSoTimeout(1);
            socket.getInputStream().read();
            return false;
        } catch (SocketTimeoutException _) {
            socket.setSoTimeout(timeout);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Socket reconnect() throws IOException {
        close();
        connection = connector.connect(deadline);
        return connection;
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
