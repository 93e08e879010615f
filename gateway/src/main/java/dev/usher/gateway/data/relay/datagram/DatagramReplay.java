package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.QueueReplay;
import dev.usher.gateway.data.relay.device.SpoolReader;
import dev.usher.gateway.data.relay.device.UnreadLedger;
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
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replays a queue of datagrams at a pace. Nothing confirms them, so they stay in the spool for as long as it takes to
/// notice that a Director has failed, and are sent again if one does. *Confined to one event loop.*
final class DatagramReplay implements QueueReplay {
    /// Enough for a closed port to be reported.
    private static final long KEEP_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    private static final long STALL_NANOS = Duration.ofSeconds(10).toNanos();

    /// So many are read ahead, so that the pace does not wait for the disk.
    private static final int CHUNKS_MAX = 4;

    private static final int TEMPLATE_SESSIONS_MAX = 10_000;

    private final DatagramRelayContext context;
    private final SpoolReader reader;
    /// That of the live traffic, which outlasts the replay.
    private final UnreadLedger unread;
    private final ReplaySessions sessions;
    private final ReplayPace pace;
    private final ArrayDeque<Sent> kept = new ArrayDeque<>();

    /// Those that were up when they may have got datagrams.
    private final Set<EndpointHealth> watched = new HashSet<>();

    private @Nullable DirectorSelector lastDirectors;

    private long keepNanos = KEEP_NANOS_MIN;

    /// Of the next datagram in the reader's first batch.
    private int offset;

    /// Each reports a datagram that is given up, when the spool forgets it. They are not in `kept` yet.
    private final List<Runnable> drops = new ArrayList<>();

    private boolean scheduled;

    private long failureNanos;
    private long lastSentNanos;

    private record Sent(
            List<SpoolChunk.Receipt> receipts, Map<EndpointHealth, Long> datagrams, List<Runnable> drops, long nanos) {}

    DatagramReplay(DatagramRelayContext live, SpoolReader reader, ReplayFiles files) {
        this.context = live.forReplay();
        this.unread = live.unread;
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
        if (context.failed == null) {
            confirmOlderThan(reader.isStopped() ? KEEP_NANOS_MIN : keepNanos);
        }
        if (context.queuedBytes > 0 && context.nowNanos - lastSentNanos > STALL_NANOS && !reader.isBlocked()) {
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
        return endpoint.director().healthCheckStatus().health() == DirectorHealth.UP
                && !DirectorSocket.hasFailed(endpoint);
    }

    private void step() {
        context.nowNanos = context.ticker.nanos();
        if (context.failed != null) {
            failureNanos = context.nowNanos;
            close();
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
        var receipts = context.queuedBytes == 0 && context.failed == null
                ? reader.takeReceipts()
                : List.<SpoolChunk.Receipt>of();
        if (!receipts.isEmpty()) {
            kept.add(new Sent(receipts, Map.copyOf(context.replayed), List.copyOf(drops), context.nowNanos));
            context.replayed.clear();
            drops.clear();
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
                            ReplayPace.STEP,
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
        while (offset < in.capacity() && pace.tryTake()) {
            int length = in.getUnsignedShort(offset);
            var problem = session.sizeProblem(length);
            if (problem != null) {
                drops.add(() -> context.drop(
                        session.directors(), session.key.source(), RejectionCause.BODY_TOO_LARGE, 1, problem));
            } else if (session.replay(in, offset + Short.BYTES, length, sessions.forwarder(session))) {
                count++;
            } else {
                break;
            }
            offset += Short.BYTES + length;
        }
        context.count(session.directors(), batch.sentBefore() ? Outcome.POSSIBLY_DUPLICATED : Outcome.RELAYED, count);

        lastDirectors = directors;
        var health = session.directors().healthSettings();
        long noticeNanos = (health.interval().toNanos() + health.timeout().toNanos()) * health.unhealthyAfter();
        keepNanos = Math.max(noticeNanos, KEEP_NANOS_MIN);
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

    private void confirmOlderThan(long nanos) {
        var receipts = new ArrayList<SpoolChunk.Receipt>();
        while (!kept.isEmpty() && context.nowNanos - kept.getFirst().nanos >= nanos) {
            var sent = kept.removeFirst();
            receipts.addAll(sent.receipts);
            sent.drops.forEach(Runnable::run);
            sent.datagrams.forEach(this::rememberUnread);
        }
        if (!receipts.isEmpty()) {
            reader.queue.confirm(receipts);
        }
    }

    /// Passing a `tcp` check does not show that a Director reads, so its later failure counts them as possibly lost.
    private void rememberUnread(EndpointHealth endpoint, long datagrams) {
        if (lastDirectors != null && lastDirectors.healthSettings().check() == HealthSettings.CheckKind.TCP) {
            unread.add(
                    endpoint,
                    context.accounting(lastDirectors),
                    datagrams,
                    SentDatagrams.unreadWindow(lastDirectors.healthSettings()));
        }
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
        context.replayed.clear();
        drops.clear();
        kept.clear();
        offset = 0;
        context.failed = null;
        reader.rewind();
    }
}
