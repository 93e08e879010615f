package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.config.UdpListenerSettings;
import dev.usher.gateway.data.ingress.ConnectionLimiter;
import dev.usher.gateway.data.relay.datagram.UdpSocket;
import io.netty.channel.IoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Binds one socket of a UDP listener for each event loop. The kernel gives all datagrams of one source address and
/// port to the same socket (`SO_REUSEPORT`). Blocks; not for an event loop.
record UdpListenerBinder(
        ListenerSettings settings, DataPlane dataPlane, DataPlaneDependencies shared, NettyResources netty) {
    private static final Logger LOG = System.getLogger(UdpListenerBinder.class.getName());

    BoundListener bind(Collection<EventLoopState> states) throws IOException {
        if (!(netty.eventLoops().next() instanceof IoEventLoop loop && loop.isIoType(EpollIoHandler.class))) {
            throw new IOException("protocol: udp needs Linux, with the native epoll transport");
        }
        var limiter = new ConnectionLimiter(settings.limits(), _ -> false);
        int asked = ((UdpListenerSettings) settings.protocol()).receiveBufferBytes();
        var inherited = netty.serverSockets().takeUdp(settings.address());
        var sockets = inherited.isEmpty() ? openSockets(states.size(), asked) : inherit(inherited, asked);
        report(sockets, asked, sockets.getFirst().grantedReceiveBufferBytes());
        var loops = List.copyOf(states);
        var entrances = new ArrayList<UdpSocketPipeline>();
        for (var socket : sockets) {
            var state = loops.get(entrances.size() % loops.size());
            var entrance = new UdpSocketPipeline(this, state, limiter, socket);
            Runnable start = () -> state.eventLoop.submit(entrance::start).syncUninterruptibly();
            if (inherited.isEmpty()) {
                start.run();
            } else {
                netty.serverSockets().whenAccepting(start);
            }
            netty.serverSockets().addUdp(socket);
            entrances.add(entrance);
        }
        int port = sockets.getFirst().localAddress().getPort();
        return new BoundListener(port, () -> entrances.forEach(UdpSocketPipeline::stopListening));
    }

    /// Uses all inherited sockets, however many event loops there are: the kernel goes on filling each of them.
    private static List<UdpSocket> inherit(List<Integer> descriptors, int bufferBytes) throws IOException {
        var sockets = new ArrayList<UdpSocket>();
        for (int descriptor : descriptors) {
            sockets.add(UdpSocket.inherit(descriptor, bufferBytes));
        }
        return sockets;
    }

    private List<UdpSocket> openSockets(int count, int bufferBytes) throws IOException {
        var host = InetAddress.getByName(settings.address().host());
        var sockets = new ArrayList<UdpSocket>();
        try {
            int port = settings.address().port();
            for (int i = 0; i < count; i++) {
                sockets.add(UdpSocket.listen(new InetSocketAddress(host, port), i == 0, bufferBytes));
                port = sockets.getFirst().localAddress().getPort();
            }
            return sockets;
        } catch (IOException failure) {
            sockets.forEach(UdpSocket::close);
            throw failure;
        }
    }

    private void report(List<UdpSocket> sockets, int askedBytes, int grantedBytes) {
        var counters = shared.meters().listener(settings.name()).datagrams();
        sockets.forEach(socket -> counters.kernelDrops.add(socket::kernelDrops));
        counters.receiveBufferAskedBytes.set(askedBytes);
        counters.receiveBufferGrantedBytes.set(grantedBytes);
        if (grantedBytes < askedBytes) {
            LOG.log(
                    Level.WARNING,
                    "listener {0}: the kernel granted a receive_buffer of {1} bytes instead of {2}, so bursts may be"
                            + " dropped; allow more with: sysctl -w net.core.rmem_max={2}",
                    settings.name(),
                    Integer.toString(grantedBytes),
                    Integer.toString(askedBytes));
        }
    }
}
