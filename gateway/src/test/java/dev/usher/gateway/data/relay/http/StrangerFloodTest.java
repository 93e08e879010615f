package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameWriter;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What clients without a token can make an event loop hold or do, before any request of theirs is authorised.
class StrangerFloodTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String HEAD = "GET / HTTP/1.1\r\nHost: a\r\n";
    private static final String LARGE = HEAD + "A: " + "a".repeat(16_000);

    private final HttpRelay relay = TestRelays.create(new FakeTicker(), 100_000);
    private final List<EmbeddedChannel> connections = new ArrayList<>();

    @AfterEach
    void close() {
        connections.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void largeUnfinishedHeadsShareABudgetThatSmallOnesDoNotNeed() {
        var first = send(LARGE);
        assertThat(received(send(LARGE)) + received(send(LARGE))).isEmpty();

        assertThat(received(send(LARGE))).startsWith("HTTP/1.1 503");
        assertThat(received(send(HEAD))).isEmpty();
        assertThat(received(send(LARGE + "\r\n\r\n"))).startsWith("HTTP/1.1 401");

        first.close();
        assertThat(received(send(LARGE))).isEmpty();
    }

    @Test
    void unfinishedHeaderBlocksOfHttp2CountToo() {
        var settings = "\0\0\0\4\0\0\0\0\0";
        var headersWithoutEnd = "\0\100\0\1\0\0\0\0\1" + "a".repeat(16_384);
        var start = Http2FrameWriter.PREFACE + settings + headersWithoutEnd;

        assertThat(received(send(start)) + received(send(start)) + received(send(start)))
                .doesNotContain(UnfinishedInputBudget.EXHAUSTED);
        assertThat(received(send(start))).contains(UnfinishedInputBudget.EXHAUSTED);
    }

    @Test
    void pipelinedRefusalsAreAnsweredInTurnsAndNoneIsLost() {
        var connection = send((HEAD + "\r\n").repeat(40));
        assertThat(refusals(connection)).isEqualTo(16);

        for (int expected : new int[] {16, 8}) {
            connection.advanceTimeBy(10, TimeUnit.MILLISECONDS);
            connection.runScheduledPendingTasks();
            assertThat(refusals(connection)).isEqualTo(expected);
        }
    }

    private EmbeddedChannel send(String text) {
        var connection = new EmbeddedChannel(relay.newClientHandler(
                new RejectingStages().all(),
                SampleExchanges.listenerSettings(
                        new ListenerLimits(1, 1, 32 * 1024, Long.MAX_VALUE),
                        new ListenerTimeouts(LIMIT, LIMIT, LIMIT, LIMIT, LIMIT)),
                SampleExchanges.address("192.0.2.1")));
        connections.add(connection);
        connection.freezeTime();
        connection.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
        return connection;
    }

    private static int refusals(EmbeddedChannel connection) {
        return received(connection).split("HTTP/1.1 401", -1).length - 1;
    }

    private static String received(EmbeddedChannel connection) {
        var text = new StringBuilder();
        for (ByteBuf out = connection.readOutbound(); out != null; out = connection.readOutbound()) {
            text.append(out.toString(US_ASCII));
            out.release();
        }
        return text.toString();
    }
}
