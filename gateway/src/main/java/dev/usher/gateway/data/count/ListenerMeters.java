package dev.usher.gateway.data.count;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts connections, TLS handshakes and rejections of one listener, and its exchanges by cluster.
///
/// *Thread-safe:* adders, and maps that grow by the causes and the clusters which routes name.
public final class ListenerMeters {

    /// Label of the requests that ended before their cluster was known.
    public static final String UNROUTED = "";

    public final ListenerCounts counts;

    public final LongAdder opened = new LongAdder();
    public final LongAdder closed = new LongAdder();
    public final LongAdder handshakesSucceeded = new LongAdder();
    public final LongAdder handshakesFailed = new LongAdder();
    public final LongAdder handshakesWaiting = new LongAdder();
    public final DoubleAdder handshakeWaitSeconds = new DoubleAdder();

    private final ExchangeMeters unrouted = new ExchangeMeters();

    /// By the cluster's name.
    public final ConcurrentHashMap<String, ExchangeMeters> byCluster =
            new ConcurrentHashMap<>(Map.of(UNROUTED, unrouted));

    private volatile boolean servesDevices;

    /// Null except for a UDP listener.
    public volatile @Nullable DatagramCounters datagrams;

    public final Map<ServiceTarget, ListenerCounts> copies = new ConcurrentHashMap<>();

    private final Map<ServiceTarget, DatagramCounters> copiedDatagrams = new ConcurrentHashMap<>();

    public ListenerMeters(SenderTable senders) {
        this.counts = new ListenerCounts(senders);
    }

    /// The same instance each time.
    public ListenerCounts copiesTo(ServiceTarget target, TrafficUnit unit) {
        return copies.computeIfAbsent(
                target,
                _ -> new ListenerCounts(new ListenerCounts.Original(
                        counts, new Trouble(true, Trouble.COPY_DROPPED, unit, target.cluster()))));
    }

    /// Not exported; it keeps the size of the copy's template cache.
    public DatagramCounters templatesOfCopies(ServiceTarget target) {
        return copiedDatagrams.computeIfAbsent(target, _ -> new DatagramCounters());
    }

    public List<ListenerStatus.Copies> copyStatuses() {
        return copies.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey().toString()))
                .map(each -> each.getValue().asCopiesTo(each.getKey()))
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

    /// The [#counts], which have the metrics of a TCP or UDP listener from now on.
    public ListenerCounts messages() {
        servesDevices = true;
        return counts;
    }

    public boolean servesDevices() {
        return servesDevices;
    }

    /// Counts a connection that the kernel accepted, even if it is rejected afterwards.
    public void connectionOpened() {
        opened.increment();
    }

    /// Counts the end of such a connection.
    public void connectionClosed() {
        closed.increment();
    }

    /// Counts an error of the gateway that belongs to no connection or request.
    public void rejected(RejectionCause cause) {
        counts.addRejections(cause, 1);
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
        Stream.of(RejectionCause.values())
                .map(each -> Map.entry(each.code(), counts.rejections(each)))
                .filter(each -> each.getValue() > 0)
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
