package dev.usher.gateway.data.listener;

import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Counts a listener's connections, in total and for each source address, against its limits. Requests that share a
/// connection at the same time count like connections, as they cost as much.
///
/// Each of them takes one *place*. A closed connection keeps its place while its messages wait for a Director. The
/// places of traffic that waits are also counted for their [Holder], by which the bulkhead decides. *Thread-safe.*
public final class ConnectionLimiter {
    private volatile ListenerLimits limits;
    private final Predicate<IpAddress> isProxy;
    private final AtomicInteger total = new AtomicInteger();
    private final ConcurrentHashMap<IpAddress, Integer> bySource = new ConcurrentHashMap<>();

    /// The places that [#hold] has counted, in all and by holder. They are part of `total`, which limits the map.
    private final AtomicInteger held = new AtomicInteger();

    private final ConcurrentHashMap<Holder, Integer> byHolder = new ConcurrentHashMap<>();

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
    ///
    /// Held places raise the listener's limit by up to a tenth, because a burst can fill the listener before its
    /// places count as held. The bulkhead gives no place above the limit to a holder that holds any.
    public @Nullable RejectionCause reachedLimit(IpAddress source) {
        if (total.get() - Math.min(held.get(), tenth()) >= limits.connections()) {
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

    /// Counts the place of an exchange that waits as held by its holder, and returns the action that ends this.
    /// Counts nothing and returns null if the listener can have no other holder.
    public @Nullable Runnable hold(RoutedExchange routed, @Nullable Token token) {
        if (!Holder.hasNeighbours(routed, token)) {
            return null;
        }
        var holder = Holder.of(routed, token);
        byHolder.merge(holder, 1, Integer::sum);
        held.incrementAndGet();
        return () -> {
            held.decrementAndGet();
            byHolder.computeIfPresent(holder, (_, before) -> before == 1 ? null : before - 1);
        };
    }

    public boolean hasHeldPlaces() {
        return held.get() > 0;
    }

    public int heldBy(Holder holder) {
        return byHolder.getOrDefault(holder, 0);
    }

    /// Returns how many places are free after `further` ones are taken, or `Long.MAX_VALUE` if the last tenth of
    /// the places is then still untouched.
    public long freeInLastTenth(int further) {
        int free = limits.connections() - total.get() - further;
        return free < tenth() ? Math.max(0, free) : Long.MAX_VALUE;
    }

    private int tenth() {
        return Math.ceilDiv(limits.connections(), 10);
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
        return total.get() >= limits.connections() - limits.connections() / 10;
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
