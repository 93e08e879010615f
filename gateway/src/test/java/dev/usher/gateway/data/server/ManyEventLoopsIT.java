package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shares, limits and paces are those of the gateway, although each sender here has an event loop nearly to itself.
@Timeout(60)
class ManyEventLoopsIT {
    private static final int LOOPS = 64;

    private final List<AutoCloseable> senders = new ArrayList<>();
    private final FakeTicker time = new FakeTicker();

    @AfterEach
    void closeSenders() throws Exception {
        for (var sender : senders) {
            sender.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", framing: lf", ", framing: lf, spread: true"})
    void aCanaryGetsItsShareOfTheFirstDevices(String keys) throws Exception {
        try (var canary = new LineCollector();
                var b = new LineCollector();
                var c = new LineCollector();
                var gateway = options()
                        .director("a", canary.port())
                        .director("b", b.port())
                        .director("c", c.port())
                        .listener("protocol: tcp" + keys)
                        .balancing("policy: weighted")
                        .weights(10, 100, 100)
                        .start()) {
            for (int i = 0; i < 24; i++) {
                Sockets.write(keep(Sockets.connect(gateway.port())), "<13>hello\n");
            }
            await(
                    "all have arrived",
                    () -> Stream.of(canary, b, c)
                                    .mapToInt(each -> each.lines().size())
                                    .sum()
                            == 24);
            closeSenders();

            assertThat(canary.lines()).hasSizeBetween(1, 2);
            assertThat(b.lines()).hasSizeBetween(10, 13);
            assertThat(c.lines()).hasSizeBetween(10, 13);
        }
    }

    @Test
    void theFirstRequestsOfAgentsTakeTurns() throws Exception {
        try (var a = StubDirector.answering("a");
                var b = StubDirector.answering("b");
                var gateway = options(a, b).start()) {
            for (int i = 0; i < 10; i++) {
                assertThat(agent(gateway).get("/").status()).isEqualTo(200);
            }
            closeSenders();

            assertThat(a.received()).hasSize(5);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneAgentGetsAsManyRetriesAsManyAgentsTogether(boolean alone) throws Exception {
        var seen = ConcurrentHashMap.<String>newKeySet();
        StubDirector.Script failsFirstAttempts = stub -> {
            var head = String.valueOf(stub.head());
            if (!seen.add(head.replaceFirst("(?s).*GET (\\S+).*", "$1")) || head.contains("/well")) {
                stub.send("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
            }
        };
        try (var a = StubDirector.scripted("a", failsFirstAttempts);
                var b = StubDirector.scripted("b", failsFirstAttempts);
                var gateway = options(a, b).ticker(time).retries(0, 3).start()) {
            var first = agent(gateway);
            var statuses = new ArrayList<Integer>();
            for (int i = 0; i < 4; i++) {
                statuses.add((alone ? first : agent(gateway)).get("/" + i).status());
                agent(gateway).get("/well");
            }
            closeSenders();

            assertThat(statuses).containsExactly(200, 200, 200, 502);
        }
    }

    @Test
    void aDrainClosesWebSocketsOneAfterTheOther() throws Exception {
        try (var director = StubDirector.scripted("a", stub -> {
                    stub.head();
                    stub.send(WebSocketFrames.ACCEPT + "\r\n");
                    stub.awaitEnd();
                });
                var gateway = options(director).ticker(time).start()) {
            var sockets = new ArrayList<Socket>();
            for (int i = 0; i < 20; i++) {
                sockets.add(keep(Sockets.connect(gateway.port())));
                RawClient.connect(sockets.getLast())
                        .send(WebSocketFrames.request("/", ""))
                        .reply(true);
            }

            gateway.drain("a", Duration.ofMinutes(1));

            await("one is closed", () -> withInput(sockets) > 0);
            gateway.awaitPeriodicRun();
            assertThat(withInput(sockets)).isOne();
            time.advance(Duration.ofMillis(100));
            await("all are closed", () -> withInput(sockets) == 20);
            closeSenders();
            await("all have ended", () -> {
                time.advance(Duration.ofSeconds(1));
                return gateway.logEntries().size() == 20;
            });
        }
    }

    private static long withInput(List<Socket> sockets) {
        return sockets.stream()
                .filter(socket ->
                        assertDoesNotThrow(() -> socket.getInputStream().available()) > 0)
                .count();
    }

    private static TestGatewayOptions options(StubDirector... directors) {
        return TestGatewayOptions.with(directors).eventLoops(LOOPS);
    }

    private RawClient agent(TestGateway gateway) throws IOException {
        return keep(RawClient.connect(gateway.port()));
    }

    private <T extends AutoCloseable> T keep(T sender) {
        senders.add(sender);
        return sender;
    }
}
