package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.net.IpAddress;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// The UDP socket of systems without epoll: a channel of the JDK, which takes one system call for each datagram.
///
/// *Confined to one event loop* once it is registered, except [#duplicate].
public final class PortableUdpSocket implements UdpSocket {
    private final DatagramChannel channel;
    private final Selection selection;
    private final InetSocketAddress local;
    private Runnable onReady = () -> {};
    private int operations;
    /// The negative `errno` of an unreachable port or host that was found after the first datagram of a call,
    /// and which the next call returns; 0 if there is none.
    private int pendingError;

    /// The registration of a channel with the event loop's selector. A socket and its duplicates share it, as a
    /// selector has only one key for a channel.
    @SuppressWarnings("try") // Netty declares its close method.
    private static final class Selection extends NioSelectableChannelIoHandle<DatagramChannel> {
        final List<PortableUdpSocket> sockets = new CopyOnWriteArrayList<>();

        @Nullable
        IoRegistration registration;

        Selection(DatagramChannel channel) {
            super(channel);
        }

        @Override
        protected void handle(DatagramChannel channel, SelectionKey key) {
            for (var socket : sockets) {
                if (socket.operations != 0) {
                    socket.onReady.run();
                }
            }
        }

        void update() {
            if (registration != null && registration.isValid()) {
                registration.submit(NioIoOps.valueOf(
                        sockets.stream().mapToInt(socket -> socket.operations).reduce(0, (a, b) -> a | b)));
            }
        }
    }

    private interface Setup {
        void apply(DatagramChannel channel) throws IOException;
    }

    private interface Transfer {
        /// Sends or receives the message with this index, and returns false if the socket would block.
        boolean run(int message) throws IOException;
    }

    private PortableUdpSocket(DatagramChannel channel, Selection selection) throws IOException {
        this.channel = channel;
        this.selection = selection;
        this.local = (InetSocketAddress) channel.getLocalAddress();
        selection.sockets.add(this);
    }

    /// Opens the only socket of a listener. A wildcard takes both IP versions if the machine has IPv6.
    public static UdpSocket listen(InetSocketAddress address, int receiveBufferBytes) throws IOException {
        return open(address, channel -> askForBuffer(channel.bind(address), receiveBufferBytes));
    }

    /// Opens a socket that sends to `director`, and receives from nobody else. It ignores `device`, and always
    /// sends from an address of this machine.
    @Override
    public UdpSocket openTo(InetSocketAddress director, @Nullable InetSocketAddress device) throws IOException {
        return open(director, channel -> channel.connect(director));
    }

    private static UdpSocket open(InetSocketAddress family, Setup setup) throws IOException {
        var channel = family.getAddress() instanceof Inet6Address
                        || family.getAddress().isAnyLocalAddress()
                ? DatagramChannel.open()
                : DatagramChannel.open(StandardProtocolFamily.INET);
        try {
            channel.configureBlocking(false);
            setup.apply(channel);
            return new PortableUdpSocket(channel, new Selection(channel));
        } catch (IOException | UnsupportedAddressTypeException failure) {
            channel.close();
            throw failure instanceof IOException known ? known : new IOException("this machine has no IPv6", failure);
        }
    }

    private static void askForBuffer(DatagramChannel channel, int bytes) throws IOException {
        for (int asked = bytes; asked > 0; asked /= 2) {
            try {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, asked);
                return;
            } catch (SocketException _) {
                // Some systems refuse a size above their limit, where Linux grants less.
            }
        }
    }

    @Override
    public InetSocketAddress localAddress() {
        return local;
    }

    @Override
    public UdpSocket duplicate(int receiveBufferBytes) throws IOException {
        askForBuffer(channel, receiveBufferBytes);
        return new PortableUdpSocket(channel, selection);
    }

    @Override
    public int grantedReceiveBufferBytes() throws IOException {
        return channel.getOption(StandardSocketOptions.SO_RCVBUF);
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
    public void register(EventLoop eventLoop, Runnable task) throws IOException {
        onReady = task;
        if (selection.registration == null) {
            var result = ((IoEventLoop) eventLoop).register(selection);
            if (!result.isSuccess()) {
                throw new IOException("the event loop does not take the socket", result.cause());
            }
            selection.registration = result.getNow();
        }
        watch(Interest.READ);
    }

    @Override
    public void watch(Interest interest) {
        int wanted = switch (interest) {
            case NOTHING -> 0;
            case READ -> SelectionKey.OP_READ;
            case READ_AND_WRITE -> SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        };
        if (wanted != operations) {
            operations = wanted;
            selection.update();
        }
    }

    @Override
    public int receive(MessageVector vector, int count) {
        return repeat(count, message -> {
            var buffer = vector.payloadOf(message);
            if (!(channel.receive(buffer) instanceof InetSocketAddress source)) {
                return false;
            }
            vector.setReceived(message, buffer.position(), source, IpAddress.of(local.getAddress()));
            return true;
        });
    }

    @Override
    public int send(MessageVector vector, int count) {
        return repeat(count, message -> {
            var buffer = vector.payloadOf(message);
            if (!channel.isConnected()) {
                return channel.send(buffer, vector.recipient(message)) == buffer.limit();
            }
            if (!buffer.hasRemaining()) {
                throw new IOException("a connected channel sends no empty datagram");
            }
            return channel.write(buffer) > 0;
        });
    }

    private int repeat(int count, Transfer transfer) {
        int done = 0;
        int error = -LinuxConstants.EAGAIN;
        try {
            while (pendingError == 0 && done < count && transfer.run(done)) {
                done++;
            }
        } catch (PortUnreachableException _) {
            pendingError = -LinuxConstants.ECONNREFUSED;
        } catch (NoRouteToHostException _) {
            pendingError = -LinuxConstants.EHOSTUNREACH;
        } catch (IOException _) {
            error = -LinuxConstants.EIO;
        }
        if (done == 0 && pendingError != 0) {
            error = pendingError;
            pendingError = 0;
        }
        return done > 0 ? done : error;
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen() && selection.sockets.contains(this);
    }

    @Override
    public void close() {
        watch(Interest.NOTHING);
        // The metrics keep a listener's socket, and must not keep its buffers.
        onReady = () -> {};
        if (selection.sockets.remove(this) && selection.sockets.isEmpty()) {
            try (channel) {
                if (selection.registration != null) {
                    selection.registration.cancel();
                }
            } catch (IOException _) {
                // The descriptor is released all the same.
            }
        }
    }
}
