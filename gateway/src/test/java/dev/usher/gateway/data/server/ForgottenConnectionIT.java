package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.ConnectionFaults.pause;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.estate.net.ForgetfulFirewall;
import dev.usher.gateway.estate.net.NamespaceNetwork;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A firewall drops the packets of the gateway's open connections to a Director, while new connections work. Each test
/// runs in a network namespace of its own.
@Tag("soak")
@Tag("failures")
@Execution(ExecutionMode.CONCURRENT)
class ForgottenConnectionIT {

    private static final String HOST = "host";
    private static final String GRPC = "content-type: application/grpc";
    private static final String BATCH = "\0\0\0\0\1x";
    private static final String REASON = "stopped acknowledging packets";

    /// Far below the 15 minutes after which Linux gives up, and below the default of `timeouts.response`.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private final NamespaceNetwork network = NamespaceNetwork.open(List.of(HOST));
    private final ForgetfulFirewall firewall = new ForgetfulFirewall(network, HOST);

    private interface Scenario {
        void run() throws Exception;
    }

    @AfterEach
    void removeNamespaces() {
        network.close();
    }

    @ParameterizedTest
    @CsvSource({"10s, 1m", "5m, 3s"})
    void aGrpcStreamEndsAsUnavailableAndTheNextOneGetsANewConnection(String silence, String response)
            throws IOException {
        inNamespace(() -> {
            try (var server = listen();
                    var gateway =
                            start("http, timeouts: {response: " + response + "}", server.getLocalPort(), silence);
                    var socket = Sockets.connect(gateway.port());
                    var agent = RawHttp2Connection.connect(socket)) {
                socket.setSoTimeout((int) PATIENCE.toMillis());
                agent.request(1, "POST", "/logs/Stream", false, GRPC).data(1, BATCH, false);
                try (var director = RawHttp2Connection.accept(server)) {
                    director.awaitFrame(Http2FrameTypes.DATA);
                    director.respond(1, 200, false, GRPC).data(1, BATCH, false);
                    agent.awaitFrame(Http2FrameTypes.DATA);

                    forget(server.getLocalPort());
                    agent.data(1, BATCH, false);

                    assertThat(agent.decode(agent.awaitFrame(Http2FrameTypes.HEADERS)))
                            .containsEntry("grpc-status", "14");
                    assertGivenUp(gateway, 0);
                }
                assertCallIsAnswered(agent, 3, server);
            }
        });
    }

    @Test
    void anHttp1PostFailsAndIsNotSentAgain() throws IOException {
        inNamespace(() -> {
            try (var director = StubDirector.answering("a");
                    var gateway = start("http", director.port(), "1s");
                    var agent = RawClient.connect(gateway.port())) {
                agent.socket().setSoTimeout((int) PATIENCE.toMillis());
                assertThat(agent.post("/v1/logs", "first").status()).isEqualTo(200);

                forget(director.port());

                assertThat(agent.post("/v1/logs", "second").status()).isEqualTo(502);
                assertGivenUp(gateway, 1);
                assertThat(director.received()).hasSize(1);
                assertThat(agent.post("/v1/logs", "third").status()).isEqualTo(200);
            }
        });
    }

    @Test
    void anHttp1GetToADirectorWithTlsIsSentAgain(@TempDir Path folder) throws IOException {
        var authority = new TestCertificates();
        var tls = authority.serverContext(authority.issue(folder, "director", "localhost", "127.0.0.1"));
        TestCertificates.write(folder.resolve("ca.pem"), authority.caPem());
        inNamespace(() -> {
            try (var director = StubDirector.withTls("a", tls, stub -> {
                        while (stub.request() != null) {
                            stub.ok("a");
                        }
                    });
                    var gateway = TestGatewayOptions.with()
                            .listener("timeouts: {connect: 1m}, target: {cluster: secure}")
                            .clusters("""
                                    [{name: secure, directors: ['https://127.0.0.1:%d'], health: {silence_timeout: 1s},
                                      services: {default: {tls: {enabled: true, ca: '${file:%s}'}}}}]""".formatted(director.port(), folder.resolve("ca.pem")))
                            .start();
                    var agent = RawClient.connect(gateway.port())) {
                agent.socket().setSoTimeout((int) PATIENCE.toMillis());
                assertThat(agent.get("/first").status()).isEqualTo(200);

                forget(director.port());

                assertThat(agent.get("/second").status()).isEqualTo(200);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWebSocketIsClosed(boolean agentLeaves) throws IOException {
        inNamespace(() -> {
            try (var director = StubDirector.scripted("a", stub -> {
                        stub.head();
                        stub.send(WebSocketFrames.ACCEPT + "\r\n");
                        stub.awaitEnd();
                    });
                    var gateway = start("http, timeouts: {response: 3s}", director.port(), "1s")) {
                try (var agent = RawClient.connect(gateway.port())) {
                    agent.socket().setSoTimeout((int) PATIENCE.toMillis());
                    agent.send(WebSocketFrames.request("/", "")).reply(true);

                    forget(director.port());

                    var closeFrame =
                            agent.send(WebSocketFrames.maskedText("event")).read(4);
                    assertThat(closeFrame.charAt(2) << 8 | closeFrame.charAt(3)).isEqualTo(1012);
                    if (!agentLeaves) {
                        assertGivenUp(gateway, 0);
                    }
                }
                assertGivenUp(gateway, 0);
                assertDirectorHasFailedOnce(gateway);
            }
        });
    }

    /// In the second case, the gateway has closed its socket long before the packets pass again. The kernel's next
    /// retransmission then comes after about 105 s, when Linux by default has given a closed socket up.
    @ParameterizedTest
    @CsvSource({"1m, 0, 40", "3s, 55, 70"})
    void theMessagesOfAClosedWebSocketArriveIfThePacketsPassAgain(
            String response, int laterSeconds, int patienceSeconds) throws IOException {
        var beforeCloseFrame = WebSocketFrames.maskedText("first");
        var afterCloseFrame = WebSocketFrames.maskedText("second") + WebSocketFrames.maskedClose(1012);
        inNamespace(() -> {
            try (var director = new SocketDirector("a");
                    var gateway = start("http, timeouts: {response: " + response + "}", director.port(), "1s");
                    var agent = RawClient.connect(gateway.port());
                    var accepted = openWebSocket(agent, director)) {
                forget(director.port());
                var closeFrame = WebSocketFrames.close(1012, "director_reset");
                assertThat(agent.send(beforeCloseFrame).read(closeFrame.length()))
                        .isEqualTo(closeFrame);
                agent.send(afterCloseFrame);
                pause(Duration.ofSeconds(laterSeconds));
                firewall.passAll();

                accepted.setSoTimeout(patienceSeconds * 1000);
                expect(accepted, beforeCloseFrame + afterCloseFrame);
            }
        });
    }

    /// The Agent sends more than the kernel takes, so the gateway has stopped reading it when the connection is given
    /// up.
    @Test
    void theBacklogOfABusyWebSocketArrivesIfThePacketsPassAgainInTime() throws IOException {
        var frames = WebSocketFrames.maskedText("x".repeat(100)).repeat(150_000) + WebSocketFrames.maskedClose(1012);
        inNamespace(() -> {
            try (var director = new SocketDirector("a");
                    var gateway = start("http", director.port(), "1s");
                    var agent = RawClient.connect(gateway.port());
                    var accepted = openWebSocket(agent, director)) {
                forget(director.port());
                var sending = new FutureTask<>(() -> agent.send(frames));
                Thread.ofVirtual().start(sending);
                agent.read(4);
                pause(Duration.ofSeconds(3));
                assertThat(sending).as("the Agent is held back").isNotDone();
                firewall.passAll();

                accepted.setSoTimeout((int) PATIENCE.toMillis());
                assertThat(Sockets.read(accepted, frames.length()).length()).isEqualTo(frames.length());
            }
        });
    }

    /// Opens a WebSocket from `agent` to `director`, and returns the Director's end of it.
    private static Socket openWebSocket(RawClient agent, SocketDirector director) throws IOException {
        agent.socket().setSoTimeout((int) PATIENCE.toMillis());
        agent.send(WebSocketFrames.request("/", ""));
        var accepted = director.accept();
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            var next = Sockets.read(accepted, 1);
            assertThat(next).as("the next byte of the request").isNotEmpty();
            head.append(next);
        }
        write(accepted, WebSocketFrames.ACCEPT + "\r\n");
        agent.reply(true);
        return accepted;
    }

    /// The half-closed stream outlasts `timeouts.response`.
    @ParameterizedTest
    @CsvSource({"50, false", "50, true", "2000000, false"})
    void aTcpStreamArrivesIfThePacketsPassAgain(int lines, boolean endsEarly) throws IOException {
        var data = "line\n".repeat(lines);
        inNamespace(() -> {
            try (var director = new SocketDirector("a");
                    var gateway = start("tcp, timeouts: {response: 3s}", director.port(), "1s");
                    var device = Sockets.connect(gateway.port())) {
                write(device, "first");
                try (var accepted = director.accept()) {
                    expect(accepted, "first");

                    forget(director.port());
                    Thread.ofVirtual().start(new FutureTask<>(() -> {
                        write(device, data);
                        if (endsEarly) {
                            device.shutdownOutput();
                        }
                        return true;
                    }));
                    pause(Duration.ofSeconds(20));
                    assertThat(gateway.logEntries()).isEmpty();
                    firewall.passAll();

                    accepted.setSoTimeout((int) PATIENCE.toMillis());
                    assertThat(Sockets.read(accepted, data.length()).length()).isEqualTo(data.length());
                }
            }
        });
    }

    @Test
    void aWebSocketIsDrainedIfTheHealthChecksFindItsDirectorSilent() throws IOException {
        var backlog = WebSocketFrames.maskedText("x".repeat(100)).repeat(150_000) + WebSocketFrames.maskedClose(1012);
        inNamespace(() -> {
            try (var director = new SocketDirector("a");
                    var gateway = start("http", director.port(), "10s");
                    var agent = RawClient.connect(gateway.port());
                    var accepted = openWebSocket(agent, director)) {
                forget(director.port());
                Thread.ofVirtual().start(new FutureTask<>(() -> agent.send(backlog)));
                pause(Duration.ofSeconds(2));

                gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);

                var closeFrame = WebSocketFrames.close(1012, "director_timeout");
                assertThat(agent.read(closeFrame.length())).isEqualTo(closeFrame);
                pause(Duration.ofSeconds(3));
                firewall.passAll();
                accepted.setSoTimeout((int) PATIENCE.toMillis());
                assertThat(Sockets.read(accepted, backlog.length()).length()).isEqualTo(backlog.length());
            }
        });
    }

    @Test
    void syslogIsSentAgain() throws IOException {
        inNamespace(() -> {
            try (var director = new LineCollector()) {
                assertSyslogArrives("tcp", director.port(), director::lines);
            }
        });
    }

    @Test
    void syslogByOtlpIsSentAgain() throws IOException {
        inNamespace(() -> {
            try (var director = new OtlpLogReceiver()) {
                assertSyslogArrives("otlp_http", director.port(), director::texts);
            }
        });
    }

    private void assertSyslogArrives(String by, int port, Supplier<List<String>> arrived) throws IOException {
        try (var gateway = start("tcp, framing: lf, director_protocol: " + by, port, "1s");
                var device = Sockets.connect(gateway.port())) {
            write(device, "<13>first\n");
            await("the first message arrives", () -> arrived.get().contains("<13>first"));
            // An export counts as relayed with its answer. A lost answer leaves no bytes unacknowledged, and would be
            // a matter for `messages.confirm_timeout`.
            await("the first message is relayed", () -> gateway.messages(Count.RELAYED) == 1);

            forget(port);
            write(device, "<13>second\n");

            for (int i = 0; i < PATIENCE.toSeconds() && gateway.ledger().confirmed() < 2; i++) {
                pause(Duration.ofSeconds(1));
            }
            assertThat(arrived.get()).containsOnlyOnce("<13>second");
            assertThat(gateway.ledger().confirmed()).isEqualTo(2);
        }
    }

    @Test
    void aDirectorThatDoesNotReadKeepsItsConnection() throws IOException {
        var data = "x".repeat(32 << 20);
        inNamespace(() -> {
            try (var director = new SocketDirector("a");
                    var gateway = start("tcp", director.port(), "1s");
                    var device = Sockets.connect(gateway.port())) {
                var sending = new FutureTask<>(() -> {
                    write(device, data);
                    return true;
                });
                Thread.ofPlatform().start(sending);
                try (var accepted = director.accept()) {
                    pause(Duration.ofSeconds(30));
                    assertThat(sending)
                            .as("the closed window holds the Device back")
                            .isNotDone();

                    assertThat(Sockets.read(accepted, data.length()).length()).isEqualTo(data.length());
                }
            }
        });
    }

    /// The kernel's first retransmission after the pause comes later than the silence timeout. The Director would count
    /// a ping as a frame.
    @Test
    void aMachineThatPausesForLessThanTheSilenceTimeoutKeepsItsConnectionAndGetsNoPing() throws IOException {
        inNamespace(() -> {
            try (var server = listen();
                    var gateway = start("http", server.getLocalPort(), "9s");
                    var agent = RawHttp2Connection.connect(gateway.port())) {
                agent.request(1, "POST", "/logs/Stream", false, GRPC).data(1, BATCH, false);
                try (var director = RawHttp2Connection.accept(server)) {
                    director.awaitFrame(Http2FrameTypes.DATA);

                    forget(server.getLocalPort());
                    agent.data(1, BATCH, true);
                    pause(Duration.ofSeconds(8));
                    firewall.passAll();

                    var frame = director.nextFrame();
                    for (; !frame.is(Http2FrameTypes.DATA); frame = director.nextFrame()) {
                        assertThat(frame.is(Http2FrameTypes.PING)).isFalse();
                    }
                    director.respond(1, 200, false, GRPC).headers(1, true, "grpc-status: 0");
                    assertThat(agent.response(1).trailers()).containsEntry("grpc-status", "0");
                }
            }
        });
    }

    @Test
    void newCallsAvoidAConnectionThatIsNotGivenUpYet() throws IOException {
        inNamespace(() -> {
            try (var server = listen();
                    var gateway = start("http", server.getLocalPort(), "5m");
                    var agent = RawHttp2Connection.connect(gateway.port())) {
                agent.request(1, "POST", "/logs/Stream", false, GRPC).data(1, BATCH, false);
                try (var director = RawHttp2Connection.accept(server)) {
                    director.awaitFrame(Http2FrameTypes.DATA);

                    forget(server.getLocalPort());
                    agent.data(1, BATCH, false);
                    pause(Duration.ofSeconds(8));

                    assertCallIsAnswered(agent, 3, server);
                }
            }
        });
    }

    private static void assertCallIsAnswered(RawHttp2Connection agent, int streamId, ServerSocket server)
            throws IOException {
        agent.request(streamId, "POST", "/logs/Export", false, GRPC).data(streamId, BATCH, true);
        try (var director = RawHttp2Connection.accept(server)) {
            assertThat(director.response(1).body()).isEqualTo(BATCH);
            director.respond(1, 200, false, GRPC).headers(1, true, "grpc-status: 0");
            assertThat(agent.response(streamId).trailers()).containsEntry("grpc-status", "0");
        }
    }

    private static void assertGivenUp(TestGateway gateway, int entry) {
        assertThat(gateway.logEntry(entry).cause()).isEqualTo(RejectionCause.DIRECTOR_RESET);
        assertThat(gateway.logEntry(entry).detail()).isEqualTo(REASON);
    }

    private static void assertDirectorHasFailedOnce(TestGateway gateway) {
        assertThat(gateway.metrics()).containsPattern("usher_director_requests_total.*outcome=\"failed\"} 1.0");
    }

    private void forget(int port) {
        assertThat(firewall.forgetConnectionsTo(port)).isPositive();
    }

    private void inNamespace(Scenario scenario) throws IOException {
        network.call(HOST, () -> {
            scenario.run();
            return true;
        });
    }

    private static ServerSocket listen() throws IOException {
        var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(10_000);
        return server;
    }

    private static TestGateway start(String protocol, int directorPort, String silenceTimeout) {
        return TestGatewayOptions.with()
                .listener("protocol: " + protocol)
                .clusters("""
                        [{name: eu-west, type: pool, health: {check: tcp, silence_timeout: %s},
                          directors: [{name: a, address: 127.0.0.1, services: {http: %d}}]}]""".formatted(silenceTimeout, directorPort))
                .start();
    }
}
