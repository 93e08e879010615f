package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.MessageLedger.Place;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The datagrams that a socket with a spool has relayed, and that their Directors may not have read yet. A failure
/// shows only after datagrams were sent into it, so these are then spooled, and their sources queue behind them.
///
/// Those for which memory has no room are only counted, by an [UnreadLedger]. *Confined to one event loop.*
final class SentDatagrams {
    static final Duration UNREAD_MIN = Duration.ofSeconds(3);
    /// A Director that hangs passes a `tcp` check, so nothing shows when it stopped reading.
    private static final Duration UNREAD_MIN_WITH_TCP_CHECK = Duration.ofMinutes(1);
    /// Twice the period of the periodic tasks. Time in which the gateway does not run shows nothing.
    private static final long TICK_NANOS_MAX = Duration.ofMillis(200).toNanos();

    /// It keeps this many times `limits.queue_size`.
    private static final int QUEUES = 4;
    /// Most of them are duplicates, which must leave the spool room for new datagrams.
    private static final int SPOOL_SHARE = 4;

    private static final int FORGET_BYTES = 16 << 10;

    private final Map<Key, Receiver> receivers = new LinkedHashMap<>();
    private final DatagramHeapBudget.Share heap = DatagramHeapBudget.SENT.new Share();
    private final long bytesMax;
    private final int port;
    private final MessageCounters messages;
    private final UnreadLedger forgotten;
    private final Predicate<EndpointHealth> hasFailed;
    private long bytes;
    private long lastTickNanos;

    private record Key(EndpointHealth endpoint, SpoolQueue queue, DirectorSelector directors) {}

    SentDatagrams(
            int queueBytes,
            int port,
            MessageCounters messages,
            UnreadLedger forgotten,
            Predicate<EndpointHealth> hasFailed) {
        this.bytesMax = (long) QUEUES * queueBytes;
        this.port = port;
        this.messages = messages;
        this.forgotten = forgotten;
        this.hasFailed = hasFailed;
    }

    /// For how long a Director that has stopped reading may still be shown as healthy.
    static Duration unreadWindow(HealthSettings health) {
        var byChecks = health.interval().plus(health.timeout()).multipliedBy(health.unhealthyAfter() + 1L);
        var least = health.check() == HealthSettings.CheckKind.TCP ? UNREAD_MIN_WITH_TCP_CHECK : UNREAD_MIN;
        return byChecks.compareTo(least) > 0 ? byChecks : least;
    }

    /// The result holds until the next call of another method.
    Receiver to(EndpointHealth endpoint, SpoolQueue queue, DirectorSelector directors) {
        return receivers.computeIfAbsent(new Key(endpoint, queue, directors), Receiver::new);
    }

    /// Spools what `endpoint` has got, as it may be back before its health shows a failure.
    void onFailed(EndpointHealth endpoint) {
        spoolIf(endpoint::equals);
    }

    /// To be called before newer datagrams are spooled, or go to another Director.
    void spoolUnread() {
        spoolIf(hasFailed);
    }

    private void spoolIf(Predicate<EndpointHealth> failed) {
        for (var receiver : receivers.values()) {
            if (!receiver.log.isEmpty() && failed.test(receiver.key.endpoint)) {
                receiver.spool();
            }
        }
    }

    void runPeriodicTasks(long nowNanos) {
        long passedNanos = Math.clamp(nowNanos - lastTickNanos, 0, TICK_NANOS_MAX);
        lastTickNanos = nowNanos;
        receivers.values().removeIf(receiver -> receiver.settle(passedNanos));
        recount();
    }

    /// Returns its part of the heap, as its socket has ended.
    void release() {
        spoolUnread();
        receivers.clear();
        recount();
    }

    private void recount() {
        bytes = receivers.values().stream().mapToLong(each -> each.log.bytes()).sum();
        heap.setUsed(bytes);
    }

    /// What one endpoint has got by one route.
    final class Receiver {
        private final Key key;
        private final MessageAccounting accounting;
        private final SentBatchLog log = new SentBatchLog();
        /// A clock that runs while the Director passes its checks; batches are stamped by it.
        private long healthyNanos;

        private Receiver(Key key) {
            this.key = key;
            this.accounting = new MessageAccounting(messages, key.directors);
        }

        void add(SessionKey sender, SpoolBatch batch, List<SpoolBatch> templates) {
            bytes -= log.bytes();
            log.add(sender, batch, templates, healthyNanos);
            bytes += log.bytes();
            while (bytes > heap.limit(Math.min(bytesMax, key.queue.sizeBytes() / SPOOL_SHARE))) {
                Collections.max(receivers.values(), Comparator.comparingLong(Receiver::oldestNanos))
                        .forgetOldest();
            }
            heap.setUsed(bytes);
        }

        private long oldestNanos() {
            return log.isEmpty() ? -1 : healthyNanos - log.firstStamp();
        }

        private long windowNanos() {
            return unreadWindow(key.directors.healthSettings()).toNanos();
        }

        private void forgetOldest() {
            long before = log.bytes();
            long stamp = log.firstStamp();
            var rest = Duration.ofNanos(Math.max(TICK_NANOS_MAX, windowNanos() - oldestNanos()));
            long datagrams = 0;
            while (!log.isEmpty() && log.firstStamp() == stamp && before - log.bytes() < FORGET_BYTES) {
                datagrams += log.forgetFirst();
            }
            bytes -= before - log.bytes();
            forgotten.add(key.endpoint, accounting, datagrams, rest);
        }

        /// Returns whether all is spooled or taken as read, as it is when a healthy Director is drained.
        private boolean settle(long passedNanos) {
            // This is read before the health, which another thread may change, so that no failure looks like a drain.
            boolean selectable = key.directors.isSelectable(key.endpoint);
            boolean up = key.endpoint.director().checkedHealth() == DirectorHealth.UP;
            if (hasFailed.test(key.endpoint)) {
                spool();
            }
            healthyNanos += up ? passedNanos : 0;
            for (long window = windowNanos(); oldestNanos() > window; ) {
                log.forgetFirst();
            }
            return log.isEmpty()
                    || up && !selectable && key.endpoint.ejection() == null
                    || !key.directors.contains(key.endpoint);
        }

        private void spool() {
            bytes -= log.bytes();
            while (!log.isEmpty()) {
                if (key.queue.isFull()) {
                    accounting.count(Outcome.POSSIBLY_LOST, log.forgetFirst());
                } else {
                    log.removeFirst(port, (batch, templates) -> {
                        accounting.move(Place.DIRECTOR, Place.MEMORY, batch.messages());
                        key.queue.append(batch, templates, () -> {});
                    });
                }
            }
        }
    }
}
