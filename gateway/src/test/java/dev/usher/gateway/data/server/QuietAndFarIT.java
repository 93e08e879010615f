package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Distance;
import dev.usher.gateway.testkit.FlowDatagrams;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each protocol at its defaults, with 64 event loops, after a minute of silence, and with sender and Director each
/// 200 ms away.
@Tag("soak")
@Order(1)
@Timeout(60)
class QuietAndFarIT {

    private static final Duration SILENCE = Duration.ofMinutes(1);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Distance distance = new Distance(Duration.ofMillis(200));
    private final TestCertificates authority = new TestCertificates();

    @TempDir
    private Path folder;

    @AfterEach
    void closeRelays() {
        distance.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsByHttp1AreAnswered(boolean tls) throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = start("http", tls, distance.toTcp(director.port()));
                var agent = RawClient.connect(connect(gateway, tls))) {
            assertThat(agent.post("/v1/logs", "first").status()).isEqualTo(200);

            gateway.passSilence(SILENCE);
            assertThat(agent.post("/v1/logs", "second").status()).isEqualTo(200);
        }
    }

    @Test
    void furtherAgentsAreServedBesideOneThatKeepsItsEventLoopBusy() throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = start("http", true, director.port());
                var steady = RawClient.connectTls(gateway.port(), authority.clientContext())) {
            for (int i = 0; i < 3; i++) {
                assertThat(steady.post("/v1/logs", "near").status()).isEqualTo(200);
                try (var further = RawClient.connect(connect(gateway, true))) {
                    assertThat(further.post("/v1/logs", "far").status()).isEqualTo(200);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestByHttp2IsAnswered(boolean tls) throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = start("http", tls, distance.toTcp(director.port()));
                var agent = RawHttp2Connection.connect(connect(gateway, tls))) {
            agent.request(1, "POST", "/v1/logs", false).data(1, "first", true);
            assertThat(agent.response(1).status()).isEqualTo("200");

            gateway.passSilence(SILENCE);
            agent.request(3, "POST", "/v1/logs", false).data(3, "second", true);
            assertThat(agent.response(3).status()).isEqualTo("200");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGrpcCallIsAnswered(boolean tls) throws IOException {
        var grpc = "content-type: application/grpc";
        try (var server = new ServerSocket(0, 1, LOOPBACK);
                var gateway = start("http", tls, distance.toTcp(server.getLocalPort()));
                var agent = RawHttp2Connection.connect(connect(gateway, tls))) {
            server.setSoTimeout(10_000);
            agent.request(1, "POST", "/logs/Export", false, grpc).data(1, "\0\0\0\0\1x", true);

            try (var director = RawHttp2Connection.accept(server)) {
                assertThat(director.response(1).body()).isEqualTo("\0\0\0\0\1x");
                director.respond(1, 200, false, grpc).headers(1, true, "grpc-status: 0");
                assertThat(agent.response(1).trailers()).containsEntry("grpc-status", "0");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWebSocketCarriesFramesBothWays(boolean tls) throws IOException {
        var frame = WebSocketFrames.maskedText("event");
        var answer = WebSocketFrames.text("taken");
        try (var director = StubDirector.scripted("a", stub -> {
                    stub.head();
                    stub.send(WebSocketFrames.ACCEPT + "\r\n");
                    assertThat(stub.read(frame.length())).isEqualTo(frame);
                    stub.send(answer);
                    stub.awaitEnd();
                });
                var gateway = start("http", tls, distance.toTcp(director.port()));
                var agent = RawClient.connect(connect(gateway, tls))) {
            assertThat(agent.send(WebSocketFrames.request("/", "")).reply(true).status())
                    .isEqualTo(101);

            gateway.passSilence(SILENCE);
            assertThat(agent.send(frame).read(answer.length())).isEqualTo(answer);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTcpStreamCarriesBytesBothWays(boolean tls) throws IOException {
        try (var director = new SocketDirector("a");
                var gateway = start("tcp", tls, distance.toTcp(director.port()));
                var device = connect(gateway, tls)) {
            write(device, "first");
            try (var accepted = director.accept()) {
                expect(accepted, "first");

                gateway.passSilence(SILENCE);
                write(accepted, "answer");
                expect(device, "answer");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void syslogIsConfirmedByTcp(boolean tls) throws IOException {
        try (var director = new LineCollector()) {
            assertSyslogArrivesOnce("tcp", tls, director.port(), director::lines);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void syslogIsConfirmedByOtlp(boolean tls) throws IOException {
        try (var director = new OtlpLogReceiver()) {
            assertSyslogArrivesOnce("otlp_http", tls, director.port(), director::texts);
        }
    }

    private void assertSyslogArrivesOnce(String by, boolean tls, int port, Supplier<List<String>> arrived)
            throws IOException {
        try (var gateway = start("tcp, framing: lf, director_protocol: " + by, tls, distance.toTcp(port))) {
            try (var device = connect(gateway, tls)) {
                write(device, "<13>first\n");
                awaitConfirmed(gateway, 1);

                gateway.passSilence(SILENCE);
                write(device, "<13>second\n");
            }

            awaitConfirmed(gateway, 2);
            assertThat(arrived.get()).containsExactly("<13>first", "<13>second");
        }
    }

    @Test
    void aDatagramIsAnswered() {
        try (var director = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start("udp, session: request_reply", false, distance.toUdp(director.port()))) {
            device.send(udpAddressOf(gateway), "inform");

            assertThat(director.await(0).text()).isEqualTo("inform");
            director.send(director.await(0).sender(), "response");
            assertThat(device.await(0).text()).isEqualTo("response");
        }
    }

    @Test
    void aFlowRecordArrives() {
        var flow = FlowDatagrams.ipfix(
                0, 1, FlowDatagrams.set(2, "0100 0001 0008 0004"), FlowDatagrams.set(256, "c0000201"));
        try (var director = new UdpPeer();
                var device = new UdpPeer();
                var gateway = start("udp, flow: auto, source_address: none", false, distance.toUdp(director.port()))) {
            device.send(udpAddressOf(gateway), new String(flow, StandardCharsets.ISO_8859_1));

            assertThat(director.await(0).bytes()).isEqualTo(flow);
        }
    }

    @Test
    void aDatagramIsConfirmedByTcp() {
        try (var director = new LineCollector();
                var device = new UdpPeer();
                var gateway = start(
                        "udp, director_protocol: tcp, director_framing: lf", false, distance.toTcp(director.port()))) {
            device.send(udpAddressOf(gateway), "<13>first");

            awaitConfirmed(gateway, 1);
            assertThat(director.lines()).containsExactly("<13>first");
        }
    }

    private TestGateway start(String protocol, boolean tls, int directorPort) {
        var gateway = TestGatewayOptions.with()
                .director("a", directorPort)
                .listener("protocol: " + protocol + (tls ? ", " + authority.listenerTls(folder) : ""))
                .eventLoops(64)
                .start();
        gateway.passSilence(SILENCE);
        return gateway;
    }

    private Socket connect(TestGateway gateway, boolean tls) throws IOException {
        var socket = Sockets.connect(distance.toTcp(gateway.port()));
        return tls ? Sockets.withTls(socket, authority.clientContext(), "localhost") : socket;
    }

    private InetSocketAddress udpAddressOf(TestGateway gateway) {
        return new InetSocketAddress(LOOPBACK, distance.toUdp(gateway.port()));
    }

    private static void awaitConfirmed(TestGateway gateway, int count) {
        await(count + " messages are confirmed", () -> gateway.ledger().confirmed() == count);
    }
}
