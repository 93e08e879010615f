package dev.usher.gateway.data.delivery.spool;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.BlockedReplay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The messages of one listener for one target, in the order in which they were appended. Any event loop appends, and
/// one replays. *Thread-safe:* no method waits for the disk, which only the spool's thread touches.
public final class SpoolQueue {
    /// How long a suspended replay may take to finish sending what it has read, which would otherwise be sent
    /// again.
    public static final Duration SUSPENSION_GRACE = Duration.ofSeconds(10);

    /// How long appended batches collect before they are written, unless they reach `WRITE_BYTES` first.
    private static final Duration WRITE_DELAY = Duration.ofMillis(20);
    private static final int WRITE_BYTES = 512 << 10;

    /// The approximate heap size of the objects of a pending batch, which is counted on top of its payload.
    private static final int OVERHEAD_BYTES = 256;

    public final String name;
    public final QueueName id;

    /// The right to replay this queue, so that only one event loop does. A discard takes it too.
    public final Semaphore replayPermit = new Semaphore(1);

    /// The flow templates that the replay has read for each session, until the live session takes them over. The
    /// replay limits the map.
    public final Map<Object, SpoolBatch> replayedTemplates = new ConcurrentHashMap<>();

    /// Whether replaying is suspended. While it is, the queue's replay ends and gives up the permit, and no other
    /// begins.
    public volatile boolean replaySuspended;

    /// Why the running replay cannot send messages whose target is gone; null if nothing of that kind holds it up.
    public volatile @Nullable BlockedReplay blocked;

    /// Whether the pass through this shared queue has come to its end. Moves to the queue then wait, so that it
    /// becomes empty.
    public volatile boolean endsPass;

    /// The queues of the refused Devices of this queue's target. All queues of that target share this object.
    public final DeviceQueues deviceQueues;

    final SourcePositions sources;

    final SegmentList segments;
    final SpoolTarget target;

    private final SpoolDisk disk;

    /// For each hash of a source, how many backlogs have earlier messages at a Director that has yet to read them.
    private final AtomicIntegerArray barriers;

    /// For each open connection, how many of its backlogs may append further lines of an event.
    private final Map<SpoolOrigin, Integer> openEvents = new ConcurrentHashMap<>();

    private final AtomicLong liftedBarriers = new AtomicLong();
    private final AtomicLong appended = new AtomicLong();
    private final AtomicLong rewindsRequested = new AtomicLong();

    /// For each source, the connections that wait for room in this queue, in the order in which they found none.
    /// Guarded by `this`, like the next two fields.
    private final Map<IpAddress, SequencedSet<Object>> turns = new HashMap<>();

    private List<Pending> pending = new ArrayList<>();
    private long pendingBytes;

    /// How many of the appended messages have been handed to segments.
    private long stored;

    private long rewindsDone;

    private volatile Published backlog = new Published(0, 0, false, ArrivalSpan.NONE, 0, 0, true, false);

    /// How many of the appended messages had been read at the last time that a read found no more.
    private volatile long readToEnd;

    private volatile Passed passed = Passed.NONE;
    private volatile @Nullable SpoolBatch newest;

    /// Says that the first `messages` appended messages can no longer be overtaken, except those of the sources
    /// whose hashes are in `waiting`.
    private record Passed(long messages, BitSet waiting) {
        static final Passed NONE = new Passed(0, new BitSet());

        long of(@Nullable IpAddress source) {
            return source == null || waiting.get(bucket(source)) ? 0 : messages;
        }
    }

    private record Pending(SpoolBatch batch, List<SpoolBatch> templates, Runnable release, long steppedMillis) {}

    /// The queue's state, as the spool's thread has last published it for the event loops.
    ///
    /// @param delivered how many of the appended messages can no longer be overtaken
    /// @param adopted the number of undelivered messages of earlier processes
    /// @param blocked whether another process still has messages of this queue, or some cannot be read yet
    private record Published(
            long delivered,
            long adopted,
            boolean blocked,
            ArrivalSpan span,
            long rewinds,
            long bytes,
            boolean knowsSources,
            boolean hasUnread) {}

    /// Creates an empty queue.
    ///
    /// @param main the main queue of the same target if this is a side queue; else null
    SpoolQueue(SpoolDisk disk, QueueName id, @Nullable SpoolQueue main) {
        this.disk = disk;
        this.id = id;
        this.name = id.toString();
        this.deviceQueues = main == null ? new DeviceQueues() : main.deviceQueues;
        this.sources = SourcePositions.of(id);
        this.barriers = new AtomicIntegerArray(id.isMain() ? SourcePositions.BUCKETS : 0);
        this.target = main == null ? new SpoolTarget(disk.space.newTarget()) : main.target;
        this.segments = new SegmentList(disk, id, target);
    }

    /// Returns the last message for OTLP that this process has written to the queue; null if there is none, or
    /// an operator has discarded it.
    public @Nullable SpoolBatch newest() {
        return newest;
    }

    /// Returns the current size of a segment for this queue's target, which is the unit in which room becomes free.
    public long segmentBytes() {
        return target.space.segmentBytes();
    }

    /// Whether the queue takes more messages now: the disk keeps up, and the spool's size or its reserve has room
    /// for this target.
    ///
    /// @param closing whether the listener ends, which may exceed the size somewhat
    public boolean hasRoom(boolean closing) {
        return takesWrites() && target.space.hasRoom(closing);
    }

    /// Whether the disk works, and keeps up with what is appended.
    public boolean takesWrites() {
        return isWritable() && disk.space.pendingBytes() < SpoolDisk.PENDING_BYTES_MAX;
    }

    /// Whether the reserve has room for the Devices of this target that have not moved to the [DeviceQueues]. It
    /// can have room for them although the queue [#isFull].
    public boolean hasReserveForUnmovedDevices() {
        return isWritable() && target.space.hasReserveForMainQueue();
    }

    /// Whether the queue cannot take messages for longer than a moment, because the disk has failed or the spool
    /// has no room. Pending writes alone do not make it full.
    public boolean isFull() {
        return !isWritable() || !target.space.hasRoom(false);
    }

    /// Whether the stored and the pending messages of the whole spool take at least three quarters of its size.
    public boolean isNearlyFull() {
        return disk.space.isNearlyFull();
    }

    /// Returns the configured size of the spool, which all its queues share.
    public long sizeBytes() {
        return disk.space.sizeBytes;
    }

    /// Whether the disk took the last write, so that a batch would be stored even if it has no room.
    public boolean isWritable() {
        return disk.writeFault == null;
    }

    /// Whether messages that would be lost otherwise can be stored, even beyond the spool's size. They cannot if
    /// the disk takes no writes, or has only the room left that a spool never uses.
    public boolean takesLastMessages() {
        return isWritable() && disk.space.diskHasRoomAtStop();
    }

    /// Adds a batch, whether or not there is room.
    ///
    /// @param batch the messages, with their arrival time by the wall clock as it is set now
    /// @param templates the flow templates that the batch needs; pass the same objects for as long as they are
    ///     valid
    /// @param release called, on any thread, when the payload is no longer needed
    public synchronized void append(SpoolBatch batch, List<SpoolBatch> templates, Runnable release) {
        int bytes = batch.payload().limit() + OVERHEAD_BYTES;
        if (pendingBytes < WRITE_BYTES && pendingBytes + bytes >= WRITE_BYTES) {
            disk.execute(this::write);
        } else if (pending.isEmpty()) {
            disk.thread.after(WRITE_DELAY, () -> disk.runNow(this::write));
        }
        pending.add(new Pending(batch, templates, release, disk.clock.steppedMillis()));
        pendingBytes += bytes;
        target.space.addPending(bytes);
        sources.set(batch.origin().source(), appended.addAndGet(batch.messages()));
    }

    /// Counts messages that a listener with this spool has given up instead of appending them, usually for lack
    /// of room.
    public void countDropped(long messages) {
        target.refused.addAndGet(messages);
    }

    /// Puts `connection` in line until [#endTurn], so that a later connection of its source does not overtake it.
    public synchronized void awaitTurn(IpAddress source, Object connection) {
        turns.computeIfAbsent(source, _ -> new LinkedHashSet<>()).add(connection);
    }

    public synchronized boolean hasTurn(IpAddress source, Object connection) {
        var line = turns.get(source);
        return line == null || line.getFirst().equals(connection);
    }

    public synchronized void endTurn(IpAddress source, Object connection) {
        turns.computeIfPresent(source, (_, line) -> line.remove(connection) && line.isEmpty() ? null : line);
    }

    /// Returns how many spooled messages must be delivered before a new message of `source` may bypass the spool.
    /// It errs on the high side.
    ///
    /// @param source the sender; null for any sender, in which case the [DeviceQueues] are not counted
    public long messagesAhead(@Nullable IpAddress source) {
        long ahead = messagesUpTo(source);
        // The Device queues are read last, as messages move there before they count as delivered here.
        return source == null ? ahead : Math.max(ahead, messagesInDeviceQueues(source));
    }

    /// Returns how many messages of this queue alone must be delivered up to the last one of `source`, or of any
    /// source if that is null. It is `Long.MAX_VALUE` while another process still has messages here, or some cannot
    /// be read.
    long messagesUpTo(@Nullable IpAddress source) {
        var now = backlog;
        long last = source == null ? appended.get() : sources.get(source);
        long delivered = Math.max(now.delivered, passed.of(source));
        long adopted = source == null || !now.knowsSources || sources.mayHave(source) ? now.adopted : 0;
        return now.blocked ? Long.MAX_VALUE : adopted + Math.max(rewinding(now), last - delivered);
    }

    /// Returns how many messages in the [DeviceQueues] must be delivered before those that `source` has in this
    /// queue. It errs on the high side.
    public long messagesInDeviceQueues(IpAddress source) {
        return deviceQueues.messagesBefore(id, source);
    }

    /// Whether it is known which sources have messages in this queue. Until it is, all sources wait for the queue.
    boolean knowsSources() {
        var now = backlog;
        return now.knowsSources && !now.blocked;
    }

    /// Returns the total size of the queue's segments.
    public long bytes() {
        return backlog.bytes;
    }

    /// Returns how many messages of this queue this process still has to deliver.
    public long undeliveredMessages() {
        var now = backlog;
        return now.adopted + Math.max(rewinding(now), appended.get() - now.delivered);
    }

    /// Returns 1 while a rewind is requested but not done, and else 0. That one message stands for those that the
    /// rewind brings back, until the spool's thread has counted them.
    private int rewinding(Published now) {
        return rewindsRequested.get() > now.rewinds ? 1 : 0;
    }

    /// Whether the queue's segments have records that no read has returned yet.
    public boolean hasUnread() {
        return backlog.hasUnread;
    }

    public long appendedMessages() {
        return appended.get();
    }

    public ArrivalSpan span() {
        return backlog.span;
    }

    /// Whether a [Barrier] holds back the replay of `source`, which would overtake messages that never entered the
    /// spool.
    public boolean hasBarrier(IpAddress source) {
        return id.isMain() && barriers.get(bucket(source)) > 0;
    }

    /// Marks the last multi-line event of `origin` as incomplete, so that the replay holds it back until
    /// [#endEvent].
    public void openEvent(SpoolOrigin origin) {
        openEvents.merge(origin, 1, Integer::sum);
    }

    public void endEvent(SpoolOrigin origin) {
        liftedBarriers.incrementAndGet();
        openEvents.computeIfPresent(origin, (_, count) -> count == 1 ? null : count - 1);
    }

    public boolean hasOpenEvent(SpoolOrigin origin) {
        return !openEvents.isEmpty() && openEvents.containsKey(origin);
    }

    /// Returns how many barriers have been lifted and open events have ended. Each is counted before its end
    /// becomes visible.
    public long liftedBarriers() {
        return liftedBarriers.get();
    }

    /// Keeps the replay of some sources waiting, until it is lifted. *Confined to one event loop.*
    public final class Barrier {
        private final BitSet buckets = new BitSet();

        public void add(IpAddress source) {
            if (!buckets.get(bucket(source))) {
                buckets.set(bucket(source));
                barriers.incrementAndGet(bucket(source));
            }
        }

        public void lift() {
            liftedBarriers.incrementAndGet();
            buckets.stream().forEach(barriers::decrementAndGet);
            buckets.clear();
        }
    }

    private static int bucket(IpAddress source) {
        return Math.floorMod(source.hashCode(), SourcePositions.BUCKETS);
    }

    /// Reads the next batches.
    ///
    /// @param consume false to get the same batches again with the next read, unless there are none
    /// @param done called on the spool's thread; with null if there is nothing to read now
    public void read(boolean consume, Consumer<@Nullable SpoolChunk> done) {
        disk.execute(() -> {
            SpoolChunk chunk = null;
            try {
                write();
                chunk = segments.read(consume);
                if (chunk == null && !segments.hasUnread()) {
                    readToEnd = stored;
                }
            } finally {
                done.accept(chunk);
            }
        });
    }

    /// Notes that Directors have read the chunks of `receipts`, so that new messages can no longer overtake them.
    /// The chunks stay on disk.
    public void markDelivered(List<SpoolChunk.Receipt> receipts) {
        disk.execute(() -> receipts.forEach(each ->
                each.segment.deliveredMessages = Math.max(each.segment.deliveredMessages, each.end.messages())));
    }

    /// Notes that new messages can no longer overtake anything that was read, except the messages of `sources`. The
    /// replay must have come to the end of the queue.
    public void markDeliveredExcept(List<IpAddress> sources) {
        var waiting = new BitSet();
        sources.forEach(source -> waiting.set(bucket(source)));
        passed = new Passed(readToEnd, waiting);
    }

    /// Marks the chunks of `receipts` as delivered for good, and deletes the segments that are wholly confirmed by
    /// that.
    public void confirm(List<SpoolChunk.Receipt> receipts) {
        disk.execute(() -> segments.confirm(receipts));
    }

    /// Makes the next read begin again at the first unconfirmed message. Receipts from earlier reads are void.
    public void rewind() {
        rewindsRequested.incrementAndGet();
        endsPass = false;
        passed = Passed.NONE;
        disk.execute(() -> {
            rewindsDone++;
            readToEnd = 0;
            segments.rewind();
        });
    }

    /// Notes messages that the queue's replay has given up and counted. They stay on disk until their chunk is
    /// confirmed.
    public void onGivenUp(int messages) {
        disk.execute(() -> {
            target.replayed += messages;
            segments.onLeftEarly(messages, 0);
        });
    }

    /// Drops the queue's first segment, if `stillNeeded` is true when the spool's thread gets to it. The caller
    /// must hold the replay permit, and run no replay.
    public void evictOldest(BooleanSupplier stillNeeded) {
        disk.execute(() -> {
            if (stillNeeded.getAsBoolean()) {
                segments.evictFirst();
            }
        });
    }

    /// Returns how many messages the queue holds that are neither confirmed nor moved on, whether they are written
    /// yet or not.
    long heldMessages() {
        return appended.get() - stored + segments.heldMessages();
    }

    /// Forgets the [#newest] message if it is from `source`.
    ///
    /// @param source the Device whose message is forgotten; null for any Device
    void forgetNewest(@Nullable IpAddress source) {
        var last = newest;
        if (last != null && (source == null || source.equals(last.origin().source()))) {
            newest = null;
        }
    }

    void write() {
        List<Pending> taken;
        long bytes;
        synchronized (this) {
            taken = pending;
            bytes = pendingBytes;
            pending = new ArrayList<>();
            pendingBytes = 0;
        }
        for (var each : taken) {
            segments.writer.followClock(each.steppedMillis);
            segments.writer.add(each.batch, each.templates);
            stored += each.batch.messages();
            if (id.isMain()) {
                target.senders.add(each.batch.origin().source(), each.batch.messages());
            }
        }
        segments.writer.flush();
        noteNewest(taken);
        taken.forEach(each -> each.release.run());
        target.space.addPending(-bytes);
    }

    /// Updates [#newest] from the batches that were just written. In a Device's own queue an older batch does not
    /// replace it, because with `spread` the Device's messages can move there in any order.
    private void noteNewest(List<Pending> written) {
        var found = newest;
        for (var each : written) {
            boolean older = id instanceof QueueName.OfDevice
                    && found != null
                    && each.batch.arrivalMillis() < found.arrivalMillis();
            found = each.batch.export() == null || older ? found : each.batch;
        }
        newest = found == null || written.isEmpty() ? found : found.lastMessage();
    }

    /// Publishes the queue's state to the event loops. Returns the arrival time of the oldest unconfirmed message,
    /// or `Long.MAX_VALUE` if there is none.
    long publish() {
        long own = 0;
        long bytes = 0;
        boolean knowsSources = true;
        boolean hasUnread = false;
        long adopted = 0;
        long oldest = Long.MAX_VALUE;
        long steppedMillis = disk.clock.steppedMillis();
        for (var segment : segments.all()) {
            int undelivered = segment.messages - segment.deliveredMessages;
            bytes += segment.bytes;
            hasUnread |= segment.hasUnread();
            knowsSources &= segment.sourcesKnown;
            own += segment.adopted ? 0 : undelivered;
            adopted += segment.adopted ? undelivered : 0;
            if (segment.unconfirmedMessages() > 0) {
                oldest = Math.min(oldest, segment.oldestMillis + steppedMillis - segment.steppedMillis);
            }
        }
        backlog = new Published(
                stored - own,
                adopted,
                segments.firstAwaited != null,
                ArrivalSpan.of(segments.all()),
                rewindsDone,
                bytes,
                knowsSources,
                hasUnread);
        return oldest;
    }
}
