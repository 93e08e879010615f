package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostLookup;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UpstreamEndpointIT {

    @Test
    void aRefusedConnectionIsDescribedInTheWordsOfTheSystem() throws Exception {
        var eventLoop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()).next();
        // A socket that is bound and does not listen keeps its port closed.
        try (var closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var bootstrap = new Bootstrap().group(eventLoop).channel(EpollSocketChannel.class);
            var endpoint = new UpstreamEndpoint(bootstrap, HostLookup.of("127.0.0.1"), closed.getLocalPort(), null);
            var failure = new CompletableFuture<ConnectFailure>();

            eventLoop.execute(() -> endpoint.open(
                    new ChannelInboundHandlerAdapter(),
                    UpstreamEndpoint.HTTP1,
                    Duration.ofSeconds(30),
                    failure::complete));

            assertThat(failure.get(1, TimeUnit.MINUTES).reason())
                    .isEqualTo("Connection refused: 127.0.0.1:" + closed.getLocalPort());
        } finally {
            eventLoop.parent().shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
