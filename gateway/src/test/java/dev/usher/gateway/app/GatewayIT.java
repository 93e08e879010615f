package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.net.ServerSockets;
import dev.usher.gateway.data.relay.datagram.EpollUdpSocket;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.UdpPeer;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.junit5.VertxExtension;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts and stops whole gateways in this JVM, so that the threads and ports that they leave can be seen.
@Isolated
@Timeout(120)
@ExtendWith(VertxExtension.class)
class GatewayIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /// No gateway may end these threads of the process: the JDK's, JUnit's, Netty's, and the pool of health checks.
    private static final Pattern SHARED_THREADS = Pattern.compile(
            "(ForkJoinPool|VirtualThread|globalEventExecutor|probe-|process reaper|Cleaner-|junit-).*|.*Poller");

    private final LocalPorts ports = new LocalPorts();
    private final Map<String, Integer> tcpPorts = Stream.of("admin", "metrics", "control", "http", "tls")
            .collect(Collectors.toMap(name -> name, _ -> ports.findFree()));
    private final int udpPort = ports.findFree();
    private final CountDownLatch answer = new CountDownLatch(1);
    private final StubDirector director = StubDirector.answeringAfter(answer, "west-1");
    private final Path folder;
    private GatewayConfiguration configuration;
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

    GatewayIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        var certificates = new TestCertificates();
        Stream.of("admin", "control", "client", "listener")
                .forEach(name -> certificates.issue(folder, name, "127.0.0.1"));
        var yaml = """
                version: 1
                gateway:
                  name: it
                  data_dir: data
                  event_loops: 3
                  shutdown: {ready_delay: 0s}
                  client_certificate: {cert_file: client.crt, key_file: client.key}
                admin: {address: "127.0.0.1:%d", tls: {cert_file: admin.crt, key_file: admin.key}}
                metrics: {address: "127.0.0.1:%d"}
                control: {address: "127.0.0.1:%d", tls: {cert_file: control.crt, key_file: control.key}}
                store: {}
                log: {access: {file: access.log}}
                listeners:
                  - {name: http, address: "127.0.0.1:%d", target: {cluster: west, service: http}}
                  - name: tls
                    address: 127.0.0.1:%d
                    tls: {certificates: [{cert_file: listener.crt, key_file: listener.key}]}
                    target: {cluster: west, service: http}
                  - name: udp
                    protocol: udp
                    address: 127.0.0.1:%d
                    spool: {size: 1MiB}
                    target: {cluster: west, service: syslog}
                clusters:
                  - name: west
                    type: pool
                    health: {check: tcp, service: http}
                    directors: [{name: west-1, address: 127.0.0.1, services: {http: %d, syslog: %<d}}]
                tracing: {endpoint: "http://127.0.0.1:%<d", sample_ratio: 0}
                """.formatted(
                port("admin"), port("metrics"), port("control"), port("http"), port("tls"), udpPort, director.port());
        this.configuration = GatewayConfiguration.loadToRun(Files.writeString(folder.resolve("gateway.yaml"), yaml))
                .value();
    }

    @AfterEach
    void closeDirector() {
        answer.countDown();
        director.close();
    }

    @Test
    void aStopLeavesNoThreadOrPort() throws Exception {
        var gateway = start(() -> {});
        assertThat(newThreads()).contains("control-plane", "spool", "access-log", "vert.x-eventloop-thread-2");

        gateway.stop();

        assertNothingIsLeft();
    }

    @Test
    void aStopDrainsRequestsWhileTheAdminServerAnswers(Vertx vertx) throws Exception {
        var client = vertx.createHttpClient();
        var gateway = start(() -> {});
        Eventually.holds("it is ready", LIMIT, () -> scrape(client).contains("usher_ready 1.0"));
        var status = client.request(HttpMethod.GET, port("http"), "127.0.0.1", "/")
                .compose(request -> request.send())
                .map(response -> response.statusCode());
        Eventually.holds(
                "the Director has the request",
                LIMIT,
                () -> !director.received().isEmpty());

        var stopped = CompletableFuture.runAsync(gateway::stop, Thread::startVirtualThread);

        FreePorts.awaitTcpClosed(port("http"));
        assertThat(scrape(client)).contains("usher_ready 0.0");
        assertThat(stopped).isNotDone();
        answer.countDown();
        assertThat(status.await()).isEqualTo(200);
        assertThat(stopped).succeedsWithin(LIMIT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data/usher.db.key",
                "admin.key",
                "control.key",
                "client.key",
                "listener.key",
                "data/first-user.json"
            })
    void aStartThatFailsAtAFileLeavesNothing(String file) throws IOException {
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve(file), "damaged");

        assertThatThrownBy(() -> start(() -> {})).hasMessageContaining(file).hasNoSuppressedExceptions();

        assertNothingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(strings = {"control", "admin", "metrics", "http", "tls", "udp"})
    void aStartThatFailsAtAPortLeavesNothing(String server) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        int port = port(server);

        try (Closeable _ = port == udpPort ? new DatagramSocket(port, loopback) : new ServerSocket(port, 1, loopback)) {
            assertThatThrownBy(() -> start(() -> {}))
                    .hasMessageContaining(port + ": Address already in use")
                    .hasNoSuppressedExceptions();
        }

        assertNothingIsLeft();
    }

    @Test
    void aStartThatFailsWithAllPortsBoundLeavesNothingAndCanBeRepeated() throws Exception {
        var calls = new AtomicInteger();
        Runnable failsAfterTheBinds = () -> {
            if (calls.incrementAndGet() == 2) {
                throw new IllegalStateException("the last step");
            }
        };

        assertThatThrownBy(() -> start(failsAfterTheBinds))
                .hasMessage("the last step")
                .hasNoSuppressedExceptions();

        assertNothingIsLeft();
        assertThat(folder.resolve("data/it.incidents")).doesNotExist();
        start(() -> {}).stop();
    }

    @Test
    void aFailedStartClosesAnInheritedSocketThatItHasNeverRead() throws IOException {
        Epoll.ensureAvailability();
        var socket =
                EpollUdpSocket.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), udpPort), true, 1 << 16);
        var address =
                new ServerSockets.Address(configuration.listeners().getLast().address(), true);
        var inherited = new ServerSockets(Map.of(address, List.of(socket.intValue())));
        Runnable fails = () -> {
            throw new IllegalStateException("the last step");
        };

        assertThatThrownBy(() -> start(inherited, fails))
                .hasMessage("the last step")
                .hasNoSuppressedExceptions();

        assertNothingIsLeft();
    }

    /// Reaches the method by which Netty opens a socket of one IP version.
    private static final class Ipv4Socket extends Socket {
        private Ipv4Socket() {
            super(newSocketDgram0(false));
        }
    }

    @Test
    void anInheritedUdpSocketOfIpv4GetsOneOfIpv6BesideIt() throws Exception {
        Epoll.ensureAvailability();
        var socket = new Ipv4Socket();
        socket.bind(new InetSocketAddress("0.0.0.0", udpPort));
        try (var collector = new UdpPeer();
                var four = new UdpPeer();
                var six = new UdpPeer("::1", 0)) {
            var file = Files.writeString(folder.resolve("gateway.yaml"), """
                    version: 1
                    gateway: {data_dir: data, shutdown: {ready_delay: 0s}}
                    admin: {address: "127.0.0.1:0"}
                    listeners: [{name: in, protocol: udp, address: ":%d", target: {cluster: main}}]
                    clusters: [{name: main, directors: ["127.0.0.1:%d"]}]
                    """.formatted(udpPort, collector.port()));
            configuration = GatewayConfiguration.load(file).value();
            var address = new ServerSockets.Address(
                    configuration.listeners().getFirst().address(), true);
            var gateway = start(new ServerSockets(Map.of(address, List.of(socket.intValue()))), () -> {});
            try {
                four.send(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), udpPort), "four");
                six.send(new InetSocketAddress(InetAddress.ofLiteral("::1"), udpPort), "six");

                collector.await(1);
                assertThat(collector.texts()).containsExactlyInAnyOrder("four", "six");
            } finally {
                gateway.stop();
            }
        }
    }

    @Test
    void theReloadersPublishTheirMetrics(Vertx vertx) throws Exception {
        var certificate = "{certificate=\"" + folder.resolve("listener.crt") + "\"} ";
        var gateway = start(() -> {});
        try {
            gateway.reload().join();

            assertThat(scrape(vertx.createHttpClient()).lines())
                    .contains(
                            "usher_config_reloads_total{result=\"applied\"} 1.0",
                            "usher_config_reloads_total{result=\"refused\"} 0.0",
                            "usher_tls_certificate_not_before_seconds" + certificate
                                    + (double) TestCertificates.NOT_BEFORE.getEpochSecond(),
                            "usher_tls_certificate_not_after_seconds" + certificate
                                    + (double) TestCertificates.NOT_AFTER.getEpochSecond());
        } finally {
            gateway.stop();
        }
    }

    @Test
    @Tag("full")
    void promtoolAcceptsTheMetricsOfAllParts(Vertx vertx) throws Exception {
        var page = folder.resolve("metrics.txt");
        var gateway = start(() -> {});
        try {
            Files.writeString(page, scrape(vertx.createHttpClient()));
        } finally {
            gateway.stop();
        }

        var promtool = new ProcessBuilder("promtool", "check", "metrics")
                .redirectInput(page.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(promtool.getInputStream()).hasContent("");
        assertThat(promtool.waitFor()).isZero();
    }

    private Gateway start(Runnable beforeServing) throws CertificateLoadException {
        return start(new ServerSockets(Map.of()), beforeServing);
    }

    private Gateway start(ServerSockets sockets, Runnable beforeServing) throws CertificateLoadException {
        var options = new Gateway.StartOptions(
                new ConfigurationFileWatcher(folder.resolve("gateway.yaml")),
                configuration,
                new StartupSockets(sockets, null),
                (_, _) -> {},
                beforeServing,
                false,
                new SpoolOwner("usher", configuration.gateway().dataDir(), folder.resolve("gateway.yaml")));
        return Gateway.start(options, Ticker.system());
    }

    private int port(String server) {
        return tcpPorts.getOrDefault(server, udpPort);
    }

    private String scrape(HttpClient client) {
        try {
            return client.request(HttpMethod.GET, port("metrics"), "127.0.0.1", "/metrics")
                    .compose(request -> request.send().compose(response -> response.body()))
                    .await()
                    .toString();
        } finally {
            // Vert.x closes a client that is no longer referenced.
            Reference.reachabilityFence(client);
        }
    }

    private void assertNothingIsLeft() {
        tcpPorts.values().forEach(FreePorts::awaitTcpClosed);
        FreePorts.awaitUdpClosed(udpPort);
        director.close();
        try {
            Eventually.holds("its threads have ended", LIMIT, () -> newThreads().isEmpty());
        } catch (AssertionError timeout) {
            throw new AssertionError("threads left: " + newThreads(), timeout);
        }
    }

    private List<String> newThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !earlierThreads.contains(thread))
                .map(Thread::getName)
                .filter(SHARED_THREADS.asMatchPredicate().negate())
                .toList();
    }
}
