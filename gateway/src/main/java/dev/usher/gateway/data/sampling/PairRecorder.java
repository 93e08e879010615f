package dev.usher.gateway.data.sampling;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.ListenerFlow.Amount;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.ListenerLastMinute.Step;
import dev.usher.gateway.core.verdict.MissingSeparator;
import dev.usher.gateway.core.verdict.PairFigures;
import dev.usher.gateway.core.verdict.ReplacedNul;
import dev.usher.gateway.core.verdict.SuspectMessages;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.HeavyHitters;
import dev.usher.gateway.data.count.PairTally;
import dev.usher.gateway.data.count.SpoolTally;
import dev.usher.gateway.data.count.SpoolTotals;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the last minute of one listener and one cluster. It exists from the first event of that pair until the pair
/// has been idle for a minute. *Not thread-safe.*
final class PairRecorder {
    private final @Nullable ClusterName cluster;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private PairFigures.Affected affected = PairFigures.Affected.NOBODY;
    private SpoolTotals inSpool = SpoolTotals.ZERO;
    private double messageBytes;
    private @Nullable SuspectMessages lastSuspect;
    private long stepsSinceSuspect;
    private @Nullable IpAddress withoutSeparator;
    private @Nullable IpAddress endsWithNul;
    private long stepsSinceNul;
    private long idleSteps;

    /// Everything that was counted for one listener and cluster in one measuring step.
    static final class Counted {
        final PairTally tally = new PairTally();
        final SpoolTally spool = new SpoolTally();
        final Map<Trouble, Trouble.Occurrences> troubles = new HashMap<>();

        /// The number of datagrams that the kernel dropped before the gateway could receive them.
        long kernelDrops;
    }

    /// Creates the recorder for a cluster's first event, with an idle step for each of the listener's earlier
    /// steps.
    ///
    /// @param earlier the listener's steps before the pair's first one
    /// @param messageBytes the mean size of a message to assume until the pair has received one
    PairRecorder(@Nullable ClusterName cluster, Collection<Step> earlier, double messageBytes) {
        this.cluster = cluster;
        this.messageBytes = messageBytes;
        earlier.forEach(step -> steps.add(Step.idle(step.seconds())));
    }

    /// Appends a measuring step made from `counted` to the last minute, and returns that step.
    Step add(Counted counted, TrafficUnit unit, double seconds) {
        var tally = counted.tally;
        inSpool = counted.spool.content;
        withoutSeparator = tally.withoutSeparator;
        stepsSinceNul = tally.endsWithNul == null ? stepsSinceNul + 1 : 0;
        endsWithNul = tally.endsWithNul == null ? endsWithNul : tally.endsWithNul;
        affected = affectedIn(counted);
        idleSteps = 0;
        return append(new Step(
                seconds,
                unit == TrafficUnit.MESSAGES ? messageFlow(counted) : exchangeFlow(tally),
                Map.copyOf(counted.troubles),
                tally.heldFill == null || cluster == null ? Map.of() : Map.of(cluster, tally.heldFill),
                Math.max(0, tally.waiting),
                Math.max(0, inSpool.messages() - inSpool.aside()),
                inSpool.bytes() - inSpool.asideBytes(),
                tally.describeObstacle(),
                suspectOf(tally),
                tally.slowed == null ? Set.of() : Set.of(tally.slowed),
                tally.firstRequests));
    }

    /// Adds a step in which nothing was counted.
    void addIdle(Step idle) {
        withoutSeparator = null;
        stepsSinceNul++;
        stepsSinceSuspect++;
        affected = PairFigures.Affected.NOBODY;
        idleSteps++;
        append(idle);
    }

    /// Forgets the pair's part of the spool, which has become empty or belongs to another pair now.
    void leaveSpool() {
        inSpool = SpoolTotals.ZERO;
    }

    boolean hasSpooled() {
        return inSpool.messages() > 0;
    }

    /// Whether the pair has been idle for a minute and has no messages in the spool, so that this recorder can
    /// be dropped.
    boolean isOver() {
        return idleSteps >= ListenerLastMinute.STEPS && !hasSpooled();
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    PairFigures.Affected affected() {
        return affected;
    }

    /// Returns the part of `spool` that holds this cluster's messages. Its size limit is the room that the
    /// other clusters leave, or 0 for unknown if this cluster has only the reserve of a full spool left.
    SpoolBacklog partOf(SpoolBacklog spool) {
        long messages = Math.max(0, inSpool.messages());
        boolean alone = messages >= spool.messages();
        boolean inReserve = spool.state() == SpoolBacklog.State.FULL && messages > 0 && inSpool.fullTargets() == 0;
        return new SpoolBacklog(
                spool.listener(),
                spool.protocol(),
                spool.folder(),
                inReserve ? SpoolBacklog.State.HOLDING : spool.state(),
                messages,
                inSpool.bytes(),
                inReserve ? 0 : spool.sizeBytes() - Math.max(0, spool.bytes() - inSpool.bytes()),
                spool.oldestArrival(),
                alone ? spool.secondsToEmpty() : null,
                spool.fault(),
                Math.clamp(inSpool.aside(), 0, messages),
                inSpool.asideBytes());
    }

    Stream<Finding> framingFindings(ListenerName listener, List<ListenerSettings> settings) {
        List<ClusterName> clusters = cluster == null ? List.of() : List.of(cluster);
        var nul = stepsSinceNul < ListenerLastMinute.STEPS ? endsWithNul : null;
        return Stream.concat(
                Stream.ofNullable(withoutSeparator).map(sender -> MissingSeparator.of(listener, clusters, sender)),
                nul == null ? Stream.empty() : ReplacedNul.of(listener, clusters, nul, settings));
    }

    private Step append(Step step) {
        steps.add(step);
        while (steps.size() > ListenerLastMinute.STEPS) {
            steps.removeFirst();
        }
        return step;
    }

    private PairFigures.Affected affectedIn(Counted counted) {
        var spooled = counted.spool.senders.amounts();
        var waiting = counted.tally.waitingSenders().amounts();
        var delayed = (spooled.isEmpty() ? waiting : spooled)
                .entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(affected.delayed());
        // Messages also pass through a spool that is being replayed, and only their excess is growth.
        long growth = counted.spool.growth();
        double part = (double) growth / Math.max(1, counted.spool.change.written());
        spooled.replaceAll((_, messages) -> Math.round(messages * part));
        return new PairFigures.Affected(
                new PairFigures.Amount(growth, spooled),
                new PairFigures.Amount(
                        counted.tally.onFallback,
                        counted.tally.fallbackSenders().amounts()),
                waiting,
                delayed);
    }

    /// Returns the messages that are suspected of breaking connections in this step, or null. Such messages are
    /// given up some steps after they were seen, so a step with possibly lost messages names the last suspects
    /// again for up to a minute.
    private @Nullable SuspectMessages suspectOf(PairTally tally) {
        if (tally.suspect != null) {
            lastSuspect = tally.suspect;
            stepsSinceSuspect = 0;
            return lastSuspect;
        }
        stepsSinceSuspect++;
        return tally.possiblyLost > 0 && stepsSinceSuspect < ListenerLastMinute.STEPS ? lastSuspect : null;
    }

    private static ListenerFlow exchangeFlow(PairTally tally) {
        var none = new Amount(0, 0);
        var in = new Amount(tally.served + tally.failed.count(), tally.servedBytes + tally.failed.bytes());
        var served = new Amount(tally.served, tally.servedBytes);
        return new ListenerFlow(in, served, none, none, amount(tally.refused), amount(tally.lost));
    }

    private ListenerFlow messageFlow(Counted counted) {
        var tally = counted.tally;
        var change = counted.spool.change;
        if (tally.served > 0) {
            messageBytes = (double) tally.servedBytes / tally.served;
        }
        long dropped = tally.dropped + change.damaged() + change.abandoned() + change.evicted() + change.discarded();
        long rest = Math.max(0, tally.received - tally.relayed - dropped);
        long spooled = Math.clamp(change.messages(), 0, rest);
        var in = new Amount(
                tally.received + counted.kernelDrops + tally.refused.count(),
                tally.servedBytes + counted.kernelDrops * messageBytes + tally.refused.bytes());
        return new ListenerFlow(
                in,
                messages(tally.relayed),
                messages(tally.heldFill == null ? 0 : rest - spooled),
                messages(spooled),
                amount(tally.refused),
                messages(tally.lost.count()));
    }

    /// Returns the amount for `count` messages, with their bytes estimated from the mean size of a message.
    private Amount messages(long count) {
        return new Amount(count, count * messageBytes);
    }

    private static Amount amount(HeavyHitters.Counts counts) {
        return new Amount(counts.count(), counts.bytes());
    }
}
