package dev.usher.gateway.estate;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.SimpleHttpHead;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/// Sends numbered events one after the other over one keep-alive connection, and records each result. After
/// a failure it reconnects, but never sends an event twice. *Confined to its thread.*
final class NumberedEventSender {

    private static final int BODY_BYTES = 1024;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final long INTERVAL_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long INTERVAL_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String name;
    private final Destination destination;
    private final Consumer<SentEvent> onResult;
    private final Random random;
    private final Ticker ticker = Ticker.system();
    private final List<SentEvent> sent = new ArrayList<>();
    private @Nullable Socket socket;
    private InputStream in = InputStream.nullInputStream();
    private int connectionCount;

    /// The gateway's listener on 127.0.0.1, and an access token.
    ///
    /// @param factory opens connections, with or without TLS
    record Destination(SocketFactory factory, int port, String token) {}

    NumberedEventSender(int number, Destination destination, Consumer<SentEvent> onResult) {
        this.name = "a" + number;
        this.destination = destination;
        this.onResult = onResult;
        this.random = new Random(number);
    }

    /// Sends events while `running`. Do not interrupt the thread: that closes the connection within an
    /// event.
    List<SentEvent> run(BooleanSupplier running) {
        while (running.getAsBoolean()) {
            var result = send(sent.size() + 1);
            sent.add(result);
            onResult.accept(result);
            LockSupport.parkNanos(random.nextLong(INTERVAL_MIN_NANOS, INTERVAL_MAX_NANOS));
        }
        disconnect();
        return sent;
    }

    /// Number of connections opened so far.
    int connectionCount() {
        return connectionCount;
    }

    private SentEvent send(int number) {
        var id = name + "-" + number;
        var method = method(number);
        long at = ticker.epochMillis();
        long start = ticker.nanos();
        try {
            var socket = connectedSocket();
            socket.getOutputStream().write(request(method, id, processingTime(number)));
            var head = SimpleHttpHead.read(in);
            if (head == null) {
                throw new EOFException("closed without a response");
            }
            var body = head.body(in);
            long took = ticker.nanos() - start;
            if (head.closesConnection()) {
                disconnect();
            }
            var error = head.status() < 300 ? null : body;
            return new SentEvent(id, !method.equals("POST"), at, took, head.status(), head.field("x-director"), error);
        } catch (IOException e) {
            disconnect();
            return new SentEvent(id, !method.equals("POST"), at, ticker.nanos() - start, 0, null, e.toString());
        }
    }

    /// Every fourth event has an idempotent method, so a gateway may retry it.
    private static String method(int number) {
        return switch (number % 8) {
            case 3 -> "GET";
            case 7 -> "PUT";
            default -> "POST";
        };
    }

    /// How long the Director works on the event: usually a few milliseconds, sometimes long enough to be in
    /// flight during a failure.
    private Duration processingTime(int number) {
        return Duration.ofMillis(number % 21 == 0 ? 300 : random.nextInt(8));
    }

    private byte[] request(String method, String id, Duration processingTime) {
        int length = method.equals("GET") ? 0 : BODY_BYTES;
        var request = new StringBuilder(2 * BODY_BYTES)
                .append(method)
                .append(" /v1/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ")
                .append(destination.token)
                .append("\r\nX-Request-Id: ")
                .append(id)
                .append("\r\nX-Work: ")
                .append(processingTime.toMillis());
        if (length > 0) {
            request.append("\r\nContent-Length: ").append(length);
        }
        request.append("\r\n\r\n");
        if (length > 0) {
            var body = id + " ";
            request.append(body).repeat('x', length - body.length());
        }
        return request.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private Socket connectedSocket() throws IOException {
        if (socket == null) {
            connectionCount++;
            socket = destination.factory.createSocket("127.0.0.1", destination.port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            in = new BufferedInputStream(socket.getInputStream(), 4096);
        }
        return socket;
    }

    private void disconnect() {
        if (socket != null) {
            try {
                socket.close();
            } catch (IOException e) {
                // The socket is not used again.
            }
            socket = null;
        }
    }
}
