package dev.usher.gateway.data.relay.http.exchange;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.HttpRelay;
import dev.usher.gateway.data.relay.http.RejectingStages;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The connections of one event loop, and the exchanges in flight on them.
class ClientConnectionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpRelay relay = TestRelays.create(new FakeTicker(), Integer.MAX_VALUE);
    private final List<EmbeddedChannel> connections = new ArrayList<>();

    @AfterEach
    void close() {
        connections.forEach(EmbeddedChannel::finishAndReleaseAll);
        assertThat(relay.clients.connections()).isZero();
    }

    @Test
    void addingAndRemovingInAnyOrderKeepsTheRest() {
        forAll(20, random -> {
            for (int i = 0; i < 50; i++) {
                if (connections.isEmpty() || random.nextInt(3) > 0) {
                    connect("GET /" + i);
                } else {
                    connections.remove(random.nextInt(connections.size())).finishAndReleaseAll();
                }
                assertThat(relay.clients.connections()).isEqualTo(connections.size());
                assertThat(relay.clients.liveExchanges())
                        .hasSize(connections.size())
                        .doesNotHaveDuplicates();
            }
        });
    }

    @Test
    void matchingExchangesAreCutThoughTheyRemoveThemselvesMeanwhile() {
        var first = connect("GET /");
        var second = connect("POST /");
        var third = connect("GET /");
        var kept = relay.clients.liveExchanges().stream()
                .filter(exchange -> exchange.requestHead().methodIs("POST"))
                .toList();

        int cut = relay.clients.cut(exchange -> !kept.contains(exchange), RejectionCause.TOKEN_REVOKED);

        assertThat(cut).isEqualTo(2);
        assertThat(List.of(response(first), response(third))).allMatch(response -> response.contains("token_revoked"));
        assertThat(response(second)).isEmpty();
        assertThat(relay.clients.liveExchanges()).isEqualTo(kept);
    }

    @Test
    void anIdleConnectionHasNoExchangeInFlight() {
        connect("");

        assertThat(relay.clients.liveExchanges()).isEmpty();
    }

    @Test
    void aRequestOnARestingConnectionCanBeCutAtOnce() {
        var connection = connect("GET /");
        relay.clients.cut(_ -> true, RejectionCause.NO_HEALTHY_DIRECTOR);
        relay.clients.checkTimeouts(false, Integer.MAX_VALUE);

        connection.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: a\r\n\r\n", US_ASCII));

        assertThat(relay.clients.cut(_ -> true, RejectionCause.TOKEN_REVOKED)).isOne();
    }

    /// Opens a connection and sends a request, which waits for a Director.
    ///
    /// @param request method and path; empty for none
    private EmbeddedChannel connect(String request) {
        var stages = new RejectingStages() {
            @Override
            public void connectUpstream(HttpExchange exchange) {}
        };
        stages.authorises = true;
        var connection = new EmbeddedChannel(relay.newClientHandler(
                stages.all(),
                SampleExchanges.listenerSettings(
                        new ListenerLimits(1, 1, 16 * 1024, Long.MAX_VALUE),
                        new ListenerTimeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT)),
                SampleExchanges.address("192.0.2.1")));
        connections.add(connection);
        if (!request.isEmpty()) {
            connection.writeInbound(Unpooled.copiedBuffer(request + " HTTP/1.1\r\nHost: a\r\n\r\n", US_ASCII));
        }
        return connection;
    }

    private static String response(EmbeddedChannel connection) {
        var text = new StringBuilder();
        for (io.netty.buffer.ByteBuf out = connection.readOutbound(); out != null; out = connection.readOutbound()) {
            text.append(out.toString(US_ASCII));
            out.release();
        }
        return text.toString();
    }
}
