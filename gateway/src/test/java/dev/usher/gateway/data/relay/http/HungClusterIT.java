package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Senders that keep waiting for a cluster whose Directors accept connections and do not answer.
@Timeout(60)
class HungClusterIT {
    private static final int LIMIT = 10;
    private static final int NEARLY_FULL = 9;
    private static final Duration PAST_PATIENCE = Duration.ofSeconds(11);

    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicInteger held = new AtomicInteger();
    private final List<RawClient> clients = new ArrayList<>();
    private final StubDirector healthy = StubDirector.answering("healthy");

    /// Answers `/a/quick` at once, opens a WebSocket for `/a/socket`, and holds every other request until the release.
    private final StubDirector holding = StubDirector.scripted("holding", connection -> {
        for (var request = connection.head(); request != null; request = connection.head()) {
            if (request.line().contains("/a/socket")) {
                connection.send(WebSocketFrames.ACCEPT + "\r\n");
                connection.awaitEnd();
                return;
            }
            if (!request.line().contains("/a/quick")) {
                held.incrementAndGet();
                release.await();
            }
            connection.readBody(request);
            connection.ok("holding");
        }
    });

    @Test
    void waitingSendersGiveWayToTheSendersOfAnotherCluster() throws IOException {
        try (var gateway = start("b", "", LIMIT);
                Closeable _ = this::closeClients) {
            var waiting = hold(gateway, LIMIT);

            gateway.passSilence(PAST_PATIENCE);

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_TIMEOUT);
            awaitEnd(gateway, waiting);
            assertThat(connect(gateway).post("/b", "x").body()).isEqualTo("healthy");
        }
    }

    @Test
    void streamsOfHttp2GiveWayToo() throws IOException {
        try (var gateway = start("b", "", LIMIT);
                Closeable _ = this::closeClients;
                var sender = RawHttp2Connection.connect(gateway.port())) {
            for (int i = 0; i < LIMIT; i++) {
                sender.request(2 * i + 1, "POST", "/a", true);
            }
            await("the requests arrive", () -> held.get() == LIMIT);

            gateway.passSilence(PAST_PATIENCE);

            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.DIRECTOR_TIMEOUT);
            gateway.awaitPeriodicRun();
            assertThat(connect(gateway).post("/b", "x").body()).isEqualTo("healthy");
            release.countDown();
        }
    }

    @Test
    void newRequestsDoNotTakeTheRoomAgainUntilTheDirectorAccepts() throws IOException {
        try (var gateway = start("b", "", LIMIT);
                Closeable _ = this::closeClients) {
            var first = hold(gateway, LIMIT);
            gateway.passSilence(PAST_PATIENCE);
            gateway.logEntry(0);
            awaitEnd(gateway, first);
            var second = hold(gateway, NEARLY_FULL - 1);

            try (var refused = RawClient.connect(gateway.port())) {
                assertThat(refused.post("/a/quick", "x").code()).isEqualTo("director_timeout");
                assertThat(refused.ended()).isTrue();
            }
            assertThat(connect(gateway).post("/b", "x").body()).isEqualTo("healthy");

            release.countDown();
            for (var client : second) {
                client.reply();
            }
            gateway.awaitIdle();
            assertThat(second.getFirst().post("/a", "x").body()).isEqualTo("holding");
        }
    }

    @Test
    void aRequestThatIsKeptFromAHungDirectorGoesToTheFallback() throws IOException {
        try (var gateway = start("b", ", fallback: {cluster: b, service: default}", 2);
                Closeable _ = this::closeClients) {
            var idle = connect(gateway);
            assertThat(idle.post("/b", "x").status()).isEqualTo(200);
            var waiting = hold(gateway, 1).getFirst();
            gateway.passSilence(PAST_PATIENCE);
            assertThat(waiting.reply().code()).isEqualTo("director_timeout");
            waiting.close();
            awaitConnections(gateway, 1);

            var sender = connect(gateway);
            assertThat(sender.post("/a/quick", "x").body()).isEqualTo("healthy");
            assertThat(sender.post("/a/quick", "x").body())
                    .as("the next answer on the same connection")
                    .isEqualTo("healthy");
        }
    }

    /// Long polls and slow answers look like a hang, so they keep their time unless every condition holds.
    @ParameterizedTest
    @CsvSource({"a, 10, false", "b, 100, false", "b, 10, true"})
    void requestsKeepWaitingWithoutANeighbourOrWithRoomOrAtAWorkingDirector(
            String secondCluster, int limit, boolean working) throws IOException {
        try (var gateway = start(secondCluster, "", limit);
                Closeable _ = this::closeClients) {
            var waiting = hold(gateway, NEARLY_FULL - 2);
            gateway.passSilence(PAST_PATIENCE);
            var other = connect(gateway);
            if (working) {
                assertThat(other.post("/a/quick", "x").status()).isEqualTo(200);
                gateway.awaitPeriodicRun();
            }

            assertAnsweredAfterOneMoreConnection(gateway, waiting);
        }
    }

    @Test
    void aDirectorThatOpensWebSocketsDoesNotHang() throws IOException {
        try (var gateway = start("b", "", LIMIT);
                Closeable _ = this::closeClients) {
            var waiting = hold(gateway, NEARLY_FULL - 2);
            gateway.passSilence(PAST_PATIENCE);
            var socket = connect(gateway).send(WebSocketFrames.request("/a/socket", ""));
            assertThat(socket.reply(true).status()).isEqualTo(101);

            assertAnsweredAfterOneMoreConnection(gateway, waiting);
        }
    }

    @Test
    void anUploadThatWaitsForItsSenderDoesNotGiveWay() throws IOException {
        try (var gateway = start("b", "", 1);
                Closeable _ = this::closeClients) {
            var sender = connect(gateway).send("POST /a HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
            await("the request arrives", () -> held.get() == 1);
            gateway.passSilence(PAST_PATIENCE);
            gateway.awaitPeriodicRun();

            release.countDown();

            assertThat(sender.send("0\r\n\r\n").reply().status()).isEqualTo(200);
        }
    }

    /// Opens the connection that makes a listener of [#LIMIT] nearly full, lets the gateway check its timeouts, and
    /// expects that the Director can still answer all of `waiting`.
    private void assertAnsweredAfterOneMoreConnection(TestGateway gateway, List<RawClient> waiting) throws IOException {
        connect(gateway);
        gateway.awaitPeriodicRun();
        gateway.awaitPeriodicRun();

        release.countDown();

        for (var client : waiting) {
            assertThat(client.reply().status()).isEqualTo(200);
        }
    }

    /// Starts a gateway that sends `/a` to the holding Director's cluster, and all else to `secondCluster`. It has
    /// one event loop, so that one check of timeouts sees all requests.
    private TestGateway start(String secondCluster, String fallback, int limit) {
        return TestGatewayOptions.with(holding, healthy)
                .eventLoops(1)
                .listener("""
                        protocol: http, limits: {connections: %d, connections_per_source: %1$d},
                        timeouts: {response: 10m, header: 5m, idle: 10m},
                        routes: [{match: {path_prefix: /a}, target: {cluster: a, service: default%s}},
                                 {target: {cluster: %s, service: default}}]""".formatted(limit, fallback, secondCluster))
                .clusters("[{name: a, directors: ['127.0.0.1:%d']}, {name: b, directors: ['127.0.0.1:%d']}]"
                        .formatted(holding.port(), healthy.port()))
                .start();
    }

    private RawClient connect(TestGateway gateway) throws IOException {
        clients.add(RawClient.connect(gateway.port()));
        return clients.getLast();
    }

    private void closeClients() throws IOException {
        release.countDown();
        for (var client : clients) {
            client.close();
        }
    }

    private List<RawClient> hold(TestGateway gateway, int count) throws IOException {
        int expected = held.get() + count;
        var senders = new ArrayList<RawClient>();
        for (int i = 0; i < count; i++) {
            senders.add(connect(gateway).send("POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx"));
        }
        await("the requests arrive", () -> held.get() == expected);
        return senders;
    }

    private static void awaitEnd(TestGateway gateway, List<RawClient> senders) throws IOException {
        for (var sender : senders) {
            assertThat(sender.reply().code()).isEqualTo("director_timeout");
            assertThat(sender.ended()).isTrue();
        }
        for (var sender : senders) {
            sender.close();
        }
        awaitConnections(gateway, 0);
    }

    private static void awaitConnections(TestGateway gateway, int count) {
        await(
                count + " connections are open",
                () -> gateway.metrics().contains("usher_listener_connections{listener=\"agents\"} " + count + ".0"));
        gateway.awaitPeriodicRun();
    }
}
