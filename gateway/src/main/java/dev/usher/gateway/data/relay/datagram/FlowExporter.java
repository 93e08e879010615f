package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.flow.DomainSequence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sessions of one source address at a flow listener. A router may send its sampling rate in one observation domain
/// and its flows in others, so all its sessions have one Director, leave it together, and replay their templates
/// together: to each new Director, and from time to time to the same one, which may have been restarted unnoticed.
///
/// Its collections have at most one entry for each session. *Confined to one event loop,* to which [SourceSteering]
/// brings all datagrams of the address.
final class FlowExporter {
    private static final int SPOOLED_SESSIONS_MAX = 64;

    private final DatagramRelayContext context;
    /// In the order of their last datagrams, so that a replay ends with what the exporter said last.
    private final SequencedSet<DatagramSession> sessions = new LinkedHashSet<>();
    /// The sessions that must replay before any data is sent.
    private final SequencedSet<DatagramSession> unreplayed = new LinkedHashSet<>();
    /// Only those that have templates.
    private final Map<Long, Domain> domains = new HashMap<>();

    private @Nullable DatagramSession latest;
    private @Nullable EndpointHealth endpoint;
    /// The Director for which the sequence numbers hold.
    private @Nullable DirectorName numberedFor;
    private boolean replayDue;
    private boolean optionsMayWait;
    private long replayNanos;
    private long lastNanos;

    /// Sessions from several ports share a domain, as collectors follow its sequence by the exporter's address.
    private static final class Domain {
        final DomainSequence sequence;
        int sessions;

        Domain(long id) {
            this.sequence = new DomainSequence(id);
        }
    }

    FlowExporter(DatagramRelayContext context) {
        this.context = context;
    }

    /// Counts a new session that has templates, until [#remove].
    DomainSequence joinDomain(long id) {
        if (domains.isEmpty()) {
            // From now on the hash chooses the Director.
            leave();
        }
        var domain = domains.computeIfAbsent(id, Domain::new);
        domain.sessions++;
        return domain.sequence;
    }

    /// To be called before a datagram is queued. Sends those of other sessions first, as it may depend on them.
    void onDatagram(DatagramSession session) {
        lastNanos = context.loop.nowNanos();
        if (!session.equals(latest)) {
            if (latest != null && hasTemplates()) {
                forwarder(latest).backlog.flushAtOnce();
            }
            if (latest != null) {
                session.takeCountOf(latest);
            }
            latest = session;
            sessions.addLast(session);
        }
    }

    void remove(DatagramSession session) {
        sessions.remove(session);
        unreplayed.remove(session);
        domains.computeIfPresent(session.key.domain(), (_, domain) -> --domain.sessions == 0 ? null : domain);
        latest = sessions.isEmpty() ? null : sessions.getLast();
        if (latest == null) {
            context.exporters.remove(session.key.source());
        }
    }

    /// Whether any of its data needs templates.
    boolean hasTemplates() {
        return !domains.isEmpty();
    }

    /// Whether the data of one session may need what another has queued.
    boolean hasDependentSessions() {
        return hasTemplates() && sessions.size() > 1;
    }

    Collection<DatagramSession> sessions() {
        return sessions;
    }

    /// Holds for exactly one of its sessions.
    boolean isLatest(DatagramSession session) {
        return session.equals(latest);
    }

    long idleNanos() {
        return context.loop.nowNanos() - lastNanos;
    }

    /// Where its sessions send to; null until the next of them picks a Director.
    @Nullable
    EndpointHealth endpoint() {
        return endpoint;
    }

    void leave() {
        if (endpoint != null) {
            endpoint = null;
            sessions.forEach(session -> forwarder(session).retire());
        }
    }

    void moveTo(EndpointHealth next) {
        leave();
        endpoint = next;
        replayDue = true;
        optionsMayWait = true;
        if (!next.director().name().equals(numberedFor)) {
            numberedFor = next.director().name();
            domains.values().forEach(domain -> domain.sequence.restart());
        }
    }

    /// What a Director needs to read the next data of `session`: its templates, and the options of the latest others.
    List<SpoolBatch> templatesFor(DatagramSession session) {
        var found = new ArrayList<SpoolBatch>();
        var others = sessions.reversed().stream().limit(SPOOLED_SESSIONS_MAX).filter(each -> !each.equals(session));
        for (var each : Stream.concat(Stream.of(session), others).toList().reversed()) {
            var replay = each.templates;
            if (replay != null
                    && (each.equals(session) ? !replay.cache.isEmpty() : replay.cache.hasOptionsTemplates())) {
                found.add(replay.snapshot(each.key));
            }
        }
        return found;
    }

    /// Has all sessions replay before the next data.
    void requestReplay() {
        replayDue = true;
    }

    /// Lets the next data of all sessions wait for the replay of `session`.
    void awaitReplayOf(DatagramSession session) {
        unreplayed.add(session);
    }

    /// Sends what the Director of `socket` needs of all sessions, each by a socket of its own.
    ///
    /// @return whether data may follow now
    boolean sendTemplates(DirectorSocket socket) {
        if (replayDue
                || context.loop.nowNanos() - replayNanos
                        >= context.settings.flows().refresh().toNanos()) {
            replayDue = false;
            replayNanos = context.loop.nowNanos();
            planReplay();
        }
        while (!unreplayed.isEmpty()) {
            var session = unreplayed.getFirst();
            if (!forwarder(session).replayBeside(socket)) {
                return false;
            }
            unreplayed.remove(session);
        }
        if (optionsMayWait) {
            optionsMayWait = false;
            sessions.forEach(session -> forwarder(session).sendWaitingOptionsBeside(socket));
        }
        return true;
    }

    /// An exporter that restarts with another port leaves a session with outdated templates behind. So of each domain
    /// only the latest templates and options count; any other session replays only before data of its own.
    private void planReplay() {
        var withTemplates = new HashSet<Long>();
        var withOptions = new HashSet<Long>();
        unreplayed.clear();
        for (var session : sessions.reversed()) {
            var replay = session.templates;
            if (replay != null) {
                replay.request();
                boolean templates = replay.cache.hasFlowTemplates() && withTemplates.add(session.key.domain());
                boolean options = replay.cache.hasOptionsTemplates() && withOptions.add(session.key.domain());
                session.setOptionsSuperseded(replay.cache.hasOptionsTemplates() && !options);
                if (templates || options) {
                    unreplayed.addFirst(session);
                }
            }
        }
    }

    private static DatagramForwarder forwarder(DatagramSession session) {
        return Objects.requireNonNull(session.forwarder);
    }
}
