package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Large requests on one HTTP/2 connection, for a Director that reads only some of them at a time.
@Timeout(60)
class ConcurrentBatchesIT {

    private static final int MIB = 1 << 20;
    private static final String FRAME = "x".repeat(16 << 10);

    @AutoClose
    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private final FakeTicker ticker = new FakeTicker();

    /// With this memory a connection normally holds 512 KiB.
    @AutoClose
    private final TestGateway gateway = TestGatewayOptions.with()
            .director("one", port.getLocalPort())
            .service(ServiceSettings.Protocol.H2C, null)
            .bufferBytes(32 * MIB)
            .ticker(ticker)
            .timeouts(Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(1))
            .start();

    ConcurrentBatchesIT() throws IOException {}

    @Test
    void aLargerWindowIsAcknowledgedBeforeItIsUsed() throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())
                        .request(1, "POST", "/", false)
                        .data(1, FRAME, true);
                var director = accept()) {
            director.awaitFrame(Http2FrameTypes.DATA);

            director.frame(
                    Http2FrameTypes.SETTINGS,
                    0,
                    0,
                    ByteBuffer.allocate(6)
                            .putChar(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                            .putInt(MIB)
                            .array());

            assertThat(director.nextFrame().type()).isEqualTo(Http2FrameTypes.SETTINGS);
            director.respond(1, 204, true);
            assertThat(client.response(1).status()).isEqualTo("204");
        }
    }

    @Test
    void aRequestEndsBehindOthersThatWaitForTheirTurn() throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", false);
                var director = accept()) {
            director.nextRequest();

            endFirstRequestBehind(client, 2);

            assertThat(awaitEnd(director)).isOne();
        }
    }

    @Test
    void aRequestBeginsBehindOthersThatWaitForTheirTurn() throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())
                        .request(1, "POST", "/", false)
                        .data(1, FRAME, false);
                var director = accept()) {
            director.nextRequest();

            endFirstRequestBehind(client, 2);

            assertThat(director.nextRequest().streamId()).isEqualTo(3);
            assertThat(director.nextRequest().streamId()).isEqualTo(5);
        }
    }

    @Test
    void ifTheyAreTooLargeToHoldTheNewestAreRefused() throws Exception {
        try (var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", false);
                var director = accept()) {
            director.nextRequest();
            endFirstRequestBehind(client, 6);
            var ended = new FutureTask<>(() -> awaitEnd(director));
            Thread.ofVirtual().start(ended);

            Eventually.holds("the first request ends", Duration.ofSeconds(30), () -> {
                ticker.advance(Duration.ofMillis(200));
                return ended.isDone();
            });

            assertThat(ended.get()).isOne();
            assertThat(client.decode(client.awaitFrame(Http2FrameTypes.HEADERS)))
                    .containsEntry(":status", "503");
        }
    }

    private RawHttp2Connection accept() throws IOException {
        return RawHttp2Connection.accept(port, Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 1);
    }

    private static void endFirstRequestBehind(RawHttp2Connection client, int requests) {
        Thread.ofVirtual().start(() -> {
            try {
                for (int stream = 3; stream < 3 + 2 * requests; stream += 2) {
                    client.request(stream, "POST", "/", false);
                    for (int sent = 0; sent < MIB; sent += FRAME.length()) {
                        client.data(stream, FRAME, false);
                    }
                }
                client.data(1, "x", true);
            } catch (IOException _) {
                // The test has ended.
            }
        });
    }

    /// Returns the stream whose request ends first.
    private static int awaitEnd(RawHttp2Connection director) throws IOException {
        var frame = director.awaitFrame(Http2FrameTypes.DATA);
        return frame.endsStream() ? frame.streamId() : awaitEnd(director);
    }
}
