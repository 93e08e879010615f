package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.QueueReplay;
import dev.usher.gateway.data.relay.device.SpoolReader;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolChunk;
import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replays a queue of datagrams at a pace. Nothing confirms them, so they stay in the spool for as long as it takes to
/// notice that a Director has failed, and are sent again if one does. *Confined to one event loop.*
final class DatagramReplay implements QueueReplay {
    private static final Duration STEP = Duration.ofMillis(1);

    /// Enough for a closed port to be reported.
    private static final long KEEP_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    private static final long KEEP_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    /// Datagrams with which Directors have failed so often may be the cause, and are not sent again.
    private static final int FAILURES_MAX = 5;

    /// So many are read ahead, so that the pace does not wait for the disk.
    private static final int CHUNKS_MAX = 4;

    private static final int TEMPLATE_SESSIONS_MAX = 10_000;

    private final DatagramRelayContext context;
    private final SpoolReader reader;
    private final ReplaySessions sessions;
    private final ReplayPace pace;
    private final ArrayDeque<Sent> kept = new ArrayDeque<>();

    /// Those that were up when they may have got datagrams.
    private final Set<EndpointHealth> watched = new HashSet<>();

    private @Nullable DirectorSelector lastDirectors;

    private long keepNanos = KEEP_NANOS_MIN;

    /// Of the next datagram in the reader's first batch.
    private int offset;

    /// Datagrams that were sent and are not in `kept` yet.
    private long withoutReceipt;
    private boolean scheduled;
    private int failures;
    private long failureNanos;
    private long lastSentNanos;

    private record Sent(List<SpoolChunk.Receipt> receipts, long datagrams, long nanos) {}

    DatagramReplay(DatagramRelayContext context, SpoolReader reader, ReplayFiles files) {
        this.context = context;
        this.reader = reader;
        this.sessions = new ReplaySessions(context, files);
        this.failureNanos = context.ticker.nanos();
        this.pace = new ReplayPace(reader.queue.appendedMessages(), failureNanos);
        reader.onRead(this::step);
    }

    @Override
    public void check() {
        context.nowNanos = context.ticker.nanos();
        if (reader.isBlocked()) {
            pace.reset();
        }
        var queue = reader.queue;
        pace.observe(queue.undeliveredMessages(), queue.spanMillis(), queue.appendedMessages(), context.nowNanos);
        sessions.check();
        watchHealth();
        if (context.failed == null && confirmOlderThan(reader.isStopped() ? KEEP_NANOS_MIN : keepNanos)) {
            failures = 0;
        }
        if (context.queuedBytes > 0 && context.nowNanos - lastSentNanos > KEEP_NANOS_MAX && !reader.isBlocked()) {
            // They may wait for a route that no longer exists.
            close();
        }
        reader.wake();
        step();
    }

    /// A Director whose checks are late may have stopped reading, long before it counts as down.
    private void watchHealth() {
        watched.stream().filter(each -> !isUp(each)).findAny().ifPresent(each -> context.failed = each);
        watched.removeIf(each -> kept.isEmpty() || !isUp(each));
        if (lastDirectors != null) {
            lastDirectors.selectable().stream().filter(DatagramReplay::isUp).forEach(watched::add);
        }
    }

    private boolean awaitsSlowDirectors() {
        return lastDirectors != null
                && context.nowNanos - failureNanos
                        < lastDirectors.healthSettings().silenceTimeout().toNanos()
                && lastDirectors.selectable().stream().anyMatch(each -> !isUp(each));
    }

    private static boolean isUp(EndpointHealth endpoint) {
        return endpoint.director().healthCheckStatus().health() == DirectorHealth.UP;
    }

    private void step() {
        context.nowNanos = context.ticker.nanos();
        if (context.failed != null) {
            onFailed(context.failed);
        }
        if (context.queuedBytes > 0 || reader.isBlocked() || awaitsSlowDirectors()) {
            return;
        }
        lastSentNanos = context.nowNanos;
        pace.refill(context.callbacks.replayRate(), reader.queue.appendedMessages(), context.nowNanos);
        for (var batch = reader.peek(); batch != null && send(batch); batch = reader.peek()) {
            reader.remove();
            offset = 0;
        }
        context.unflushed.forEach(DatagramForwarder::onEndOfRound);
        context.unflushed.clear();
        var receipts = context.queuedBytes == 0 ? reader.takeReceipts() : List.<SpoolChunk.Receipt>of();
        if (!receipts.isEmpty()) {
            kept.add(new Sent(receipts, withoutReceipt, context.nowNanos));
            withoutReceipt = 0;
            reader.queue.markDelivered(receipts);
        }
        long ahead = reader.queue.messagesAhead(null);
        boolean reading = reader.read(CHUNKS_MAX);
        if (reader.peek() != null || !reading && ahead > 0 && ahead < Long.MAX_VALUE && !reader.isStopped()) {
            scheduleStep();
        }
    }

    private void scheduleStep() {
        if (!scheduled) {
            scheduled = true;
            Timers.on(context.eventLoop)
                    .after(
                            STEP,
                            () -> reader.eventLoop.execute(() -> {
                                scheduled = false;
                                reader.wake();
                                step();
                            }));
        }
    }

    /// Returns whether all of the batch is queued.
    private boolean send(SpoolBatch batch) {
        var directors = reader.route(batch.origin());
        var session = directors == null ? null : sessions.of(batch, directors);
        if (session == null) {
            return false;
        }
        if (batch.kind() == SpoolBatch.Kind.TEMPLATES) {
            return restoreTemplates(session, batch);
        }
        var in = Unpooled.wrappedBuffer(batch.payload());
        int count = 0;
        while (offset < in.capacity()
                && pace.tryTake()
                && session.replay(in, offset + Short.BYTES, in.getUnsignedShort(offset), sessions.forwarder(session))) {
            offset += Short.BYTES + in.getUnsignedShort(offset);
            count++;
        }
        context.count(session.directors(), batch.sentBefore() ? Outcome.POSSIBLY_DUPLICATED : Outcome.RELAYED, count);
        withoutReceipt += count;
        lastDirectors = directors;
        var health = session.directors().healthSettings();
        long noticeNanos = (health.interval().toNanos() + health.timeout().toNanos()) * health.unhealthyAfter();
        keepNanos = Math.clamp(noticeNanos, KEEP_NANOS_MIN, KEEP_NANOS_MAX);
        return offset == in.capacity();
    }

    private boolean restoreTemplates(DatagramSession session, SpoolBatch batch) {
        sessions.forwarder(session).flush();
        var templates = session.templates;
        if (templates == null || session.isBusy()) {
            return templates == null;
        }
        if (templates.restore(batch)) {
            session.repeatTemplates();
        }
        if (!templates.cache.isEmpty() && reader.queue.replayedTemplates.size() < TEMPLATE_SESSIONS_MAX) {
            reader.queue.replayedTemplates.put(session.key, templates.snapshot(session.key));
        }
        return true;
    }

    private void onFailed(EndpointHealth endpoint) {
        // Directors that go away together are one failure.
        failures += context.nowNanos - failureNanos >= KEEP_NANOS_MIN ? 1 : 0;
        failureNanos = context.nowNanos;
        if (failures >= FAILURES_MAX) {
            failures = 0;
            context.failed = null;
            if (lastDirectors != null) {
                context.count(lastDirectors, Outcome.POSSIBLY_LOST, context.sent.onGivenUp(takeUnconfirmedCount()));
            }
            confirmOlderThan(0);
            return;
        }
        if (isUp(endpoint)) {
            // Its kernel has reported the closed port, which takes no time.
            confirmOlderThan(KEEP_NANOS_MIN);
        }
        close();
    }

    /// The caller has to empty `kept`.
    private long takeUnconfirmedCount() {
        long count = withoutReceipt + kept.stream().mapToLong(Sent::datagrams).sum();
        withoutReceipt = 0;
        return count;
    }

    /// Returns whether there were any.
    private boolean confirmOlderThan(long nanos) {
        var receipts = new ArrayList<SpoolChunk.Receipt>();
        while (!kept.isEmpty() && context.nowNanos - kept.getFirst().nanos >= nanos) {
            receipts.addAll(kept.removeFirst().receipts);
        }
        if (!receipts.isEmpty()) {
            reader.queue.confirm(receipts);
        }
        return !receipts.isEmpty();
    }

    @Override
    public void cut(DirectorRuntimeState director, RejectionCause cause) {
        sessions.cut(director, cause.directorFailed());
    }

    @Override
    public boolean isIdle() {
        return kept.isEmpty();
    }

    @Override
    public void close() {
        sessions.close();
        context.sent.onKeptInSpool(takeUnconfirmedCount());
        kept.clear();
        offset = 0;
        context.failed = null;
        reader.rewind();
    }
}
