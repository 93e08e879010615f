package dev.usher.gateway.data.relay.http.h1;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.data.relay.http.HttpRelay;
import dev.usher.gateway.data.relay.http.RejectingStages;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How long a client may leave a response unread.
class UnreadResponseTimeoutTest {

    private static final Duration HEADER = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(60);

    private final FakeTicker ticker = new FakeTicker();
    private final HttpRelay relay = TestRelays.create(ticker, Integer.MAX_VALUE);
    private final RejectingStages stages = new RejectingStages();
    private final Client client = new Client();
    private final EmbeddedChannel connection = new EmbeddedChannel(
            client,
            relay.newClientHandler(
                    stages.all(),
                    SampleExchanges.listenerSettings(
                            new ListenerLimits(1, 1, 16 * 1024, Long.MAX_VALUE),
                            new ListenerTimeouts(HEADER, HEADER, IDLE, HEADER, IDLE)),
                    SampleExchanges.address("192.0.2.1")));

    @AfterEach
    void close() {
        connection.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep-alive", "close"})
    void aRejectedClientHasTheHeaderTimeout(String connectionOption) {
        sendRequest(connectionOption);

        assertClosedAfter(HEADER, false);
    }

    @Test
    void anAuthorisedClientHasTheIdleTimeout() {
        stages.authorises = true;
        sendRequest("keep-alive");

        assertClosedAfter(IDLE, false);
    }

    @Test
    void whileMemoryIsShortAClientHasTwoSeconds() {
        stages.authorises = true;
        sendRequest("keep-alive");

        assertClosedAfter(Duration.ofSeconds(2), true);
    }

    @Test
    void shortMemoryDoesNotCloseAClientThatHasReadItsResponse() {
        stages.authorises = true;
        client.reads = true;
        sendRequest("keep-alive");

        assertClosedAfter(IDLE, true);
    }

    private void sendRequest(String connectionOption) {
        var head = "GET / HTTP/1.1\r\nHost: a\r\nConnection: " + connectionOption + "\r\n\r\n";
        connection.writeInbound(Unpooled.copiedBuffer(head, US_ASCII));
    }

    private void assertClosedAfter(Duration timeout, boolean memoryShort) {
        ticker.advance(timeout.minusNanos(1));
        relay.clients.checkTimeouts(memoryShort, Integer.MAX_VALUE);
        assertThat(connection.isOpen()).isTrue();
        ticker.advance(Duration.ofNanos(1));
        relay.clients.checkTimeouts(memoryShort, Integer.MAX_VALUE);
        assertThat(connection.isOpen()).isFalse();
    }

    /// Keeps writes in the channel's buffer unless `reads`, like a client that does not read.
    private static final class Client extends ChannelOutboundHandlerAdapter {

        private boolean reads;

        @Override
        public void flush(ChannelHandlerContext ctx) {
            if (reads) {
                ctx.flush();
            }
        }
    }
}
