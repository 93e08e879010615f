package dev.usher.gateway.data.relay.http.h1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.ClientReads;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class BodyGathererTest {

    /// Otherwise every slow upload would keep a large buffer all the time, and its bytes would wait twice.
    @Test
    void onlyTheStartOfARequestWaitsInTheGateway() throws Exception {
        var loop = TestRelays.create(new FakeTicker(), Integer.MAX_VALUE).loop;
        Epoll.ensureAvailability();
        var client = new EpollSocketChannel();
        try {
            var gatherer = new BodyGatherer(loop, ClientReads.install(client, loop), client);
            var body = ProxiedMessageBody.ofLength(1 << 20);
            assertThat(gatherer.await(body)).isTrue();

            gatherer.stop();
            assertThat(gatherer.await(body)).isFalse();
            assertThat(gatherer.stop()).as("the kernel still gathers").isTrue();

            gatherer.onRequestEnd(false);
            assertThat(gatherer.await(body)).isTrue();
        } finally {
            client.fd().close();
        }
    }
}
