package dev.usher.gateway.data.listener;

import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Counts a listener's connections, in total and for each source address, against its limits. Requests that share a
/// connection at the same time count like connections, as they cost as much.
///
/// A closed connection keeps its place while its messages wait for a Director. If several clusters share the listener,
/// such places count only against new connections of the clusters that hold them, so that a cluster which is down
/// locks out no other. *Thread-safe.*
public final class ConnectionLimiter {
    /// The explanation of a refusal by [#isFullFor], for the access log and `usher explain`.
    public static final String FULL_FOR_CLUSTER =
            "closed connections whose messages wait for this cluster fill limits.connections";

    private volatile ListenerLimits limits;
    private final Predicate<IpAddress> isProxy;
    private final AtomicInteger total = new AtomicInteger();
    private final ConcurrentHashMap<IpAddress, Integer> bySource = new ConcurrentHashMap<>();

    /// The closed connections that [#addClosed] has counted, in all and by cluster. They are not part of `total`.
    private final AtomicInteger closed = new AtomicInteger();

    private final ConcurrentHashMap<ClusterName, Integer> closedByCluster = new ConcurrentHashMap<>();

    /// Creates a limiter without any counted connections.
    ///
    /// @param isProxy whether an address is exempt from the limit for each source, because the addresses that
    ///     it forwards are counted instead
    public ConnectionLimiter(ListenerLimits limits, Predicate<IpAddress> isProxy) {
        this.limits = limits;
        this.isProxy = isProxy;
    }

    /// Replaces the limits. Connections that exceed the new limits stay open.
    public void setLimits(ListenerLimits next) {
        limits = next;
    }

    /// Counts one more connection from `source` if the limits allow it.
    ///
    /// @return null if the connection was counted; otherwise the limit that is reached
    public @Nullable RejectionCause tryAdd(IpAddress source) {
        var cause = reachedLimit(source);
        if (cause == null) {
            add(source);
        }
        return cause;
    }

    /// Returns the limit that one more connection from `source` would exceed, or null if it would fit. Counts
    /// nothing.
    public @Nullable RejectionCause reachedLimit(IpAddress source) {
        if (total.get() >= limits.connections()) {
            return RejectionCause.CONNECTION_LIMIT;
        }
        return isFull(source) ? RejectionCause.SOURCE_LIMIT : null;
    }

    /// Counts one more connection from `source`, even above the limits.
    public void add(IpAddress source) {
        total.incrementAndGet();
        bySource.merge(source, 1, Integer::sum);
    }

    public void remove(IpAddress source, int count) {
        total.addAndGet(-count);
        removeFromSource(source, count);
    }

    /// Counts a closed connection whose messages wait for `cluster`, on a listener that several clusters share.
    public void addClosed(IpAddress source, ClusterName cluster) {
        closed.incrementAndGet();
        closedByCluster.merge(cluster, 1, Integer::sum);
        bySource.merge(source, 1, Integer::sum);
    }

    public void removeClosed(IpAddress source, ClusterName cluster) {
        closed.decrementAndGet();
        closedByCluster.computeIfPresent(cluster, (_, before) -> before == 1 ? null : before - 1);
        removeFromSource(source, 1);
    }

    /// Whether open and closed connections together exceed the limit, so that [#isFullFor] can be true for a
    /// connection that is already counted.
    public boolean mayBeFullForACluster() {
        int waiting = closed.get();
        return waiting > 0 && waiting > limits.connections() - total.get();
    }

    /// Whether a new connection must be refused, now that its `cluster` is known. That is so if open and closed
    /// connections together exceed the limit, and the cluster has more than its share of the closed ones. The
    /// places that the open connections leave are divided equally among the clusters that have closed connections.
    ///
    /// @param counted whether the new connection is already counted as open
    public boolean isFullFor(ClusterName cluster, boolean counted) {
        int left = limits.connections() - total.get() - (counted ? 0 : 1);
        var own = closed.get() > left ? closedByCluster.get(cluster) : null;
        return own != null && (long) own * closedByCluster.size() > left;
    }

    /// Counts a connection, which was already added for a proxy, also for the client address that the proxy
    /// forwards.
    ///
    /// @return null if the connection was counted; `SOURCE_LIMIT` if the limit for this address is reached
    public @Nullable RejectionCause tryAddForwarded(IpAddress source) {
        if (isFull(source)) {
            return RejectionCause.SOURCE_LIMIT;
        }
        bySource.merge(source, 1, Integer::sum);
        return null;
    }

    public void removeForwarded(IpAddress source) {
        removeFromSource(source, 1);
    }

    /// Whether the listener's number of connections is within a tenth of its limit.
    public boolean isNearlyFull() {
        return total.get() + closed.get() >= limits.connections() - limits.connections() / 10;
    }

    /// Whether the listener's number of connections, or the number from `source`, is within a tenth of its
    /// limit.
    public boolean isNearlyFull(IpAddress source) {
        return isNearlyFull()
                || bySource.getOrDefault(source, 0)
                        >= limits.connectionsPerSource() - limits.connectionsPerSource() / 10;
    }

    private boolean isFull(IpAddress source) {
        return bySource.getOrDefault(source, 0) >= limits.connectionsPerSource() && !isProxy.test(source);
    }

    private void removeFromSource(IpAddress source, int count) {
        bySource.computeIfPresent(source, (_, before) -> before <= count ? null : before - count);
    }
}
