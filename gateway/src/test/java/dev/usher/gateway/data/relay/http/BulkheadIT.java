package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Finding;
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
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Senders that wait for Directors which accept connections and do not answer, and their neighbours at the listener.
@Timeout(60)
class BulkheadIT {
    private static final int LIMIT = 20;
    private static final int NINE_TENTHS = 18;

    /// Routes `/b` to the healthy cluster, `/c` to a second hung one, and all else to the hung cluster `a`.
    private static final String SHARED = """
            routes: [{match: {path_prefix: /b}, target: {cluster: b, service: default}},
                     {match: {path_prefix: /c}, target: {cluster: c, service: default}},
                     {target: {cluster: a, service: default}}]""";

    private static final String ALONE = "target: {cluster: a, service: default}";
    private static final String EXPORT =
            "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{\"traceId\":\"" + "a".repeat(32) + "\"}]}]}]}";

    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicInteger held = new AtomicInteger();
    private final List<RawClient> clients = new ArrayList<>();
    private final StubDirector healthy = StubDirector.answering("healthy");

    /// Answers `/quick` at once, and holds every other request until the release. It opens a WebSocket for
    /// `/socket`.
    private final StubDirector holding = StubDirector.scripted("holding", connection -> {
        for (var request = connection.head(); request != null; request = connection.head()) {
            if (!request.line().contains("/quick")) {
                held.incrementAndGet();
                release.await();
            }
            if (request.line().contains("/socket")) {
                connection.send(WebSocketFrames.ACCEPT + "\r\n");
                connection.awaitEnd();
                return;
            }
            connection.readBody(request);
            connection.ok("");
        }
    });

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void aHungClusterLeavesTheLastTenthToItsNeighbours(int eventLoops) throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).eventLoops(eventLoops).start();
                Closeable _ = this::closeClients) {
            var waiting = hold(gateway, post("/a", ""), NINE_TENTHS);

            assertRefused(gateway, post("/a", ""));
            assertThat(status(gateway, post("/b", ""))).isEqualTo(200);

            assertAnswered(gateway, waiting);
            assertThat(status(gateway, post("/a", ""))).isEqualTo(200);
        }
    }

    @Test
    void aHolderIsNotRefusedBelowTheLastTenth() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", ""), NINE_TENTHS - 1);

            assertThat(status(gateway, post("/quick", ""))).isEqualTo(200);
        }
    }

    @Test
    void aHungTenantLeavesPlacesToTheOtherTenantsOfItsDirector() throws IOException {
        try (var gateway =
                        options(ALONE, tokens("acme", "acme", "globex"), LIMIT).start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", "key-0"), NINE_TENTHS);

            assertRefused(gateway, post("/a", "key-1"));
            assertThat(status(gateway, post("/quick", "key-2"))).isEqualTo(200);

            gateway.logEntry(1);
            var finding = findingOfRefusals(gateway);
            assertThat(finding.words().cause())
                    .contains("the cluster a", "too many places of agents")
                    .endsWith("only for the tenant acme");
        }
    }

    @Test
    void aHungTenantOfDevicesLeavesPlacesToTheOthers() throws IOException {
        try (var gateway = options(ALONE, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            var devices = Map.of(
                    IpAddress.v4(0x7f00_0001), Map.of("tenant", "acme"),
                    IpAddress.v4(0x7f00_0002), Map.of("tenant", "globex"));
            gateway.changeListener(listener -> listener.withDevices(Map.of(), devices));
            gateway.awaitReauthorised();
            hold(gateway, post("/a", ""), NINE_TENTHS);

            assertRefused(gateway, post("/quick", ""));
            try (var other = RawClient.connectFrom("127.0.0.2", gateway.port())) {
                assertThat(other.send(post("/quick", "")).reply().status()).isEqualTo(200);
            }

            gateway.logEntry(1);
            assertThat(findingOfRefusals(gateway).words().cause()).endsWith("only for the tenant acme");
        }
    }

    @Test
    void aHungRelayLeavesPlacesToItsOwnTenant() throws IOException {
        var tokens = tokens("acme", "acme").replace("name: t0,", "name: t0, tenant_from: team, tenants: [shop],");
        try (var gateway = options(ALONE, tokens, LIMIT).start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", "key-0"), NINE_TENTHS);

            assertRefused(gateway, post("/quick", "key-0"));
            assertThat(status(gateway, post("/quick", "key-1"))).isEqualTo(200);
        }
    }

    @Test
    void twoHungHoldersLeavePlacesToo() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", ""), NINE_TENTHS / 2);
            hold(gateway, post("/c", ""), NINE_TENTHS / 2);

            assertRefused(gateway, post("/a", ""));
            assertRefused(gateway, post("/c", ""));
            assertThat(status(gateway, post("/b", ""))).isEqualTo(200);
        }
    }

    @Test
    void aNeighbourWithALongPollIsServedWhileAsManyPlacesAreFree() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", ""), NINE_TENTHS - 1);
            hold(gateway, post("/c", ""), 1);

            assertThat(status(gateway, post("/c/quick", ""))).isEqualTo(200);
        }
    }

    @Test
    void splitExportsHoldPlacesLikeOtherRequests() throws IOException {
        var export = "POST /v1/traces HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: "
                + EXPORT.length() + "\r\n\r\n" + EXPORT;
        try (var gateway = options(SHARED, ", balancing: {policy: consistent_hash, hash_on: trace_id}", LIMIT)
                        .start();
                Closeable _ = this::closeClients) {
            hold(gateway, export, NINE_TENTHS);

            assertRefused(gateway, export);
            assertThat(status(gateway, post("/b", ""))).isEqualTo(200);
        }
    }

    @Test
    void streamsOfHttp2HoldPlacesToo() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients;
                var sender = RawHttp2Connection.connect(gateway.port())) {
            for (int i = 0; i < NINE_TENTHS; i++) {
                sender.request(2 * i + 1, "POST", "/a", true);
            }
            awaitHeld(gateway, NINE_TENTHS);

            sender.request(2 * NINE_TENTHS + 1, "POST", "/quick", true);

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.CONNECTION_LIMIT);
            assertThat(status(gateway, post("/b", ""))).isEqualTo(200);
        }
    }

    @Test
    void neighboursGetATenthAboveTheLimitIfAHolderHasFilledItWithinASecond() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            for (int i = 0; i < LIMIT; i++) {
                connect(gateway);
            }
            // Until the ends of the bodies come, the requests wait for their senders and hold nothing.
            for (var client : clients) {
                client.send("POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\n");
            }
            await("the requests arrive", () -> held.get() == LIMIT);
            for (var client : clients) {
                client.send("x");
            }
            awaitHeld(gateway, LIMIT);

            assertRefused(gateway, post("/a", ""));
            for (int i = LIMIT; i < LIMIT + LIMIT / 10; i++) {
                assertThat(connect(gateway).post("/b", "x").status()).isEqualTo(200);
            }
            assertThat(connect(gateway).ended()).isTrue();
        }
    }

    @Test
    void noLongPollIsEndedAtANearlyFullListener() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            var polls = hold(gateway, "GET /a HTTP/1.1\r\nHost: a\r\n\r\n", NINE_TENTHS);

            gateway.passSilence(Duration.ofMinutes(1));
            gateway.awaitPeriodicRun();

            assertAnswered(gateway, polls);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOnlyPossibleHolderKeepsTheWholeLimit(boolean hasTokens) throws IOException {
        try (var gateway = options(ALONE, hasTokens ? tokens("acme", "acme") : "", LIMIT)
                        .start();
                Closeable _ = this::closeClients) {
            hold(gateway, post("/a", "key-0"), LIMIT - 1);

            assertThat(connect(gateway).send(post("/quick", "key-1")).reply().status())
                    .isEqualTo(200);
            assertThat(connect(gateway).ended()).isTrue();
        }
    }

    @Test
    void anUploadThatWaitsForItsSenderHoldsNothing() throws IOException {
        try (var gateway = options(SHARED, "", 2).start();
                Closeable _ = this::closeClients) {
            hold(gateway, "POST /a HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n", 1);

            assertThat(status(gateway, post("/quick", ""))).isEqualTo(200);
        }
    }

    @Test
    void aWebSocketHoldsNothingOnceItIsOpen() throws IOException {
        try (var gateway = options(SHARED, "", 2).start();
                Closeable _ = this::closeClients) {
            var socket = hold(gateway, WebSocketFrames.request("/socket", ""), 1);
            assertRefused(gateway, post("/quick", ""));

            release.countDown();

            assertThat(socket.getFirst().reply(true).status()).isEqualTo(101);
            assertThat(status(gateway, post("/quick", ""))).isEqualTo(200);
        }
    }

    @Test
    void theStatusAndExplainNameOnlyTheHolder() throws IOException {
        try (var gateway = options(SHARED, "", LIMIT).start();
                Closeable _ = this::closeClients) {
            assertThat(status(gateway, post("/b", ""))).isEqualTo(200);
            gateway.logEntry(0);
            hold(gateway, post("/a", ""), NINE_TENTHS);
            assertRefused(gateway, post("/a", ""));

            var finding = findingOfRefusals(gateway);

            assertThat(finding.subject().clusters()).containsExactly(new ClusterName("a"));
            assertThat(finding.words().cause()).contains("the cluster a", "too many places of agents");
            assertThat(gateway.explain("/b").exchange().cause()).isNull();
            assertThat(gateway.explain("/a").stages())
                    .filteredOn(each -> each.cause() == RejectionCause.CONNECTION_LIMIT)
                    .singleElement()
                    .satisfies(each -> {
                        assertThat(each.stage()).isEqualTo(Explanation.Stage.RATE_LIMIT);
                        assertThat(each.detail()).contains("the cluster a", "places held: 18, free: 1");
                    });
        }
    }

    private TestGatewayOptions options(String routes, String ofClusterA, int limit) {
        return TestGatewayOptions.with(holding, healthy)
                .listener("""
                        protocol: http, limits: {connections: %d, connections_per_source: 100},
                        timeouts: {response: 10m, header: 5m, idle: 10m}, %s""".formatted(limit, routes))
                .clusters("""
                        [{name: a, directors: ['127.0.0.1:%d']%s}, {name: b, directors: ['127.0.0.1:%d']},
                         {name: c, directors: ['127.0.0.1:%1$d']}]""".formatted(holding.port(), ofClusterA, healthy.port()));
    }

    /// Returns the access settings of a cluster with one token for each of `tenants`: `key-0`, `key-1` and so on.
    private static String tokens(String... tenants) {
        return Stream.iterate(0, i -> i < tenants.length, i -> i + 1)
                .map(i -> "{name: t%d, digest: '%s', expires: unlimited, attributes: {tenant: %s}}"
                        .formatted(i, TestGatewayOptions.digest("key-" + i), tenants[i]))
                .collect(Collectors.joining(", ", ", access: {tokens: {list: [", "]}}"));
    }

    private static String post(String path, String token) {
        return "POST " + path + " HTTP/1.1\r\nHost: a\r\nx-api-key: " + token + "\r\nContent-Length: 1\r\n\r\nx";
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

    /// Sends `request` on `count` new connections, and returns them when the requests have waited for a second.
    private List<RawClient> hold(TestGateway gateway, String request, int count) throws IOException {
        int expected = held.get() + count;
        var senders = new ArrayList<RawClient>();
        for (int i = 0; i < count; i++) {
            senders.add(connect(gateway).send(request));
        }
        awaitHeld(gateway, expected);
        return senders;
    }

    private void awaitHeld(TestGateway gateway, int count) {
        await("the requests arrive", () -> held.get() == count);
        gateway.passSilence(Duration.ofSeconds(1));
        gateway.awaitPeriodicRun();
    }

    private static int status(TestGateway gateway, String request) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            return client.send(request).reply().status();
        }
    }

    /// Expects that `request` gets a refusal which Agents repeat, and waits until its place is free again.
    private void assertRefused(TestGateway gateway, String request) throws IOException {
        int before = held.get();
        int logged = gateway.logEntries().size();
        try (var client = RawClient.connect(gateway.port())) {
            client.send(request);
            await(
                    "the request arrives",
                    () -> held.get() > before || gateway.logEntries().size() > logged);
            assertThat(held).as("the requests at the Director").hasValue(before);
            assertThat(client.reply().status()).isEqualTo(503);
            assertThat(gateway.logEntry(logged).cause()).isEqualTo(RejectionCause.CONNECTION_LIMIT);
            assertThat(client.ended()).isTrue();
        }
        await(
                "the connection is closed",
                () -> gateway.metrics()
                        .contains("usher_listener_connections{listener=\"agents\"} " + clients.size() + ".0"));
        gateway.awaitPeriodicRun();
    }

    private void assertAnswered(TestGateway gateway, List<RawClient> waiting) throws IOException {
        release.countDown();
        for (var client : waiting) {
            assertThat(client.reply().status()).isEqualTo(200);
        }
        gateway.awaitIdle();
    }

    private static Finding findingOfRefusals(TestGateway gateway) {
        var overview = gateway.dataPlane().overview();
        var found = new ArrayList<Finding>();
        await("the finding shows", () -> {
            overview.measureNow();
            return found.addAll(overview.findings().stream()
                    .filter(each -> "connection_limit".equals(each.subject().code()))
                    .toList());
        });
        return found.getFirst();
    }
}
