package dev.usher.gateway.data.server;

import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.pipeline.udp.UdpSocketPipeline;
import dev.usher.gateway.data.relay.datagram.EpollUdpSocket;
import dev.usher.gateway.data.relay.datagram.MessageVector;
import dev.usher.gateway.data.relay.datagram.PortableUdpSocket;
import dev.usher.gateway.data.relay.datagram.SourceSteering;
import dev.usher.gateway.data.relay.datagram.UdpSocket;
import dev.usher.gateway.data.relay.datagram.UdpSocketGroup;
import dev.usher.gateway.data.shared.NettyResources;
import io.netty.channel.IoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The sockets of a UDP listener: one for each event loop, or those that it has inherited. The kernel gives all
/// datagrams of one source address and port to the same socket (`SO_REUSEPORT`); with `flow`, or syslog that is
/// sent on by TCP or OTLP, all those of one address. Without epoll there is only one socket. *Thread-safe.*
final class UdpListenerSocket implements ListenerSocket {
    private static final Logger LOG = System.getLogger(UdpListenerSocket.class.getName());

    /// The most sockets that receive datagrams at a UDP listener which sends them on as syslog by TCP or OTLP.
    /// Each socket has its own connections to Directors, of which syslog-ng accepts only ten by default.
    private static final int SOCKETS_FOR_TCP_MAX = 2;

    private final ListenerContext listener;
    private final NettyResources netty;
    private final Resources resources;
    private final List<UdpSocket> sockets;
    private final List<UdpSocketPipeline> pipelines = new ArrayList<>();
    private final boolean inherited;
    private final int port;
    private final int grantedBytes;
    private volatile boolean started;

    record Resources(NettyResources netty, List<EventLoopState> states, OpenFileBudget openFiles) {}

    private UdpListenerSocket(ListenerContext listener, Resources resources, List<UdpSocket> sockets, boolean inherited)
            throws IOException {
        this.listener = listener;
        this.resources = resources;
        this.netty = resources.netty;
        this.sockets = sockets;
        this.inherited = inherited;
        this.port = sockets.getFirst().localAddress().getPort();
        this.grantedBytes = sockets.getFirst().grantedReceiveBufferBytes();
        var states = resources.states;
        var group = new UdpSocketGroup();
        for (var socket : sockets) {
            pipelines.add(new UdpSocketPipeline(
                    listener, states.get(pipelines.size() % states.size()), resources.openFiles, socket, group));
        }
    }

    /// Opens the sockets of a UDP listener, one for each event loop, or takes over inherited ones. It uses all
    /// inherited sockets, however many event loops there are, because the kernel goes on filling each of them.
    static UdpListenerSocket bind(ListenerContext listener, Resources resources) throws IOException {
        var netty = resources.netty;
        var address = listener.settings().address();
        if (!(netty.eventLoops().next() instanceof IoEventLoop loop && loop.isIoType(EpollIoHandler.class))) {
            requirePortable(listener);
            var local = new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
            return new UdpListenerSocket(
                    listener, resources, List.of(PortableUdpSocket.listen(local, bufferBytes(listener))), false);
        }
        MessageVector.prepareCalls();
        var descriptors = netty.serverSockets().takeUdp(address);
        int bufferBytes = bufferBytes(listener);
        if (!descriptors.isEmpty()) {
            var sockets = openAll(
                    descriptors.size(), opened -> EpollUdpSocket.inherit(descriptors.get(opened.size()), bufferBytes));
            warnOfEarlierDrops(listener, sockets);
            return new UdpListenerSocket(listener, resources, withIpv6(listener, sockets), true);
        }
        var host = InetAddress.getByName(address.host());
        var sockets = openAll(resources.states.size(), opened -> {
            int port = opened.isEmpty()
                    ? address.port()
                    : opened.getFirst().localAddress().getPort();
            return EpollUdpSocket.listen(new InetSocketAddress(host, port), opened.isEmpty(), bufferBytes);
        });
        if (steersByAddress(listener)) {
            // Datagrams collect in the sockets from now on. A failure is reported at the start.
            var _ = SourceSteering.byAddress(used(listener, sockets));
        }
        return new UdpListenerSocket(listener, resources, sockets, false);
    }

    /// Returns the `inherited` sockets, and one more for IPv6 if they are a wildcard that takes only IPv4. A bound
    /// socket cannot change its IP version, and replacing it would lose datagrams.
    private static List<UdpSocket> withIpv6(ListenerContext listener, List<UdpSocket> inherited) {
        if (!inherited.stream().map(UdpSocket::localAddress).allMatch(EpollUdpSocket::lacksIpv6)) {
            return inherited;
        }
        var all = new ArrayList<>(inherited);
        try {
            all.add(EpollUdpSocket.listenBeside(inherited.getFirst().localAddress(), bufferBytes(listener)));
        } catch (IOException failure) {
            LOG.log(
                    Level.WARNING,
                    "listener {0} takes only IPv4, as its port cannot be bound for IPv6: {1}",
                    listener.name,
                    failure.getMessage());
        }
        return all;
    }

    private static void requirePortable(ListenerContext listener) throws IOException {
        var problem = LinuxOnlySettings.problem(listener.settings());
        if (problem != null) {
            throw new IOException(problem);
        }
    }

    private interface SocketOpener {
        UdpSocket openNext(List<UdpSocket> opened) throws IOException;
    }

    private static List<UdpSocket> openAll(int count, SocketOpener opener) throws IOException {
        var opened = new ArrayList<UdpSocket>();
        try {
            while (opened.size() < count) {
                opened.add(opener.openNext(opened));
            }
            return opened;
        } catch (IOException failure) {
            opened.forEach(UdpSocket::close);
            throw failure;
        }
    }

    private static int bufferBytes(ListenerContext listener) {
        return ((UdpListenerSettings) listener.settings().protocol()).receiveBufferBytes();
    }

    private static boolean steersByAddress(ListenerContext listener) {
        var settings = (UdpListenerSettings) listener.settings().protocol();
        return settings.flows().protocol() != FlowProtocol.NONE || settings.syslog() != null;
    }

    private static List<UdpSocket> used(ListenerContext listener, List<UdpSocket> sockets) {
        return listener.settings().protocol().syslog() == null
                ? sockets
                : sockets.subList(0, Math.min(sockets.size(), SOCKETS_FOR_TCP_MAX));
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public boolean isInherited() {
        return inherited;
    }

    @Override
    public void start() {
        started = true;
        steer();
        report(bufferBytes(listener));
        descriptors().forEach(netty.serverSockets()::addUdp);
        if (inherited) {
            netty.serverSockets().whenAccepting(this::startReading);
        } else {
            startReading();
        }
    }

    private void startReading() {
        Runnable read = () -> pipelines.forEach(UdpSocketPipeline::startListening);
        var spool = listener.spool;
        boolean waits = inherited && spool != null && spool.awaitsPredecessor();
        if (!waits) {
            read.run();
        }
        if (spool != null) {
            spool.whenSocketsAreFree(waits ? read : () -> {});
        }
    }

    /// The sockets that another process can take over.
    private Stream<EpollUdpSocket> descriptors() {
        return sockets.stream().filter(EpollUdpSocket.class::isInstance).map(EpollUdpSocket.class::cast);
    }

    /// Tells the kernel how to spread datagrams over the sockets: by source address for flows and syslog, and
    /// otherwise by address and port. It is done at each start, because inherited and shared sockets are still
    /// steered as their last listener needed it.
    private void steer() {
        // The kernel spreads datagrams only among sockets of one IP version.
        sockets.stream()
                .collect(Collectors.groupingBy(UdpSocket::isIpv6))
                .values()
                .forEach(this::steer);
    }

    private void steer(List<UdpSocket> group) {
        if (!steersByAddress(listener)) {
            SourceSteering.byAddressAndPort(group);
        } else if (!SourceSteering.byAddress(used(listener, group))) {
            LOG.log(
                    Level.WARNING,
                    "listener {0}: the kernel refused SO_ATTACH_REUSEPORT_CBPF, so what a Device sends from several"
                            + " ports may change its order, and flows may reach a new Director before their sampling rates",
                    listener.name);
        }
    }

    @Override
    public ListenerSocket shareWith(ListenerContext successor) throws IOException {
        if (sockets.getFirst() instanceof PortableUdpSocket) {
            requirePortable(successor);
        }
        int bufferBytes = bufferBytes(successor);
        var duplicates =
                openAll(sockets.size(), opened -> sockets.get(opened.size()).duplicate(bufferBytes));
        return new UdpListenerSocket(successor, resources, duplicates, inherited);
    }

    @Override
    public void stop() {
        descriptors().forEach(netty.serverSockets()::removeUdp);
        if (started) {
            pipelines.forEach(UdpSocketPipeline::stopListening);
        } else {
            sockets.forEach(UdpSocket::close);
        }
    }

    @Override
    public void release() {
        stop();
        pipelines.forEach(UdpSocketPipeline::closeSocket);
    }

    private static void warnOfEarlierDrops(ListenerContext listener, List<UdpSocket> inherited) {
        long drops = inherited.stream().mapToLong(UdpSocket::kernelDrops).sum();
        if (drops > 0) {
            LOG.log(
                    Level.WARNING,
                    "listener {0}: the kernel had dropped {1} datagrams at its sockets before this process started",
                    listener.name,
                    Long.toString(drops));
        }
    }

    private void report(int askedBytes) {
        var counters = listener.meters.datagrams();
        for (var socket : sockets) {
            // An inherited or shared socket has counted since it was bound.
            long earlier = socket.kernelDrops();
            counters.kernelDrops.add(() -> socket.kernelDrops() - earlier);
        }
        counters.receiveBufferAskedBytes.set(askedBytes);
        counters.receiveBufferGrantedBytes.set(grantedBytes);
        if (grantedBytes < askedBytes) {
            // Few kernels grant the default.
            LOG.log(
                    askedBytes == UdpListenerSettings.RECEIVE_BUFFER_DEFAULT ? Level.INFO : Level.WARNING,
                    "listener {0}: the kernel granted a receive_buffer of {1} bytes instead of {2}; for larger bursts,"
                            + " allow more with: sysctl -w {3}={2}",
                    listener.name,
                    Integer.toString(grantedBytes),
                    Integer.toString(askedBytes),
                    PlatformDependent.isOsx() ? "kern.ipc.maxsockbuf" : "net.core.rmem_max");
        }
    }
}
