package dev.usher.gateway.testkit;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// Puts ports of 127.0.0.1 at a distance, by relays that delay the connect and each direction. Half-closes and resets
/// arrive as such, after the data. The relays apply no back-pressure. *Thread-safe:* they share one event loop.
public final class Distance implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final long oneWayNanos;

    public Distance(Duration roundTrip) {
        this.oneWayNanos = roundTrip.toNanos() / 2;
    }

    /// Returns a TCP port that leads to `port`, whose server gets the first bytes a round trip after the connection.
    public int toTcp(int port) {
        var bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel client) {
                        delay(() -> connect(client, port));
                    }
                })
                .bind(LOOPBACK, 0);
        return portOf(bound);
    }

    private void connect(SocketChannel client, int port) {
        new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .handler(new Direction(client))
                .connect(LOOPBACK, port)
                .addListener((ChannelFuture connected) -> delay(() -> {
                    if (connected.isSuccess()) {
                        client.pipeline().addLast(new Direction((SocketChannel) connected.channel()));
                        client.config().setAutoRead(true);
                    } else {
                        reset(client);
                    }
                }));
    }

    /// Returns a UDP port that leads to `port`. Each sender gets a source port of its own, and its replies.
    public int toUdp(int port) {
        var target = new InetSocketAddress(LOOPBACK, port);
        Map<InetSocketAddress, ChannelFuture> bySender = new HashMap<>();
        return portOf(bindUdp((front, datagram) -> {
            var back = bySender.computeIfAbsent(
                    datagram.sender(), sender -> bindUdp((_, reply) -> sendLater(front, reply, sender)));
            sendLater(back.channel(), datagram, target);
        }));
    }

    private ChannelFuture bindUdp(BiConsumer<Channel, DatagramPacket> onDatagram) {
        return new Bootstrap()
                .group(loop)
                .channel(NioDatagramChannel.class)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(1 << 16))
                .handler(new SimpleChannelInboundHandler<DatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket datagram) {
                        onDatagram.accept(ctx.channel(), datagram);
                    }
                })
                .bind(LOOPBACK, 0);
    }

    private void sendLater(Channel socket, DatagramPacket datagram, InetSocketAddress target) {
        var bytes = ByteBufUtil.getBytes(datagram.content());
        delay(() -> socket.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(bytes), target)));
    }

    private static int portOf(ChannelFuture bound) {
        return ((InetSocketAddress) bound.syncUninterruptibly().channel().localAddress()).getPort();
    }

    private void delay(Runnable task) {
        var _ = loop.schedule(task, oneWayNanos, TimeUnit.NANOSECONDS);
    }

    private static void reset(SocketChannel socket) {
        if (socket.isOpen()) {
            socket.config().setSoLinger(0);
            socket.close();
        }
    }

    private static void closeIfEnded(SocketChannel socket) {
        if (socket.isShutdown()) {
            socket.close();
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private final class Direction extends SimpleChannelInboundHandler<ByteBuf> {
        private final SocketChannel target;

        Direction(SocketChannel target) {
            this.target = target;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf data) {
            var bytes = ByteBufUtil.getBytes(data);
            delay(() -> target.writeAndFlush(Unpooled.wrappedBuffer(bytes)));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                closeIfEnded((SocketChannel) ctx.channel());
                delay(() -> target.writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener(_ -> target.shutdownOutput().addListener(_ -> closeIfEnded(target))));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
            ctx.close();
            delay(() -> reset(target));
        }
    }
}
