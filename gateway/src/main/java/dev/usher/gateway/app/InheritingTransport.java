package dev.usher.gateway.app;

import dev.usher.gateway.data.ingress.ServerSockets;
import dev.usher.membership.address.HostAndPort;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ServerChannel;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.transport.Transport;
import java.util.Objects;

/// Vert.x's epoll transport, with the sockets of its servers from [ServerSockets]. Vert.x has no way to listen on a
/// descriptor; but it configures a server and then asks for its channel, both on one thread. *Thread-safe.*
final class InheritingTransport extends EpollTransport implements Transport {

    @SuppressWarnings("ThreadLocalUsage") // Belongs to one instance of Vert.x.
    private final ThreadLocal<HostAndPort> configured = new ThreadLocal<>();

    private final ServerSockets sockets;

    InheritingTransport(ServerSockets sockets) {
        this.sockets = sockets;
    }

    @Override
    public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap bootstrap) {
        super.configure(options, domainSocket, bootstrap);
        configured.set(new HostAndPort(options.getHost(), options.getPort()));
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
        var address = Objects.requireNonNull(configured.get(), "a server was not configured first");
        configured.remove();
        var unbound = super.serverChannelFactory(domainSocket);
        return () -> sockets.openTcp(address, unbound);
    }

    @Override
    public String name() {
        return "epoll";
    }

    @Override
    public boolean available() {
        return isAvailable();
    }

    @Override
    public io.vertx.core.spi.transport.Transport implementation() {
        return this;
    }
}
