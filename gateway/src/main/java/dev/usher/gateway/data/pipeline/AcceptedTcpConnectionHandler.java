package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.data.relay.tcp.ByteRelay;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollChannelOption;

/// Starts a [TcpConnectionSetup] on a connection that a TCP listener has accepted. *Stateless.*
final class AcceptedTcpConnectionHandler {
    /// The connection of a Device that has vanished is closed after four minutes, instead of the kernel's two hours.
    private static final int KEEPALIVE_IDLE_SECONDS = 120;

    private static final int KEEPALIVE_INTERVAL_SECONDS = 30;
    private static final int KEEPALIVE_PROBES = 4;

    private AcceptedTcpConnectionHandler() {}

    static void start(ListenerContext listener, Channel channel) {
        var setup = listener.setup();
        channel.closeFuture().addListener(_ -> listener.meters.connectionClosed());
        channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
        channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL, KEEPALIVE_INTERVAL_SECONDS);
        channel.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEPALIVE_PROBES);
        if (setup.settings().tcp().syslog() == null) {
            ByteRelay.configureReads(channel, setup.certificates() != null);
        }
        TcpConnectionSetup.start(listener, channel);
    }
}
