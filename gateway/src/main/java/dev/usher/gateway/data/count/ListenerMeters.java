package dev.usher.gateway.data.count;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.core.status.MetricWriter;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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

    /// The cluster label, in metrics, of the requests that ended before their cluster was known.
    public static final String UNROUTED = "";

    private static final Map<String, Count> COPY_OUTCOMES = Map.of(
            "offered",
            Count.RECEIVED,
            "copied",
            Count.RELAYED,
            "dropped",
            Count.DROPPED,
            "possibly_lost",
            Count.POSSIBLY_LOST,
            "possibly_duplicated",
            Count.POSSIBLY_DUPLICATED,
            "refused",
            Count.FAILED);

    public final ListenerLedger counts;

    public final LongAdder opened = new LongAdder();
    public final LongAdder closed = new LongAdder();
    public final LongAdder handshakesSucceeded = new LongAdder();
    public final LongAdder handshakesFailed = new LongAdder();
    public final LongAdder handshakesWaiting = new LongAdder();
    public final DoubleAdder handshakeWaitSeconds = new DoubleAdder();

    final HecChannelTable hecChannels = new HecChannelTable();

    private final ExchangeMeters unrouted = new ExchangeMeters();

    /// The meters of the listener's exchanges, by the name of their cluster.
    public final ConcurrentHashMap<String, ExchangeMeters> byCluster =
            new ConcurrentHashMap<>(Map.of(UNROUTED, unrouted));

    private volatile boolean servesDevices;

    /// The counters that only a UDP listener has; null for any other listener.
    public volatile @Nullable DatagramCounters datagrams;

    public final Map<ServiceTarget, ListenerLedger> copies = new ConcurrentHashMap<>();

    private final Map<ServiceTarget, DatagramCounters> copiedDatagrams = new ConcurrentHashMap<>();

    public ListenerMeters(SenderTable senders) {
        this.counts = new ListenerLedger(senders);
    }

    /// Returns the counts of the listener's copies to `target`. The first call creates them.
    public ListenerLedger copiesTo(ServiceTarget target, TrafficUnit unit) {
        return copies.computeIfAbsent(
                target,
                _ -> new ListenerLedger(new ListenerLedger.Original(
                        counts, new Trouble(true, Trouble.COPY_DROPPED, unit, target.cluster()))));
    }

    /// Returns the counters that track the size of the template cache for copies to `target`. They are not
    /// exported as metrics.
    public DatagramCounters templatesOfCopies(ServiceTarget target) {
        return copiedDatagrams.computeIfAbsent(target, _ -> new DatagramCounters());
    }

    public List<ListenerStatus.Copies> copyStatuses() {
        return copies.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey().toString()))
                .map(each -> each.getValue().asCopiesTo(each.getKey()))
                .toList();
    }

    /// Returns the counters that only a UDP listener has. The first call creates them.
    public synchronized DatagramCounters datagrams() {
        var counters = datagrams;
        if (counters == null) {
            counters = new DatagramCounters();
            datagrams = counters;
        }
        return counters;
    }

    /// Returns [#counts], and marks the listener as one that serves Devices, so that it exports the message
    /// metrics of a TCP or UDP listener from now on.
    public ListenerLedger messages() {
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

    /// Counts the end of a connection that [#connectionOpened] has counted.
    public void connectionClosed() {
        closed.increment();
    }

    /// Counts an error of the gateway that belongs to no connection or request.
    public void rejected(RejectionCause cause) {
        counts.addRejections(cause, 1);
    }

    /// Returns how many datagrams the kernel has dropped at the listener's sockets. It costs one system call
    /// for each socket.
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

    /// Returns the number of rejections for each cause code that has occurred, the most frequent first.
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

    /// Returns the counters for exchanges with `cluster`. The first call creates them.
    public ExchangeMeters forCluster(ClusterName cluster) {
        // computeIfAbsent locks for a key that exists, unless it is the first in its bin.
        var meters = byCluster.get(cluster.value());
        return meters != null ? meters : byCluster.computeIfAbsent(cluster.value(), _ -> new ExchangeMeters());
    }

    /// The counters for requests that ended before their cluster was known; their cluster label is empty.
    public ExchangeMeters unrouted() {
        return unrouted;
    }

    public void writeMetrics(String listener, MetricWriter out) {
        writeConnections(listener, out);
        writeBytes(listener, out);
        writeCopies(listener, out);
        byCluster.forEach((cluster, exchanges) -> exchanges.writeMetrics(listener, cluster, out));
        if (servesDevices) {
            writeMessages(listener, out);
        }
        var udp = datagrams;
        if (udp != null) {
            udp.writeMetrics(listener, out);
        }
    }

    private void writeConnections(String listener, MetricWriter out) {
        // Read first: connections that open and close in between must not make the difference negative.
        long ended = closed.sum();
        long accepted = opened.sum();
        out.gauge("usher_listener_connections", "Open connections.")
                .add(Math.max(0, accepted - ended), "listener", listener);
        out.counter("usher_connections", "Accepted connections, including those rejected afterwards.")
                .add(accepted, "listener", listener);
        var rejections =
                out.counter("usher_refused", "Connections and requests that were rejected or aborted, by cause code.");
        for (var cause : RejectionCause.values()) {
            rejections.add(counts.rejections(cause), "listener", listener, "reason", cause.code());
        }
        var handshakes = out.counter("usher_tls_handshakes", "Finished TLS handshakes with clients, by result.");
        handshakes.add(handshakesSucceeded.sum(), "listener", listener, "result", "ok");
        handshakes.add(handshakesFailed.sum(), "listener", listener, "result", "failed");
        out.gauge("usher_tls_handshakes_waiting", "New TLS connections that wait for their turn.")
                .add(Math.max(0, handshakesWaiting.sum()), "listener", listener);
        out.counter("usher_tls_handshakes_wait_seconds", "Time that new TLS connections have waited.")
                .add(handshakeWaitSeconds.sum(), "listener", listener);
    }

    private void writeBytes(String listener, MetricWriter out) {
        long bytesIn = servesDevices ? counts.total(Count.BYTES_IN) : 0;
        long bytesOut = servesDevices ? counts.total(Count.BYTES_OUT) : 0;
        for (var exchanges : byCluster.values()) {
            bytesIn += exchanges.bytesIn.sum();
            bytesOut += exchanges.bytesOut.sum();
        }
        var bytes =
                out.counter("usher_bytes", "Bytes from clients (in) and to them (out); by HTTP those of the bodies.");
        bytes.add(bytesIn, "listener", listener, "direction", "in");
        bytes.add(bytesOut, "listener", listener, "direction", "out");
    }

    private void writeCopies(String listener, MetricWriter out) {
        var copied = out.counter("usher_copies", "Messages, datagrams and requests for a copy_to, by outcome.");
        copies.forEach((target, counters) -> COPY_OUTCOMES.forEach((outcome, count) -> {
            var cluster = target.cluster().value();
            var service = target.service().value();
            long total = counters.total(count);
            copied.add(total, "listener", listener, "cluster", cluster, "service", service, "outcome", outcome);
        }));
    }

    private void writeMessages(String listener, MetricWriter out) {
        var frames = out.counter("usher_frames", "Syslog messages and datagrams, by what happened to them.");
        for (var count : Count.OF_MESSAGES) {
            var outcome = count.name().toLowerCase(Locale.ROOT);
            frames.add(counts.total(count), "listener", listener, "direction", "in", "outcome", outcome);
        }
        out.counter("usher_frames_discarded_bytes", "Bytes of syslog that were read and are in no message.")
                .add(counts.total(Count.DISCARDED_BYTES), "listener", listener);
        out.counter("usher_frames_throttled_seconds", "Time for which rates have held syslog connections back.")
                .add(counts.total(Count.THROTTLED_MICROS) / 1e6, "listener", listener);
        var terms = out.gauge(
                "usher_ledger_messages",
                "Messages of a listener: received = confirmed + waiting + spooled + dropped in every scrape."
                        + " The term waiting counts all unconfirmed messages in memory, delivered or not.");
        var balance = counts.balance();
        terms.add(balance.received(), "listener", listener, "term", "received");
        terms.add(balance.confirmed(), "listener", listener, "term", "confirmed");
        terms.add(balance.waiting(), "listener", listener, "term", "waiting");
        terms.add(balance.spooled(), "listener", listener, "term", "spooled");
        terms.add(balance.dropped(), "listener", listener, "term", "dropped");
    }
}
