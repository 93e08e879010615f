package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.delivery.spool.ClockRun;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replays a spool queue of syslog messages by TCP or OTLP. Each source gets a [SyslogBacklog], as it had when it sent
/// them, and the spool is read on for as long as those backlogs have room.
///
/// A source has several backlogs if its framing changes, if a connection has to show its port, or if a line could be
/// misread. They follow each other. *Confined to one event loop.*
public final class SyslogReplay extends Replay {

    /// The most connections that the replay opens for backlogs which cannot share a connection.
    private static final int CONNECTIONS_MAX = 64;

    private static final int SENDERS_MAX = 16_384;
    private static final int ROUNDS_MAX = 4096;

    /// The most connections of one source whose first batch the replay remembers.
    private static final int FIRSTS_MAX = 256;

    /// How much may wait in the backlogs for TCP, in units of this replay's share of
    /// [ReplayEnvironment#roundBytes]. `HELD_MAX` limits, in the same units, all that the backlogs hold in
    /// memory.
    private static final int WAITING_MAX = 2;

    private static final int HELD_MAX = 8;

    private final ReplayEnvironment environment;
    private final SyslogSettings settings;
    private final SyslogTransport transport;
    private final boolean mayShareConnections;
    private final ReplayFraming framing;
    private final QueueRules rules;
    private final MessageMoves moves;
    private final ReplayBalance balance = new ReplayBalance();
    private final Map<Source, Line> lines = new LinkedHashMap<>();
    private final Set<Sender> senders = new LinkedHashSet<>();

    /// Where each source was last sent, so that it stays with its Director between two backlogs.
    private final Map<Source, EndpointHealth> endpoints = new HashMap<>();

    /// The sender that has the latest event of each connection; see [OpenEvent].
    private final Map<SpoolOrigin, Sender> events = new HashMap<>();

    private long lastNumber;
    private long waitingBytes;
    private long heldBytes;
    private boolean readingIdle;
    private boolean stepDue;
    private boolean finishing;
    private boolean rerouted;
    private int directorCount = 1;

    /// Identifies one Device's messages on one route.
    ///
    /// @param assignedTo the endpoint to which `spread` has assigned the messages; null without `spread`
    private record Source(
            DirectorSelector directors,
            IpAddress address,
            @Nullable EndpointHealth assignedTo) {}

    /// Identifies one of a source's backlogs.
    ///
    /// @param origin the connection whose messages the backlog has; null if it has those of all the source's
    ///     connections
    private record SenderKey(Kind kind, @Nullable SpoolOrigin origin, Overtaken overtaken) {}

    /// Says which later messages have entered the spool before a batch, as happens while a slow Director has it. A
    /// source's backlogs are delivered in the order of these constants.
    private enum Overtaken {
        BY_ITS_CONNECTION,
        BY_ANOTHER_CONNECTION,
        NO
    }

    /// The senders (backlogs) of one source in the order of their delivery. `open` has those that may get more
    /// messages. `first` is the source's first batch, and `firsts` has that of each of its first connections.
    private record Line(
            List<Sender> senders, Map<SenderKey, Sender> open, FirstBatch first, Map<SpoolOrigin, FirstBatch> firsts) {
        Overtaken classify(SpoolBatch batch, ClockRun run, boolean exports) {
            var ofConnection = firsts.get(batch.origin());
            if (ofConnection == null && firsts.size() < FIRSTS_MAX) {
                firsts.put(batch.origin(), new FirstBatch(run, batch.arrivalMillis(), batch.sentBefore()));
            }
            if (ofConnection != null && ofConnection.hasOvertaken(batch, run, exports)) {
                return Overtaken.BY_ITS_CONNECTION;
            }
            return first.hasOvertaken(batch, run, exports) ? Overtaken.BY_ANOTHER_CONNECTION : Overtaken.NO;
        }

        void add(Sender sender) {
            var key = sender.key;
            // Later messages of the source's other connections must follow it.
            open.remove(new SenderKey(key.kind, null, key.overtaken));
            open.put(key, sender);
            senders.add(
                    key.overtaken != Overtaken.NO
                            ? (int) senders.stream()
                                    .takeWhile(each -> each.key.overtaken.compareTo(key.overtaken) <= 0)
                                    .count()
                            : senders.size(),
                    sender);
        }
    }

    public SyslogReplay(
            SpoolReader reader, ListenerProtocol listener, ReplayFraming framing, ReplayEnvironment environment) {
        super(reader, environment.ticker());
        this.environment = environment;
        this.settings = Objects.requireNonNull(listener.syslog());
        this.mayShareConnections = !listener.sourceAddress().needsOwnConnection();
        this.framing = framing;
        this.rules = QueueRules.of(reader, ticker);
        this.moves = new MessageMoves(reader, rules);
        this.transport = environment.transport();
    }

    @Override
    protected void runPeriodicTasks() {
        long nowNanos = ticker.nanos();
        rerouted = senders.stream().anyMatch(sender -> !sender.source.directors.equals(reader.route(sender.origin)));
        if (rerouted && canAbort()) {
            rewind();
            return;
        }
        moves.runPeriodicTasks();
        balance.moveLagging(
                senders.stream()
                        .filter(sender -> sender.inTurn)
                        .map(sender -> sender.backlog)
                        .toList(),
                !hasRoom() && settings.resend(),
                nowNanos);
        senders.forEach(sender -> sender.backlog.runPeriodicTasks(nowNanos));
    }

    /// Whether all that was read is deleted, and no backlog is left. With `resend: off` the spool deletes messages
    /// before their receipt, so the deletion alone does not show that.
    @Override
    protected boolean isIdle() {
        return super.isIdle() && senders.isEmpty();
    }

    /// Whether the backlogs can be ended now without losing messages. With `resend: off`, a connection that is cut
    /// before its receipt may lose some.
    private boolean canAbort() {
        return settings.resend() || senders.stream().noneMatch(sender -> sender.backlog.awaitsReceipt());
    }

    @Override
    protected boolean prepare() {
        if (events.size() > SENDERS_MAX) {
            events.clear();
        }
        if (endpoints.size() > 2 * SENDERS_MAX) {
            endpoints.keySet().retainAll(lines.keySet());
        }
        return true;
    }

    @Override
    protected boolean readOn() {
        boolean reading = hasRoom() && rules.mayRead() && reader.read(1) || reader.isReading();
        readingIdle = !reading && (hasRoom() || !mayHoldMore());
        return true;
    }

    private boolean hasRoom() {
        // What waits is all that the next requests can carry. A refused message needs a later one as a test
        // message.
        int rounds = transport.isByteStream() ? WAITING_MAX : HELD_MAX / 2;
        return waitingBytes < rounds * moves.shareOf(environment.roundBytes()) && mayHoldMore()
                || rules.readsOnForTestMessage()
                        && sentRounds() < ROUNDS_MAX
                        && !senders.isEmpty()
                        && senders.stream().allMatch(each -> each.backlog.queue.hasOneMessage());
    }

    private boolean mayHoldMore() {
        long heldBytesMax = HELD_MAX * moves.shareOf(environment.roundBytes());
        return heldBytes < heldBytesMax
                && senders.size() < SENDERS_MAX
                && sentRounds() < ROUNDS_MAX
                && undeletedBytes() < transport.replayWindowBytes(directorCount, heldBytesMax);
    }

    @Override
    protected boolean offer(SpoolBatch batch, DirectorSelector directors) {
        if (batch.kind() == Kind.TEMPLATES) {
            return true;
        }
        var origin = batch.origin();
        boolean beginsEvent = transport.isByteStream() && HeldEvent.beginsEvent(batch);
        var continued = beginsEvent ? null : events.get(origin);
        var source = continued != null && continued.source.directors.equals(directors)
                ? continued.source
                : new Source(directors, origin.source(), settings.spread() ? directors.pick(balance.tooSlow) : null);
        var run = reader.clockRun();
        var line = lines.computeIfAbsent(
                source,
                _ -> new Line(
                        new ArrayList<>(1),
                        new HashMap<>(2),
                        new FirstBatch(run, batch.arrivalMillis(), batch.sentBefore()),
                        new HashMap<>(2)));
        var overtaken =
                rules.mayHaveOvertakenBatches() ? line.classify(batch, run, !transport.isByteStream()) : Overtaken.NO;
        var kind = transport.isByteStream() ? batch.kind() : Kind.OCTET_COUNTED;
        var own = new SenderKey(kind, origin, overtaken);
        // Another connection of the source has come between the lines of an event, so this one is kept apart.
        boolean interrupted = continued != null && !origin.equals(continued.lastOrigin);
        boolean opensEvent = beginsEvent && reader.queue.hasOpenEvent(origin);
        boolean alone = !mayShareConnections
                || interrupted
                || opensEvent
                || line.open.containsKey(own)
                || framing.mayLookCounted(batch);
        var key = alone ? own : new SenderKey(kind, null, own.overtaken);
        var sender = line.open.get(key);
        if (sender == null) {
            sender = new Sender(source, key, origin);
            line.add(sender);
            senders.add(sender);
        }
        sender.lastOrigin = origin;
        var previous = beginsEvent ? events.put(origin, sender) : null;
        if (previous != null) {
            previous.hasNewMessages |= previous.event.release();
        }
        var queue = sender.backlog.queue;
        if (opensEvent || sender.event.isHeld()) {
            sender.event.hold(queue, () -> framing.write(batch, queue, 0));
        } else {
            framing.write(batch, queue, transport.isByteStream() ? (int) queue.waitingBytes() / 4 : 0);
        }
        sender.hasNewMessages = true;
        sender.recount();
        return true;
    }

    /// Lets those senders (backlogs) send whose turn it is among the senders of their source, and always returns
    /// true. None begins while the spool may be about to bring earlier messages.
    @Override
    protected boolean send() {
        boolean blocked = reader.isBlocked() || rerouted;
        boolean full = !hasRoom();
        long alone = senders.stream()
                .filter(sender -> sender.backlog.reader() != null && sender.backlog.isAlone())
                .count();
        for (var line : lines.values()) {
            long numberMax = Long.MAX_VALUE;
            var last = line.senders.getLast();
            boolean stays = !blocked && !moveIfDue(line, full) && !rules.isBehind(last.source());
            for (var sender : line.senders) {
                var backlog = sender.backlog;
                sender.checkEvent(full);
                boolean first = sender.number <= numberMax;
                boolean connects = first && backlog.reader() == null && backlog.isAlone();
                boolean inTurn = first
                        && stays
                        // The barrier is checked first, as another event loop may lift it at any time.
                        && !reader.queue.hasBarrier(sender.source.address)
                        && (sender.inTurn || hasReadEnough(full))
                        && (!connects || alone++ < CONNECTIONS_MAX);
                // A young connection could not end before the Device's next event is spooled too.
                boolean inputIdle = rerouted || readingIdle && !sender.event.isHeld() || alone >= CONNECTIONS_MAX;
                sender.update(inTurn, inputIdle, !sender.equals(last) && last.number > sender.passedUpTo);
                numberMax = backlog.letsOthersPass() ? numberMax : Math.min(numberMax, sender.passedUpTo);
            }
        }
        letOtherSourcesLeave();
        return true;
    }

    private boolean hasReadEnough(boolean full) {
        return !reader.isReading() && (full || reader.isAtEnd());
    }

    /// Moves the messages of `line` to another queue if that is due and possible. Returns whether they are due to
    /// move, now or when no Director has them.
    private boolean moveIfDue(Line line, boolean full) {
        var source = line.senders.getFirst().source();
        boolean due = line.senders.stream().anyMatch(each -> moves.isDue(source, each.backlog, full, finishing));
        if (due && !reader.queue.hasBarrier(source) && hasReadEnough(full)) {
            moves.move(source, line.senders.stream().map(each -> each.backlog).toList());
        }
        return due;
    }

    @Override
    @Nullable
    SpoolOrigin blockedOrigin() {
        var next = super.blockedOrigin();
        return next != null
                ? next
                : senders.stream()
                        .filter(each -> each.backlog.hasWaiting()
                                && each.backlog.endpoint() == null
                                && !transport.hasDirector(each.source.directors))
                        .map(each -> each.origin)
                        .findFirst()
                        .orElse(null);
    }

    @Override
    long lastMove() {
        return moves.lastMove();
    }

    @Override
    void finish() {
        super.finish();
        finishing = true;
    }

    @Override
    protected boolean isStuck() {
        return super.isStuck() && canAbort()
                || !senders.isEmpty()
                        && moves.areSynced()
                        && senders.stream().allMatch(each -> moves.isStuck(each.source(), each.backlog));
    }

    /// Lets the sources whose replayed messages are all read bypass the spool again, once the queue is read to its
    /// end and an event was held. Rounds count as read only in their order, so events that are held in turn would
    /// else keep every source in the spool.
    private void letOtherSourcesLeave() {
        boolean hasAll = !reader.isReading() && !reader.isStopped() && reader.isAtEnd() && reader.peek() == null;
        if (hasAll && senders.stream().anyMatch(sender -> sender.event.wasHeld())) {
            reader.queue.markDeliveredExcept(senders.stream()
                    .filter(sender -> !sender.backlog.letsOthersPass())
                    .map(Sender::source)
                    .toList());
        }
    }

    @Override
    protected long earliestUnread(long nanos) {
        long earliestNanos = nanos;
        for (var sender : senders) {
            earliestNanos = sender.backlog.earliestUnread(earliestNanos);
        }
        return earliestNanos;
    }

    @Override
    protected long earliestUnsettled(long nanos) {

        if (senders.removeIf(sender -> sender.backlog.isEmpty() && !moves.keeps(sender.backlog, senders.size()))) {
            events.values().retainAll(senders);
            lines.values().removeIf(line -> {
                line.senders.retainAll(senders);
                line.open.values().retainAll(senders);
                return line.senders.isEmpty();
            });
        }
        long earliestNanos = nanos;
        for (var sender : senders) {
            earliestNanos = sender.backlog.earliestArrival(earliestNanos);
        }
        return earliestNanos;
    }

    @Override
    protected void cut(DirectorRuntimeState director, RejectionCause cause) {
        senders.forEach(sender -> sender.backlog.cut(director, cause));
    }

    @Override
    protected void clear() {
        senders.forEach(sender -> sender.backlog.abort());
        senders.forEach(Sender::recount);
        senders.clear();
        rerouted = false;
        lines.clear();
        events.clear();
    }

    private void stepLater() {
        if (!stepDue) {
            stepDue = true;
            reader.eventLoop.execute(() -> {
                stepDue = false;
                deleteSettled();
                reader.wake();
                step();
            });
        }
    }

    /// Owns one backlog of a replayed source, for as long as that has messages or waits for their receipt.
    private final class Sender implements BacklogOwner {
        private final Source source;
        private final SenderKey key;
        private final SpoolOrigin origin;
        private final SyslogBacklog backlog;
        private final HeldEvent event = new HeldEvent();
        private final long number = ++lastNumber;
        private @Nullable SpoolOrigin lastOrigin;

        /// The highest number of a sender that need not wait for this one, because it began while this
        /// sender's Device connection had an open event.
        private long passedUpTo;

        private boolean hasNewMessages;
        private boolean inTurn;
        private boolean inputIdle;
        private boolean awaited;
        private long countedWaiting;
        private long countedHeld;

        Sender(Source source, SenderKey key, SpoolOrigin origin) {
            this.source = source;
            this.key = key;
            this.origin = origin;
            var accounting = new TrafficCounter(environment.counters(), source.directors, true);
            this.backlog = new SyslogBacklog(
                    settings, environment.upstream(origin, source.directors), accounting, overflow, this);
        }

        void checkEvent(boolean full) {
            if (!event.isHeld()) {
                return;
            }
            // This is checked first, as another event loop may append the last lines and end the event at any time.
            boolean open = reader.queue.hasOpenEvent(origin);
            boolean complete = !open && !reader.isReading() && reader.isAtEnd();
            if (complete || full || reader.isStopped() || event.isOverdue(ticker.nanos())) {
                hasNewMessages |= event.release();
            }
            passedUpTo = open && key.overtaken == Overtaken.NO ? lastNumber : passedUpTo;
        }

        void update(boolean nowInTurn, boolean nowInputIdle, boolean nowAwaited) {
            boolean changed =
                    hasNewMessages || inTurn != nowInTurn || inputIdle != nowInputIdle || awaited != nowAwaited;
            awaited = nowAwaited;
            if (nowInTurn && !inTurn) {
                chooseDirector();
            }
            hasNewMessages = false;
            inTurn = nowInTurn;
            inputIdle = nowInputIdle;
            if (changed) {
                backlog.advance();
            }
        }

        private void chooseDirector() {
            var directors = source.directors;
            directorCount = Math.max(directorCount, directors.selectable().size());
            var last = source.assignedTo == null ? endpoints.get(source) : source.assignedTo;
            var next = last != null && directors.isSelectable(last) ? last : directors.pickFor(source.address);
            next = next != null && balance.tooSlow.contains(next.director()) ? directors.pick(balance.tooSlow) : next;
            if (next != null && backlog.endpoint() == null) {
                backlog.moveTo(next);
            }
        }

        void recount() {
            waitingBytes += backlog.queue.waitingBytes() - countedWaiting;
            heldBytes += backlog.heldBytes() - countedHeld;
            countedWaiting = backlog.queue.waitingBytes();
            countedHeld = backlog.heldBytes();
        }

        @Override
        public void onQueueChanged() {
            boolean hadRoom = hasRoom();
            recount();
            if (!hadRoom && hasRoom()) {
                stepLater();
            }
        }

        @Override
        public void onDirectorChosen(DirectorRuntimeState director) {
            endpoints.put(source, Objects.requireNonNull(backlog.endpoint()));
        }

        @Override
        public IpAddress source() {
            return source.address;
        }

        @Override
        public ReplayedQueue replayed() {
            return moves;
        }

        @Override
        public Feed feed() {
            return key.origin == null ? Feed.REPLAYED : Feed.REPLAYED_ALONE;
        }

        @Override
        public boolean followsAnother() {
            return !inTurn;
        }

        @Override
        public boolean isAwaited() {
            return awaited;
        }

        @Override
        public boolean isInputIdle() {
            return inputIdle || awaited;
        }

        @Override
        public long pendingBytesMax() {
            return heldBytes < HELD_MAX / 2 * environment.roundBytes() ? Long.MAX_VALUE : 0;
        }

        @Override
        public void onClosed() {
            stepLater();
        }
    }
}
