package dev.usher.gateway.data.net;

import dev.usher.foundation.address.HostAndPort;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// All sockets that this gateway listens on: those that it has inherited, from systemd or from the process that it
/// replaces, and those that it binds. Inherited sockets are not read before [#startAccepting], so a start that
/// fails takes nothing from them. *Thread-safe:* one monitor.
public final class ServerSockets {

    /// An address of the configuration, and whether it is for UDP or TCP.
    public record Address(HostAndPort address, boolean udp) {}

    /// Inherited descriptors that no server has taken yet.
    private final Map<Address, List<Integer>> unused = new HashMap<>();

    private final List<ServerChannel> tcp = new ArrayList<>();
    private final List<FileDescriptor> udp = new ArrayList<>();
    private final List<Runnable> deferredStarts = new ArrayList<>();
    private final boolean hasInherited;
    private boolean accepting;

    /// Creates the registry with the sockets that the process has inherited.
    ///
    /// @param inherited the bound, non-blocking descriptors: one for a TCP address, one or more for a UDP address
    public ServerSockets(Map<Address, List<Integer>> inherited) {
        this.unused.putAll(inherited);
        this.hasInherited = !inherited.isEmpty();
    }

    public boolean hasInherited() {
        return hasInherited;
    }

    /// Whether [#openTcp] is going to use an inherited socket.
    public synchronized boolean hasInheritedTcp(HostAndPort address) {
        return unused.containsKey(new Address(address, false));
    }

    /// Returns the channel for a `ServerBootstrap` that is going to bind `address`: the inherited socket, if there
    /// is one.
    ///
    /// @param unbound creates the channel if no socket was inherited
    public synchronized ServerChannel openTcp(HostAndPort address, ChannelFactory<? extends ServerChannel> unbound) {
        var inherited = unused.remove(new Address(address, false));
        var channel = inherited == null ? unbound.newChannel() : adopt(inherited.getFirst());
        tcp.removeIf(earlier -> !earlier.isOpen());
        tcp.add(channel);
        return channel;
    }

    /// Wraps an inherited listening socket in a channel whose `bind` only succeeds. The channel is not read before
    /// that `bind` and [#startAccepting], since it has no handler for connections at first.
    private ServerChannel adopt(int descriptor) {
        var channel = new EpollServerSocketChannel(descriptor);
        channel.config().setAutoRead(false);
        channel.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void bind(ChannelHandlerContext ctx, SocketAddress alreadyBound, ChannelPromise promise) {
                whenAccepting(() -> channel.config().setAutoRead(true));
                promise.setSuccess();
            }
        });
        return channel;
    }

    /// Removes and returns the inherited descriptors of a UDP address; empty if the caller has to bind the address.
    public synchronized List<Integer> takeUdp(HostAndPort address) {
        return Objects.requireNonNullElse(unused.remove(new Address(address, true)), List.of());
    }

    /// Adds a socket of a UDP listener to the [#descriptors] that a successor process gets.
    public synchronized void addUdp(FileDescriptor socket) {
        udp.add(socket);
    }

    @SuppressWarnings("ReferenceEquality") // Equal ones have the same number, which may have been given out again.
    public synchronized void removeUdp(FileDescriptor socket) {
        udp.removeIf(each -> each == socket);
    }

    /// Runs `start` when [#startAccepting] is called, or now if that has already happened.
    public void whenAccepting(Runnable start) {
        synchronized (this) {
            if (!accepting) {
                deferredStarts.add(start);
                return;
            }
        }
        start.run();
    }

    /// Begins to read the inherited sockets. Blocks until the event loops read each UDP socket, except those that
    /// wait for the spool of the replaced process.
    public void startAccepting() {
        List<Runnable> starts;
        synchronized (this) {
            accepting = true;
            starts = List.copyOf(deferredStarts);
            deferredStarts.clear();
        }
        starts.forEach(Runnable::run);
    }

    /// Stops accepting TCP connections, which leaves them to the other process that shares the sockets.
    public synchronized void stopAccepting() {
        tcp.forEach(channel -> channel.config().setAutoRead(false));
    }

    /// The descriptors of all sockets, for the process that replaces this one.
    public synchronized List<Integer> descriptors() {
        var descriptors = new ArrayList<Integer>();
        unused.values().forEach(descriptors::addAll);
        for (var channel : tcp) {
            if (channel instanceof EpollServerSocketChannel socket && socket.isActive()) {
                descriptors.add(socket.fd().intValue());
            }
        }
        udp.stream().filter(FileDescriptor::isOpen).forEach(socket -> descriptors.add(socket.intValue()));
        return descriptors;
    }
}
