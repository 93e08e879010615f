package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.ingress.ProcessFiles;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// Decides whether an HTTP or TCP listener accepts a connection. Runs on the accepting thread, before anything is read
/// and before the connection is registered on an event loop, so that a refused one costs an accept and a close only.
/// *Stateless.*
final class ConnectionAdmission {
    static final String MEMORY_SCARCE = "the memory for buffers is nearly used up";

    private ConnectionAdmission() {}

    /// @param detail explains the cause to people
    record Refusal(RejectionCause cause, @Nullable String detail) {}

    /// Counts the connection against the listener's limits until it closes; or closes it, and returns false.
    static boolean admit(ListenerContext listener, Channel channel) {
        if (channel.remoteAddress() == null) {
            // The client reset the connection before it was accepted here.
            channel.unsafe().closeForcibly();
            return false;
        }
        var peer = peer(channel);
        listener.meters.connectionOpened();
        var refusal = check(listener, peer, true, ProcessFiles.isInReserve(channel));
        if (refusal != null) {
            channel.unsafe().closeForcibly();
            listener.meters.connectionClosed();
            listener.recordRejection(peer, refusal.cause, false, refusal.detail);
            return false;
        }
        listener.limiter.add(peer);
        var budget = listener.dataPlane.openFiles;
        int files = budget.filesOf(listener);
        budget.take(files);
        channel.closeFuture().addListener(_ -> {
            listener.limiter.remove(peer, 1);
            budget.release(files);
        });
        return true;
    }

    /// Counts a connection of a trusted proxy against the limits of the `source` in its PROXY header, until it closes.
    /// Null if it is accepted.
    static @Nullable Refusal admitForwarded(ListenerContext listener, Channel channel, IpAddress source) {
        var refusal = checkForwarded(listener, channel, source);
        if (refusal != null) {
            listener.setup().rates().uncountConnection();
        }
        return refusal;
    }

    private static @Nullable Refusal checkForwarded(ListenerContext listener, Channel channel, IpAddress source) {
        var policy = listener.policy(listener.shared.snapshots().current());
        var cause = policy == null ? RejectionCause.NOT_READY : AclStage.checkConnection(policy, source);
        cause = cause == null ? listener.limiter.tryAddForwarded(source) : cause;
        if (cause != null) {
            return new Refusal(cause, null);
        }
        channel.closeFuture().addListener(_ -> listener.limiter.removeForwarded(source));
        if (policy != null && policy.trustedProxies().contains(source)) {
            return null;
        }
        var overload = listener.dataPlane.overload;
        if (!overload.tryAdmitConnection(source)) {
            return new Refusal(RejectionCause.OVERLOADED, overload.reason());
        }
        var limit = listener.setup()
                .rates()
                .countForwardedConnection(source, listener.shared.ticker().nanos());
        return limit == null ? null : new Refusal(RejectionCause.RATE_LIMITED, limit);
    }

    /// The address at the other end of a connection.
    static IpAddress peer(Channel connection) {
        return IpAddress.of(((InetSocketAddress) connection.remoteAddress()).getAddress());
    }

    /// Null if a connection from `peer` is accepted. The rates come last, so that what is refused anyway does not use
    /// them up.
    ///
    /// @param counts whether the connection is real, and so counts against the rates
    static @Nullable Refusal check(ListenerContext listener, IpAddress peer, boolean counts) {
        return check(listener, peer, counts, false);
    }

    private static @Nullable Refusal check(
            ListenerContext listener, IpAddress peer, boolean counts, boolean inReserve) {
        if (listener.dataPlane.memory().scarce()) {
            return new Refusal(RejectionCause.OVERLOADED, MEMORY_SCARCE);
        }
        var policy = listener.policy(listener.shared.snapshots().current());
        if (policy == null) {
            return new Refusal(RejectionCause.NOT_READY, null);
        }
        boolean sendsHeader = listener.sendsProxyHeaders(peer);
        var cause = sendsHeader ? null : AclStage.checkConnection(policy, peer);
        cause = cause == null ? listener.limiter.reachedLimit(peer) : cause;
        if (cause != null) {
            return new Refusal(cause, null);
        }
        var budget = listener.dataPlane.openFiles;
        if (inReserve || !budget.hasRoom(budget.filesOf(listener))) {
            if (counts) {
                budget.warnOfShortage(listener);
            }
            return new Refusal(RejectionCause.CONNECTION_LIMIT, ProcessFiles.shortage());
        }
        var source = sendsHeader || policy.trustedProxies().contains(peer) ? null : peer;
        var overload = listener.dataPlane.overload;
        if (source != null && !(counts ? overload.tryAdmitConnection(source) : overload.wouldAdmitConnection(source))) {
            return new Refusal(RejectionCause.OVERLOADED, overload.reason());
        }
        var rates = listener.setup().rates();
        long nowNanos = listener.shared.ticker().nanos();
        var limit = counts ? rates.countConnection(source, nowNanos) : rates.peekConnection(source, nowNanos);
        return limit == null ? null : new Refusal(RejectionCause.RATE_LIMITED, limit);
    }
}
