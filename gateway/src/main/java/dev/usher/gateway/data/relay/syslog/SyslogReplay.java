package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.QueueReplay;
import dev.usher.gateway.data.relay.device.SpoolReader;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.spool.SpoolChunk;
import dev.usher.gateway.data.spool.SpoolOrigin;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replays a queue of syslog in rounds: it deals some megabytes out to [SyslogForwarder]s, and reads on when Directors
/// have closed all their connections. A round is deleted when those closes have proved to be confirmations.
///
/// Devices share one connection to each Director, unless the connection has to show their address or a line
/// could be misread. Then the connections of one source follow each other, as they did when it sent.
/// *Confined to one event loop.*
public final class SyslogReplay implements QueueReplay {
    private static final int CONNECTIONS_MAX = 64;
    private static final int ROUND_SENDERS_MAX = 4096;
    private static final int ROUND_CHUNKS_MAX = 128;
    private static final int PENDING_ROUNDS_MAX = 4096;

    /// What forwarders may hold for pending verdicts, in rounds of the full size.
    private static final int PENDING_FULL_ROUNDS_MAX = 3;

    private static final int SOURCES_MAX = 16_384;

    private final SpoolReader reader;
    private final Environment environment;
    private final SyslogSettings settings;
    private final boolean mayShareConnections;
    private final SyslogFrameWriter writer;
    private final TimeoutClock clock;
    private final Map<SenderKey, Sender> senders = new HashMap<>();

    /// The senders of this round that are not done. Those of one entry run one after the other. Shared
    /// connections come first, as they have the earlier messages of the other sources.
    private final SequencedMap<Object, SequencedSet<Sender>> round = new LinkedHashMap<>();

    /// It changes only between rounds, so that no source is sent to two Directors at once.
    private final Map<Source, EndpointHealth> endpoints = new HashMap<>();

    /// Delivered rounds of which forwarders may have to send messages again, the oldest first.
    private final ArrayDeque<PendingRound> pending = new ArrayDeque<>();

    /// So many further chunks share no connections, as a message among them breaks Directors.
    private int isolatedChunks;

    private long roundBytes;
    private boolean delivering;

    /// What a replay needs of the gateway.
    public interface Environment {
        long nowNanos();

        /// @param directors a result of [SpoolReader#route]
        UpstreamCallbacks upstream(SpoolOrigin origin, DirectorSelector directors);

        MessageCounters counters();

        long roundBytes();
    }

    private record PendingRound(long endNanos, List<SpoolChunk.Receipt> receipts) {}

    private record Source(DirectorSelector directors, IpAddress address) {}

    /// @param origin null for a shared connection
    private record SenderKey(
            DirectorSelector directors,
            EndpointHealth endpoint,
            Kind kind,
            @Nullable SpoolOrigin origin) {}

    public SyslogReplay(SpoolReader reader, TcpListenerSettings listener, Environment environment) {
        this.reader = reader;
        this.environment = environment;
        this.settings = Objects.requireNonNull(listener.syslog());
        this.mayShareConnections = listener.sourceAddress() == SourceAddressMode.NONE
                || listener.sourceAddress() == SourceAddressMode.SYSLOG_HEADER;
        this.writer = new SyslogFrameWriter(null, settings);
        this.clock = new TimeoutClock(environment.nowNanos());
        reader.onRead(this::advance);
    }

    @Override
    public void check() {
        long nowNanos = environment.nowNanos();
        clock.tick(nowNanos);
        if (senders.values().stream().anyMatch(sender -> sender.mixed && sender.forwarder.queue.isLastAttempt())) {
            isolatedChunks = reader.chunks()
                    + pending.stream().mapToInt(each -> each.receipts.size()).sum();
            close();
        }
        if (senders.values().stream().anyMatch(sender -> !sender.directors.equals(reader.route(sender.origin)))) {
            close();
        }
        started().forEach(forwarder -> forwarder.runPeriodicTasks(nowNanos));
        reader.wake();
        advance();
    }

    private Stream<SyslogForwarder> started() {
        return senders.values().stream().filter(sender -> sender.started).map(sender -> sender.forwarder);
    }

    private void advance() {
        if (delivering && !deliver()) {
            return;
        }
        confirmRounds();
        if (roundBytes == 0) {
            boolean tooMany = endpoints.size() > SOURCES_MAX;
            endpoints
                    .entrySet()
                    .removeIf(each -> tooMany || !each.getKey().directors.isSelectable(each.getValue()));
        }
        for (var batch = reader.peek(); batch != null && add(batch); batch = reader.peek()) {
            reader.remove();
        }
        if (!reader.isReading()
                && !(hasRoom() && reader.read(1))
                && (roundBytes > 0 || reader.chunks() > 0 && reader.peek() == null)) {
            delivering = true;
            deliver();
        }
    }

    private boolean hasRoom() {
        return roundBytes < environment.roundBytes()
                && reader.chunks() < ROUND_CHUNKS_MAX
                && senders.size() < ROUND_SENDERS_MAX
                && pending.size() < PENDING_ROUNDS_MAX
                && forwarders().mapToLong(SyslogForwarder::pendingBytes).sum()
                        < PENDING_FULL_ROUNDS_MAX * environment.roundBytes();
    }

    /// Returns false if the batch has no Director.
    private boolean add(SpoolBatch batch) {
        var origin = batch.origin();
        var directors = reader.route(origin);
        var endpoint = directors == null ? null : endpointOf(new Source(directors, origin.source()));
        if (directors == null || endpoint == null) {
            return false;
        }
        boolean sharesConnections = mayShareConnections
                && isolatedChunks == 0
                && !round.containsKey(origin.source())
                && !writer.mayLookCounted(batch);
        var key = new SenderKey(directors, endpoint, batch.kind(), sharesConnections ? null : origin);
        var sender = senders.computeIfAbsent(key, _ -> new Sender(key, origin));
        if (sharesConnections && !round.containsKey(endpoint)) {
            round.putFirst(endpoint, new LinkedHashSet<>());
        }
        round.computeIfAbsent(sharesConnections ? endpoint : origin.source(), _ -> new LinkedHashSet<>())
                .add(sender);
        var queue = sender.forwarder.queue;
        long before = queue.waitingBytes();
        writer.write(batch, queue, (int) before / 4);
        roundBytes += Math.max(1, queue.waitingBytes() - before);
        sender.started = false;
        sender.mixed |= !origin.source().equals(sender.origin.source());
        return true;
    }

    private @Nullable EndpointHealth endpointOf(Source source) {
        return settings.spread()
                ? source.directors.pick(Set.of())
                : endpoints.computeIfAbsent(source, _ -> source.directors.pickFor(source.address));
    }

    /// Starts the senders whose turn it is, and returns whether the round is over.
    private boolean deliver() {
        int running = 0;
        boolean sharing = false;
        for (var lines = round.entrySet().iterator(); lines.hasNext() && running < CONNECTIONS_MAX; ) {
            var entry = lines.next();
            boolean shared = entry.getKey() instanceof EndpointHealth;
            if (sharing && !shared) {
                break;
            }
            var line = entry.getValue();
            while (!line.isEmpty() && line.getFirst().forwarder.letsOthersPass()) {
                line.removeFirst();
            }
            if (line.isEmpty()) {
                lines.remove();
            } else {
                line.getFirst().start();
                running++;
                sharing = shared;
            }
        }
        delivering = running > 0;
        if (!delivering) {
            var receipts = reader.takeReceipts();
            reader.queue.markDelivered(receipts);
            pending.add(new PendingRound(environment.nowNanos(), receipts));
            isolatedChunks = Math.max(0, isolatedChunks - receipts.size());
            roundBytes = 0;
            reader.wake();
        }
        return !delivering;
    }

    private void confirmRounds() {
        forwarders().filter(SyslogForwarder::isFinished).forEach(SyslogForwarder::abort);
        senders.values().removeIf(sender -> sender.forwarder.isFinished());
        long earliestNanos = environment.nowNanos() + 1;
        for (var sender : senders.values()) {
            earliestNanos = sender.forwarder.earliestArrival(earliestNanos);
        }
        while (!pending.isEmpty() && pending.getFirst().endNanos - earliestNanos < 0) {
            reader.queue.confirm(pending.removeFirst().receipts);
        }
    }

    private Stream<SyslogForwarder> forwarders() {
        return senders.values().stream().map(sender -> sender.forwarder);
    }

    @Override
    public void cut(DirectorRuntimeState director, RejectionCause cause) {
        started().forEach(forwarder -> forwarder.cut(director, cause));
    }

    @Override
    public boolean isIdle() {
        return senders.isEmpty() && pending.isEmpty();
    }

    @Override
    public void close() {
        forwarders().forEach(SyslogForwarder::abandon);
        senders.clear();
        round.clear();
        pending.clear();
        roundBytes = 0;
        delivering = false;
        reader.rewind();
    }

    /// A forwarder, for as long as it has messages or waits for their verdict.
    private final class Sender implements SyslogForwarder.Observer {
        private final SpoolOrigin origin;
        private final DirectorSelector directors;
        private final SyslogForwarder forwarder;

        private boolean started;

        /// Whether it has got messages of several sources.
        private boolean mixed;

        Sender(SenderKey key, SpoolOrigin origin) {
            this.origin = origin;
            this.directors = key.directors;
            var accounting = new MessageAccounting(environment.counters(), directors, true);
            this.forwarder = new SyslogForwarder(
                    settings, environment.upstream(origin, directors), accounting, ByteBufAllocator.DEFAULT, this);
            forwarder.moveTo(key.endpoint);
            forwarder.finish();
        }

        void start() {
            if (!started) {
                started = true;
                forwarder.advance();
            }
        }

        @Override
        public TimeoutClock clock() {
            return clock;
        }

        @Override
        public boolean replays() {
            return true;
        }

        @Override
        public void onClosed() {
            reader.eventLoop.execute(SyslogReplay.this::advance);
        }
    }
}
