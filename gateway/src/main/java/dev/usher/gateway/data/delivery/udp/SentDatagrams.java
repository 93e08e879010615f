package dev.usher.gateway.data.delivery.udp;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.RecentMessages;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.UnreadCopies;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/// Keeps copies of the datagrams that one socket has relayed for as long as their Director may not have read them, as
/// far as memory has room. If the Director fails they are sent again by way of the spool, so later datagrams of their
/// sources queue behind them. *Confined to one event loop.*
final class SentDatagrams {
    /// The most that one socket keeps, as a multiple of `limits.queue_size`.
    private static final int QUEUES = 4;

    /// The divisor that limits all copies of a listener to a quarter of its spool's size. Most of them would be
    /// duplicates, which must leave the spool room for new datagrams.
    private static final int SPOOL_SHARE = 4;

    /// The divisor for how much is forgotten at a time when the limit is exceeded: about 1/1024 of the limit, so
    /// that the search for the oldest copies is rare.
    private static final int FORGET_SHARE = 1024;

    /// How many bytes the copies of one Director may grow by before they are held against the limits again.
    private static final int UNCOUNTED_BYTES_MAX = 8 << 10;

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final SentDatagramBudget HEAP = new SentDatagramBudget();

    private final Set<OfDirector> filled = new LinkedHashSet<>();
    private final SentDatagramBudget.Share heap = HEAP.new Share();
    private final SentDatagramBudget.Share ofSpool;
    private final Spool spool;
    private final Ticker ticker;
    private final long bytesMax;
    private long bytes;
    /// How many bytes all sockets of the listener together may keep, by the size that the spool had at the last
    /// datagram.
    private long spoolRoomBytes;

    SentDatagrams(Spool spool, SentDatagramBudget ofListener, int queueBytes, Ticker ticker) {
        this.ofSpool = ofListener.new Share();
        this.spool = spool;
        this.ticker = ticker;
        this.bytesMax = (long) QUEUES * queueBytes;
    }

    UnreadCopies newCopies(TrafficCounter accounting, DirectorSelector directors) {
        return new OfDirector(accounting, directors);
    }

    private final class OfDirector implements UnreadCopies {
        private final TrafficCounter accounting;
        private final DirectorSelector directors;
        private final RouteQueue queues = new RouteQueue(spool);
        private final SentBatchLog log = new SentBatchLog();
        private long countedBytes;
        private long firstStepInDoubt = -RecentMessages.STEPS;

        OfDirector(TrafficCounter accounting, DirectorSelector directors) {
            this.directors = directors;
            this.accounting = accounting;
        }

        @Override
        public void add(
                long step, long nowNanos, DatagramQueue queue, int count, Supplier<List<SpoolBatch>> templates) {
            log.add(queue, count, templates.get(), step, nowNanos);
            if (countedBytes == 0 || log.bytes() - countedBytes >= UNCOUNTED_BYTES_MAX) {
                spoolRoomBytes = queues.of(directors).sizeBytes() / SPOOL_SHARE;
                trim();
            }
        }

        @Override
        public void trim() {
            recount();
            long limit = Math.min(bytesMax, Math.min(ofSpool.limit(spoolRoomBytes), heap.limit(HEAP_BYTES)));
            while (bytes > limit) {
                Collections.min(filled, Comparator.comparingLong(OfDirector::stepsLeft))
                        .forgetOldest(limit / FORGET_SHARE);
            }
        }

        private long stepsLeft() {
            return log.firstStamp() - firstStepInDoubt;
        }

        private void forgetOldest(long wantedBytes) {
            recount();
            long stamp = log.firstStamp();
            while (!log.isEmpty() && log.firstStamp() == stamp && countedBytes - log.bytes() <= wantedBytes) {
                log.forgetFirst();
            }
            recount();
        }

        @Override
        public void forgetBefore(long step) {
            firstStepInDoubt = step;
            while (!log.isEmpty() && log.firstStamp() < step) {
                log.forgetFirst();
            }
            recount();
        }

        @Override
        public long sendAgain() {
            var queue = queues.of(directors);
            long nowNanos = ticker.nanos();
            long nowMillis = ticker.epochMillis();
            LongUnaryOperator toEpochMillis = nanos -> nowMillis - Math.ceilDiv(nowNanos - nanos, 1_000_000);
            long spooled = 0;
            while (!log.isEmpty() && !queue.isFull()) {
                spooled += log.removeFirst(toEpochMillis, (batch, templates) -> {
                    accounting.onRecalled(batch.messages());
                    queue.append(batch, templates, () -> {});
                });
            }
            forgetBefore(Long.MAX_VALUE);
            return spooled;
        }

        private void recount() {
            if (log.isEmpty()) {
                filled.remove(this);
            } else if (countedBytes == 0) {
                filled.add(this);
            }
            bytes += log.bytes() - countedBytes;
            countedBytes = log.bytes();
            heap.setUsed(bytes, HEAP_BYTES);
            ofSpool.setUsed(bytes, spoolRoomBytes);
        }
    }
}
