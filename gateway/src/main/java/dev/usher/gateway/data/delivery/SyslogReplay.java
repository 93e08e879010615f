package dev.usher.gateway.data.delivery;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.spool.SpoolOrigin;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageLedger.Place;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replays a queue by TCP: it deals some megabytes out to [SyslogBacklog]s, and reads on when Directors have closed all
/// their connections.
///
/// Devices share one connection to each Director, unless the connection has to show their address or a line
/// could be misread. Then the connections of one source follow each other, as they did when it sent.
/// *Confined to one event loop.*
public final class SyslogReplay extends Replay {
    private static final int CONNECTIONS_MAX = 64;
    private static final int ROUND_SENDERS_MAX = 4096;
    private static final int ROUND_CHUNKS_MAX = 128;
    private static final int PENDING_ROUNDS_MAX = 4096;

    /// What backlogs may hold for pending verdicts, in rounds of the full size.
    private static final int PENDING_FULL_ROUNDS_MAX = 3;

    private static final int SOURCES_MAX = 16_384;

    private final Environment environment;
    private final SyslogSettings settings;
    private final boolean mayShareConnections;
    private final Framing framing;
    private final TimeoutClock clock;
    private final Map<SenderKey, Sender> senders = new LinkedHashMap<>();

    /// The senders of this round that are not done. Those of one entry run one after the other. Shared
    /// connections come first, as they have the earlier messages of the other sources.
    private final SequencedMap<Object, SequencedSet<Sender>> round = new LinkedHashMap<>();

    /// It changes only between rounds, so that no source is sent to two Directors at once.
    private final Map<Source, EndpointHealth> endpoints = new HashMap<>();

    /// So many further chunks share no connections, as a message among them breaks Directors.
    private int isolatedChunks;

    private long roundBytes;

    /// What a replay needs of the gateway.
    public interface Environment {
        Ticker ticker();

        /// @param directors a result of [SpoolReader#route]
        UpstreamCallbacks upstream(SpoolOrigin origin, DirectorSelector directors);

        MessageCounters counters();

        long roundBytes();
    }

    /// How messages are written for Directors.
    public interface Framing {
        /// @param followingBytes about how much more `queue` is going to get
        void write(SpoolBatch batch, MessageQueue queue, int followingBytes);

        /// Whether a Director could misread `batch`, and with it the messages that follow on the connection.
        boolean mayLookCounted(SpoolBatch batch);
    }

    private record Source(DirectorSelector directors, IpAddress address) {}

    /// @param origin null for a shared connection
    private record SenderKey(
            DirectorSelector directors,
            EndpointHealth endpoint,
            Kind kind,
            @Nullable SpoolOrigin origin) {}

    public SyslogReplay(SpoolReader reader, ListenerProtocol listener, Framing framing, Environment environment) {
        super(reader, environment.ticker());
        this.environment = environment;
        this.settings = Objects.requireNonNull(listener.syslog());
        this.mayShareConnections = listener.sourceAddress() == SourceAddressMode.NONE
                || listener.sourceAddress() == SourceAddressMode.SYSLOG_HEADER;
        this.framing = framing;
        this.clock = new TimeoutClock(ticker.nanos());
    }

    @Override
    void runPeriodicTasks() {
        long nowNanos = ticker.nanos();
        clock.tick(nowNanos);
        if (senders.values().stream().anyMatch(sender -> sender.mixed && sender.backlog.queue.isLastAttempt())) {
            isolatedChunks = unsettledChunks();
            rewind();
        } else if (senders.values().stream()
                .anyMatch(sender -> !sender.directors.equals(reader.route(sender.origin)))) {
            rewind();
        } else {
            started().forEach(backlog -> {
                // The next round waits for the close, which a Director may never send with `resend: off`.
                backlog.closeIfLeftOpen(nowNanos);
                backlog.runPeriodicTasks(nowNanos);
            });
        }
    }

    private Stream<SyslogBacklog> started() {
        return senders.values().stream().filter(sender -> sender.started).map(sender -> sender.backlog);
    }

    @Override
    boolean prepare() {
        if (roundBytes == 0) {
            boolean tooMany = endpoints.size() > SOURCES_MAX;
            endpoints
                    .entrySet()
                    .removeIf(each -> tooMany || !each.getKey().directors.isSelectable(each.getValue()));
        }
        return true;
    }

    @Override
    boolean readOn() {
        return !reader.isReading()
                && !(hasRoom() && reader.read(1))
                && (roundBytes > 0 || reader.chunks() > 0 && reader.peek() == null);
    }

    private boolean hasRoom() {
        return roundBytes < environment.roundBytes()
                && reader.chunks() < ROUND_CHUNKS_MAX
                && senders.size() < ROUND_SENDERS_MAX
                && sentRounds() < PENDING_ROUNDS_MAX
                && backlogs().mapToLong(SyslogBacklog::pendingBytes).sum()
                        < PENDING_FULL_ROUNDS_MAX * environment.roundBytes();
    }

    @Override
    boolean offer(SpoolBatch batch, DirectorSelector directors) {
        if (batch.kind() == Kind.TEMPLATES) {
            return true;
        }
        var origin = batch.origin();
        var endpoint = endpointOf(new Source(directors, origin.source()));
        if (endpoint == null) {
            return false;
        }
        boolean sharesConnections = mayShareConnections
                && isolatedChunks == 0
                && !round.containsKey(origin.source())
                && !framing.mayLookCounted(batch);
        var key = new SenderKey(directors, endpoint, batch.kind(), sharesConnections ? null : origin);
        var sender = senders.computeIfAbsent(key, _ -> new Sender(key, origin));
        if (sharesConnections && !round.containsKey(endpoint)) {
            round.putFirst(endpoint, new LinkedHashSet<>());
        }
        round.computeIfAbsent(sharesConnections ? endpoint : origin.source(), _ -> new LinkedHashSet<>())
                .add(sender);
        var queue = sender.backlog.queue;
        long before = queue.waitingBytes();
        framing.write(batch, queue, (int) before / 4);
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

    /// Starts the senders whose turn it is.
    @Override
    boolean send() {
        int running = 0;
        boolean sharing = false;
        for (var lines = round.entrySet().iterator(); lines.hasNext() && running < CONNECTIONS_MAX; ) {
            var entry = lines.next();
            boolean shared = entry.getKey() instanceof EndpointHealth;
            if (sharing && !shared) {
                break;
            }
            var line = entry.getValue();
            while (!line.isEmpty() && line.getFirst().backlog.letsOthersPass()) {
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
        if (running == 0) {
            isolatedChunks = Math.max(0, isolatedChunks - reader.chunks());
            roundBytes = 0;
        }
        return running == 0;
    }

    @Override
    long earliestUnsettled(long nanos) {
        backlogs().filter(SyslogBacklog::isFinished).forEach(SyslogBacklog::abort);
        senders.values().removeIf(sender -> sender.backlog.isFinished());
        long earliestNanos = nanos;
        for (var sender : senders.values()) {
            earliestNanos = sender.backlog.earliestArrival(earliestNanos);
        }
        return earliestNanos;
    }

    private Stream<SyslogBacklog> backlogs() {
        return senders.values().stream().map(sender -> sender.backlog);
    }

    @Override
    void cut(DirectorRuntimeState director, RejectionCause cause) {
        started().forEach(backlog -> backlog.cut(director, cause));
    }

    @Override
    void clear() {
        backlogs().forEach(SyslogBacklog::abort);
        senders.clear();
        round.clear();
        roundBytes = 0;
    }

    /// A backlog, for as long as it has messages or waits for their verdict.
    private final class Sender implements BacklogOwner {
        private final SpoolOrigin origin;
        private final DirectorSelector directors;
        private final SyslogBacklog backlog;

        private boolean started;

        /// Whether it has got messages of several sources.
        private boolean mixed;

        Sender(SenderKey key, SpoolOrigin origin) {
            this.origin = origin;
            this.directors = key.directors;
            var accounting = new MessageAccounting(environment.counters(), directors, Place.SPOOL);
            this.backlog =
                    new SyslogBacklog(settings, environment.upstream(origin, directors), accounting, overflow, this);
            backlog.moveTo(key.endpoint);
            backlog.finish();
        }

        void start() {
            if (!started) {
                started = true;
                backlog.advance();
            }
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public long connectionBytesMax() {
            return environment.roundBytes();
        }

        @Override
        public TimeoutClock clock() {
            return clock;
        }

        @Override
        public void onClosed() {
            reader.eventLoop.execute(SyslogReplay.this::step);
        }
    }
}
