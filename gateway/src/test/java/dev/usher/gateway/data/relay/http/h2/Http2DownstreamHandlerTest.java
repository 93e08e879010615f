package dev.usher.gateway.data.relay.http.h2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.HttpRelay;
import dev.usher.gateway.data.relay.http.RejectingStages;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameWriter;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long a client may keep its HTTP/2 connection, and when that is not read.
class Http2DownstreamHandlerTest {

    private static final Duration HEADER = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofDays(1);

    private final FakeTicker ticker = new FakeTicker();
    private final HttpRelay relay = TestRelays.create(ticker, 1024);
    private final List<HttpExchange> connecting = new ArrayList<>();
    private boolean outdated;
    private final RejectingStages stages = new RejectingStages() {
        @Override
        public boolean isOutdated() {
            return outdated;
        }

        @Override
        public void connectUpstream(HttpExchange exchange) {
            if (!exchange.requestHead().methodIs("HEAD")) {
                connecting.add(exchange);
            } else {
                super.connectUpstream(exchange);
            }
        }
    };
    private final EmbeddedChannel connection = new EmbeddedChannel(relay.newClientHandler(
            stages.all(),
            SampleExchanges.listenerSettings(
                    new ListenerLimits(1, 1, 32 * 1024, Long.MAX_VALUE),
                    new ListenerTimeouts(HEADER, HEADER, IDLE, HEADER, IDLE)),
            SampleExchanges.address("192.0.2.1")));
    private int requests;

    @BeforeEach
    void sendPreface() {
        connection.writeInbound(Unpooled.wrappedBuffer(HttpCharacters.bytes(Http2FrameWriter.PREFACE)));
    }

    @AfterEach
    void close() {
        connection.finishAndReleaseAll();
    }

    @Test
    void keepAlivePingsEveryTenSecondsAreNoFlood() {
        authorise();

        for (int i = 0; i < 8_000; i++) {
            connection.writeInbound(ping());
            passSeconds(10);
        }

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void framesInPiecesDoNotKeepAConnectionWithoutARequestOpen() {
        var ping = ping();

        connection.writeInbound(ping.readRetainedSlice(4));
        passSeconds(6);
        connection.writeInbound(ping);
        passSeconds(6);

        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void everyReadMayEndWithinAFrame() {
        authorise();
        connection.writeInbound(ping().slice(0, 4));

        for (int i = 0; i < 30 && connection.isOpen(); i++) {
            connection.writeInbound(ping().skipBytes(4), ping().slice(0, 4));
            passSeconds(1);
        }

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void continuationsDoNotRestartTheHeaderTimeout() {
        authorise();
        connection.writeInbound(frame(Http2FrameTypes.HEADERS, 0, 3, new byte[0]));

        for (int i = 0; i < 12 && connection.isOpen(); i++) {
            connection.writeInbound(frame(Http2FrameTypes.CONTINUATION, 0, 3, new byte[0]));
            passSeconds(1);
        }

        assertThat(connection.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1001", "10000, 51"})
    void rejectedRequestsEndTheConnectionTheSoonerTheLargerTheyAre(int fieldBytes, int answered) {
        while (connection.isOpen() && requests < 2_000) {
            request(fieldBytes);
        }

        assertThat(requests).isEqualTo(answered);
    }

    @Test
    void rejectedRequestsBetweenAuthorisedOnesDoNotEndTheConnection() {
        while (connection.isOpen() && requests < 5_000) {
            stages.authorises = requests % 2 == 0;
            request(1);
        }

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void earlyWebSocketFramesStayCountedUntilTheDirectorHasAgreed() {
        stages.authorises = true;
        var block = RawHttp2Connection.encode(
                ":method: CONNECT", ":scheme: http", ":path: /", ":authority: a", ":protocol: websocket");
        connection.writeInbound(frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, 1, block));
        connection.writeInbound(frame(Http2FrameTypes.DATA, 0, 1, new byte[2048]));
        assertThat(connection.config().isAutoRead()).isFalse();
        var stream = connecting.getFirst().client();

        stream.onDirectorConnected(true);
        assertThat(connection.config().isAutoRead()).as("read once connected").isFalse();

        stream.setReading(true);
        assertThat(connection.config().isAutoRead()).as("read once writable").isFalse();
    }

    @Test
    void aRestingConnectionNoticesAChangedListenerWithinTenChecks() {
        authorise();
        passSeconds(1);

        outdated = true;
        for (int i = 0; i < 10; i++) {
            relay.clients.checkTimeouts(false, Integer.MAX_VALUE);
        }
        connection.runPendingTasks();

        assertThat(connection.outboundMessages()).as("GOAWAY").isNotEmpty();
    }

    @Test
    void theHeaderTimeoutOfARestingConnectionStartsWithTheFrame() {
        authorise();
        passSeconds(1);
        passSeconds(60);

        connection.writeInbound(ping().slice(0, 4));
        passSeconds(9);
        assertThat(connection.isOpen()).isTrue();

        passSeconds(1);
        assertThat(connection.isOpen()).isFalse();
    }

    /// A Director that answers while it reads goes on only when the client has opened its window.
    @Test
    void aSingleStreamIsReadUpToTheWindowUpdateThatItsResponseWaitsFor() {
        blockInBothDirections();

        for (int i = 0; i < 3; i++) {
            relay.clients.checkTimeouts(false, 512 << 10);
        }

        assertThat(connection.config().isAutoRead()).isTrue();
    }

    @Test
    void withoutMemoryForThatTheStreamEndsWithACause() {
        var exchange = blockInBothDirections();

        ticker.advance(Duration.ofSeconds(5));
        relay.clients.checkTimeouts(false, 256 << 10);

        assertThat(exchange.summary().cause()).isEqualTo(RejectionCause.OVERLOADED);
    }

    /// gRPC's C core does that for a call that is cancelled while it waits behind others.
    @Test
    void aStreamMayBeCancelledBeforeItsHeaders() {
        authorise();

        connection.writeInbound(frame(Http2FrameTypes.RST_STREAM, 0, 7, new byte[] {0, 0, 0, 8}));

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void aBrokenRuleIsRecordedForTheRequestsThatItEnds() {
        var exchange = startUpload();

        connection.writeInbound(frame(Http2FrameTypes.DATA, 0, 9, new byte[1]));

        assertThat(exchange.summary().cause()).isEqualTo(RejectionCause.BAD_REQUEST);
        assertThat(exchange.summary().detail()).isEqualTo("frame on a stream that was not opened");
    }

    private HttpExchange blockInBothDirections() {
        var exchange = startUpload();
        exchange.client().write(Unpooled.wrappedBuffer(new byte[100_000]), 100_000);
        for (int i = 0; i < 64; i++) {
            connection.writeInbound(frame(Http2FrameTypes.DATA, 0, 1, new byte[16_384]));
        }
        assertThat(connection.config().isAutoRead()).isFalse();
        return exchange;
    }

    private HttpExchange startUpload() {
        stages.authorises = true;
        var block = RawHttp2Connection.encode(":method: POST", ":scheme: http", ":path: /", ":authority: a");
        connection.writeInbound(frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, 1, block));
        return connecting.getFirst();
    }

    private void authorise() {
        stages.authorises = true;
        request(1);
    }

    private void request(int fieldBytes) {
        var block = RawHttp2Connection.encode(
                ":method: HEAD", ":scheme: http", ":path: /", ":authority: a", "x: " + "y".repeat(fieldBytes));
        int flags = Http2Flags.END_HEADERS | Http2Flags.END_STREAM;
        connection.writeInbound(frame(Http2FrameTypes.HEADERS, flags, 2 * requests++ + 1, block));
        connection.releaseOutbound();
    }

    private void passSeconds(int seconds) {
        ticker.advance(Duration.ofSeconds(seconds));
        relay.clients.checkTimeouts(false, Integer.MAX_VALUE);
        connection.releaseOutbound();
    }

    private static ByteBuf ping() {
        return frame(Http2FrameTypes.PING, 0, 0, new byte[Long.BYTES]);
    }

    private static ByteBuf frame(byte type, int flags, int streamId, byte[] payload) {
        return Unpooled.buffer()
                .writeMedium(payload.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(streamId)
                .writeBytes(payload);
    }
}
