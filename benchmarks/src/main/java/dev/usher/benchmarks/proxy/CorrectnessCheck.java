package dev.usher.benchmarks.proxy;

import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Checks that a proxy does all its work before its speed is measured: skipping a check is faster.
public final class CorrectnessCheck implements AutoCloseable {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String ALLOWED_SOURCE = "127.0.0.1";
    private static final String DENIED_SOURCE = "127.9.0.1";

    private final String validToken;
    private final CheckClient client;
    private final CheckClient deniedClient;

    public CorrectnessCheck(SharedInputs inputs) {
        this.validToken = inputs.request().token();
        this.client = new CheckClient(inputs, ALLOWED_SOURCE);
        this.deniedClient = new CheckClient(inputs, DENIED_SOURCE);
    }

    /// Waits until `proxy` answers requests. Fails if it ends first or takes too long.
    public void await(Candidate proxy) throws InterruptedException {
        await(proxy, START_TIMEOUT);
    }

    public void await(Candidate proxy, Duration timeout) throws InterruptedException {
        var ticker = Ticker.system();
        var start = ticker.nanos();
        while (!isServing(proxy)) {
            proxy.proxyProcess().requireRunning();
            if (ticker.nanos() - start > timeout.toNanos()) {
                throw new IllegalStateException(proxy.name() + ": not serving after " + timeout + " (expected: 200)\n"
                        + proxy.proxyProcess().errorOutput());
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// Checks tokens, source addresses and forwarded headers; fails at the first mistake.
    public void check(Candidate proxy) throws IOException, InterruptedException {
        for (var transport : Transport.values()) {
            if (!proxy.supports(transport)) {
                continue;
            }
            var label = proxy.name() + " " + transport;
            expect(label + ": status without a token", status(proxy, transport, ""), 401);
            expect(label + ": status with a wrong token", status(proxy, transport, "usher_wrong"), 401);
            expect(label + ": status with a valid token", status(proxy, transport, validToken), 200);
            requireForwardedHead(label, transport, client.forwardedHead(proxy, transport, validToken));
            checkDeniedSource(label, proxy, transport);
        }
    }

    @Override
    public void close() {
        client.close();
        deniedClient.close();
    }

    private boolean isServing(Candidate candidate) throws InterruptedException {
        try {
            for (var transport : Transport.values()) {
                if (candidate.supports(transport) && status(candidate, transport, validToken) != 200) {
                    return false;
                }
            }
            return true;
        } catch (IOException notReady) {
            return false;
        }
    }

    private int status(Candidate candidate, Transport transport, String token)
            throws IOException, InterruptedException {
        return client.send(candidate, transport, token).status();
    }

    /// Throws unless the request head that a Director `received` has the forwarding fields and a request id,
    /// and no `Authorization`.
    public static void requireForwardedHead(String label, Transport transport, String received) {
        var head = received.toLowerCase(Locale.ROOT);
        for (var header :
                List.of("x-forwarded-for: 127.0.0.1", "x-forwarded-proto: " + transport.scheme(), "x-request-id: ")) {
            if (!head.contains(header)) {
                throw new IllegalStateException(
                        label + ": request head without " + header + " (expected: with it)\n" + head);
            }
        }
        if (head.contains("authorization")) {
            throw new IllegalStateException(label + ": request head with authorization (expected: without)");
        }
    }

    /// Checks that `proxy` refuses a source outside the allow-list, and throws if not. The connection must be
    /// closed or reset before TLS, without a response. nginx and Traefik can only reject requests, so they must
    /// answer 403. The open-source build of vmauth has no allow-list, so it is not checked.
    private void checkDeniedSource(String label, Candidate proxy, Transport transport)
            throws IOException, InterruptedException {
        if (proxy.name().equals(Candidate.VMAUTH)) {
            return;
        }
        if (proxy.name().startsWith(Candidate.NGINX) || proxy.name().startsWith(Candidate.TRAEFIK)) {
            var status = deniedClient.send(proxy, transport, validToken).status();
            expect(label + ": status for a denied source", status, 403);
            return;
        }
        var loopback = InetAddress.getLoopbackAddress();
        try (var socket = new Socket(loopback, proxy.port(transport), InetAddress.ofLiteral(DENIED_SOURCE), 0)) {
            socket.setSoTimeout((int) READ_TIMEOUT.toMillis());
            expect(label + ": first byte sent to a denied source", firstByte(socket), -1);
        }
    }

    private static int firstByte(Socket socket) throws IOException {
        try {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read();
        } catch (SocketException reset) {
            return -1;
        }
    }

    private static void expect(String check, int found, int expected) {
        if (found != expected) {
            throw new IllegalStateException(check + ": " + found + " (expected: " + expected + ")");
        }
    }
}
