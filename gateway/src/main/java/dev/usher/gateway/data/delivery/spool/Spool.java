package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.count.ListenerLedger;
import dev.usher.gateway.data.count.SpoolTally;
import dev.usher.gateway.data.count.SpoolTotals;
import dev.usher.gateway.data.delivery.spool.SpoolOwner.ForeignSpoolException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The spool of one listener. It has a queue for each target (a cluster's service), so that a target which is down
/// holds up no other. It outlasts reloads, and adopts the segments of processes that have ended. *Thread-safe:* one
/// thread does all disk access.
public final class Spool {
    private static final System.Logger LOG = System.getLogger(Spool.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SOCKETS_POLL = Duration.ofMillis(2);
    private static final int SOCKETS_POLLS_MAX = 5000;
    private static final Set<String> FILES_WHEN_UNUSED = Set.of(SpoolLocks.FILE_NAME, SpoolOwner.FILE_NAME);

    public final SpoolFolder folder;
    public final ConnectionOrder connections = new ConnectionOrder();
    public final SideQueues sideQueues;
    public final AsideSchedule aside;
    private final SpoolDisk disk;

    /// The queues by their folder names. There is a main queue and a limited number of side queues for each target
    /// that the listener has had.
    private final Map<String, SpoolQueue> queues = new ConcurrentHashMap<>();

    private final SpoolSync sync;
    private final SpoolRequests requests;
    private volatile @Nullable ForeignSpoolException refusal;

    private volatile Figures figures = new Figures(Map.of(), Long.MAX_VALUE);

    /// For each queue, the size of the segments that another process owns, or that cannot be opened.
    private final Map<SpoolQueue, Long> foreignBytes = new HashMap<>();

    private boolean ownsAllSegments;

    private @Nullable ListenerLedger ledger;

    /// Sums up what the queues of one target hold.
    ///
    /// @param oldestMillis the earliest arrival of a message that is not aside; `Long.MAX_VALUE` if there is none
    /// @param sideBytes the size of all side queues, including those that are aside
    private record Content(long oldestMillis, long aside, long asideBytes, long sideBytes) {
        Content plus(Content other) {
            return new Content(
                    Math.min(oldestMillis, other.oldestMillis),
                    aside + other.aside,
                    asideBytes + other.asideBytes,
                    sideBytes + other.sideBytes);
        }
    }

    /// The totals that the spool's thread has last published for each target, by the name of its main queue, and
    /// the earliest arrival of all.
    private record Figures(Map<String, SpoolTotals> totals, long oldestMillis) {}

    /// Opens the spool in `folder`, and starts its checks once a second. It blocks until it knows the backlog on
    /// disk. A failure of the disk shows in the spool's status.
    ///
    /// @param random the source of the segments' markers, which must be unpredictable
    public Spool(SpoolFolder folder, SpoolOwner gateway, long sizeBytes, Ticker ticker, RandomGenerator random) {
        this(folder, environment(SpoolStorage.FILES, folder, gateway, ticker, random), sizeBytes);
        disk.thread.every(PERIOD, () -> {
            if (isUnused()) {
                disk.seconds++;
                disk.measure();
            } else {
                check();
                pollRequests();
            }
        });
    }

    /// Whether no process has written a message to this spool, and nobody has asked anything of it or deleted its
    /// files. Most spools stay so for the whole life of their gateway, and then need only this one look a second.
    private boolean isUnused() {
        var names = folder.path().toFile().list();
        return names != null
                && Set.of(names).equals(FILES_WHEN_UNUSED)
                && disk.locks.isOpen()
                && disk.writeFault == null
                && disk.otherFault == null
                && disk.space.occupiedBytes() + disk.space.pendingBytes() == 0;
    }

    /// Opens the spool without periodic work. Until [#startChecks], it checks its folder again and syncs only in
    /// [#refresh].
    Spool(SpoolFolder folder, SpoolEnvironment environment, long sizeBytes) {
        this.folder = folder;
        this.disk = new SpoolDisk(folder.path(), environment, this::publish);
        this.sync = new SpoolSync(disk, queues.values());
        this.sideQueues = new SideQueues(disk, queues, sync, environment.deviceQueuesMax());
        this.aside = new AsideSchedule(disk, queues.values(), environment.ticker());
        this.requests = new SpoolRequests(disk, queues.values(), aside, environment.ticker());
        resize(sizeBytes);
        disk.run(() -> checkAnd(() -> {})).join();
    }

    /// Returns an environment with real file locks and threads.
    static SpoolEnvironment environment(
            SpoolStorage storage, SpoolFolder folder, SpoolOwner gateway, Ticker ticker, RandomGenerator random) {
        var lockFile = new PosixLockFile(folder.path(), gateway);
        return new SpoolEnvironment(
                storage, lockFile, new PlatformSpoolThreads(), ticker, random, LOG, SideQueues.DEVICE_QUEUES_MAX);
    }

    void startChecks() {
        disk.thread.every(PERIOD, this::check);
    }

    private void pollRequests() {
        requests.poll(ownsAllSegments);
    }

    /// Looks for requests of `usher spool` now, and blocks until that is done.
    void takeRequests() {
        disk.run(this::pollRequests).join();
    }

    private void check() {
        disk.runNow(() -> checkAnd(sync::start));
    }

    /// Returns the error that says that the spool belongs to another gateway; null if it does not. Such a spool
    /// neither writes nor replays.
    @Nullable
    ForeignSpoolException refusal() {
        return refusal;
    }

    /// Makes the spool report the changes of its totals to its listener's counters. Each call must pass the same
    /// counters.
    public void reportTo(ListenerLedger listenerLedger) {
        disk.execute(() -> ledger = listenerLedger);
    }

    public void resize(long sizeBytes) {
        disk.space.resize(sizeBytes);
    }

    /// Returns the queue with this name, and creates it if it is missing.
    ///
    /// @param name the name of the queue's folder
    public SpoolQueue queue(String name) {
        return sideQueues.queue(name);
    }

    public Collection<SpoolQueue> queues() {
        return queues.values();
    }

    public SpoolStatus status(boolean orphaned) {
        var published = figures;
        var now = published.totals.values().stream().reduce(SpoolTotals.ZERO, SpoolTotals::plus);
        long appended = 0;
        long refused = 0;
        long bytes = 0;
        for (var queue : mainQueues()) {
            appended += queue.appendedMessages();
            refused += queue.target.refused.get();
            bytes += queue.target.space.storedBytes();
        }
        long deleted = now.evicted() + now.discarded();
        long messages = now.messages();
        return new SpoolStatus(
                folder.listener(),
                folder.protocol(),
                folder.path().toString(),
                orphaned,
                disk.space.sizeBytes,
                bytes,
                messages,
                appended - now.written() - now.abandoned(),
                published.oldestMillis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(published.oldestMillis),
                now.adopted(),
                now.written(),
                now.replayed() + deleted,
                now.damaged(),
                now.abandoned() + deleted + refused,
                disk.fault(),
                Math.max(0, Math.min(messages, now.aside())),
                now.asideBytes());
    }

    /// The totals of each target, by the name of its main queue.
    Map<String, SpoolTotals> totalsByTarget() {
        return figures.totals;
    }

    private List<SpoolQueue> mainQueues() {
        return queues().stream().filter(queue -> queue.id.isMain()).toList();
    }

    /// Whether a queue that is not aside waits for a segment which an earlier process still owns, or which
    /// cannot be opened yet.
    public boolean awaitsPredecessor() {
        return queues().stream().anyMatch(queue -> !queue.id.isAside() && queue.messagesAhead(null) == Long.MAX_VALUE);
    }

    /// Runs `read` once no other process reads the listener's UDP sockets, or after ten seconds. If two read at once,
    /// the datagrams of a Device would alternate between their segments.
    public void whenSocketsAreFree(Runnable read) {
        disk.execute(() -> pollSockets(read, SOCKETS_POLLS_MAX));
    }

    private void pollSockets(Runnable read, int polls) throws IOException {
        boolean waits = false;
        try {
            waits = polls > 0 && !disk.locks.tryOwnSockets();
            if (!waits && disk.locks.isOpen()) {
                // New datagrams must not overtake those that the other process has written since the last check.
                disk.runNow(this::adoptSegments);
            }
        } finally {
            if (waits) {
                disk.thread.after(SOCKETS_POLL, () -> disk.runNow(() -> pollSockets(read, polls - 1)));
            } else {
                read.run();
            }
        }
    }

    /// Releases the lock that lets this process read the listener's UDP sockets. It first writes the pending
    /// batches, so that the next reader of the sockets finds them.
    public void releaseSockets() {
        disk.execute(() -> queues().forEach(SpoolQueue::write));
        disk.execute(disk.locks::releaseSockets);
    }

    /// Writes and syncs the pending batches, and leaves the segments to the next process. It blocks for up to 20 s.
    public void close() {
        close(() -> {});
    }

    /// Closes the spool like [#close()], and runs `afterwards` on the spool's thread within the same time limit.
    void close(Runnable afterwards) {
        if (disk.thread.isShutdown()) {
            return;
        }
        boolean inTime = disk.run(() -> {
                    writeAndUnlock();
                    afterwards.run();
                })
                .thenApply(_ -> true)
                .completeOnTimeout(false, CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!inTime) {
            warn("its newest messages may be lost: the disk has not answered for " + CLOSE_TIMEOUT.toSeconds() + " s");
        }
        disk.thread.shutdown();
    }

    private void writeAndUnlock() throws IOException {
        if (disk.locks.isOpen()) {
            queues().forEach(SpoolQueue::write);
            sync.syncNow();
            if (disk.writeFault != null) {
                sync.syncNow();
            }
        }
        long abandoned = 0;
        for (var queue : mainQueues()) {
            queue.target.abandoned = queue.appendedMessages() - queue.target.written;
            abandoned += queue.target.abandoned;
        }
        disk.reportLoss(abandoned, "they could not be written before the shutdown");
        long unsynced = sync.unsyncedMessages();
        if (unsynced > 0) {
            warn(unsynced + " messages may be lost: they could not be synced before the shutdown; the next process"
                    + " writes them again, and counts those that it cannot read");
        }
        disk.closed = true;
        disk.locks.close();
    }

    private void warn(String text) {
        disk.log.log(System.Logger.Level.WARNING, "spool {0}: {1}", folder.path(), text);
    }

    /// Checks the folder and syncs now, which is otherwise done once a second, and blocks until that is done.
    void refresh() {
        disk.run(() -> checkAnd(sync::syncNow)).join();
    }

    private void checkAnd(Runnable syncStep) throws IOException {
        disk.seconds++;
        disk.reader.onSecond();
        try {
            disk.locks.open();
            refusal = null;
        } catch (IOException failure) {
            refusal = failure instanceof ForeignSpoolException foreign ? foreign : null;
            // A refusal at the start is the caller's to report.
            disk.writeFault = refusal != null && disk.seconds == 1 ? refusal.getMessage() : disk.report(failure);
            return;
        }
        queues().forEach(SpoolQueue::write);
        try {
            adoptSegments();
            sideQueues.removeEmpty();
            sideQueues.findSources();
        } finally {
            disk.measure();
            syncStep.run();
        }
    }

    private void adoptSegments() throws IOException {
        var names = disk.storage.segments(folder.path());
        boolean gained = false;
        for (var name : names) {
            gained |= !disk.locks.owns(name) && disk.locks.tryOwn(name);
        }
        // Their process may have written more just before it ended.
        adopt(gained ? disk.storage.segments(folder.path()) : names);
    }

    private void adopt(List<SegmentName> names) {
        queues().forEach(queue -> queue.segments.firstAwaited = null);
        foreignBytes.clear();
        IOException failure = null;
        for (var name : names.reversed()) {
            var segments = queue(name.queue()).segments;
            try {
                if (disk.locks.owns(name) && disk.locks.tryOwn(name)) {
                    segments.adopt(name);
                    continue;
                }
                segments.firstAwaited = disk.locks.isOfSuccessor(name) ? null : name.file();
            } catch (IOException unreadable) {
                failure = unreadable;
            }
            foreignBytes.merge(queue(name.queue()), disk.storage.length(name.file()), Long::sum);
        }
        ownsAllSegments = names.stream().allMatch(disk.locks::owns);
        disk.otherFault = failure == null ? null : disk.report(failure);
        var byTarget = new HashMap<SpoolTarget, Long>();
        foreignBytes.forEach((queue, bytes) -> byTarget.merge(queue.target, bytes, Long::sum));
        mainQueues().forEach(queue -> queue.target.setForeignBytes(byTarget.getOrDefault(queue.target, 0L)));
    }

    private void publish() {
        var now = publishQueues();
        now.forEach((target, own) -> {
            var space = queue(target).target.space;
            space.asideBytes = own.asideBytes;
            space.sideBytes = own.sideBytes;
        });
        disk.space.publish();
        sideQueues.publish();
        aside.publish();
        var byTarget = new HashMap<String, SpoolTotals>();
        long oldestMillis = Long.MAX_VALUE;
        for (var each : now.entrySet()) {
            var target = queue(each.getKey()).target;
            var totals = target.totals(each.getValue().aside, each.getValue().asideBytes);
            report(each.getKey(), target, totals);
            byTarget.put(each.getKey(), totals);
            oldestMillis = Math.min(oldestMillis, each.getValue().oldestMillis);
        }
        figures = new Figures(byTarget, oldestMillis);
    }

    /// Reports to the listener's counters how the totals of one target have changed.
    private void report(String name, SpoolTarget target, SpoolTotals totals) {
        if (ledger != null && !totals.equals(target.reported)) {
            var key = new SpoolTally.Target(folder.path().toString(), name);
            ledger.onSpoolChanged(key, target.reported, totals, target.senders);
            target.reported = totals;
        }
    }

    /// Publishes the state of each queue to the event loops, and returns the content of each target.
    private Map<String, Content> publishQueues() {
        var byTarget = new HashMap<String, Content>();
        // A message that another process has moved must show in its Device's queue before the main one seems empty.
        for (var queue : queues()) {
            switch (queue.id) {
                case QueueName.Aside _, QueueName.OfDevice _ -> publishQueue(queue, byTarget);
                case QueueName.Shared _, QueueName.Main _ -> {
                    // These follow below, in the order of their messages.
                }
            }
        }
        for (var queue : queues()) {
            if (queue.id.isMain()) {
                queue.deviceQueues.shared().forEach(shared -> publishQueue(shared, byTarget));
                publishQueue(queue, byTarget);
            }
        }
        return byTarget;
    }

    private void publishQueue(SpoolQueue queue, Map<String, Content> byTarget) {
        long oldestMillis = queue.publish();
        long sideBytes = queue.id.isMain() ? 0 : queue.bytes() + foreignBytes.getOrDefault(queue, 0L);
        var own = queue.id.isAside()
                ? new Content(Long.MAX_VALUE, queue.heldMessages(), sideBytes, sideBytes)
                : new Content(oldestMillis, 0, 0, sideBytes);
        byTarget.merge(queue.id.target(), own, Content::plus);
    }
}
