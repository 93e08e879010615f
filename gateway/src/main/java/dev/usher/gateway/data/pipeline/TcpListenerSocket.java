package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// One listener's use of a listening TCP socket, which passes from one listener to another without being closed.
/// *Thread-safe.*
final class TcpListenerSocket implements ListenerSocket {
    private static final int BACKLOG = 4096;
    private static final AttributeKey<ListenerContext> LISTENER = AttributeKey.valueOf("usher.listener");

    private final ListenerContext listener;
    private final Acceptor acceptor;
    private final Channel channel;
    private final AtomicBoolean stopped = new AtomicBoolean();

    /// Whether [ServerSockets#startAccepting] starts it.
    private final boolean inherited;

    private TcpListenerSocket(ListenerContext listener, Acceptor acceptor, Channel channel, boolean inherited) {
        this.listener = listener;
        this.acceptor = acceptor;
        this.channel = channel;
        this.inherited = inherited;
        acceptor.users.incrementAndGet();
    }

    static TcpListenerSocket bind(ListenerContext listener, NettyResources netty) throws IOException {
        var address = listener.setup().settings().address();
        boolean inherited = netty.serverSockets().hasInheritedTcp(address);
        var acceptor = new Acceptor(listener);
        ChannelFactory<ServerChannel> channelFactory =
                () -> netty.serverSockets().openTcp(address, netty.serverChannelFactory());
        var bound = new ServerBootstrap()
                .group(netty.acceptors(), netty.eventLoops())
                .channelFactory(channelFactory)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .handler(acceptor)
                .childHandler(new ConnectionStarter())
                .bind(address.host(), address.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        return new TcpListenerSocket(listener, acceptor, bound.channel(), inherited);
    }

    @Override
    public int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    @Override
    public boolean isInherited() {
        return inherited;
    }

    @Override
    public void start() {
        acceptor.listener = listener;
        if (!inherited) {
            channel.config().setAutoRead(true);
        }
    }

    @Override
    public ListenerSocket shareWith(ListenerContext successor) {
        return new TcpListenerSocket(successor, acceptor, channel, inherited);
    }

    @Override
    public void stop() {
        if (stopped.compareAndSet(false, true) && acceptor.users.decrementAndGet() == 0) {
            channel.close().awaitUninterruptibly();
        }
    }

    @Override
    public void release() {
        stop();
    }

    /// Hands each new connection to the listener that has the socket now.
    private static final class Acceptor extends ChannelInboundHandlerAdapter {
        private final AtomicInteger users = new AtomicInteger();
        private volatile ListenerContext listener;

        Acceptor(ListenerContext listener) {
            this.listener = listener;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            var connection = (Channel) message;
            var current = listener;
            if (ConnectionAdmission.admit(current, connection)) {
                connection.attr(LISTENER).set(current);
                ctx.fireChannelRead(connection);
            }
        }
    }

    private static final class ConnectionStarter extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel connection) {
            var listener = connection.attr(LISTENER).get();
            if (listener.setup().settings().protocol() instanceof TcpListenerSettings) {
                AcceptedTcpConnectionHandler.start(listener, connection);
            } else {
                AcceptedHttpConnectionHandler.start(listener, connection);
            }
        }
    }
}
