package dev.usher.gateway.data.relay.datagram;

import io.netty.channel.ChannelException;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// The UDP socket of Linux: a descriptor that an epoll event loop watches.
///
/// *Confined to one event loop* once it is registered, except [#kernelDrops].
public final class EpollUdpSocket extends Socket implements UdpSocket, EpollIoHandle {
    private static final EpollIoOps IN_AND_OUT = EpollIoOps.EPOLLIN.with(EpollIoOps.EPOLLOUT);

    /// The size of the result of `SO_MEMINFO`: nine numbers, of which the last counts the drops.
    private static final int MEMORY_INFO_BYTES = 36;

    private @Nullable IoRegistration registration;
    private Runnable onReady = () -> {};
    private int events = EpollIoOps.NONE.value();
    private long drops;

    private EpollUdpSocket(InetSocketAddress family) {
        super(newSocketDgram0(family.getAddress() instanceof Inet6Address));
    }

    private EpollUdpSocket(int descriptor) {
        super(descriptor);
    }

    private interface Setup {
        void apply(EpollUdpSocket socket) throws IOException;
    }

    private static EpollUdpSocket open(InetSocketAddress family, Setup setup) throws IOException {
        EpollUdpSocket socket = null;
        try {
            socket = new EpollUdpSocket(family);
            setup.apply(socket);
            return socket;
        } catch (IOException | ChannelException failure) {
            if (socket != null) {
                socket.close();
            }
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /// Opens one of the sockets that share the address of a listener. A wildcard takes both IP versions if the machine
    /// has IPv6, by the same test as for TCP.
    ///
    /// @param first whether this is the first socket of the address. The first allows sharing only after it is
    ///     bound, and so fails if another process has the address, instead of taking a part of that process's
    ///     datagrams.
    public static EpollUdpSocket listen(InetSocketAddress address, boolean first, int receiveBufferBytes)
            throws IOException {
        var local = lacksIpv6(address) ? allOfIpv6(address) : address;
        return open(local, socket -> {
            socket.prepareToListen(receiveBufferBytes);
            socket.setReusePort(!first);
            socket.bind(local);
            socket.setReusePort(true);
        });
    }

    /// Whether `address` is the wildcard of IPv4, on a machine that has IPv6 too.
    public static boolean lacksIpv6(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address host && host.isAnyLocalAddress() && isIPv6Preferred();
    }

    /// Opens a socket that takes only IPv6, at the port of `ipv4Wildcard`.
    public static EpollUdpSocket listenBeside(InetSocketAddress ipv4Wildcard, int receiveBufferBytes)
            throws IOException {
        var local = allOfIpv6(ipv4Wildcard);
        return open(local, socket -> {
            socket.prepareToListen(receiveBufferBytes);
            socket.setIntOpt(LinuxConstants.SOL_IPV6, LinuxConstants.IPV6_V6ONLY, 1);
            socket.bind(local);
        });
    }

    private static InetSocketAddress allOfIpv6(InetSocketAddress address) {
        return new InetSocketAddress(Inet6Address.ofLiteral("::"), address.getPort());
    }

    /// Uses a socket that systemd or another gateway process has bound.
    public static EpollUdpSocket inherit(int descriptor, int receiveBufferBytes) throws IOException {
        var socket = new EpollUdpSocket(descriptor);
        socket.prepareToListen(receiveBufferBytes);
        return socket;
    }

    @Override
    @SuppressWarnings("restricted") // Neither Java nor Netty has this system call.
    public EpollUdpSocket duplicate(int receiveBufferBytes) throws IOException {
        var linker = Linker.nativeLinker();
        var dup = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("dup"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        int descriptor;
        try {
            descriptor = (int) dup.invokeExact(intValue());
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
        if (descriptor < 0) {
            throw new IOException("too many open files");
        }
        return inherit(descriptor, receiveBufferBytes);
    }

    private void prepareToListen(int receiveBufferBytes) throws IOException {
        if (ipv6) {
            setIntOpt(LinuxConstants.SOL_IPV6, LinuxConstants.IPV6_RECVPKTINFO, 1);
        } else {
            setIntOpt(LinuxConstants.SOL_IP, LinuxConstants.IP_PKTINFO, 1);
        }
        // With CAP_NET_ADMIN the limit of net.core.rmem_max does not apply.
        if (!trySet(LinuxConstants.SOL_SOCKET, LinuxConstants.SO_RCVBUFFORCE, receiveBufferBytes)) {
            setReceiveBufferSize(receiveBufferBytes);
        }
    }

    @Override
    public UdpSocket openTo(InetSocketAddress director, @Nullable InetSocketAddress device) throws IOException {
        return open(director, socket -> {
            if (device != null) {
                socket.bindTransparently(device);
            }
            socket.connect(director);
        });
    }

    private void bindTransparently(InetSocketAddress device) throws IOException {
        if (ipv6 != device.getAddress() instanceof Inet6Address) {
            throw new IOException("source_address: transparent needs Devices and Directors of the same IP version");
        }
        if (ipv6) {
            setIntOpt(LinuxConstants.SOL_IPV6, LinuxConstants.IPV6_TRANSPARENT, 1);
        } else {
            setIntOpt(LinuxConstants.SOL_IP, LinuxConstants.IP_TRANSPARENT, 1);
        }
        setReuseAddress(true);
        try {
            bind(device);
        } catch (IOException _) {
            // The port is privileged, or a socket of this machine has it on all addresses.
            bind(new InetSocketAddress(device.getAddress(), 0));
        }
    }

    @Override
    public boolean supportsSegments() {
        return trySet(LinuxConstants.SOL_UDP, LinuxConstants.UDP_SEGMENT, 0);
    }

    private boolean trySet(int level, int option, int value) {
        try {
            setIntOpt(level, option, value);
            return true;
        } catch (IOException | ChannelException _) {
            return false;
        }
    }

    @Override
    public boolean isIpv6() {
        return ipv6;
    }

    /// Returns half of the socket's `SO_RCVBUF`, since Linux reports twice the granted size to allow for its own
    /// overhead.
    @Override
    public int grantedReceiveBufferBytes() throws IOException {
        return getReceiveBufferSize() / 2;
    }

    @Override
    public synchronized long kernelDrops() {
        if (isOpen()) {
            var info = ByteBuffer.allocate(MEMORY_INFO_BYTES).order(ByteOrder.nativeOrder());
            try {
                getRawOpt(LinuxConstants.SOL_SOCKET, LinuxConstants.SO_MEMINFO, info);
                // The kernel's counter has 32 bits, and wraps around.
                drops += Integer.toUnsignedLong(info.getInt(MEMORY_INFO_BYTES - Integer.BYTES) - (int) drops);
            } catch (IOException | ChannelException _) {
                // Linux before 4.12 does not tell.
            }
        }
        return drops;
    }

    @Override
    public void register(EventLoop eventLoop, Runnable task) throws IOException {
        onReady = task;
        var result = ((IoEventLoop) eventLoop).register(this);
        if (!result.isSuccess()) {
            throw new IOException("the event loop does not take the socket", result.cause());
        }
        registration = result.getNow();
        try {
            watch(Interest.READ);
        } catch (UncheckedIOException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public int receive(MessageVector vector, int count) {
        return vector.receive(intValue(), count);
    }

    @Override
    public int send(MessageVector vector, int count) {
        return vector.send(intValue(), count);
    }

    @Override
    public void watch(Interest interest) {
        var wanted = switch (interest) {
            // Not `NONE`, for which Netty takes a socket out of the event loop for good.
            case NOTHING -> EpollIoOps.EPOLLERR;
            case READ -> EpollIoOps.EPOLLIN;
            case READ_AND_WRITE -> IN_AND_OUT;
        };
        if (registration != null && wanted.value() != events) {
            events = wanted.value();
            registration.submit(wanted);
        }
    }

    @Override
    public void handle(IoRegistration source, IoEvent event) {
        if (isOpen()) {
            onReady.run();
        }
    }

    @Override
    public FileDescriptor fd() {
        return this;
    }

    @Override
    public synchronized void close() {
        if (registration != null) {
            registration.cancel();
            registration = null;
        }
        // The metrics keep a listener's socket, and must not keep its buffers.
        onReady = () -> {};
        try {
            super.close();
        } catch (IOException _) {
            // Linux has released the descriptor all the same.
        }
    }
}
