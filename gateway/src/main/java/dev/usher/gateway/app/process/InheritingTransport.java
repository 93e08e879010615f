package dev.usher.gateway.app.process;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.data.net.ServerSockets;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ServerChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Vert.x's epoll transport, with the sockets of its servers from [ServerSockets]. Vert.x has no way to listen on a
/// descriptor, and does not say for which address it wants a channel. So the addresses are named in advance.
/// *Thread-safe.*
final class InheritingTransport extends ProvidedEpollTransport {

    private final ServerSockets sockets;
    private final Queue<HostAndPort> addresses;

    /// @param addresses of the servers, in the order in which they begin to listen
    InheritingTransport(ServerSockets sockets, List<HostAndPort> addresses) {
        this.sockets = sockets;
        this.addresses = new ConcurrentLinkedQueue<>(addresses);
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
        if (domainSocket) {
            return super.serverChannelFactory(true);
        }
        var address = Objects.requireNonNull(addresses.poll(), "more servers than addresses");
        var unbound = super.serverChannelFactory(domainSocket);
        return () -> {
            var channel = sockets.openTcp(address, () -> acceptingLater(unbound.newChannel()));
            channel.pipeline().addLast(new PortCheck(address.port()));
            return channel;
        };
    }

    /// Vert.x closes the connections that it accepts between binding a socket and setting its server up.
    private ServerChannel acceptingLater(ServerChannel channel) {
        channel.config().setAutoRead(false);
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext ctx) {
                sockets.whenAccepting(() -> channel.config().setAutoRead(true));
                ctx.fireChannelActive();
            }
        });
        return channel;
    }

    /// Fails a server that listens out of turn: it would serve on the inherited socket of another one.
    private static final class PortCheck extends ChannelOutboundHandlerAdapter {

        private final int expected;

        PortCheck(int expected) {
            this.expected = expected;
        }

        @Override
        public void bind(ChannelHandlerContext ctx, SocketAddress address, ChannelPromise promise) {
            int port = ((InetSocketAddress) address).getPort();
            if (port == expected) {
                ctx.bind(address, promise);
            } else {
                promise.setFailure(new IllegalStateException(
                        "port of the next server: " + port + " (expected: " + expected + ")"));
            }
        }
    }
}
