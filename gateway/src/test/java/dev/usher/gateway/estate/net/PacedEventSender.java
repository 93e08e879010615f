package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.SimpleHttpHead;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends numbered events at a fixed rate over one keep-alive connection. After a failure it reconnects, but
/// never sends an event twice. *Confined to its thread.*
final class PacedEventSender {

    private static final int BODY_BYTES = 512;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final int RESPONSE_TIMEOUT_MILLIS = 20_000;

    private final String name;
    private final String gateway;
    private final InetSocketAddress address;
    private final Consumer<TimedEvent> onResult;
    private final Ticker ticker = Ticker.system();
    private @Nullable Socket socket;
    private InputStream in = InputStream.nullInputStream();

    PacedEventSender(String name, String gateway, InetSocketAddress address, Consumer<TimedEvent> onResult) {
        this.name = name;
        this.gateway = gateway;
        this.address = address;
        this.onResult = onResult;
    }

    void run(BooleanSupplier running, long intervalNanos) {
        long next = ticker.nanos();
        for (int number = 1; running.getAsBoolean(); number++) {
            onResult.accept(send(name + "-" + number));
            next = Math.max(next + intervalNanos, ticker.nanos() - TimeUnit.SECONDS.toNanos(1));
            for (long remaining = next - ticker.nanos(); remaining > 0; remaining = next - ticker.nanos()) {
                LockSupport.parkNanos(remaining);
            }
        }
        disconnect();
    }

    private TimedEvent send(String id) {
        long at = ticker.epochMillis();
        try {
            connectedSocket().getOutputStream().write(request(id));
            var head = SimpleHttpHead.read(in);
            if (head == null) {
                throw new EOFException("closed without a response");
            }
            var body = head.body(in);
            if (head.closesConnection()) {
                disconnect();
            }
            boolean ok = head.status() < 300;
            return new TimedEvent(
                    id, gateway, at, ticker.epochMillis(), head.status(), head.field("x-director"), ok ? null : body);
        } catch (IOException e) {
            disconnect();
            return new TimedEvent(id, gateway, at, ticker.epochMillis(), 0, null, e.toString());
        }
    }

    private static byte[] request(String id) {
        var body = id + " ";
        var text = "POST /v1/events HTTP/1.1\r\nHost: estate\r\nX-Request-Id: " + id + "\r\nContent-Length: "
                + BODY_BYTES + "\r\n\r\n" + body + "x".repeat(BODY_BYTES - body.length());
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Socket connectedSocket() throws IOException {
        if (socket == null) {
            socket = new Socket();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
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
