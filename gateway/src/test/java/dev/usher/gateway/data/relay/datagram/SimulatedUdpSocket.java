package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.net.IpAddress;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A listening socket, or one to a Director, whose datagrams a simulation carries.
public final class SimulatedUdpSocket implements UdpSocket {
    private static final InetSocketAddress LOCAL = new InetSocketAddress(InetAddress.getLoopbackAddress(), 514);

    private final Network network;
    private final int directorPort;
    private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>(0);
    private Runnable onReady = () -> {};
    private boolean refused;
    private boolean open = true;

    private record Arrival(IpAddress source, ByteBuffer bytes) {}

    public interface Network {
        /// Whether the socket's send buffer is full; then [SimulatedUdpSocket#wake] has to follow.
        boolean blocks(SimulatedUdpSocket socket);

        void send(SimulatedUdpSocket socket, int directorPort, ByteBuffer datagram);

        /// The gateway has just been told of an ICMP error.
        void onRefusalRead(int directorPort);
    }

    public SimulatedUdpSocket(Network network, int directorPort) {
        this.network = network;
        this.directorPort = directorPort;
    }

    /// Queues a datagram until [#wake].
    public void add(IpAddress source, byte[] datagram) {
        arrivals.add(new Arrival(source, ByteBuffer.wrap(datagram)));
    }

    public void wake() {
        if (open) {
            onReady.run();
        }
    }

    /// An ICMP error arrives, which the next call of the socket reports.
    public void refuse() {
        refused = true;
    }

    @Override
    public int receive(MessageVector vector, int countMax) {
        if (refused) {
            return takeRefusal();
        }
        int count = 0;
        for (; count < countMax && !arrivals.isEmpty(); count++) {
            var next = arrivals.remove();
            vector.payloadOf(count).put(next.bytes);
            vector.setReceived(
                    count, next.bytes.limit(), new InetSocketAddress(next.source.toInetAddress(), 1), IpAddress.v4(1));
        }
        return count == 0 ? -LinuxConstants.EAGAIN : count;
    }

    @Override
    public int send(MessageVector vector, int count) {
        if (refused) {
            return takeRefusal();
        }
        if (network.blocks(this)) {
            return -LinuxConstants.EAGAIN;
        }
        for (int i = 0; i < count; i++) {
            network.send(this, directorPort, vector.payloadOf(i));
        }
        return count;
    }

    private int takeRefusal() {
        refused = false;
        network.onRefusalRead(directorPort);
        return -LinuxConstants.ECONNREFUSED;
    }

    @Override
    public UdpSocket openTo(InetSocketAddress director, @Nullable InetSocketAddress device) {
        return new SimulatedUdpSocket(network, director.getPort());
    }

    @Override
    public UdpSocket duplicate(int receiveBufferBytes) {
        return new SimulatedUdpSocket(network, directorPort);
    }

    @Override
    public InetSocketAddress localAddress() {
        return LOCAL;
    }

    @Override
    public int grantedReceiveBufferBytes() {
        return 1 << 20;
    }

    @Override
    public long kernelDrops() {
        return 0;
    }

    @Override
    public boolean supportsSegments() {
        return false;
    }

    @Override
    public boolean isIpv6() {
        return true;
    }

    @Override
    public void register(EventLoop eventLoop, Runnable task) {
        onReady = task;
    }

    @Override
    public void watch(UdpSocket.Interest interest) {}

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
    }
}
