package dev.usher.gateway.data.overview;

import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.ListenerFlow.Amount;
import dev.usher.gateway.core.verdict.SuspectMessages;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.tally.HeavyHitters;
import dev.usher.gateway.data.tally.ListenerTally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes one step of a listener from its tally and the growth of its counters. *Not thread-safe.*
final class ListenerStepReader {
    private final ListenerMeters meters;

    /// The last readings, by any key that tells the counters apart.
    private final Map<Object, Long> readings = new HashMap<>();

    /// Dropped messages for which no tally has had a cause. The next one may have it, as the two are read apart.
    private long unexplained;

    private double messageBytes;
    private @Nullable SuspectMessages lastSuspect;
    private long stepsSinceSuspect;

    ListenerStepReader(ListenerMeters meters) {
        this.meters = meters;
    }

    /// Adds to `tally` the losses that only counters show.
    ListenerFigures.Step read(ListenerTally tally, TrafficUnit unit, double seconds, long spoolBytes) {
        var ledger = unit == TrafficUnit.MESSAGES ? meters.messages().ledger.balance() : null;
        var flow = ledger == null ? exchangeFlow(tally) : messageFlow(tally, ledger);
        for (var copies : meters.copyStatuses()) {
            tally.onDropped(
                    new Trouble(true, Trouble.COPY_DROPPED, unit, copies.cluster()),
                    null,
                    growth(
                            List.of(copies.cluster(), copies.service()),
                            copies.dropped() + copies.refused() + copies.possiblyLost()));
        }
        return new ListenerFigures.Step(
                seconds,
                flow,
                Map.copyOf(tally.troubles),
                Map.copyOf(tally.held),
                ledger == null ? tally.waitingRequests() : ledger.waiting(),
                ledger == null ? 0 : ledger.spooled(),
                spoolBytes,
                tally.obstacle,
                suspectOf(tally),
                Set.of());
    }

    /// Suspects are given up some steps after they were seen. That step names them again, for as long as it is shown.
    private @Nullable SuspectMessages suspectOf(ListenerTally tally) {
        if (tally.suspect != null) {
            lastSuspect = tally.suspect;
            stepsSinceSuspect = 0;
            return lastSuspect;
        }
        stepsSinceSuspect++;
        boolean lost =
                tally.troubles.keySet().stream().anyMatch(each -> each.code().equals(Trouble.POSSIBLY_LOST));
        return lost && stepsSinceSuspect < ListenerFigures.STEPS ? lastSuspect : null;
    }

    private static ListenerFlow exchangeFlow(ListenerTally tally) {
        var none = new Amount(0, 0);
        var in = new Amount(
                tally.served.count() + tally.refused.count() + tally.lost.count(),
                tally.served.bytes() + tally.refused.bytes() + tally.lost.bytes());
        return new ListenerFlow(
                in, amount(tally.served), none, none, amount(tally.refused), new Amount((double) lostIn(tally), (double)
                        tally.lost.bytes()));
    }

    private ListenerFlow messageFlow(ListenerTally tally, LedgerBalance ledger) {
        long received = growth(Outcome.RECEIVED);
        long bytes = growth("bytes", meters.messages().bytesIn.sum());
        messageBytes = received > 0 ? (double) bytes / received : messageBytes;
        long relayed = growth(Outcome.RELAYED);
        long dropped = growth(Outcome.DROPPED);
        long doubted = growth(Outcome.POSSIBLY_LOST);
        long overflowed = growth(Trouble.RECEIVE_BUFFER, meters.kernelDrops());
        long rest = Math.max(0, received - relayed - dropped);
        long spooled = Math.min(rest, growth("spooled", ledger.spooled()));
        Map.of(
                        Trouble.GIVEN_UP,
                        withoutCause(tally, dropped),
                        Trouble.POSSIBLY_LOST,
                        doubted,
                        Trouble.RECEIVE_BUFFER,
                        overflowed,
                        Trouble.TRUNCATED,
                        growth(Outcome.TRUNCATED))
                .forEach((code, count) ->
                        tally.onDropped(new Trouble(true, code, TrafficUnit.MESSAGES, null), null, count));
        var in = new Amount(
                received + overflowed + tally.refused.count(),
                bytes + overflowed * messageBytes + tally.refused.bytes());
        return new ListenerFlow(
                in,
                messages(relayed),
                messages(tally.held.isEmpty() ? 0 : rest - spooled),
                messages(spooled),
                amount(tally.refused),
                messages(dropped + doubted + overflowed));
    }

    private long withoutCause(ListenerTally tally, long dropped) {
        long explained = lostIn(tally);
        long left = Math.max(0, unexplained - explained);
        unexplained = Math.max(0, unexplained - left + dropped - explained);
        return left;
    }

    private static long lostIn(ListenerTally tally) {
        return tally.troubles.entrySet().stream()
                .filter(each -> each.getKey().lost() && !each.getKey().code().equals(Trouble.NOT_SPLIT))
                .mapToLong(each -> each.getValue().all())
                .sum();
    }

    /// With the bytes of messages of the mean size.
    private Amount messages(long count) {
        return new Amount(count, count * messageBytes);
    }

    private static Amount amount(HeavyHitters.Counts counts) {
        return new Amount(counts.count(), counts.bytes());
    }

    private long growth(Outcome outcome) {
        return growth(outcome, meters.messages().of(outcome).sum());
    }

    private long growth(Object key, long reading) {
        return Math.max(0, reading - Objects.requireNonNullElse(readings.put(key, reading), 0L));
    }
}
