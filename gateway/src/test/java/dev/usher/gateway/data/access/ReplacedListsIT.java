package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Connections, sessions and queues outlive the snapshot that admitted them, and must not keep its lists in memory.
@Tag("soak")
class ReplacedListsIT {
    private static final String SYSLOG = "protocol: tcp, framing: lf";
    private static final String SPOOL = ", spool: {size: 64MiB}";
    private static final String MESSAGE = "<13>message\n";

    private final AtomicInteger arrivals = new AtomicInteger();
    private final StubDirector http = StubDirector.scripted("http", this::answerRequests);
    private final StubDirector stream = StubDirector.scripted("stream", this::readMessages);
    private final UdpPeer datagrams = new UdpPeer();
    private final UdpPeer device = new UdpPeer();
    private final TestGatewayOptions options;
    private int version;

    ReplacedListsIT(@TempDir Path folder) {
        // The connections by which a judge observes `stream` stay open until the gateway has stopped.
        options = TestGatewayOptions.with(http).dataDir(folder);
    }

    @AfterEach
    void closePeers() {
        stream.close();
        datagrams.close();
        device.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleHttpConnectionsKeepNoList(boolean copied) throws IOException {
        try (var gateway = start("protocol: http", "http", copied)) {
            var lists = replaceLists(gateway);
            try (var http1 = RawClient.connect(gateway.port());
                    var http2 = RawHttp2Connection.connect(gateway.port());
                    var webSocket = RawClient.connect(gateway.port())) {
                assertThat(http1.post("/", "body").status()).isEqualTo(200);
                assertThat(http2.request(1, "GET", "/", true).response(1).status())
                        .isEqualTo("200");
                assertThat(webSocket
                                .send(WebSocketFrames.request("/", ""))
                                .reply(true)
                                .status())
                        .isEqualTo(101);

                requireCollected(gateway, lists);

                assertThat(http1.get("/").status()).isEqualTo(200);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: tcp | stream | false",
                SYSLOG + " | stream | false",
                SYSLOG + " | stream | true",
                SYSLOG + SPOOL + " | stream | false",
                SYSLOG + ", source_address: proxy_v1 | stream | false",
                SYSLOG + ", director_protocol: otlp_http | http | false"
            })
    void idleAndEndedTcpConnectionsKeepNoList(String listener, String service, boolean copied) throws IOException {
        try (var gateway = start(listener, service, copied)) {
            var lists = replaceLists(gateway);
            try (var ending = RawClient.connect(gateway.port());
                    var idle = RawClient.connect(gateway.port())) {
                ending.send(MESSAGE);
                awaitArrivals(copied ? 2 : 1);
                idle.send(MESSAGE);
                awaitArrivals(copied ? 4 : 2);
                ending.halfClose();

                requireCollected(gateway, lists);

                idle.send(MESSAGE);
                awaitArrivals(copied ? 6 : 3);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: udp | udp | false",
                "protocol: udp | udp | true",
                "protocol: udp, spool: off | udp | false",
                "protocol: udp, director_protocol: tcp | stream | false",
                "protocol: udp, director_protocol: tcp | stream | true",
                "protocol: udp, director_protocol: otlp_http | http | false"
            })
    void anIdleUdpSessionKeepsNoList(String listener, String service, boolean copied) {
        try (var gateway = start(listener, service, copied)) {
            var lists = replaceLists(gateway);
            device.send(gateway, MESSAGE);
            awaitArrivals(copied ? 2 : 1);

            requireCollected(gateway, lists);

            device.send(gateway, MESSAGE);
            awaitArrivals(copied ? 4 : 2);
        }
    }

    @Test
    void aUdpSocketThatHasOnlyRefusedKeepsNoList() {
        try (var gateway = start("protocol: udp", "udp", false);
                var denied = new UdpPeer("127.0.0.2", 0)) {
            var lists = replaceLists(gateway);
            denied.send(gateway, MESSAGE);
            assertThat(gateway.logEntry(0).cause()).hasToString("ACL_DENIED");

            requireCollected(gateway, lists);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SPOOL})
    void messagesThatWaitForADirectorKeepNoList(String spool) throws IOException {
        try (var gateway = start(SYSLOG + spool, "stream", false)) {
            var lists = replaceLists(gateway);
            gateway.setHealth("main", DirectorHealth.DOWN);
            try (var client = RawClient.connect(gateway.port())) {
                client.send(MESSAGE);
                ConnectionFaults.await(
                        "the message waits", () -> gateway.ledger().waiting() == 1);
                gateway.awaitPeriodicRun();

                requireCollected(gateway, lists);

                gateway.setHealth("main", DirectorHealth.UP);
                awaitArrivals(1);
            }
        }
    }

    @Test
    void theJudgeOfAnEndpointKeepsNoList() throws IOException {
        options.withHoldChecks();
        try (var gateway = start(SYSLOG, "stream", false)) {
            var lists = replaceLists(gateway);
            try (var client = RawClient.connect(gateway.port())) {
                client.send(MESSAGE);
                awaitArrivals(1);
            }

            requireCollected(gateway, lists);
        }
    }

    @Test
    void aRemovedListenerKeepsNoListAfterItsDrain() throws IOException {
        try (var gateway = start(SYSLOG, "stream", false)) {
            var lists = replaceLists(gateway);
            try (var client = RawClient.connect(gateway.port())) {
                client.send(MESSAGE);
                awaitArrivals(1);
            }
            gateway.awaitIdle();

            gateway.listener().prepareEnd(List.of());
            gateway.listener().close(Duration.ZERO);

            requireCollected(gateway, lists);
        }
    }

    private TestGateway start(String listener, String service, boolean copied) {
        var copy = copied ? ", copy_to: {cluster: copy, service: " + service + "}" : "";
        return options.listener(listener + ", target: {cluster: main, service: " + service + copy + "}")
                .clusters(nextClusters())
                .start();
    }

    private String nextClusters() {
        version++;
        return "[" + cluster("main") + ", " + cluster("copy") + "]";
    }

    private String cluster(String name) {
        return """
                {name: %s, type: pool,
                  access: {restriction: {enabled: true, sources: [127.0.0.1, 10.0.0.%d]}, deny: [10.1.0.%2$d]},
                  directors: [{name: %1$s, address: 127.0.0.1, services: {http: %d, stream: %d, udp: %d}}]}\
                """.formatted(name, version, http.port(), stream.port(), datagrams.port());
    }

    /// Publishes a snapshot with other lists, and returns those.
    private List<WeakReference<IpAllowList>> replaceLists(TestGateway gateway) {
        var next = options.clusters(nextClusters()).snapshot(TestGateway.LISTENER);
        gateway.publish(_ -> next);
        gateway.awaitReauthorised();
        return next.clusters().values().stream()
                .flatMap(cluster -> Stream.of(cluster.allowList(), cluster.denyList()))
                .map(list -> new WeakReference<>(Objects.requireNonNull(list)))
                .toList();
    }

    private void requireCollected(TestGateway gateway, List<WeakReference<IpAllowList>> lists) {
        replaceLists(gateway);
        ConnectionFaults.await("the replaced lists are collected", () -> {
            gateway.awaitPeriodicRun();
            System.gc();
            return lists.stream().allMatch(list -> list.refersTo(null));
        });
    }

    private void awaitArrivals(int count) {
        ConnectionFaults.await(
                count + " messages have arrived",
                () -> arrivals.get() + datagrams.received().size() >= count);
    }

    private void answerRequests(StubDirectorConnection connection) throws IOException {
        for (var request = connection.request(); request != null; request = connection.request()) {
            if (!request.fieldValues("sec-websocket-key").isEmpty()) {
                connection.send(WebSocketFrames.accept(request.field("sec-websocket-key")) + "\r\n");
                connection.awaitEnd();
                return;
            }
            connection.ok("");
            arrivals.incrementAndGet();
        }
    }

    /// Counts messages by their last two letters, whatever their framing.
    private void readMessages(StubDirectorConnection connection) throws IOException {
        var in = connection.socket().getInputStream();
        for (int last = 0, next = in.read(); next >= 0; last = next, next = in.read()) {
            if (last == 'g' && next == 'e') {
                arrivals.incrementAndGet();
            }
        }
    }
}
