package dev.usher.gateway.data.count;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The counts of one listener, or of its copies to one service: the totals since the start, and the causes and
/// senders of the current measuring step.
///
/// A loss enters both at once, so no view can have an amount without its cause. *Thread-safe:* one monitor,
/// which is taken once for a batch of messages, and under which the ledger always balances.
public final class ListenerLedger {
    public final SenderTable senders;

    /// The totals since this process started. Counts of messages change only under this object's monitor.
    final Totals totals = new Totals();

    /// The counts of messages that this process has never received, which are therefore no part of its balance:
    /// what a replaced process had counted since its last scrape, and what Devices may write to a closed
    /// connection.
    private final Totals outsideBalance = new Totals();

    private final ConcurrentHashMap<RejectionCause, LongAdder> rejections = new ConcurrentHashMap<>();
    private final @Nullable Original original;

    /// The tally of each target of the spool that holds messages, or has changed in this measuring step.
    private final Map<SpoolTally.Target, SpoolTally> spool = new HashMap<>();

    private ListenerStepTally tally = new ListenerStepTally();
    private Totals.Reading atLastStep = Totals.Reading.ZERO;
    private long kernelDropsAtLastStep;

    /// The counts of the listener whose traffic is copied, and the trouble that this listener reports when a
    /// copy is lost.
    record Original(ListenerLedger counts, Trouble trouble) {}

    /// What was counted between two calls of [#endStep].
    ///
    /// @param kernelDrops the number of datagrams that the kernel dropped before the gateway could receive them
    public record Step(ListenerStepTally tally, List<SpoolPart> spool, long kernelDrops, LedgerBalance balance) {}

    /// The tally of one target of the spool in `folder`, for one measuring step.
    ///
    /// @param cluster the cluster to which the target leads at present; null if it leads nowhere
    public record SpoolPart(String folder, @Nullable ClusterName cluster, SpoolTally tally) {}

    public ListenerLedger(SenderTable senders) {
        this.senders = senders;
        this.original = null;
    }

    ListenerLedger(Original original) {
        this.senders = original.counts.senders;
        this.original = original;
    }

    boolean isOfCopy() {
        return original != null;
    }

    synchronized void add(Count count, long amount) {
        totals.add(count, amount);
    }

    /// Counts messages that were received or written, in the listener's totals and, unless they are copies, in
    /// the tally of their route's cluster.
    synchronized void add(Count count, long messages, RoutedExchange routed) {
        totals.add(count, messages);
        if (original == null) {
            var pair = tally.pairOf(routed);
            pair.received += count == Count.RECEIVED ? messages : 0;
            pair.relayed += count == Count.RELAYED ? messages : 0;
            pair.onFallback += count == Count.RELAYED && routed.fallbackFrom() != null ? messages : 0;
        }
    }

    /// Counts messages that are lost in whole or in part, with their cause.
    synchronized void lose(Count count, long messages, Trouble trouble, @Nullable IpAddress sender) {
        totals.add(count, messages);
        if (original != null) {
            original.counts.impair(original.trouble, messages, null);
        } else if (count == Count.TRUNCATED) {
            impair(trouble, messages, sender);
        } else if (messages > 0) {
            var pair = tally.pair(trouble.ofSenders());
            pair.dropped += count == Count.DROPPED ? messages : 0;
            pair.possiblyLost += count == Count.POSSIBLY_LOST ? messages : 0;
            tally.onDropped(trouble, sender, messages);
        }
    }

    /// Counts the next message of `sender`, which has ignored a half-close, as possibly lost.
    synchronized void onCloseIgnored(Trouble trouble, IpAddress sender) {
        outsideBalance.add(Count.POSSIBLY_LOST, 1);
        tally.onDropped(trouble, sender, 1);
    }

    /// Counts the next message of a Device that has been quiet since a half-close.
    void onCloseUnanswered() {
        outsideBalance.add(Count.NEXT_POSSIBLY_LOST, 1);
    }

    synchronized void dropFromMemory(long messages, Trouble trouble, @Nullable IpAddress sender) {
        totals.add(Count.DROPPED_FROM_MEMORY, messages);
        lose(Count.DROPPED, messages, trouble, sender);
    }

    private synchronized void impair(Trouble trouble, long count, @Nullable IpAddress sender) {
        tally.onImpaired(trouble, sender, count);
    }

    /// Names the Director of `cause`, and its words, as responsible for `trouble`. Does nothing for copies.
    ///
    /// @param occurrences how many occurrences of the trouble to add; 0 if they are already counted elsewhere
    synchronized void blame(
            Trouble trouble, TrafficCounter.Answered cause, long occurrences, @Nullable IpAddress sender) {
        if (original == null) {
            tally.onImpaired(trouble, sender, occurrences);
            tally.blame(trouble, cause.director(), cause.quote());
        }
    }

    /// Counts an export of messages that a Director has refused, and notes its tenant. Does nothing for copies.
    synchronized void onExportRefused(
            RoutedExchange routed, @Nullable String tenant, TrafficCounter.Answered cause, @Nullable IpAddress sender) {
        var trouble = Trouble.of(false, cause.code(), TrafficUnit.REQUESTS, routed);
        blame(trouble, cause, 1, sender);
        if (original == null) {
            tally.noteTenant(trouble, null, tenant);
        }
    }

    void addRejections(RejectionCause cause, long number) {
        var count = rejections.get(cause);
        (count == null ? rejections.computeIfAbsent(cause, _ -> new LongAdder()) : count).add(number);
    }

    synchronized void addAll(ListenerStepTally part) {
        tally.addAll(part);
    }

    /// Counts a connection that the gateway has refused or closed, by its cause, and also as a trouble of its
    /// sender if `code` is given.
    ///
    /// @param code the code of the [Trouble]; null if the close is no trouble
    public synchronized void onConnectionRefused(
            IpAddress source, StageResult.Rejected<?> rejected, @Nullable String code) {
        addRejections(rejected.cause(), 1);
        if (code != null) {
            var trouble = Trouble.ofRejected(false, code, TrafficUnit.CONNECTIONS, rejected);
            var tenant = ListenerStepTally.tenantOf(rejected.routed());
            boolean known = senders.onSeen(source) || (tenant != null && trouble.isRefusalByBulkhead());
            tally.onFailed(trouble, source, rejected.token(), 0, known);
            if (trouble.isRefusalByBulkhead()) {
                tally.noteTenant(trouble, rejected.token(), tenant);
            }
        }
    }

    /// Counts what a spool has done with the messages of one target between the totals `before` and `now`.
    ///
    /// @param entered the senders whose messages have entered the spool meanwhile; this call empties it
    public synchronized void onSpoolChanged(
            SpoolTally.Target target, SpoolTotals before, SpoolTotals now, SenderTally entered) {
        var change = now.since(before);
        long deleted = change.damaged() + change.evicted() + change.discarded();
        totals.add(Count.ADOPTED, change.adopted());
        totals.add(Count.SPOOLED, change.written());
        totals.add(Count.REPLAYED, change.replayed());
        totals.add(Count.DAMAGED, deleted);
        totals.add(Count.DROPPED_FROM_MEMORY, change.abandoned());
        totals.add(Count.DROPPED, deleted + change.abandoned());
        var own = spool.computeIfAbsent(target, _ -> new SpoolTally());
        own.content = now;
        own.change = own.change.plus(change);
        entered.moveTo(own.senders);
    }

    /// Counts copies that are dropped as soon as they are offered, both as received and as dropped.
    public synchronized void onCopiesDropped(long copies) {
        totals.add(Count.RECEIVED, copies);
        dropFromMemory(copies, Objects.requireNonNull(original).trouble, null);
    }

    /// Counts messages, or copies of requests, as received although they have no route yet.
    public void onOffered(long messages) {
        add(Count.RECEIVED, messages);
    }

    /// Counts the end of a copied request: as dropped if it got no answer, otherwise as relayed, and also as
    /// failed unless the answer accepted it.
    ///
    /// @param answer the outcome of the Director's answer; null if there was none
    public synchronized void onCopyEnded(@Nullable ExchangeOutcome answer) {
        var trouble = Objects.requireNonNull(original).trouble;
        if (answer == null) {
            dropFromMemory(1, trouble, null);
        } else {
            totals.add(Count.RELAYED, 1);
            lose(Count.FAILED, answer == ExchangeOutcome.ACCEPTED ? 0 : 1, trouble, null);
        }
    }

    /// Adds a count of the process that this one replaced, so that the metrics include it. The ledger and the
    /// incidents of this process are not affected.
    public void inherit(Count count, long messages) {
        outsideBalance.add(count, messages);
    }

    /// Returns the total of `count` as the metrics show it, including what was inherited from a replaced
    /// process.
    public long total(Count count) {
        return totals.of(count) + outsideBalance.of(count);
    }

    public long rejections(RejectionCause cause) {
        var count = rejections.get(cause);
        return count == null ? 0 : count.sum();
    }

    public synchronized LedgerBalance balance() {
        return totals.read().balance();
    }

    synchronized ListenerStatus.Copies asCopiesTo(ServiceTarget target) {
        long offered = totals.of(Count.RECEIVED);
        long copied = totals.of(Count.RELAYED);
        long dropped = totals.of(Count.DROPPED);
        long waiting = Math.max(0, offered - copied - dropped);
        return new ListenerStatus.Copies(
                target.cluster(),
                target.service(),
                copied + waiting + dropped,
                copied,
                waiting,
                dropped,
                totals.of(Count.FAILED),
                totals.of(Count.POSSIBLY_LOST));
    }

    /// Whether nothing was counted since the last [#endStep], so that ending the step would only repeat the
    /// last balance.
    public synchronized boolean isStepEmpty(long kernelDrops) {
        return kernelDrops == kernelDropsAtLastStep && tally.isEmpty() && !totals.hasGrownSince(atLastStep);
    }

    /// Ends the current measuring step, returns what was counted in it, and starts the next one.
    ///
    /// @param kernelDrops how many datagrams the kernel has dropped so far
    /// @param clusterOfTarget gives the cluster to which a target of the spool leads, or null
    public synchronized Step endStep(long kernelDrops, Function<String, @Nullable ClusterName> clusterOfTarget) {
        var now = totals.read();
        var step = new Step(
                tally,
                endStepOfSpool(clusterOfTarget),
                Math.max(0, kernelDrops - kernelDropsAtLastStep),
                now.balance());
        noteLoss(Trouble.RECEIVE_BUFFER, null, step.kernelDrops);
        tally = new ListenerStepTally();
        atLastStep = now;
        kernelDropsAtLastStep = kernelDrops;
        return step;
    }

    /// Returns the tally of each spool target for the step that ends, and starts new tallies. The spool's
    /// losses are recorded as troubles only here, because the spool knows its targets but not their clusters.
    private List<SpoolPart> endStepOfSpool(Function<String, @Nullable ClusterName> clusterOfTarget) {
        var parts = new ArrayList<SpoolPart>();
        spool.replaceAll((target, ended) -> {
            var cluster = clusterOfTarget.apply(target.name());
            noteLoss(Trouble.DISK_FAILED, cluster, ended.change.damaged() + ended.change.abandoned());
            noteLoss(Trouble.EVICTED, cluster, ended.change.evicted());
            noteLoss(Trouble.DISCARDED, cluster, ended.change.discarded());
            parts.add(new SpoolPart(target.folder(), cluster, ended));
            var next = new SpoolTally();
            next.content = ended.content;
            return next;
        });
        spool.values().removeIf(each -> each.content.messages() == 0);
        return parts;
    }

    private void noteLoss(String code, @Nullable ClusterName cluster, long messages) {
        tally.onDropped(new Trouble(true, code, TrafficUnit.MESSAGES, cluster), null, messages);
    }
}
