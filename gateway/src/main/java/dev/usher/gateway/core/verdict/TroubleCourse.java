package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.ListenerLastMinute.Step;
import dev.usher.gateway.core.verdict.Trouble.Occurrences;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tells in which measuring steps of the last minute one trouble occurred, and to whom. *Immutable.*
///
/// @param steps the measuring steps, the oldest first; at least one has the trouble
record TroubleCourse(Trouble trouble, List<Step> steps) {
    /// The largest number of Devices whose exports may be refused alike while a finding still blames one of
    /// those Devices. If more are refused alike, the cause is at their Director.
    private static final int FEW_DEVICES = 4;

    /// The least number of a minute's measuring steps in which a trouble must occur to count as persistent.
    /// Strangers that are refused so often are likely to be real senders.
    static final int PERSISTENT_STEPS = 10;

    /// The least number of measuring steps in which a trouble must occur to count as steady. It is more than
    /// two scans take.
    private static final int RETURNS_MIN = 5;

    /// The codes of the troubles that crawlers and probes cause for hours, so that their persistence alone
    /// shows no real sender.
    private static final Set<String> PROBE_CODES = Set.of(
            RejectionCause.NO_ROUTE.code(),
            RejectionCause.NOT_INGEST.code(),
            RejectionCause.BAD_REQUEST.code(),
            RejectionCause.HEADER_TIMEOUT.code());

    /// Returns the trouble's occurrences in the last `count` measuring steps, added up.
    Occurrences inLast(int count) {
        return IntStream.range(Math.max(0, steps.size() - count), steps.size())
                .mapToObj(this::at)
                .reduce(Occurrences.NONE, Occurrences::plus);
    }

    IntStream stepsWith(ToLongFunction<Occurrences> amount) {
        return IntStream.range(0, steps.size()).filter(i -> amount.applyAsLong(at(i)) > 0);
    }

    /// Whether the trouble has stopped: `amount` was zero in the last few steps, and for longer than the mean
    /// gap between earlier occurrences. So the trouble of a sender that sends seldom has not ended during a
    /// usual pause.
    boolean hasEnded(ToLongFunction<Occurrences> amount) {
        int[] seen = stepsWith(amount).toArray();
        if (seen.length == 0) {
            return true;
        }
        int pause = steps.size() - 1 - seen[seen.length - 1];
        int meanGap = seen.length < 3 ? 0 : Math.ceilDiv(seen[seen.length - 1] - seen[0], seen.length - 1);
        return pause >= ListenerLastMinute.PRESENT_STEPS && pause > meanGap;
    }

    /// Whether the trouble goes on in a way that no scan does: it has not ended, and either one address keeps
    /// trying, or it persistently affects most of the traffic in the steps in which it occurs.
    boolean isSteady() {
        var affected = stepsWith(Occurrences::all).mapToObj(steps::get).toList();
        if (affected.size() < RETURNS_MIN || hasEnded(Occurrences::all)) {
            return false;
        }
        var flow = ListenerLastMinute.flowOf(affected);
        boolean hasData = (trouble.lost() ? flow.lost() : flow.refused()).bytes() > 0;
        var sum = inLast(steps.size());
        if (hasData
                && affected.size() >= PERSISTENT_STEPS
                && 2 * sum.all() > flow.in().count()) {
            return true;
        }
        return (hasData || !PROBE_CODES.contains(trouble.code()))
                && sum.senders().keySet().stream()
                        .anyMatch(sender -> keepsTrying(sender, hasData ? RETURNS_MIN : PERSISTENT_STEPS));
    }

    /// Returns the Device whose export had this trouble last, if other messages were delivered since the
    /// trouble began; otherwise null.
    @Nullable
    IpAddress refusedDevice() {
        var seen = stepsWith(Occurrences::all).summaryStatistics();
        if (seen.getCount() == 0) {
            return null;
        }
        var since = ListenerLastMinute.flowOf(steps.subList(seen.getMin() + 1, steps.size()));
        return since.delivered().count() > 0 ? at(seen.getMax()).sender() : null;
    }

    /// Returns the Device to blame for the refused exports, which is the [#refusedDevice]. Returns null if
    /// there is none, or if many Devices are refused alike.
    @Nullable
    IpAddress blamedDevice() {
        return inLast(steps.size()).senders().size() > FEW_DEVICES ? null : refusedDevice();
    }

    /// Returns the highest number of measuring steps in which any single address had this trouble.
    long mostStepsOfOneSender() {
        return inLast(steps.size()).senders().keySet().stream()
                .mapToLong(sender -> stepsOf(sender).count())
                .max()
                .orElse(0);
    }

    private IntStream stepsOf(IpAddress sender) {
        return stepsWith(each -> each.senders().getOrDefault(sender, 0L));
    }

    private boolean keepsTrying(IpAddress sender, int spanMin) {
        var seen = stepsOf(sender).summaryStatistics();
        return seen.getCount() >= RETURNS_MIN && seen.getMax() - seen.getMin() >= spanMin;
    }

    private Occurrences at(int step) {
        return steps.get(step).troubles().getOrDefault(trouble, Occurrences.NONE);
    }
}
