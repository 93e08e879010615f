package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.RecentMessages;
import dev.usher.gateway.data.delivery.UnreadCopies;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Provides the [UnreadCopies] of a [DatagramReplay]. The sent datagrams still lie in the spool, so only their numbers
/// and times are noted, about once a second for each Director. *Confined to one event loop.*
final class ReplayedDatagrams {
    private static final long RUN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int RUNS_MAX = 1024;

    private final Set<OfDirector> keeping = new LinkedHashSet<>();
    private final DeliveryLoop loop;
    private final Runnable rewind;
    private int failures;

    /// Counts the datagrams that were sent from the time `nanos` on, within one step of the ledger's clock.
    private static final class Run {
        final long step;
        final long nanos;
        long datagrams;

        Run(long step, long nanos) {
            this.step = step;
            this.nanos = nanos;
        }
    }

    ReplayedDatagrams(DeliveryLoop loop, Runnable rewind) {
        this.loop = loop;
        this.rewind = rewind;
    }

    /// Returns how often a Director's failure has made the replay begin again.
    int failures() {
        return failures;
    }

    UnreadCopies newCopies() {
        return new OfDirector();
    }

    /// Returns the earlier of `nanos` and the sending time of the oldest datagram that the spool has to keep.
    long earliestKept(long nanos) {
        keeping.removeIf(each -> each.kept.isEmpty());
        long earliest = nanos;
        for (var each : keeping) {
            earliest += Math.min(0, each.kept.getFirst().nanos - earliest);
        }
        return earliest;
    }

    /// Lets the spool delete the datagrams that were sent before `nanos`. If their Director fails, they count as
    /// possibly lost.
    void keepOnlySince(long nanos) {
        keeping.forEach(each -> each.kept.removeIf(run -> run.nanos + RUN_NANOS - nanos <= 0));
    }

    /// Notes that the spool will give all kept datagrams out again, whatever becomes of their Directors.
    void onRewound() {
        for (var each : keeping) {
            each.kept.forEach(run -> each.rewound.add(run.step, run.datagrams));
            each.kept.clear();
        }
        keeping.clear();
    }

    private final class OfDirector implements UnreadCopies {
        private final ArrayDeque<Run> kept = new ArrayDeque<>();
        private final RecentMessages rewound = new RecentMessages();
        private long firstStepInDoubt = -RecentMessages.STEPS;

        @Override
        public void add(
                long step, long nowNanos, DatagramQueue queue, int count, Supplier<List<SpoolBatch>> templates) {
            var last = kept.peekLast();
            if (last == null
                    || last.step != step
                    || loop.nowNanos() - last.nanos >= RUN_NANOS && kept.size() < RUNS_MAX) {
                kept.add(new Run(step, loop.nowNanos()));
                keeping.add(this);
            }
            kept.getLast().datagrams += count;
        }

        @Override
        public void forgetBefore(long step) {
            firstStepInDoubt = step;
            while (!kept.isEmpty() && kept.getFirst().step < step) {
                kept.removeFirst();
            }
        }

        @Override
        public long sendAgain() {
            if (!kept.isEmpty()) {
                failures++;
                onRewound();
                rewind.run();
            }
            return rewound.count(firstStepInDoubt + RecentMessages.STEPS);
        }
    }
}
