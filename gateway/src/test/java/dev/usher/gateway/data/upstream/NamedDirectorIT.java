package dev.usher.gateway.data.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.probe.Probe;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerResponse;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A Director whose host name moves from one loopback address to another, has several, or cannot be resolved.
class NamedDirectorIT {
    private static final String OLD = "127.0.1.1";
    private static final String NEW = "127.0.1.2";
    private static final String DEAD = "127.0.1.3";
    private static final String SILENT = "127.0.1.4";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /// The first address is silent, because after a refusal there the others would have only 250 ms to accept.
    private final TestHostName name = new TestHostName(SILENT, DEAD, OLD);

    private final List<Closeable> silentSockets = new ArrayList<>();
    private final int port = FreePorts.reserveConsecutive(1);
    private final TestGatewayOptions options =
            TestGatewayOptions.with().director("d", port).connectTimeout(LIMIT);

    /// Linux ignores further connects once one connection more than the backlog waits to be accepted.
    @BeforeEach
    void fillTheBacklogOfTheSilentAddress() throws IOException {
        var address = InetAddress.ofLiteral(SILENT);
        silentSockets.add(new ServerSocket(port, 1, address));
        silentSockets.add(new Socket(address, port));
        silentSockets.add(new Socket(address, port));
    }

    @AfterEach
    void closeSilentSockets() throws IOException {
        for (var socket : silentSockets) {
            socket.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP1", "H2C"})
    void requestsPassADeadAddressAndLeaveTheirPooledConnectionsWhenTheNameMoves(Protocol protocol) throws IOException {
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        var held = new CompletableFuture<HttpServerResponse>();
        for (var address : List.of(OLD, NEW)) {
            vertx.createHttpServer()
                    .requestHandler(request -> {
                        if ("/held".equals(request.path())) {
                            held.complete(request.response());
                        } else {
                            request.response().end(address);
                        }
                    })
                    .listen(port, address)
                    .await();
        }
        try (var gateway = start(options.service(protocol, null), name);
                var client = RawClient.connect(gateway.port());
                var waiting = RawClient.connect(gateway.port())) {
            assertThat(answer(client)).isEqualTo(OLD);
            waiting.send("GET /held HTTP/1.1\r\nHost: a\r\n\r\n");
            Eventually.holds("a request is in flight", LIMIT, held::isDone);

            name.set(NEW);

            Eventually.holds(
                    "requests go to the new address",
                    LIMIT,
                    () -> answer(client).equals(NEW));
            held.join().end(OLD);
            assertThat(waiting.reply().body()).isEqualTo(OLD);
            assertThat(answer(client)).isEqualTo(NEW);
            assertThat(gateway.ejected()).isEmpty();
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void checksAndRequestsGoOnWhileLookupsFail() throws IOException {
        var local = new TestHostName("127.0.0.1");
        var director = StubDirector.answering("d");
        try (var gateway = start(TestGatewayOptions.with(director), local);
                var client = RawClient.connect(gateway.port())) {
            local.set();

            Eventually.holds(
                    "the metric says so",
                    LIMIT,
                    () -> gateway.metrics()
                            .contains("usher_director_lookup_failing{cluster=\"eu-west\",director=\"d\"} 1"));
            assertThat(probe(new ProbeTarget.Http(local.toString(), director.port(), "/", null))
                            .ok())
                    .isTrue();
            assertThat(answer(client)).isEqualTo("d");
        }
    }

    @Test
    void syslogIsConfirmedAtTheOldAddressAndGoesOnAtTheNewOne() throws IOException {
        // A spool would take the message while the silent address is tried, and replay it by another connection.
        options.listener("protocol: tcp, framing: lf, spool: off, messages: {confirm_interval: 10m}");
        try (var before = listen(OLD);
                var after = listen(NEW);
                var gateway = start(options, name);
                var device = Sockets.connect(gateway.port())) {
            Sockets.write(device, "one\n");
            try (var connection = accept(before)) {
                Sockets.expect(connection, "one\n");
                name.set(NEW);
                assertThat(Sockets.readToEnd(connection)).isEmpty();
            }

            Sockets.write(device, "two\n");
            device.shutdownOutput();

            try (var connection = accept(after)) {
                assertThat(Sockets.readToEnd(connection)).isEqualTo("two\n");
            }
        }
    }

    @Test
    void aLaterAddressGetsTheProxyHeaderAndThenTlsForTheName(@TempDir Path folder) throws IOException {
        var authority = new TestCertificates();
        var context = authority.serverContext(authority.issue(folder, "d", name.toString()));
        options.listener("protocol: tcp, source_address: proxy_v2")
                .service(Protocol.AUTO, new DirectorTls(new ServiceSettings.Tls("", ""), authority.trustManager()));
        try (var server = listen(OLD);
                var gateway = start(options, name);
                var device = Sockets.connect(gateway.port())) {
            Sockets.write(device, "hello");

            try (var connection = accept(server)) {
                var header = Sockets.read(connection, 16);
                assertThat(header).contains("QUIT");
                Sockets.read(connection, header.charAt(15));
                Sockets.expect(context.getSocketFactory().createSocket(connection, null, true), "hello");
            }
        }
    }

    @Test
    void datagramsFollowTheChecksToAnotherAddressAndThoseBeforeCountAsPossiblyLost() throws IOException {
        var failing = new TestHostName(DEAD, OLD);
        try (var swallowing = receive(DEAD);
                var alive = receive(OLD);
                var device = new UdpPeer();
                var gateway = start(options.listener("protocol: udp, spool: off"), failing)) {
            var check = new ProbeTarget.Tcp(failing.toString(), port, null);
            try (var _ = listen(DEAD)) {
                assertThat(probe(check).ok()).isTrue();
                sendUntilReceived(device, gateway, swallowing);
            }

            try (var _ = listen(OLD)) {
                Eventually.holds("a check passes at the other address", LIMIT, () -> {
                    device.send(gateway, "message");
                    return probe(check).ok()
                            && InetAddress.ofLiteral(OLD)
                                    .equals(failing.lookup().address());
                });
            }

            sendUntilReceived(device, gateway, alive);
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isPositive();
        }
    }

    @Test
    void aUdpSessionFollowsTheName() throws IOException {
        var moving = new TestHostName(OLD);
        try (var before = receive(OLD);
                var after = receive(NEW);
                var device = new UdpPeer();
                var gateway = start(options.listener("protocol: udp"), moving)) {
            sendUntilReceived(device, gateway, before);

            moving.set(NEW);

            sendUntilReceived(device, gateway, after);
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
        }
    }

    private static TestGateway start(TestGatewayOptions options, TestHostName host) {
        host.lookup().firstLookup().join();
        var gateway = options.start();
        gateway.changeDirector(
                "d",
                one -> new Director(
                        one.cluster(),
                        DirectorSettings.of(one.name(), host.toString(), 8081, one.services()),
                        one.eligibility(),
                        0,
                        false));
        return gateway;
    }

    private static void sendUntilReceived(UdpPeer device, TestGateway gateway, DatagramChannel director) {
        Eventually.holds("a datagram arrives", LIMIT, () -> {
            device.send(gateway, "message");
            try {
                return director.receive(ByteBuffer.allocate(16)) != null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static ProbeResult probe(ProbeTarget target) {
        return new Probe(target, LIMIT, Ticker.system()).run();
    }

    private static String answer(RawClient client) {
        try {
            var response = client.get("/");
            assertThat(response.status()).isEqualTo(200);
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DatagramChannel receive(String address) throws IOException {
        var channel = DatagramChannel.open().bind(new InetSocketAddress(address, port));
        channel.configureBlocking(false);
        return channel;
    }

    private ServerSocket listen(String address) throws IOException {
        var server = new ServerSocket(port, 10, InetAddress.ofLiteral(address));
        server.setSoTimeout((int) LIMIT.toMillis());
        return server;
    }

    private static Socket accept(ServerSocket server) throws IOException {
        var socket = server.accept();
        socket.setSoTimeout(server.getSoTimeout());
        return socket;
    }
}
