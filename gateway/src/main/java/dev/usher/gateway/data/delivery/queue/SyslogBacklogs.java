package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.WeightedTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Manages the backlogs of one Device connection: a single backlog, or with `spread` one for each Director. It also
/// chooses the backlog for each message. *Confined to one event loop.*
public final class SyslogBacklogs {
    /// The number of backlogs at which no more are added. It is twice the largest pool: for each Director, one
    /// backlog that takes messages and one that finishes.
    private static final int BACKLOGS_MAX = 2 * PoolKeys.SIZE_MAX;

    private final List<SyslogBacklog> all = new ArrayList<>();

    /// The backlogs that get the messages of the current read.
    private final List<SyslogBacklog> receiving = new ArrayList<>();

    private final WeightedTurns turns;
    private final SyslogSettings settings;
    private final DirectorSelector directors;
    private final Supplier<SyslogBacklog> factory;
    private final OpenEvent event;
    private final BacklogOwner owner;

    /// Whether [#abort] was called. The loops over the backlogs check it, because any call of a backlog may end the
    /// relay.
    private boolean aborted;

    /// Creates the set of backlogs, which is empty until [#update].
    ///
    /// @param overflows supplies a separate overflow for each backlog
    public SyslogBacklogs(
            SyslogSettings settings,
            UpstreamCallbacks callbacks,
            TrafficCounter accounting,
            Supplier<Overflow> overflows,
            BacklogOwner owner) {
        this.settings = settings;
        this.directors = callbacks.directors();
        this.turns = new WeightedTurns(directors.nextFirstTurn());
        this.factory = () -> new SyslogBacklog(settings, callbacks, accounting, overflows.get(), owner);
        this.event = new OpenEvent(callbacks, settings.queueBytes(), this::advance);
        this.owner = owner;
    }

    /// Chooses the backlogs that get the messages of the current read. Backlogs with too many waiting bytes are
    /// left out, unless all have, so that a slow Director does not hold up the others.
    public void chooseReceivers() {
        event.onRead();
        receiving.clear();
        long share = settings.queueBytes() / (2L * all.size());
        for (var backlog : all) {
            if (!backlog.isFinishing() && backlog.queue.waitingBytes() < share) {
                receiving.add(backlog);
            }
        }
        if (receiving.isEmpty()) {
            all.stream().filter(backlog -> !backlog.isFinishing()).forEach(receiving::add);
        }
        turns.setReceivers(receiving, backlog -> directors.share(backlog.endpoint()));
    }

    /// Tells all backlogs that no more messages will be added.
    public void finish() {
        all.forEach(SyslogBacklog::finish);
    }

    /// Whether all messages are confirmed after [#finish].
    public boolean isFinished() {
        return all.stream().allMatch(SyslogBacklog::isFinished);
    }

    /// Returns the endpoint that gets the connection's messages; null if there is no Director, or with `spread`.
    public @Nullable EndpointHealth endpoint() {
        return settings.spread() ? null : all.getFirst().endpoint();
    }

    /// Moves the connection's backlog to `endpoint`. Do not call it for a listener with `spread`, which has a
    /// backlog for each Director.
    public void moveTo(EndpointHealth endpoint) {
        all.getFirst().moveTo(endpoint);
        advance();
    }

    /// Whether the spool has no room for the messages of one of the backlogs. False without a spool.
    public boolean isSpoolFull() {
        return all.stream().anyMatch(backlog -> backlog.overflow.isDurable() && !backlog.overflow.hasRoom(backlog));
    }

    /// Whether the backlogs hold no more messages, because all are confirmed, spooled or given up.
    public boolean isEmpty() {
        return all.stream().allMatch(SyslogBacklog::isEmpty);
    }

    public boolean isIdle() {
        return all.stream().allMatch(SyslogBacklog::isIdle);
    }

    /// Whether nothing waits, and no connection to a Director is open for these backlogs alone.
    public boolean isWritten() {
        return all.stream().noneMatch(backlog -> backlog.hasWaiting() || backlog.isAlone());
    }

    public void advance() {
        event.hold();
        for (int i = 0; i < all.size() && !aborted; i++) {
            all.get(i).advance();
        }
        if (owner.isPaused()) {
            event.onPaused();
        }
    }

    /// Runs the periodic tasks of all backlogs.
    ///
    /// @return the longest time for which the messages of any backlog have waited without one being sent
    public long runPeriodicTasks(long nowNanos) {
        long blockedNanos = 0;
        for (int i = 0; i < all.size() && !aborted; i++) {
            all.get(i).runPeriodicTasks(nowNanos);
            blockedNanos = Math.max(blockedNanos, all.get(i).blockedNanos());
        }
        return blockedNanos;
    }

    public boolean cut(DirectorRuntimeState director, RejectionCause reason) {
        boolean connected = false;
        for (int i = 0; i < all.size() && !aborted; i++) {
            connected |= all.get(i).cut(director, reason);
        }
        return connected;
    }

    public void abort() {
        aborted = true;
        all.forEach(SyslogBacklog::abort);
    }

    public void clearReceivers() {
        receiving.clear();
    }

    public int receivers() {
        return receiving.size();
    }

    /// Returns the queue to which the next message, which has `shape`, must be appended. A line that continues a
    /// multi-line event gets that event's queue.
    public MessageQueue nextQueue(MessageShape shape) {
        var continued = shape.hasPriority() ? null : event.extend();
        if (continued != null) {
            return continued;
        }
        var receiver = receiving.get(turns.next());
        if (shape.hasPriority() && receiver.receipt().isByteStream()) {
            event.begin(receiver);
        }
        return receiver.queue;
    }

    public void measure(BacklogGauge gauge) {
        for (var backlog : all) {
            if (backlog.hasWaiting()) {
                double usedTime = settings.hasQueueTimeout() && backlog.isFinishing() && !backlog.overflow.isDurable()
                        ? (double) backlog.blockedNanos()
                                / settings.queueTimeout().toNanos()
                        : 0;
                gauge.onWaiting(backlog, Math.max(usedTime, (double) waitingBytes() / settings.queueBytes()));
            }
        }
    }

    public long waitingBytes() {
        long bytes = 0;
        for (var backlog : all) {
            bytes += backlog.queue.waitingBytes();
        }
        return bytes;
    }

    /// Ensures that one backlog takes messages, or with `spread` one for each Director in rotation.
    public void update() {
        if (settings.spread()) {
            updateSpread();
        }
        if (all.isEmpty()) {
            add();
        }
    }

    private void updateSpread() {
        all.stream().filter(SyslogBacklog::isFinished).forEach(SyslogBacklog::abort);
        all.removeIf(SyslogBacklog::isFinished);
        var missing = new ArrayList<>(directors.selectable());
        // Backlogs that cannot deliver are not replaced again and again.
        if (missing.isEmpty() || all.size() >= BACKLOGS_MAX) {
            return;
        }
        for (var backlog : all) {
            if (!backlog.isFinishing() && !missing.remove(backlog.endpoint())) {
                backlog.finish();
            }
        }
        missing.forEach(endpoint -> add().moveTo(endpoint));
    }

    private SyslogBacklog add() {
        all.add(factory.get());
        return all.getLast();
    }
}
