package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.socket.ConnectionWatchdog;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.socket.SocketErrorText;
import dev.usher.gateway.data.relay.socket.SocketSplicer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Relays bytes in both directions between a Device and one Director. Each direction ends on its own, and is read only
/// as fast as it can be written.
///
/// The relay knows nothing of the bytes, so it stays with its Director: a drain waits for it until the deadline.
/// Dropped packets do not end it, because no other Director can take the bytes that it has accepted.
/// *Confined to one event loop.*
public final class ByteRelay implements TcpRelay {
    /// A read of this size shows that more has probably arrived, which is then spliced.
    private static final int FULL_READ_BYTES = 16 << 10;

    private static final RecvByteBufAllocator READS_BEFORE_SPLICING =
            new AdaptiveRecvByteBufAllocator(64, 2 << 10, FULL_READ_BYTES).maxMessagesPerRead(1);

    /// Sizes the reads of connections with TLS, which cannot be spliced. Reads grow to 256 KiB while they fill
    /// their buffer.
    private static final RecvByteBufAllocator LARGE_READS = new AdaptiveRecvByteBufAllocator(64, 2 << 10, 256 << 10);

    /// While memory is short, a connection that holds bytes and passes none on for this long is cut.
    private static final long STALL_NANOS = Duration.ofSeconds(5).toNanos();

    /// A connection that has passed nothing for this long is no load for the balancer.
    private static final long NO_LOAD_NANOS = Duration.ofSeconds(1).toNanos();

    /// The idle time after which a connection that was asked to reconnect is half-closed; a busy one is
    /// half-closed after [#PAUSE_WAIT_NANOS]. After this idle time the Director has probably acknowledged
    /// everything, so the Device repeats nothing.
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private static final long PAUSE_WAIT_NANOS = Duration.ofSeconds(2).toNanos();

    private final TcpPeer device;
    private final TcpRelayCallbacks callbacks;
    private final ListenerTimeouts timeouts;
    private final @Nullable SocketSplicer splicer;
    private final Set<DirectorRuntimeState> tried = new HashSet<>();

    /// What the Device sent before a Director was connected.
    private final ArrayDeque<ByteBuf> early = new ArrayDeque<>(2);

    private @Nullable DirectorSide director;
    private @Nullable ConnectFailure connectFailure;
    private boolean deviceEnded;
    private boolean discardedData;
    private boolean deviceBroken;
    private boolean directorEnded;

    /// The cause of the outage in which the health checks find the Director silent or unreachable; null outside one.
    private @Nullable RejectionCause outage;

    private boolean lastReadWasFull;
    private boolean ended;
    private long lastActivityNanos;
    private long reportedBytes;
    private long startedNanos;
    private @Nullable Long reconnectByNanos;
    private boolean offRoute;
    private boolean closedForReconnect;

    /// Creates the relay of the connection `device`.
    ///
    /// @param splicer the event loop's splicer; null if bytes cannot be spliced here
    public ByteRelay(
            TcpPeer device, TcpRelayCallbacks callbacks, ListenerTimeouts timeouts, @Nullable SocketSplicer splicer) {
        this.device = device;
        this.callbacks = callbacks;
        this.timeouts = timeouts;
        this.splicer = splicer;
    }

    /// Sets the size of reads; a channel must get it before its first one.
    public static void configureReads(Channel channel, boolean usesTls) {
        channel.config().setRecvByteBufAllocator(usesTls ? LARGE_READS : READS_BEFORE_SPLICING);
    }

    @Override
    public void start() {
        lastActivityNanos = callbacks.nowNanos();
        startedNanos = lastActivityNanos;
        device.setReading(false);
        connectNext();
    }

    private void connectNext() {
        var endpoint = callbacks.directors().pick(tried);
        if (endpoint != null && tried.add(endpoint.director())) {
            var side = new DirectorSide(InFlightSlot.acquire(endpoint));
            director = side;
            callbacks.connect(endpoint, side.peer, side::onConnectResult);
        } else if (connectFailure == null) {
            end(callbacks.directors().noDirectorCause(), null);
        } else {
            end(connectFailure.cause(), connectFailure.reason());
        }
    }

    @Override
    public void beforeEvent() {
        callbacks.wake();
    }

    @Override
    public void onData(ByteBuf data) {
        lastActivityNanos = callbacks.nowNanos();
        callbacks.onReceived(data.readableBytes(), 0, lastActivityNanos);
        var target = connectedDirector();
        if (target == null) {
            early.add(data);
        } else {
            pass(data, device, target);
        }
    }

    @Override
    public void onReadComplete() {
        var target = connectedDirector();
        if (target != null && !device.isThrottled()) {
            splice(device, target, bytes -> callbacks.onReceived(bytes, 0, lastActivityNanos));
        }
    }

    private void pass(ByteBuf data, TcpPeer from, TcpPeer to) {
        lastReadWasFull = data.readableBytes() >= FULL_READ_BYTES;
        to.write(data);
        to.flush();
        pauseIfBehind(from, to);
    }

    private void splice(TcpPeer from, TcpPeer to, LongConsumer count) {
        if (lastReadWasFull && splicer != null && !callbacks.isMemoryShort()) {
            lastReadWasFull = false;
            splicer.move(from, to, count);
            if (!ended) {
                reportBuffered();
            }
            pauseIfBehind(from, to);
        }
    }

    private static void pauseIfBehind(TcpPeer from, TcpPeer to) {
        if (!to.isWritable() && !to.isFinished()) {
            from.setReading(false);
        }
    }

    @Override
    public void onWritable() {
        var source = connectedDirector();
        if (source != null) {
            lastActivityNanos = callbacks.nowNanos();
            source.setReading(true);
        }
    }

    @Override
    public void onInputEnd() {
        deviceEnded = true;
        var target = connectedDirector();
        if (target != null) {
            target.endOutput(this::endIfFinished);
            endIfFinished();
        }
    }

    /// Treats a reset by the Device as the end of its input, so that what it has sent still reaches the Director:
    /// many senders reset their connection when they are done. Any other error aborts the relay.
    @Override
    public void onBroken(Throwable error) {
        if (!NetworkErrorDetector.causedByPeer(error)) {
            abort(callbacks.onInternalError(error));
            return;
        }
        deviceBroken = true;
        onWritable();
        onInputEnd();
    }

    private void endIfFinished() {
        var target = connectedDirector();
        if (target != null && target.isFinished() && device.isFinished()) {
            var detail = closedForReconnect ? "closed by rebalance.close_tcp" : null;
            end(null, deviceBroken ? "the client reset the connection" : detail);
        }
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
        if (device.isThrottled()) {
            lastActivityNanos = nowNanos;
        }
        long pending = reportBuffered();
        long idleNanos = nowNanos - lastActivityNanos;
        if (director != null) {
            director.slot.setIdle(pending == 0 && idleNanos >= NO_LOAD_NANOS);
            outage = director.slot.director().passesHealthChecks() ? null : outage;
        }
        if (reconnectByNanos != null
                && !closedForReconnect
                && !directorEnded
                && !deviceEnded
                && (idleNanos >= PAUSE_NANOS || nowNanos - reconnectByNanos >= 0)) {
            closedForReconnect = true;
            device.endTcpOutput();
            onWritable();
        }
        if (isTimedOut(idleNanos, pending)) {
            abort(RejectionCause.IDLE_TIMEOUT);
        } else if (pending > 0 && idleNanos >= STALL_NANOS && callbacks.isMemoryShort()) {
            end(RejectionCause.OVERLOADED, "one side did not read while buffer memory was short");
        }
    }

    /// Whether the relay has been idle for too long. It is not idle while the kernel repeats packets to the Director,
    /// for which the kernel has a time limit of its own.
    private boolean isTimedOut(long idleNanos, long pendingBytes) {
        boolean halfClosed = (deviceEnded || directorEnded) && pendingBytes == 0;
        boolean overdue = idleNanos >= timeouts.idle().toNanos()
                || halfClosed && idleNanos >= timeouts.response().toNanos();
        return overdue && !isRetransmitting();
    }

    private boolean isRetransmitting() {
        var target = connectedDirector();
        return target != null && target.isRetransmitting();
    }

    @Override
    public long restNanos(long nowNanos) {
        long idleNanos = nowNanos - lastActivityNanos;
        boolean open = connectedDirector() != null && !deviceEnded && !directorEnded && reconnectByNanos == null;
        // No event tells that a drain's time is up, or that a Director has stopped being a last resort.
        boolean stays = director != null
                && director.slot.drainedNanos(nowNanos) < 0
                && director.slot.director().passesHealthChecks();
        return open && stays && reportedBytes == 0 && idleNanos >= Math.max(QUIET_NANOS, NO_LOAD_NANOS)
                ? timeouts.idle().toNanos() - idleNanos
                : 0;
    }

    /// Updates the gateway's count of buffered bytes, and returns how many bytes of this relay wait to be written.
    private long reportBuffered() {
        long pending = device.pendingBytes() + (director == null ? 0 : director.peer.pendingBytes());
        for (var data : early) {
            pending += data.capacity();
        }
        reportBuffered(pending);
        return pending;
    }

    private void reportBuffered(long bytes) {
        if (bytes != reportedBytes) {
            callbacks.addBufferedBytes(bytes - reportedBytes);
            reportedBytes = bytes;
        }
    }

    @Override
    public void onDirectorsChanged() {
        var cluster = callbacks.directors().routed().cluster();
        if (director != null && cluster.director(director.slot.director().name()) == null) {
            abort(RejectionCause.ROUTE_CHANGED);
        }
    }

    /// Returns whether the connection's route still leads to its Director; if not, the connection is drained. The
    /// Director may have another name there, as in a renamed cluster, and then the drains and health checks of that
    /// name apply from now on.
    public boolean tryFollowRoute() {
        offRoute = director != null && !isOnRoute(director.slot.endpoint()) && !tryRename(director);
        return !offRoute;
    }

    public boolean isOffRoute() {
        return offRoute;
    }

    /// Whether `endpoint` belongs to the cluster and service of the connection's route. A Director's former address
    /// counts too, as it is drained anyway.
    private boolean isOnRoute(EndpointHealth endpoint) {
        var routed = callbacks.directors().routed();
        return endpoint.director().cluster().equals(routed.cluster().name())
                && endpoint.address().service().equals(routed.service());
    }

    private boolean tryRename(DirectorSide side) {
        var address = side.slot.endpoint().address();
        for (var endpoint : callbacks.directors().selectable()) {
            if (endpoint.address().host().equals(address.host())
                    && endpoint.address().port() == address.port()) {
                side.slot.release(false);
                side.slot = InFlightSlot.acquire(endpoint);
                callbacks.onRouted(endpoint.director());
                return true;
            }
        }
        return false;
    }

    /// Ends the relay at the deadline of a drain, or gives up its attempt to connect. An open connection outlasts a
    /// Director that is silent or unreachable, because the network may recover.
    @Override
    public boolean cut(DirectorRuntimeState failed, RejectionCause cause) {
        var side = director;
        if (side == null || !failed.equals(side.slot.director())) {
            return false;
        }
        if (side.connected && cause.directorFailed()) {
            outage = cause;
            return false;
        }
        if (side.connected) {
            abort(cause, DirectorOutage.describeCut(cause));
        } else {
            side.onConnectResult(new ConnectFailure(cause, "it was taken out of rotation while connecting"));
        }
        return true;
    }

    @Override
    public void refuse(RejectionCause cause) {
        abort(cause);
    }

    /// Does nothing: the relay knows no point in the bytes at which ending is safe, so it goes on until the
    /// deadline.
    @Override
    public void finish(RejectionCause cause) {}

    @Override
    public void abort(RejectionCause cause) {
        abort(cause, null);
    }

    /// Ends the relay at the deadline of a drain for `cause`. If the Director is silent or unreachable, that is
    /// recorded instead, so that the connection counts as lost.
    public void endDrain(RejectionCause cause, String detail) {
        if (outage == null) {
            abort(cause, detail);
        } else {
            abort(outage, DirectorOutage.describeCut(outage));
        }
    }

    /// Ends the relay at once for `cause`.
    ///
    /// @param detail an explanation for the access log; null for none
    private void abort(RejectionCause cause, @Nullable String detail) {
        discardedData |= outage != null || isRetransmitting() || director != null && director.peer.pendingBytes() > 0;
        end(cause, detail);
    }

    /// The in-flight slot that the connection holds at its Director; null before a Director is picked.
    public @Nullable InFlightSlot slot() {
        return director == null ? null : director.slot;
    }

    @Override
    public @Nullable DirectorRuntimeState director() {
        return director == null ? null : director.slot.director();
    }

    @Override
    public boolean canMove() {
        return false;
    }

    @Override
    public void moveTo(DirectorRuntimeState target) {}

    @Override
    public boolean canReconnect(Duration age) {
        return connectedDirector() != null
                && reconnectByNanos == null
                && callbacks.nowNanos() - startedNanos >= age.toNanos();
    }

    @Override
    public void askToReconnect() {
        callbacks.wake();
        reconnectByNanos = callbacks.nowNanos() + PAUSE_WAIT_NANOS;
    }

    private @Nullable TcpPeer connectedDirector() {
        return director != null && director.connected && !ended ? director.peer : null;
    }

    private void end(@Nullable RejectionCause cause, @Nullable String detail) {
        if (ended) {
            return;
        }
        ended = true;
        early.forEach(ByteBuf::release);
        early.clear();
        reportBuffered(0);
        if (director != null) {
            director.slot.release(cause != null && cause.directorFailed());
            if (cause == null) {
                director.peer.close();
            } else {
                director.peer.cut();
            }
        }
        callbacks.onEnded(cause, detail, director(), Math.max(0, tried.size() - 1));
    }

    /// One attempt to connect to a Director and, if it succeeds, the connection.
    private final class DirectorSide implements TcpPeer.Listener {
        private final TcpPeer peer = new TcpPeer(this);
        private InFlightSlot slot;
        private boolean connected;
        private boolean failed;

        DirectorSide(InFlightSlot slot) {
            this.slot = slot;
        }

        void onConnectResult(@Nullable ConnectFailure failure) {
            if (ended || failed) {
                peer.reset();
            } else if (failure == null) {
                onConnected();
            } else {
                failed = true;
                connectFailure = failure;
                peer.reset();
                slot.release(failure.cause().directorFailed());
                connectNext();
            }
        }

        private void onConnected() {
            connected = true;
            ConnectionWatchdog.exempt(peer.channel());
            configureReads(peer.channel(), !peer.isPlainAndOpen() || !device.isPlainAndOpen());
            callbacks.onRouted(slot.director());
            callbacks.onEstablished();
            while (!early.isEmpty()) {
                peer.write(early.remove());
            }
            peer.flush();
            device.setReading(peer.isWritable());
            if (deviceEnded) {
                ByteRelay.this.onInputEnd();
            }
        }

        @Override
        public void beforeEvent() {
            callbacks.wake();
        }

        @Override
        public void onData(ByteBuf data) {
            if (deviceBroken || closedForReconnect) {
                data.release();
                return;
            }
            lastActivityNanos = callbacks.nowNanos();
            callbacks.onSent(data.readableBytes());
            pass(data, peer, device);
        }

        @Override
        public void onReadComplete() {
            if (connected && !closedForReconnect) {
                splice(peer, device, callbacks::onSent);
            }
        }

        @Override
        public void onWritable() {
            lastActivityNanos = callbacks.nowNanos();
            device.setReading(true);
        }

        @Override
        public void onInputEnd() {
            if (connected) {
                directorEnded = true;
                device.endOutput(ByteRelay.this::endIfFinished);
                endIfFinished();
            }
        }

        @Override
        public void onBroken(Throwable error) {
            if (connected && NetworkErrorDetector.causedByPeer(error)) {
                end(RejectionCause.DIRECTOR_RESET, SocketErrorText.of(error));
            } else if (connected) {
                abort(callbacks.onInternalError(error));
            }
        }
    }

    /// Whether the relay was aborted while bytes were still on their way to the Director.
    public boolean hasDiscardedData() {
        return discardedData;
    }
}
