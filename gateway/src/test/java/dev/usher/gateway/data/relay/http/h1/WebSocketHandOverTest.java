package dev.usher.gateway.data.relay.http.h1;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.relay.http.HttpRelay;
import dev.usher.gateway.data.relay.http.RejectingStages;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a WebSocket takes over from the request that has opened it.
class WebSocketHandOverTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n";

    private final FakeTicker ticker = new FakeTicker();
    private final HttpRelay relay = TestRelays.create(ticker, Integer.MAX_VALUE);
    private final EmbeddedChannel client = new EmbeddedChannel();
    private final EmbeddedChannel director = new EmbeddedChannel();
    private final List<ExchangeSummary> ended = new ArrayList<>();

    @BeforeEach
    void requestAWebSocket() {
        var endpoint =
                new UpstreamEndpoint(new Bootstrap().group(director.eventLoop()), new TestHostName().lookup(), 1, null);
        var pool = new Http1ConnectionPool(relay.loop, endpoint, new UpstreamConnectionPool.Limits(1, TIMEOUT));
        var upstream = new Http1UpstreamHandler(relay.loop, pool);
        var state = new DirectorStateRegistry().of(SampleClusters.director("removed", 1));
        var stages = new RejectingStages() {
            @Override
            public void connectUpstream(HttpExchange exchange) {
                exchange.onConnected(upstream, InFlightSlot.acquire(SampleClusters.endpoint(state)));
            }

            @Override
            public void onEnded(ExchangeSummary summary) {
                ended.add(summary);
            }
        };
        stages.authorises = true;
        var settings = SampleExchanges.listenerSettings(
                new ListenerLimits(1, 1, 16 * 1024, Long.MAX_VALUE),
                new ListenerTimeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT));
        director.pipeline().addLast(upstream);
        client.pipeline().addLast(relay.newClientHandler(stages.all(), settings, SampleExchanges.address("192.0.2.1")));
        client.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: a\r\n" + UPGRADE, US_ASCII));
    }

    @AfterEach
    void close() {
        client.finishAndReleaseAll();
        director.finishAndReleaseAll();
        assertThat(relay.clients.connections()).isZero();
    }

    @Test
    void onlyTheWebSocketIsLiveAndLogged() {
        var request = relay.clients.liveExchanges().getFirst();

        agree();
        request.cut(RejectionCause.DIRECTOR_RESET);

        assertThat(relay.clients.liveExchanges()).singleElement().matches(RelayedExchange::isStream);
        assertThat(director.isOpen()).isTrue();

        client.close();

        assertThat(ended).extracting(ExchangeSummary::status).containsExactly(101);
    }

    /// The authorised cluster does not have the Director, so checking again schedules a cut.
    @Test
    void aCutThatWasScheduledDuringTheHandshakeClosesTheWebSocket() {
        var request = relay.clients.liveExchanges().getFirst();
        request.reauthorise();

        agree();
        ticker.advance(Duration.ofSeconds(1));
        relay.clients.checkTimeouts(false, Integer.MAX_VALUE);

        assertThat(request.summary().status()).isEqualTo(101);
        assertThat(request.summary().cause()).isEqualTo(RejectionCause.ROUTE_CHANGED);
    }

    @Test
    void theDirectorsHeadMayArriveByteByByte() {
        for (byte next : ("HTTP/1.1 101 Switching Protocols\r\nX-Long: " + "a".repeat(2000) + "\r\n" + UPGRADE)
                .getBytes(US_ASCII)) {
            director.writeInbound(Unpooled.buffer(16).writeByte(next));
        }

        assertThat(relay.clients.liveExchanges()).singleElement().matches(RelayedExchange::isStream);
    }

    /// Such a connection never becomes writable, so nothing would resume the client.
    @Test
    void aDirectorWhoseOutputHasEndedDoesNotPauseTheClient() {
        agree();
        var upstream = director.pipeline().get(Http1UpstreamHandler.class);
        director.pipeline().remove(upstream);
        director.close();

        upstream.flush();

        assertThat(client.config().isAutoRead()).isTrue();
    }

    private void agree() {
        director.writeInbound(Unpooled.copiedBuffer("HTTP/1.1 101 Switching Protocols\r\n" + UPGRADE, US_ASCII));
    }
}
