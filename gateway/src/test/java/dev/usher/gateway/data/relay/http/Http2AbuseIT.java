package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Clients that send frames only to keep the gateway busy lose their connection; all others go on.
@Timeout(30)
@Tag("full")
class Http2AbuseIT {

    private static final int ENHANCE_YOUR_CALM = (int) Http2Error.ENHANCE_YOUR_CALM.code();
    private static final byte[] NOTHING = {};

    private int nextStream = 7;
    private final CountDownLatch never = new CountDownLatch(1);
    private final StubDirector silent = StubDirector.answeringAfter(never, "one");

    @AfterEach
    void release() {
        never.countDown();
    }

    @FunctionalInterface
    interface Attack {

        /// Sends round number `round` of the attack.
        void send(RawHttp2Connection client, int round) throws IOException;
    }

    static Stream<Arguments> floods() {
        return Stream.of(
                flood("PING", (client, _) -> client.frame(Http2FrameTypes.PING, 0, 0, new byte[8])),
                flood("SETTINGS", (client, _) -> client.frame(Http2FrameTypes.SETTINGS, 0, 0, NOTHING)),
                flood("PRIORITY", (client, _) -> client.frame(Http2FrameTypes.PRIORITY, 0, 1, new byte[5])),
                flood("WINDOW_UPDATE", (client, _) -> client.windowUpdate(0, 1)),
                flood("unknown frames", (client, _) -> client.frame((byte) 0x77, 0, 0, NOTHING)),
                flood("GOAWAY", (client, _) -> client.goAway(0, Http2Error.NO_ERROR)),
                flood("RST_STREAM on a closed stream", afterRejection((client, _) -> client.reset(1, 8))),
                flood("END_STREAM on a closed stream", afterRejection((client, _) -> client.data(1, "", true))),
                flood("HEADERS on a closed stream", afterRejection((client, _) -> client.request(1, "GET", "/", true))),
                flood("empty DATA", (client, round) -> {
                    if (round == 0) {
                        client.request(1, "POST", "/", false);
                    }
                    client.data(1, "", false);
                }),
                flood("CONTINUATION", (client, round) -> {
                    if (round == 0) {
                        client.frame(Http2FrameTypes.HEADERS, 0, 1, RawHttp2Connection.encode(":method: GET"));
                    }
                    client.frame(Http2FrameTypes.CONTINUATION, 0, 1, NOTHING);
                }),
                flood("rapid reset (CVE-2023-44487)", (client, round) -> {
                    client.request(2 * round + 1, "GET", "/", true);
                    client.reset(2 * round + 1, 8);
                }),
                flood("MadeYouReset (CVE-2025-8671)", (client, round) -> {
                    client.request(2 * round + 1, "GET", "/", true);
                    client.windowUpdate(2 * round + 1, 0);
                }));
    }

    /// Begins with a malformed request, whose stream the gateway resets.
    private static Attack afterRejection(Attack attack) {
        return (client, round) -> attack.send(round == 0 ? client.headers(1, false, ":method: GET") : client, round);
    }

    private static Arguments flood(String name, Attack attack) {
        return Arguments.argumentSet(name, attack);
    }

    @ParameterizedTest
    @MethodSource("floods")
    void aFloodEndsTheConnection(Attack attack) throws IOException {
        try (var gateway = TestGatewayOptions.with(silent).start();
                var attacker = RawHttp2Connection.connect(gateway.port());
                var other = RawHttp2Connection.connect(gateway.port())) {
            other.request(1, "GET", "/", true);
            try {
                for (int round = 0; round < 10_000; round++) {
                    attack.send(attacker, round);
                }
            } catch (SocketException closed) {
                assertThat(closed).hasMessageNotContaining("timed out");
            }

            assertThat(attacker.endsWithError(ENHANCE_YOUR_CALM)).isTrue();
            never.countDown();
            assertThat(other.response(1).body()).isEqualTo("one");
            ConnectionFaults.await(
                    "no request of the attacker is left",
                    () -> gateway.dataPlane().inFlight().join() == 0);
        }
    }

    @Test
    void aHeaderListThatIsTooLargeIsAnsweredAndTheNextRequestIsServed() throws IOException {
        never.countDown();
        try (var gateway = TestGatewayOptions.with(silent).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            // Each field is short, but counts 32 bytes more (RFC 9113, 10.5.1).
            var fields = new String[800];
            java.util.Arrays.fill(fields, "a: b");

            assertThat(client.request(1, "GET", "/", true, fields).response(1).status())
                    .isEqualTo("431");
            assertThat(client.request(3, "GET", "/", true).response(3).body()).isEqualTo("one");
        }
    }

    @Test
    void streamsAboveTheLimitAreRefused() throws IOException {
        try (var gateway = TestGatewayOptions.with(silent).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int stream = 0; stream <= 256; stream++) {
                client.request(2 * stream + 1, "GET", "/", true);
            }
            var refused = client.awaitFrame(Http2FrameTypes.RST_STREAM);

            assertThat(refused.streamId()).isEqualTo(513);
            assertThat(refused.errorCode()).isEqualTo((int) Http2Error.REFUSED_STREAM.code());
        }
    }

    @Test
    void connectionsWithoutARequestAreClosedAfterTheHeaderTimeout() throws IOException {
        var second = Duration.ofSeconds(1);
        try (var gateway = TestGatewayOptions.with(silent)
                        .timeouts(second, Duration.ofMinutes(1), second)
                        .start();
                var silentClient = RawHttp2Connection.connect(gateway.port());
                var slowClient = RawHttp2Connection.connect(gateway.port())) {
            slowClient.frame(Http2FrameTypes.HEADERS, 0, 1, RawHttp2Connection.encode(":method: GET"));

            assertThat(silentClient.endsWithError((int) Http2Error.NO_ERROR.code()))
                    .isTrue();
            assertThat(slowClient.endsWithError((int) Http2Error.NO_ERROR.code()))
                    .isTrue();
        }
    }

    /// gRPC clients measure the connection by a PING for each round trip, and keep it alive by one every 10 s.
    @Test
    void pingsBesideDataAreNoFlood() throws IOException {
        never.countDown();
        try (var gateway = TestGatewayOptions.with(silent).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false);
            for (int i = 0; i < 5_000; i++) {
                client.data(1, "x", false).frame(Http2FrameTypes.PING, 0, 0, new byte[8]);
                client.awaitFrame(Http2FrameTypes.PING);
            }

            assertThat(client.frame(Http2FrameTypes.DATA, Http2Flags.END_STREAM, 1, NOTHING)
                            .response(1)
                            .body())
                    .isEqualTo("one");
        }
    }

    @Test
    void requestsThatShareAConnectionCountLikeConnections() throws IOException {
        try (var gateway = TestGatewayOptions.with(silent).limits(100, 3).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int stream = 1; stream <= 7; stream += 2) {
                client.request(stream, "GET", "/", true);
            }

            assertThat(client.response(7).body()).contains("source_limit");
            never.countDown();
            assertThat(client.response(5).status()).isEqualTo("200");
            ConnectionFaults.await("the ended requests no longer count", () -> nextRequestIsAnswered(client));
        }
    }

    private boolean nextRequestIsAnswered(RawHttp2Connection client) {
        nextStream += 2;
        try {
            return client.request(nextStream, "GET", "/", true)
                    .response(nextStream)
                    .status()
                    .equals("200");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The windows of the client's streams allow 64 MiB, which must be held until the Director agrees.
    @Test
    void whatWaitsForSilentDirectorsTakesLittleMemory() throws Exception {
        try (var gateway = TestGatewayOptions.withPooledBuffers(silent).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            var piece = "x".repeat(16 * 1024);
            var sender = Thread.ofVirtual().start(() -> {
                try {
                    for (int stream = 1; stream < 32; stream += 2) {
                        client.webSocket(stream);
                        for (int sent = 0; sent < 4 << 20; sent += piece.length()) {
                            client.data(stream, piece, false);
                        }
                    }
                } catch (IOException closed) {
                    // The test has ended.
                }
            });
            ConnectionFaults.await("some of it is held", () -> gateway.bufferBytes() > 8 << 20);
            assertThat(sender.join(Duration.ofSeconds(1))).isFalse();

            assertThat(gateway.bufferBytes()).isLessThan(32 << 20);
        }
    }

    /// Answers to HEAD have no body, so no flow control holds them back.
    @Test
    @Tag("soak")
    void aClientThatNeverReadsItsAnswersTakesLittleMemory() throws IOException {
        long peak = 0;
        try (var gateway = TestGatewayOptions.withPooledBuffers(silent)
                        .healthUnknown()
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            try {
                for (int stream = 1; stream < 600_000; stream += 2) {
                    client.request(stream, "HEAD", "/", true);
                    peak = Math.max(peak, stream % 1000 == 1 ? gateway.bufferBytes() : 0);
                }
            } catch (SocketException closed) {
                assertThat(closed).hasMessageNotContaining("timed out");
            }

            assertThat(peak).isLessThan(16 << 20);
        }
    }

    /// A client cannot know the limit before our settings have reached it.
    @Test
    void aFirstBurstAboveTheLimitLosesOnlyTheRequestsThatAreRefused() throws IOException {
        try (var gateway = TestGatewayOptions.with(silent).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int stream = 1; stream < 1200; stream += 2) {
                client.request(stream, "GET", "/", true);
            }
            never.countDown();

            assertThat(client.response(1).body()).isEqualTo("one");
            assertThat(client.response(511).body()).isEqualTo("one");
        }
    }
}
