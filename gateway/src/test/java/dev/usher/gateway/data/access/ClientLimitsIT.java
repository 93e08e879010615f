package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.ThreadCpuClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.process.LoadSheddingSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rate limits, slow clients and the shedding of load. Each time another client is served meanwhile.
class ClientLimitsIT {
    private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\n";
    private static final int ATTEMPTS_MAX = 200;

    private final StubDirector director = StubDirector.answering("a");

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void aSourceAboveItsRateIsAskedToRetry() throws IOException {
        try (var gateway =
                        listener("limits: {requests_per_second_per_source: 2}").start();
                var heavy = RawClient.connect(gateway.port());
                var other = RawClient.connectFrom("127.0.0.2", gateway.port())) {
            var refused = firstRefusal(heavy, "");

            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.code()).isEqualTo("rate_limited");
            assertThat(refused.field("retry-after")).isNotEmpty();
            assertThat(director.received().size()).isGreaterThanOrEqualTo(2);
            assertThat(other.get("/").status()).isEqualTo(200);
            assertThat(refusal(gateway).detail()).isEqualTo("limits.requests_per_second_per_source is 2");
        }
    }

    @Test
    void aTokenHasItsOwnRateWhichStrangersCannotUseUp() throws IOException {
        var options = listener("limits: {requests_per_second_per_token: 1, requests_per_second_per_source: 20}");
        try (var gateway = options.token("busy", "one", Long.MAX_VALUE)
                        .token("calm", "two", Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(firstRefusal(client, "Authorization: Bearer one\r\n").code())
                    .isEqualTo("rate_limited");
            assertThat(refusal(gateway).token()).hasToString("busy");
            for (int i = 0; i < 50; i++) {
                assertThat(client.get("/").code()).isEqualTo("token_missing");
            }

            assertThat(client.send(GET + "Authorization: Bearer two\r\n\r\n")
                            .reply()
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aStrangersLongMethodIsNotKept() throws IOException {
        try (var gateway = listener("timeouts: {header: 10s}")
                        .token("one", "one", Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("X".repeat(20_000) + GET + "\r\n").reply();

            assertThat(refusal(gateway).method()).hasSize(32);
        }
    }

    @Test
    void aGrpcCallAboveTheRateLearnsWhenToRetry() throws IOException {
        try (var gateway = listener("limits: {requests_per_second_per_source: 1}")
                        .service(ServiceSettings.Protocol.HTTP1, null)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            Map<String, String> headers = Map.of();
            for (int stream = 1; stream < ATTEMPTS_MAX && !headers.containsKey("grpc-status"); stream += 2) {
                headers = client.request(stream, "POST", "/a", true, "content-type: application/grpc")
                        .response(stream)
                        .headers();
            }

            assertThat(headers)
                    .containsEntry("grpc-status", "14")
                    .containsKeys("grpc-status-details-bin", "x-request-id");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"connections_per_second", "connections_per_second_per_source"})
    void connectionsAboveTheRateAreClosedAtOnce(String limit) throws IOException {
        try (var gateway = listener("limits: {" + limit + ": 2}").start();
                var open = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 10; i++) {
                RawClient.connect(gateway.port()).close();
            }

            assertThat(refusal(gateway).detail()).isEqualTo("limits." + limit + " is 2");
            assertThat(open.get("/").status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp"})
    void largeUnfinishedHandshakesAreRefusedBeforeMemoryIsScarce(String protocol) throws IOException {
        var authority = new TestCertificates();
        var server = authority.issue(folder, "server", "localhost");
        var yaml = "protocol: %s, timeouts: {handshake: 1m}, tls: {certificates: [{cert_file: %s, key_file: %s}]}"
                .formatted(protocol, server.certificate(), server.key());
        var strangers = new ArrayList<RawClient>();
        try (var gateway = listener(yaml).bufferBytes(128 << 20).eventLoops(64).start()) {
            while (gateway.logEntries().isEmpty() && strangers.size() < 2_000) {
                var source = "127.0.0." + (2 + strangers.size() / 500);
                strangers.add(RawClient.connectFrom(source, gateway.port()));
                strangers.getLast().send("\26\3\1\100\0\1\0\77\174" + "a".repeat(16_000));
            }

            assertThat(refusal(gateway).detail()).isEqualTo(UnfinishedInputBudget.EXHAUSTED);
            try (var client = RawClient.connectTls(gateway.port(), authority.clientContext())) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }
            for (var stranger : strangers) {
                stranger.close();
            }
        }
    }

    @Test
    void aForwardedSourceAboveItsRateLeavesTheListenersRateToOthers() throws IOException {
        var options = listener("protocol: tcp, proxy_protocol: {accept_from: [127.0.0.1]},"
                + " limits: {connections_per_second: 10, connections_per_second_per_source: 1}");
        try (var gateway = options.start()) {
            for (int i = 0; i < 40; i++) {
                isServedAs("192.0.2.1", gateway);
            }

            assertThat(isServedAs("192.0.2.2", gateway)).isTrue();
            assertThat(refusal(gateway).detail()).isEqualTo("limits.connections_per_second_per_source is 1");
        }
    }

    private static boolean isServedAs(String source, TestGateway gateway) {
        try (var client = RawClient.connect(gateway.port())) {
            return client.send("PROXY TCP4 " + source + " 127.0.0.1 1 2\r\n")
                            .get("/")
                            .status()
                    == 200;
        } catch (IOException _) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp"})
    void aHandshakeAboveTheRateIsCutBeforeItBeginsAndSilentSocketsDoNotCount(String protocol) throws IOException {
        var authority = new TestCertificates();
        var server = authority.issue(folder, "server", "localhost");
        var yaml = "protocol: %s, tls: {certificates: [{cert_file: %s, key_file: %s}]}"
                .formatted(protocol, server.certificate(), server.key());
        try (var gateway =
                        listener(yaml + ", limits: {handshakes_per_second: 1}").start();
                var _ = RawClient.connect(gateway.port());
                var _ = RawClient.connect(gateway.port())) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < ATTEMPTS_MAX; i++) {
                            try (var client = RawClient.connectTls(gateway.port(), authority.clientContext())) {
                                client.get("/");
                            }
                        }
                    })
                    .isInstanceOf(IOException.class);

            assertThat(director.received()).isNotEmpty();
            assertThat(refusal(gateway).detail()).isEqualTo("limits.handshakes_per_second is 1");
            assertThat(gateway.metrics())
                    .contains("usher_tls_handshakes_total{listener=\"agents\",result=\"failed\"} 0.0");
        }
    }

    @Test
    void aSlowBodyIsCutButNotOneThatHasEarnedItsTimeNorAStream() throws IOException {
        try (var gateway = listener("timeouts: {body: 200ms}, limits: {min_body_rate: 10B}")
                        .start();
                var earned = RawClient.connect(gateway.port());
                var stream = RawClient.connect(gateway.port());
                var slow = RawClient.connect(gateway.port())) {
            earned.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1001\r\n\r\n" + "x".repeat(1_000));
            stream.send("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
            slow.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1001\r\n\r\n" + "x".repeat(10));

            assertThat(slow.ended()).isTrue();
            assertThat(refusal(gateway).cause()).isEqualTo(RejectionCause.SLOW_CLIENT);
            assertThat(earned.send("x").reply().status()).isEqualTo(200);
            assertThat(stream.send("0\r\n\r\n").reply().status()).isEqualTo(200);
        }
    }

    @Test
    void aSlowBodyByHttp2EndsOnlyItsStream() throws IOException {
        try (var gateway = listener("timeouts: {body: 200ms}").start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, "content-length: 100");

            assertThat(client.awaitFrame(Http2FrameTypes.RST_STREAM).streamId()).isEqualTo(1);
            assertThat(refusal(gateway).cause()).isEqualTo(RejectionCause.SLOW_CLIENT);
            assertThat(client.request(3, "GET", "/", true).response(3).status()).isEqualTo("200");
        }
    }

    @Test
    void aClientThatDoesNotReadFreesItsDirector() throws IOException {
        var endless = StubDirector.scripted("endless", connection -> {
            connection.request();
            connection.send("HTTP/1.1 200 OK\r\nContent-Length: 9999999999\r\n\r\n");
            while (true) {
                connection.send(new byte[65_536]);
            }
        });
        try (var gateway = TestGatewayOptions.with(endless)
                        .listener("timeouts: {read: 300ms}")
                        .start();
                var client = RawClient.connectSlowReader(gateway.port())) {
            client.send(GET + "\r\n");

            assertThat(refusal(gateway).detail()).isEqualTo("the response was not read for timeouts.read");
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void underOverloadOnlyTheHeavySourceIsShed(boolean byHeap) throws IOException {
        var heapFull = new AtomicBoolean(byHeap);
        var settings = new LoadSheddingSettings(Duration.ofMillis(byHeap ? 0 : 1), 90);
        try (var gateway = listener("protocol: http")
                        .loadShedding(settings, heapFull)
                        .eventLoops(1)
                        .start();
                var heavy = RawClient.connect(gateway.port());
                var light = RawClient.connectFrom("127.0.0.2", gateway.port())) {
            var refused = heavy.get("/");
            long deadline = Ticker.system().nanos() + Duration.ofSeconds(60).toNanos();
            while (refused.status() == 200 && Ticker.system().nanos() - deadline < 0) {
                if (!byHeap) {
                    gateway.runOnEventLoop(ClientLimitsIT::workAndFallBehind);
                }
                refused = heavy.get("/");
            }

            assertThat(refused.code()).isEqualTo("overloaded");
            assertThat(refused.field("retry-after")).isNotEmpty();
            assertThat(refusal(gateway).detail()).contains(byHeap ? "heap" : "event loop");
            assertThat(light.get("/").status()).isEqualTo(200);

            heapFull.set(false);
            Eventually.holds(
                    "the shedding ends",
                    Duration.ofSeconds(60),
                    () -> !gateway.dataPlane().isSheddingLoad());
        }
    }

    private static void workAndFallBehind() {
        var cpu = new ThreadCpuClock();
        long start = cpu.nanos();
        while (cpu.nanos() - start < Duration.ofMillis(1).toNanos()) {
            Thread.onSpinWait();
        }
        ConnectionFaults.pause(Duration.ofMillis(40));
    }

    private TestGatewayOptions listener(String yaml) {
        return TestGatewayOptions.with(director).listener(yaml);
    }

    private static ReceivedResponse firstRefusal(RawClient client, String header) throws IOException {
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            var response = client.send(GET + header + "\r\n").reply();
            if (response.status() != 200) {
                return response;
            }
        }
        throw new AssertionError("nothing was refused");
    }

    /// Waits for the first entry of the access log that has a cause.
    private static AccessLogEntry refusal(TestGateway gateway) {
        Supplier<Optional<AccessLogEntry>> first = () -> gateway.logEntries().stream()
                .filter(entry -> entry.cause() != null)
                .findFirst();
        ConnectionFaults.await("a refusal", () -> first.get().isPresent());
        return first.get().orElseThrow();
    }
}
