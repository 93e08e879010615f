package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.Backlog;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.BatchOrigins;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.MessageShape;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.WeightedTurns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Delivers the datagrams of one route as syslog, by TCP or OTLP. There is one [SyslogBacklog] for each Director, and a
/// hash of its address assigns a source to one of them; with `spread` they get the datagrams in turn. A source that
/// could harm the others is *set apart* in a separate backlog. Without a spool, a source that a Director of OTLP
/// throttles or leaves unanswered is *isolated*: it moves, with its waiting messages, to a second backlog for that
/// Director. Isolated sources share that backlog, because separate batches for each would fill the queue sooner.
///
/// A backlog whose Director leaves moves to another as a whole. The sources are assigned anew only while all Directors
/// keep up, and to new backlogs that wait for the old ones to end, so each source's order holds. *Confined to one event
/// loop.*
public final class SourceBacklogs {
    private static final long REASSIGN_NANOS = Duration.ofSeconds(2).toNanos();

    /// How long new backlogs wait for the close of an old connection. A Director that hangs must not stop the
    /// others.
    private static final long HANDOVER_NANOS = Duration.ofSeconds(1).toNanos();

    /// How many bytes of messages may wait even when the gateway's memory is exhausted.
    private static final int RESERVED_BYTES = 128 << 10;

    private static final int SOURCE_BUCKETS = 4096;

    /// The most sources that get a separate backlog each. Of further sources only the unusual datagrams are set
    /// apart, in a few common backlogs.
    private static final int APART_MAX = 256;

    private static final int COMMON_APART = 16;

    /// The most sources that are isolated because a Director of OTLP throttles them or leaves them unanswered.
    private static final int ISOLATED_MAX = 4096;

    /// How long a source keeps its separate backlog after its last unusual datagram.
    private static final long APART_NANOS = Duration.ofMinutes(1).toNanos();

    /// The divisor for the critical level: a backlog can be critical once half of `limits.queue_size` is used.
    private static final int CRITICAL_SHARE = 2;

    private final DatagramBacklogs shared;
    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final DirectorSelector directors;

    private final DatagramOrigins origins;
    private final WeightedTurns turns;
    private final boolean byteStream;
    private final List<Outlet> active = new ArrayList<>();

    /// The backlogs of the previous assignment of sources to Directors, until their messages are confirmed or
    /// spooled.
    private final List<Outlet> replaced = new ArrayList<>();

    /// For each hash of a source, its backlog in the current assignment; null until that is first needed.
    private final @Nullable Outlet[] byBucket = new Outlet[SOURCE_BUCKETS];

    private final Map<ApartKey, Outlet> apart = new LinkedHashMap<>();

    /// For each isolated source, its backlog among the common ones of [#apart].
    private final Map<ApartKey, Outlet> isolated = new HashMap<>();

    private long assignedNanos;
    private long unreportedDrops;

    /// The time of the last event in which a full backlog made all backlogs try to send or to spool.
    private long advancedAllNanos;

    /// The total size of the batches in all backlogs that were never written.
    private long newBytes;

    /// Identifies a backlog for sources that are set apart.
    ///
    /// @param source the source that has the backlog to itself; null for a common backlog
    /// @param index the index of the Director with `spread`, or the index of the common backlog
    private record ApartKey(@Nullable IpAddress source, int index) {}

    /// Appends one datagram, with its framing, to the queue that was chosen for it.
    public interface Writer {
        /// Appends the datagram to `queue`.
        ///
        /// @param followingBytes about how many more bytes `queue` is going to get
        void write(MessageQueue queue, int followingBytes);
    }

    public SourceBacklogs(DatagramBacklogs shared, SyslogSettings settings, UpstreamCallbacks callbacks) {
        this.shared = shared;
        this.settings = settings;
        this.callbacks = callbacks;
        this.directors = callbacks.directors();
        this.origins = new DatagramOrigins(directors.attributes());
        this.turns = new WeightedTurns(directors.nextFirstTurn());
        assignSources();
        this.byteStream = active.getFirst().backlog.receipt().isByteStream();
    }

    /// Queues a datagram of about `length` bytes until the end of the round, and returns false if there is no room.
    public boolean append(SpoolOrigin origin, int length, MessageShape shape, Writer writer) {
        int turn = settings.spread() ? turns.next() : 0;
        boolean needsOwnOutlet =
                byteStream ? shape != MessageShape.USUAL : active.getFirst().wasMoved(origin.source());
        var outlet = outletOf(origin.source(), turn, needsOwnOutlet);
        if (outlet.exceeds(1)
                && (outlet.roundBytes > 0 && outlet.backlog.overflow.hasRoom(outlet.backlog)
                        || advancedAllNanos != shared.loop.nowNanos())) {
            advancedAllNanos = shared.loop.nowNanos();
            shared.countReceived();
            advance();
            // The source may just have been isolated.
            outlet = outletOf(origin.source(), turn, needsOwnOutlet);
        }
        if (outlet.exceeds(1)) {
            outlet.backlog.overflow.onRefused(outlet.backlog);
            unreportedDrops++;
            return false;
        }
        if (outlet.roundBytes == 0) {
            shared.flushLater(outlet::onEndOfRound);
        }
        outlet.roundBytes += length + origins.noteBytes();
        origins.next = origin;
        var queue = outlet.backlog.queue;
        try {
            // The messages of a batch for OTLP share their time, so later rounds cannot fill it.
            int laterBytes = (int) Math.min(queue.newBytes() / 4, byteStream ? Long.MAX_VALUE : outlet.roundBytes);
            writer.write(queue, Math.max(outlet.lastRoundBytes - outlet.roundBytes, laterBytes));
            return true;
        } catch (OutOfMemoryError error) {
            callbacks.onInternalError(error);
            return false;
        }
    }

    private Outlet outletOf(IpAddress source, int turn, boolean needsOwnOutlet) {
        var usual = settings.spread() ? active.get(turn) : outletOf(source);
        if (!needsOwnOutlet) {
            // A listener that isolates sources sets none apart in another way.
            var outlets = isolated.isEmpty() ? apart : isolated;
            return outlets.isEmpty() ? usual : outlets.getOrDefault(new ApartKey(source, turn), usual);
        }
        var own = new ApartKey(source, turn);
        var common = new ApartKey(null, Math.floorMod(source.hashCode() + turn, COMMON_APART));
        var key = apart.size() < APART_MAX || apart.containsKey(own) ? own : common;
        var outlet = apart.get(key);
        if (outlet == null) {
            outlet = new Outlet(usual.backlog.endpoint(), key);
            outlet.earlier.addAll(replaced);
            outlet.earlier.add(usual);
            outlet.earlier.add(apart.getOrDefault(common, usual));
            apart.put(key, outlet);
        }
        outlet.lastUnusualNanos = shared.loop.nowNanos();
        return outlet;
    }

    private Outlet outletOf(IpAddress source) {
        int bucket = Math.floorMod(HashKeys.mix(HashKeys.of(source)), SOURCE_BUCKETS);
        var outlet = byBucket[bucket];
        if (outlet == null) {
            outlet = choose(HashKeys.mix(bucket));
            byBucket[bucket] = outlet;
        }
        return outlet;
    }

    /// Returns the backlog for the sources with this `hash`. It uses weighted rendezvous hashing, so that few
    /// sources move when a Director comes or goes.
    private Outlet choose(long hash) {
        var chosen = active.getFirst();
        double highest = Double.NEGATIVE_INFINITY;
        for (var outlet : active) {
            double score = Math.log((HashKeys.mix(hash ^ outlet.seed) >>> 11) * 0x1p-53) / outlet.share;
            if (score > highest) {
                highest = score;
                chosen = outlet;
            }
        }
        return chosen;
    }

    public void runPeriodicTasks() {
        shared.countReceived();
        long nowNanos = callbacks.nowNanos();

        callbacks.onMessagesLost(unreportedDrops, "neither limits.queue_size nor a spool had room");
        unreportedDrops = 0;
        if (shared.isClosing()) {
            outlets().forEach(outlet -> outlet.backlog.finish());
        } else if (replaced.isEmpty()
                && nowNanos - assignedNanos >= REASSIGN_NANOS
                && isOutdated()
                && active.stream().allMatch(outlet -> outlet.backlog.directorKeepsUp())) {
            assignSources();
        }

        replaced.forEach(Outlet::forceSpoolIfBlocked);
        active.forEach(Outlet::forceSpoolIfBlocked);
        replaced.forEach(outlet -> outlet.backlog.runPeriodicTasks(nowNanos));
        replaced.forEach(Outlet::onQueueChanged);
        replaced.removeIf(outlet -> outlet.backlog.isFinished());
        active.forEach(outlet -> outlet.backlog.runPeriodicTasks(nowNanos));
        List.copyOf(apart.values()).forEach(outlet -> outlet.backlog.runPeriodicTasks(nowNanos));
        apart.values().forEach(Outlet::onQueueChanged);
        apart.values().forEach(outlet -> outlet.endIsolationIfDue(nowNanos));
        apart.values().removeIf(each -> each.backlog.isEmpty() && nowNanos - each.lastUnusualNanos >= APART_NANOS);
    }

    private boolean isOutdated() {
        var selectable = directors.selectable();
        return !selectable.isEmpty()
                && (selectable.size() != active.size()
                        || !active.stream().allMatch(outlet -> outlet.isAsAssigned(selectable)));
    }

    private void assignSources() {
        assignedNanos = callbacks.nowNanos();
        active.forEach(outlet -> outlet.backlog.finish());
        replaced.addAll(active);
        active.clear();
        Arrays.fill(byBucket, null);
        directors.selectable().forEach(endpoint -> active.add(new Outlet(endpoint, null)));
        if (active.isEmpty()) {
            active.add(new Outlet(null, null));
        }
        turns.setReceivers(active, outlet -> outlet.share);
        apart.forEach((key, outlet) -> {
            var home = (key.source == null || settings.spread()
                            ? active.get(key.index % active.size())
                            : outletOf(key.source))
                    .home;
            if (home != null) {
                outlet.backlog.moveTo(home);
            }
        });
    }

    private boolean mayUseActive() {
        if (replaced.isEmpty()) {
            return true;
        }
        boolean awaitsCloses =
                callbacks.nowNanos() - assignedNanos < HANDOVER_NANOS && newBytes < queueBytes() / CRITICAL_SHARE;
        return replaced.stream()
                .allMatch(outlet -> outlet.backlog.letsOthersPass() || !awaitsCloses && !outlet.backlog.hasWaiting());
    }

    private int queueBytes() {
        return callbacks.isMemoryExhausted() ? Math.min(RESERVED_BYTES, shared.queueBytes) : shared.queueBytes;
    }

    /// Asks the Directors to confirm the messages that they have got. This object stays usable for new messages.
    public void requestConfirmations() {
        apart.values().forEach(outlet -> outlet.backlog.requestConfirmation());
        if (replaced.isEmpty() && inFlight() > 0) {
            assignSources();
        }
    }

    private void advance() {
        outlets().forEach(outlet -> outlet.backlog.advance());
    }

    /// Makes all backlogs stop using `director` at once, and returns how many of them had a transfer to it.
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        shared.countReceived();
        return (int)
                outlets().filter(outlet -> outlet.backlog.cut(director, cause)).count();
    }

    /// How many backlogs have messages that are not confirmed.
    public int inFlight() {
        return (int) outlets().filter(outlet -> !outlet.backlog.isEmpty()).count();
    }

    public void measure(BacklogGauge gauge) {
        outlets()
                .map(outlet -> outlet.backlog)
                .filter(Backlog::hasWaiting)
                .forEach(backlog -> gauge.onWaiting(
                        backlog, Math.max(backlog.overflow.usedTime(backlog), (double) newBytes / queueBytes())));
    }

    /// Ends all backlogs, and leaves their unconfirmed messages to the overflow. No other call may follow.
    public void close() {
        shared.countReceived();
        outlets().forEach(outlet -> outlet.backlog.abort());
    }

    private Stream<Outlet> outlets() {
        return Stream.of(replaced, active, List.copyOf(apart.values())).flatMap(List::stream);
    }

    /// Owns one backlog: that of the sources which are assigned to one Director, or of sources that were set apart.
    private final class Outlet implements BacklogOwner {
        private final SyslogBacklog backlog;
        private final @Nullable EndpointHealth home;
        private final long seed;
        private final int share;
        private final @Nullable ApartKey key;
        private final long createdNanos = callbacks.nowNanos();

        /// The outlets that may still have earlier messages of this outlet's sources, from before those were
        /// set apart.
        private final List<Outlet> earlier = new ArrayList<>(0);

        private long lastUnusualNanos;
        private int roundBytes;
        private int lastRoundBytes;
        private long countedBytes;

        Outlet(@Nullable EndpointHealth home, @Nullable ApartKey key) {
            this.key = key;
            this.home = home;
            this.seed = home == null
                    ? 0
                    : HashKeys.mix(home.director().name().value().hashCode());
            this.share = directors.share(home);
            this.backlog = new SyslogBacklog(
                    settings,
                    callbacks,
                    shared.accounting(directors),
                    shared.policy.overflows.of(key == null || byteStream ? null : key.source),
                    this);
            if (home != null) {
                backlog.moveTo(home);
            }
        }

        boolean isAsAssigned(List<EndpointHealth> selectable) {
            return home != null
                    && selectable.contains(home)
                    && home.equals(backlog.endpoint())
                    && share == directors.share(home);
        }

        boolean wasMoved(IpAddress source) {
            return backlog.overflow.wasMoved(backlog, source);
        }

        /// For OTLP, spools this backlog's datagrams beyond the size of a full spool if the next batch
        /// has some of a refused Device. Datagrams from before their source was set apart must not hold
        /// up the others while the spool is full.
        void forceSpoolIfBlocked() {
            if (!byteStream
                    && backlog.nextHasSource(this::wasMoved)
                    && !backlog.overflow.canProtect(backlog)
                    && spoolEarlier()) {
                backlog.overflow.forceSpool(backlog);
            }
        }

        void onEndOfRound() {
            lastRoundBytes = roundBytes;
            roundBytes = 0;
            if (replaced.isEmpty() || key != null) {
                backlog.advance();
            } else {
                advance();
            }
        }

        /// Whether all backlogs together fill `1 / part` of the queue's size, and this backlog fills its
        /// equal share of that. So a Director that is stuck takes no room from the sources of the others.
        boolean exceeds(int part) {
            onQueueChanged();
            int bytes = queueBytes() / part;
            return newBytes >= bytes && countedBytes * (active.size() + apart.size()) >= bytes;
        }

        @Override
        public void onQueueChanged() {
            newBytes += backlog.queue.newBytes() - countedBytes;
            countedBytes = backlog.queue.newBytes();
        }

        @Override
        public boolean isCritical() {
            return exceeds(CRITICAL_SHARE);
        }

        @Override
        public boolean followsAnother() {
            if (!earlier.isEmpty()) {
                earlier.removeIf(outlet -> outlet.backlog.earliestUnread(createdNanos + 1) - createdNanos > 0);
                earlier.forEach(outlet -> outlet.backlog.requestConfirmation());
            }
            return !earlier.isEmpty() || !mayUseActive() && active.contains(this);
        }

        @Override
        public boolean spoolEarlier() {
            for (var outlet : active.contains(this) ? replaced : earlier) {
                if (hasEarlierWaiting(outlet) && outlet.spoolEarlier()) {
                    outlet.backlog.overflow.evict(outlet.backlog);
                    outlet.onQueueChanged();
                }
                if (hasEarlierWaiting(outlet)) {
                    return false;
                }
            }
            return true;
        }

        private boolean hasEarlierWaiting(Outlet outlet) {
            return outlet.backlog.hasWaiting() && outlet.backlog.queue.next().arrivalNanos - createdNanos <= 0;
        }

        @Override
        public boolean isAwaited() {
            return true;
        }

        @Override
        public Feed feed() {
            return Feed.DATAGRAMS;
        }

        @Override
        public boolean setApart(IpAddress source) {
            var own = outletOf(source, settings.spread() && key == null ? Math.max(0, active.indexOf(this)) : 0, true);
            return key == null && !own.equals(this);
        }

        /// Isolates `source` only without a spool, which would take its messages out of the way. Nor does it
        /// while a replaced backlog exists, because that may have further messages of the source.
        @Override
        public boolean isolate(IpAddress source) {
            if (key != null || backlog.overflow.isDurable() || !replaced.isEmpty() || isolated.size() >= ISOLATED_MAX) {
                return false;
            }
            var common = new ApartKey(null, active.indexOf(this));
            var outlet = apart.computeIfAbsent(common, _ -> new Outlet(backlog.endpoint(), common));
            outlet.lastUnusualNanos = shared.loop.nowNanos();
            try {
                backlog.queue.moveWaiting(source, outlet.backlog.queue);
            } catch (OutOfMemoryError error) {
                callbacks.onInternalError(error);
                return false;
            }
            isolated.put(new ApartKey(source, settings.spread() ? common.index : 0), outlet);
            outlet.onQueueChanged();
            return true;
        }

        @Override
        public boolean isIsolated() {
            return key != null && !byteStream && !backlog.overflow.isDurable();
        }

        @Override
        public void onClosed() {
            endIsolationIfDue(callbacks.nowNanos());
        }

        /// Returns this backlog's isolated sources to their usual backlog, if it has no messages left that
        /// theirs could overtake, and no source has joined it for a minute.
        void endIsolationIfDue(long nowNanos) {
            if (isIsolated() && backlog.isIdle() && nowNanos - lastUnusualNanos >= APART_NANOS) {
                isolated.values().removeIf(this::equals);
            }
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
