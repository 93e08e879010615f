package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.data.relay.tcp.ByteRelay;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.epoll.EpollChannelOption;
import org.jspecify.annotations.Nullable;

/// Starts a [TcpConnectionSetup] on each connection that a TCP listener has accepted. *Thread-safe.*
final class AcceptedTcpConnectionHandler extends ChannelInitializer<Channel> {
    /// The connection of a Device that has vanished is closed after four minutes, instead of the kernel's two hours.
    private static final int KEEPALIVE_IDLE_SECONDS = 120;

    private static final int KEEPALIVE_INTERVAL_SECONDS = 30;
    private static final int KEEPALIVE_PROBES = 4;

    private final ListenerContext listener;
    private final @Nullable ReloadableCertificates certificates;

    /// @param certificates null if the gateway does not terminate TLS
    AcceptedTcpConnectionHandler(ListenerContext listener, @Nullable ReloadableCertificates certificates) {
        this.listener = listener;
        this.certificates = certificates;
        // Makes the listener's metrics exist before its first connection.
        listener.meters.messages();
    }

    @Override
    protected void initChannel(Channel channel) {
        channel.closeFuture().addListener(_ -> listener.meters.connectionClosed());
        channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
        channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL, KEEPALIVE_INTERVAL_SECONDS);
        channel.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEPALIVE_PROBES);
        if (listener.settings.tcp().syslog() == null) {
            ByteRelay.configureReads(channel, certificates != null);
        }
        new TcpConnectionSetup(listener, certificates, channel).start();
    }
}
