package dev.usher.gateway.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/// Agents that keep a WebSocket open and send numbered messages, and Directors that record them. An Agent reconnects
/// after 1012, and repeats messages only if its Director was lost. *Thread-safe.*
public final class WebSocketFleet {
    private static final int DIGITS = 9;
    private static final char CLOSE = 0x88;

    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger moves = new AtomicInteger();
    private final AtomicInteger resets = new AtomicInteger();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final List<FutureTask<Boolean>> agents = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    public StubDirector director(String name) {
        return StubDirector.scripted(name, stub -> {
            for (var head = stub.head(); head != null; head = stub.head()) {
                if (stub.recordedBytes().contains("Sec-WebSocket-Key")) {
                    serve(stub);
                    return;
                }
                stub.ok("");
            }
        });
    }

    private void serve(StubDirectorConnection stub) throws IOException {
        stub.send(WebSocketFrames.ACCEPT + "\r\n");
        while (stub.read(6).charAt(0) != CLOSE) {
            received.add(stub.read(DIGITS));
        }
        stub.send(WebSocketFrames.close(1000, ""));
        stub.awaitEnd();
    }

    /// Returns once `count` more Agents are connected.
    public void connect(int port, int count) {
        for (int i = 1; i <= count; i++) {
            var agent = new FutureTask<>(() -> run(port));
            agents.add(agent);
            Thread.ofVirtual().start(agent);
            if (i % 50 == 0 || i == count) {
                ConnectionFaults.await("all Agents are connected", this::allConnected);
            }
        }
    }

    public boolean allConnected() {
        return open.get() == agents.size();
    }

    /// How many WebSockets were closed as `rebalanced`.
    public int moves() {
        return moves.get();
    }

    /// How many WebSockets were closed as `director_reset`.
    public int resets() {
        return resets.get();
    }

    private boolean run(int port) throws IOException {
        var unconfirmed = new StringBuilder();
        while (!stopping || !unconfirmed.isEmpty()) {
            try (var client = RawClient.connect(port)) {
                assertThat(client.send(WebSocketFrames.request("/", "")).reply().status())
                        .isEqualTo(101);
                open.incrementAndGet();
                var reason = sendUntilClosed(client.send(unconfirmed.toString()), unconfirmed);
                open.decrementAndGet();
                if (reason.equals("director_reset")) {
                    resets.incrementAndGet();
                } else {
                    moves.addAndGet(reason.equals("rebalanced") ? 1 : 0);
                    client.socket().setSoTimeout(30_000);
                    // This message crosses the gateway's close frame.
                    client.send(nextMessage(), WebSocketFrames.maskedClose(1000))
                            .halfClose()
                            .readToEnd();
                    unconfirmed.setLength(0);
                }
            }
        }
        return true;
    }

    private String sendUntilClosed(RawClient client, StringBuilder unconfirmed) throws IOException {
        client.socket().setSoTimeout(1_000);
        while (!stopping) {
            try {
                var payload = client.read(client.read(2).charAt(1));
                assertThat(payload.charAt(0) * 256 + payload.charAt(1)).isEqualTo(1012);
                return payload.substring(2);
            } catch (SocketTimeoutException _) {
                var message = nextMessage();
                unconfirmed.append(message);
                client.send(message);
            }
        }
        return "";
    }

    private String nextMessage() {
        return WebSocketFrames.maskedText(Integer.toString(100_000_000 + sent.incrementAndGet()));
    }

    /// Asserts that no Agent saw an error other than 1012, and that every message arrived; returns their number.
    public int stopAndVerify() {
        stopping = true;
        agents.forEach(agent -> assertThat(agent).succeedsWithin(Duration.ofMinutes(1)));
        ConnectionFaults.await("every message arrives", () -> received.size() == sent.get());
        return sent.get();
    }
}
