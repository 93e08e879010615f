package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.address.HostLookup;
import dev.usher.gateway.data.relay.device.RecentMessages;
import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.InFlightSlot;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A socket that is connected to one Director, and counts as in flight there. *Confined to one event loop.*
final class DirectorSocket {
    /// The result of [#write] for a datagram that the kernel does not take although it has room.
    static final int REJECTED = -1;

    /// How long a drain gives a Director to read the last datagrams.
    private static final long READ_NANOS = Duration.ofMillis(200).toNanos();

    private final DatagramRelayContext context;
    private final DatagramForwarder owner;
    private final UdpSocket socket;
    private final InFlightSlot slot;
    private final HostLookup host;
    private final InetAddress address;
    /// Empty with a spool, which sends such datagrams again.
    private final RecentMessages recent;
    private final long openedNanos;
    private boolean segmented;
    private boolean blocked;
    private long lastWriteNanos;
    private long awaitedReplies;

    /// @param host must have an address
    /// @param device the foreign address to send from; null for one of this machine
    DirectorSocket(
            DatagramRelayContext context,
            DatagramForwarder owner,
            EndpointHealth endpoint,
            HostLookup host,
            @Nullable InetSocketAddress device)
            throws IOException {
        this.context = context;
        this.owner = owner;
        this.host = host;
        this.address = Objects.requireNonNull(host.address());
        this.recent = new RecentMessages(context.nowNanos);
        this.openedNanos = context.nowNanos;
        var director = new InetSocketAddress(address, endpoint.address().port());
        this.socket = context.socket instanceof PortableUdpSocket
                ? PortableUdpSocket.connectTo(director)
                : EpollUdpSocket.connectTo(director, device);
        try {
            socket.register(context.eventLoop, () -> context.handle(this::onReady));
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
        this.segmented = socket.supportsSegments();
        this.slot = InFlightSlot.acquireIdle(endpoint);
        this.lastWriteNanos = context.nowNanos - READ_NANOS;
    }

    EndpointHealth endpoint() {
        return slot.endpoint();
    }

    boolean isOpen() {
        return socket.isOpen();
    }

    boolean isWritable() {
        return isOpen() && !blocked;
    }

    /// Whether the Director's host name leads to another address now. The old one may swallow datagrams in silence.
    boolean hasOutdatedAddress() {
        return !address.equals(host.address());
    }

    /// Sends up to `countMax` of the first datagrams of `queue`, which stay there.
    ///
    /// @return how many; 0 if the socket is no longer writable; or [#REJECTED]
    int write(DatagramQueue queue, int countMax) {
        int result = context.writer.write(socket, queue, countMax, segmented);
        if (isOtherError(result)) {
            // The error may be that of an earlier datagram, which was too long for the path.
            result = context.writer.write(socket, queue, countMax, segmented);
        }
        if (isOtherError(result) && segmented) {
            // The route has a small MTU, or its interface computes no checksums.
            segmented = false;
            result = context.writer.write(socket, queue, countMax, false);
        }
        if (result == -LinuxConstants.EAGAIN) {
            blocked = true;
            socket.watch(UdpSocket.Interest.READ_AND_WRITE);
        } else if (isUnreachable(result)) {
            onUnreachable(result);
        }
        return isOtherError(result) ? REJECTED : Math.max(0, result);
    }

    /// Notes that datagrams of Devices were sent.
    void onSent(int datagrams) {
        slot.director().countMessages(datagrams);
        if (context.relaysReplies()) {
            awaitedReplies = (awaitsReply() ? awaitedReplies : 0) + datagrams;
        }
        if (context.replays) {
            context.replayed.merge(endpoint(), (long) datagrams, Long::sum);
        } else if (!context.hasSpool()) {
            recent.add(datagrams);
        }
        lastWriteNanos = context.nowNanos;
    }

    /// Forgets the datagrams that the Director must have read by now.
    void tick() {
        recent.tick(endpoint().director().healthCheckStatus().health(), context.unreadWindow, context.nowNanos);
    }

    boolean awaitsReply() {
        return awaitedReplies > 0
                && context.nowNanos - lastWriteNanos
                        < context.listener.timeouts().response().toNanos();
    }

    /// Whether the Director has had its time for what it got.
    boolean isSettled() {
        return !isOpen() || !awaitsReply() && context.nowNanos - lastWriteNanos >= READ_NANOS;
    }

    /// Closes the socket once it is settled; until then replies are relayed.
    void retire() {
        if (hasFailed(endpoint()) || hasOutdatedAddress() && host.hasFailed(address)) {
            close(true);
        } else if (isSettled()) {
            close(false);
        } else {
            blocked = false;
            socket.watch(UdpSocket.Interest.READ);
            context.retiring.add(this);
        }
    }

    /// Closes the socket at once, but heeds an ICMP error that has arrived.
    void closeEarly() {
        if (isOpen()) {
            onReady();
        }
        close(hasFailed(endpoint()));
    }

    /// @param failed whether the Director failed, so that it may not have read the last datagrams
    void close(boolean failed) {
        if (isOpen()) {
            socket.close();
            slot.release(failed);
            if (failed) {
                context.unread.onFailed(endpoint());
                owner.onDirectorFailed(this, recent.count());
            } else {
                context.unread.add(
                        endpoint(), context.accounting(owner.directors()), recent.count(), context.unreadWindow);
            }
        }
    }

    /// Whether `endpoint` may lose the datagrams that it has not read. Those for a silent Director may never arrive.
    static boolean hasFailed(EndpointHealth endpoint) {
        var ejection = endpoint.ejection();
        var health = endpoint.director().healthCheckStatus().health();
        return health == DirectorHealth.DOWN || health == DirectorHealth.SILENT || ejection != null && ejection.udp();
    }

    private void onReady() {
        int count = context.reader.read(socket);
        for (int i = 0; i < count; i++) {
            awaitedReplies = Math.max(0, awaitedReplies - 1);
            owner.onReply(context.reader.payload(i));
        }
        if (isUnreachable(count)) {
            onUnreachable(count);
            owner.flush();
        } else if (blocked) {
            blocked = false;
            socket.watch(UdpSocket.Interest.READ);
            owner.flush();
        }
    }

    private void onUnreachable(int result) {
        close(true);
        if (context.icmpErrors.shouldEject(endpoint(), owner.directors(), openedNanos, context.nowNanos)) {
            context.callbacks.onUnreachable(
                    endpoint(),
                    result == -LinuxConstants.ECONNREFUSED ? "UDP port unreachable" : "no route to the host");
        }
    }

    private static boolean isUnreachable(int result) {
        return result == -LinuxConstants.ECONNREFUSED
                || result == -LinuxConstants.EHOSTUNREACH
                || result == -LinuxConstants.ENETUNREACH;
    }

    private static boolean isOtherError(int result) {
        return result < 0 && result != -LinuxConstants.EAGAIN && !isUnreachable(result);
    }
}
