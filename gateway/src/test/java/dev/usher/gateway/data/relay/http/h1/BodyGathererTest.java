package dev.usher.gateway.data.relay.http.h1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.ClientReads;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class BodyGathererTest {

    private final HttpEventLoopState loop = TestRelays.create(new FakeTicker(), Integer.MAX_VALUE).loop;
    private final EpollSocketChannel client = new EpollSocketChannel();
    private final BodyGatherer gatherer = new BodyGatherer(loop, ClientReads.install(client, loop), client);
    private final ProxiedMessageBody body = ProxiedMessageBody.ofLength(1 << 20);

    @BeforeAll
    static void loadNativeLibrary() {
        Epoll.ensureAvailability();
    }

    @AfterEach
    void close() throws IOException {
        client.fd().close();
    }

    /// Otherwise every slow upload would keep a large buffer all the time, and its bytes would wait twice.
    @Test
    void onlyTheStartOfARequestWaitsInTheGateway() {
        assertThat(gatherer.await(body)).isTrue();

        gatherer.stop();
        assertThat(gatherer.await(body)).isFalse();
        assertThat(gatherer.stop()).as("the kernel still gathers").isTrue();

        gatherer.onRequestEnd(false);
        assertThat(gatherer.await(body)).isTrue();
    }

    /// A sender without `TCP_NODELAY` may hold it back until the packet before it was read and acknowledged.
    @Test
    void theLastPacketIsNotWaitedFor() {
        gatherer.await(ProxiedMessageBody.ofLength(50_000));

        assertThat(client.config().getOption(new IntegerUnixChannelOption("SO_RCVLOWAT", 1, 18)))
                .isEqualTo(50_000 - (int) client.tcpInfo().sndMss());
    }

    @Test
    void gatheredBytesLeaveMostOfTheReceiveWindowOpen() {
        gatherer.await(body);

        assertThat(client.config().getReceiveBufferSize()).isGreaterThanOrEqualTo(4 * loop.readBytesMax());
    }
}
