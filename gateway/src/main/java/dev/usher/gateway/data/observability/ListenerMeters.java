package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.data.state.CopyCounters;
import dev.usher.gateway.data.state.DatagramCounters;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.tally.SharedTally;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Counts connections, TLS handshakes and rejections of one listener, and its exchanges by cluster.
///
/// *Thread-safe:* adders, and maps that grow by the causes and the clusters which routes name.
public final class ListenerMeters {

    /// Label of the requests that ended before their cluster was known.
    static final String UNROUTED = "";

    public final SharedTally tally = new SharedTally();

    final LongAdder opened = new LongAdder();
    final LongAdder closed = new LongAdder();
    final LongAdder handshakesSucceeded = new LongAdder();
    final LongAdder handshakesFailed = new LongAdder();
    final ConcurrentHashMap<RejectionCause, LongAdder> rejections = new ConcurrentHashMap<>();
    private final ExchangeMeters unrouted = new ExchangeMeters();

    /// By the cluster's name.
    final ConcurrentHashMap<String, ExchangeMeters> byCluster = new ConcurrentHashMap<>(Map.of(UNROUTED, unrouted));

    /// Null for an HTTP listener.
    volatile @Nullable MessageCounters messages;

    /// Null except for a UDP listener.
    volatile @Nullable DatagramCounters datagrams;

    final Map<ServiceTarget, CopyCounters> copies = new ConcurrentHashMap<>();

    ListenerMeters() {}

    /// The same instance each time.
    public CopyCounters copiesTo(ServiceTarget target) {
        return copies.computeIfAbsent(target, _ -> new CopyCounters());
    }

    public List<ListenerStatus.Copies> copyStatuses() {
        return copies.keySet().stream()
                .sorted(Comparator.comparing(ServiceTarget::toString))
                .map(target -> copiesTo(target).status(target))
                .toList();
    }

    /// The counters that only a UDP listener has; the same instance each time.
    public synchronized DatagramCounters datagrams() {
        var counters = datagrams;
        if (counters == null) {
            counters = new DatagramCounters();
            datagrams = counters;
        }
        return counters;
    }

    /// The counters of a TCP or UDP listener; the same instance each time.
    public synchronized MessageCounters messages() {
        var counters = messages;
        if (counters == null) {
            counters = new MessageCounters();
            messages = counters;
        }
        return counters;
    }

    /// Counts a connection that the kernel accepted, even if it is rejected afterwards.
    public void connectionOpened() {
        opened.increment();
    }

    /// Counts the end of such a connection.
    public void connectionClosed() {
        closed.increment();
    }

    /// Counts a connection or request that was rejected or aborted. An exchange with a
    /// response is counted by [ExchangeMeters#finished] as well.
    public void rejected(RejectionCause cause) {
        rejected(cause, 1);
    }

    /// Counts several at once, such as the datagrams of a queue.
    public void rejected(RejectionCause cause, int number) {
        var count = rejections.get(cause);
        (count == null ? rejections.computeIfAbsent(cause, _ -> new LongAdder()) : count).add(number);
    }

    /// How many datagrams the kernel has dropped; a system call for each socket.
    public long kernelDrops() {
        var counters = datagrams;
        return counters == null
                ? 0
                : counters.kernelDrops.stream()
                        .mapToLong(LongSupplier::getAsLong)
                        .sum();
    }

    public long openConnections() {
        return Math.max(0, opened.sum() - closed.sum());
    }

    /// The number of exchanges that have ended.
    public long requests() {
        long sum = 0;
        for (var meters : byCluster.values()) {
            for (var count : meters.requests) {
                sum += count.sum();
            }
        }
        return sum;
    }

    /// The most frequent cause comes first.
    public Map<String, Long> rejectionsByCode() {
        var sorted = new LinkedHashMap<String, Long>();
        rejections.entrySet().stream()
                .map(each -> Map.entry(each.getKey().code(), each.getValue().sum()))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .forEachOrdered(each -> sorted.put(each.getKey(), each.getValue()));
        return sorted;
    }

    public void handshakeFinished(boolean succeeded) {
        (succeeded ? handshakesSucceeded : handshakesFailed).increment();
    }

    /// The counters for exchanges with `cluster`; the same instance each time.
    public ExchangeMeters forCluster(ClusterName cluster) {
        // computeIfAbsent locks for a key that exists, unless it is the first in its bin.
        var meters = byCluster.get(cluster.value());
        return meters != null ? meters : byCluster.computeIfAbsent(cluster.value(), _ -> new ExchangeMeters());
    }

    /// The counters for requests that ended before their cluster was known; their cluster label is empty.
    public ExchangeMeters unrouted() {
        return unrouted;
    }
}
