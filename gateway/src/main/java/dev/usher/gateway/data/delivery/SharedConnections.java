package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.spool.SpoolOrigin;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.WeightedTurns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Delivers the datagrams of one route by TCP. All sources share one [SyslogBacklog], and so one connection, for each
/// Director, and a hash of its address keeps a source in one of them.
///
/// A backlog whose Director leaves moves to another as a whole. The sources are dealt out anew only at a calm moment,
/// to new backlogs that wait for the old ones to end, so each source's order holds. *Confined to one event loop.*
public final class SharedConnections {
    private static final long REDEAL_NANOS = Duration.ofSeconds(2).toNanos();

    /// How long new backlogs wait for the close of an old connection. A Director that hangs must not stop the others.
    private static final long HANDOVER_NANOS = Duration.ofSeconds(1).toNanos();

    /// What may wait even when the gateway's memory is exhausted.
    private static final int RESERVED_BYTES = 128 << 10;

    private static final int SOURCE_BUCKETS = 4096;

    /// The parts of `limits.queue_size` from which the pressure is full, and critical.
    private static final int FULL_SHARE = 8;

    private static final int CRITICAL_SHARE = 2;

    private final DatagramBacklogs shared;
    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final DirectorSelector directors;
    private final TimeoutClock clock;
    private final DatagramOrigins origins = new DatagramOrigins();
    private final WeightedTurns turns = new WeightedTurns();
    private final List<Lane> active = new ArrayList<>();

    /// Those of the deal before, until their messages are confirmed or spooled.
    private final List<Lane> replaced = new ArrayList<>();

    /// For each hash of a source, its backlog in this deal; null until that is needed.
    private final @Nullable Lane[] byBucket = new Lane[SOURCE_BUCKETS];

    private long dealtNanos;
    private long unreportedDrops;

    /// The event in which a full backlog last made all try to send or to spool.
    private long relievedNanos;

    /// The messages of all backlogs that were never written.
    private long newBytes;

    /// Appends one framed datagram.
    public interface Writer {
        /// @param followingBytes about how much more `queue` is going to get
        void write(MessageQueue queue, int followingBytes);
    }

    public SharedConnections(DatagramBacklogs shared, SyslogSettings settings, UpstreamCallbacks callbacks) {
        this.shared = shared;
        this.settings = settings;
        this.callbacks = callbacks;
        this.directors = callbacks.directors();
        this.clock = new TimeoutClock(callbacks.nowNanos());
        deal();
    }

    /// Queues a datagram of about `length` bytes until the end of the round, and returns false if there is no room.
    public boolean append(SpoolOrigin origin, int length, Writer writer) {
        var lane = settings.spread() ? active.get(turns.next()) : laneOf(origin.source());
        if (lane.exceeds(1)
                && (lane.roundBytes > 0 && lane.backlog.overflow.hasRoom(lane.backlog)
                        || relievedNanos != shared.loop.nowNanos())) {
            relievedNanos = shared.loop.nowNanos();
            shared.countReceived();
            advance();
        }
        if (lane.exceeds(1)) {
            lane.backlog.overflow.onRefused(lane.backlog);
            unreportedDrops++;
            return false;
        }
        if (lane.roundBytes == 0) {
            shared.flushLater(lane::onEndOfRound);
        }
        lane.roundBytes += length + origins.noteBytes();
        origins.next = origin;
        var queue = lane.backlog.queue;
        try {
            writer.write(queue, Math.max(lane.lastRoundBytes - lane.roundBytes, (int) (queue.newBytes() / 4)));
            return true;
        } catch (OutOfMemoryError error) {
            callbacks.onInternalError(error);
            return false;
        }
    }

    private Lane laneOf(IpAddress source) {
        int bucket = Math.floorMod(HashKeys.mix(HashKeys.of(source)), SOURCE_BUCKETS);
        var lane = byBucket[bucket];
        if (lane == null) {
            lane = choose(HashKeys.mix(bucket));
            byBucket[bucket] = lane;
        }
        return lane;
    }

    /// By weighted rendezvous hashing, so that few sources move when a Director comes or goes.
    private Lane choose(long hash) {
        var chosen = active.getFirst();
        double highest = Double.NEGATIVE_INFINITY;
        for (var lane : active) {
            double score = Math.log((HashKeys.mix(hash ^ lane.seed) >>> 11) * 0x1p-53) / lane.share;
            if (score > highest) {
                highest = score;
                chosen = lane;
            }
        }
        return chosen;
    }

    public void runPeriodicTasks() {
        shared.countReceived();
        long nowNanos = callbacks.nowNanos();
        clock.tick(nowNanos);
        callbacks.onMessagesLost(
                unreportedDrops, "they were dropped, as neither limits.queue_size nor a spool had room");
        unreportedDrops = 0;
        if (shared.isClosing()) {
            active.forEach(lane -> lane.backlog.finish());
        } else if (replaced.isEmpty()
                && nowNanos - dealtNanos >= REDEAL_NANOS
                && isOutdated()
                && active.stream().allMatch(lane -> lane.backlog.isCalm())) {
            deal();
        }
        lanes().forEach(lane -> lane.backlog.closeIfLeftOpen(nowNanos));
        replaced.forEach(lane -> lane.backlog.runPeriodicTasks(nowNanos));
        replaced.forEach(Lane::onQueueChanged);
        replaced.removeIf(lane -> lane.backlog.isFinished());
        active.forEach(lane -> lane.backlog.runPeriodicTasks(nowNanos));
    }

    private boolean isOutdated() {
        var selectable = directors.selectable();
        return !selectable.isEmpty()
                && (selectable.size() != active.size()
                        || !active.stream().allMatch(lane -> lane.isAsDealt(selectable)));
    }

    private void deal() {
        dealtNanos = callbacks.nowNanos();
        active.forEach(lane -> lane.backlog.finish());
        replaced.addAll(active);
        active.clear();
        Arrays.fill(byBucket, null);
        directors.selectable().forEach(endpoint -> active.add(new Lane(endpoint)));
        if (active.isEmpty()) {
            active.add(new Lane(null));
        }
        turns.setReceivers(active, lane -> lane.share);
    }

    private boolean mayUseActive() {
        if (replaced.isEmpty()) {
            return true;
        }
        boolean awaitsCloses =
                callbacks.nowNanos() - dealtNanos < HANDOVER_NANOS && newBytes < queueBytes() / CRITICAL_SHARE;
        return replaced.stream()
                .allMatch(lane -> lane.backlog.letsOthersPass() || !awaitsCloses && !lane.backlog.hasWaiting());
    }

    private int queueBytes() {
        return callbacks.isMemoryExhausted() ? Math.min(RESERVED_BYTES, shared.queueBytes) : shared.queueBytes;
    }

    /// Has Directors confirm what they have got, and stays usable.
    public void requestConfirmations() {
        if (replaced.isEmpty() && inFlight() > 0) {
            deal();
        }
    }

    private void advance() {
        // The active backlogs cannot spool before the replaced ones have.
        if (!mayUseActive()
                && active.stream()
                        .anyMatch(lane -> lane.backlog.isCritical() && lane.backlog.overflow.takesOver(lane.backlog))) {
            replaced.stream().filter(lane -> !lane.backlog.isIdle()).forEach(lane -> lane.backlog.abort());
        }
        active.forEach(lane -> lane.backlog.advance());
    }

    /// Leaves `director` at once, and returns how many connections it had.
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        shared.countReceived();
        return (int) lanes().filter(lane -> lane.backlog.cut(director, cause)).count();
    }

    /// How many backlogs have messages that are not confirmed.
    public int inFlight() {
        return (int) lanes().filter(lane -> lane.backlog.hasWaiting() || lane.backlog.hasSent())
                .count();
    }

    public void measure(BacklogGauge gauge) {
        lanes().map(lane -> lane.backlog)
                .filter(Backlog::hasWaiting)
                .forEach(backlog -> gauge.onWaiting(
                        backlog, Math.max(backlog.overflow.usedTime(backlog), (double) newBytes / queueBytes())));
    }

    /// Leaves all that is not confirmed to the overflow. No other call may follow.
    public void close() {
        shared.countReceived();
        lanes().forEach(lane -> lane.backlog.abort());
    }

    private Stream<Lane> lanes() {
        return Stream.concat(replaced.stream(), active.stream());
    }

    /// The backlog of the sources that were dealt to one Director.
    private final class Lane implements BacklogOwner {
        private final SyslogBacklog backlog;
        private final @Nullable EndpointHealth home;
        private final long seed;
        private final int share;
        private int roundBytes;
        private int lastRoundBytes;
        private long countedBytes;

        Lane(@Nullable EndpointHealth home) {
            this.home = home;
            this.seed = home == null
                    ? 0
                    : HashKeys.mix(home.director().name().value().hashCode());
            this.share = directors.share(home);
            this.backlog = new SyslogBacklog(
                    settings, callbacks, shared.accounting(directors), shared.policy.overflows.of(null), this);
            if (home != null) {
                backlog.moveTo(home);
            }
        }

        boolean isAsDealt(List<EndpointHealth> selectable) {
            return home != null
                    && selectable.contains(home)
                    && home.equals(backlog.endpoint())
                    && share == directors.share(home);
        }

        void onEndOfRound() {
            lastRoundBytes = roundBytes;
            roundBytes = 0;
            if (replaced.isEmpty()) {
                backlog.advance();
            } else {
                advance();
            }
        }

        /// Whether all backlogs together fill this part of the queue, and this one its share of that. So a Director
        /// that is stuck takes no room from the sources of the others.
        boolean exceeds(int part) {
            onQueueChanged();
            int bytes = queueBytes() / part;
            return newBytes >= bytes && countedBytes * active.size() >= bytes;
        }

        @Override
        public void onQueueChanged() {
            newBytes += backlog.queue.newBytes() - countedBytes;
            countedBytes = backlog.queue.newBytes();
        }

        @Override
        public Pressure pressure() {
            if (exceeds(CRITICAL_SHARE)) {
                return Pressure.CRITICAL;
            }
            return exceeds(FULL_SHARE) ? Pressure.FULL : Pressure.NONE;
        }

        @Override
        public boolean followsAnother() {
            return !mayUseActive() && active.contains(this);
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public TimeoutClock clock() {
            return clock;
        }

        @Override
        public BatchOrigins origins() {
            return origins;
        }

        @Override
        public boolean isClosing() {
            return shared.isClosing();
        }
    }
}
