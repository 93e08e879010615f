package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A Director reads a whole large request, and then says that it has not processed it.
@Timeout(60)
class LargeRequestRepeatIT {
    private static final int MIB = 1 << 20;

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final TestGatewayOptions options =
            TestGatewayOptions.with().director("one", port.getLocalPort()).service(ServiceSettings.Protocol.H2C, null);

    LargeRequestRepeatIT() throws IOException {}

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 4 * MIB + 5})
    void itIsRepeatedWholeAfterGoAwayAndAfterARefusal(int bytes) throws IOException {
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            var body = upload(client, bytes);
            try (var retiring = accept()) {
                readBody(retiring);
                retiring.goAway(0, Http2Error.NO_ERROR);
                try (var next = accept()) {
                    assertThat(Arrays.mismatch(readBody(next), body)).isEqualTo(-1);
                    next.reset(1, (int) Http2Error.REFUSED_STREAM.code());
                    assertThat(Arrays.mismatch(readBody(next), body)).isEqualTo(-1);
                    next.respond(3, 204, true);

                    assertThat(client.reply().status()).isEqualTo(204);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 1024", "3, 16"})
    void aboveItsLimitOrTheBudgetTheClientMustRepeatIt(int bodyMib, long memoryMib) throws IOException {
        try (var gateway = options.bufferBytes(memoryMib * MIB).start();
                var client = RawClient.connect(gateway.port())) {
            var body = upload(client, bodyMib * MIB);
            try (var director = accept()) {
                assertThat(Arrays.mismatch(readBody(director), body)).isEqualTo(-1);
                director.goAway(0, Http2Error.NO_ERROR);

                assertThat(client.reply().status()).isEqualTo(502);
            }
        }
    }

    private static byte[] upload(RawClient client, int bytes) {
        var body = new byte[bytes];
        new Random(bytes).nextBytes(body);
        Thread.ofVirtual().start(() -> {
            try {
                client.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: " + bytes + "\r\n\r\n");
                client.socket().getOutputStream().write(body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return body;
    }

    private RawHttp2Connection accept() throws IOException {
        return RawHttp2Connection.accept(port, Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 16 * MIB)
                .windowUpdate(0, 16 * MIB);
    }

    private static byte[] readBody(RawHttp2Connection director) throws IOException {
        var body = new ByteArrayOutputStream();
        RawHttp2Connection.Frame frame;
        do {
            frame = director.awaitFrame(Http2FrameTypes.DATA);
            body.writeBytes(frame.payload());
        } while (!frame.endsStream());
        return body.toByteArray();
    }
}
