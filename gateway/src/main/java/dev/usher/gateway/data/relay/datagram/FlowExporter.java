package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.flow.DomainSequence;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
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
    private static final Logger LOG = System.getLogger(FlowExporter.class.getName());
    private static final int SPOOLED_SESSIONS_MAX = 64;

    private final DatagramRelayContext context;
    private final IpAddress source;
    /// The exporter's sessions, in the order of their last datagrams, so that a replay ends with what the exporter
    /// said last.
    private final SequencedSet<DatagramSession> sessions = new LinkedHashSet<>();
    /// The sessions that must send their templates again before any data is sent.
    private final SequencedSet<DatagramSession> unreplayed = new LinkedHashSet<>();
    /// The exporter's observation domains whose protocol has templates, by their ids.
    private final Map<Long, Domain> domains = new HashMap<>();

    private @Nullable DatagramSession latest;
    private @Nullable EndpointHealth endpoint;
    /// The Director for which the sequence numbers hold.
    private @Nullable DirectorName numberedFor;
    private boolean replayDue;
    private boolean optionsMayWait;
    private long replayNanos;
    private long lastNanos;

    /// One observation domain, with its sequence numbers and its number of sessions. Sessions from several ports
    /// share a domain, as collectors follow its sequence by the exporter's address.
    private static final class Domain {
        final DomainSequence sequence;
        int sessions;

        Domain(long id) {
            this.sequence = new DomainSequence(id);
        }
    }

    FlowExporter(DatagramRelayContext context, IpAddress source) {
        this.context = context;
        this.source = source;
    }

    /// Adds a session with templates to the domain `id`, until [#remove], and returns the domain's sequence.
    DomainSequence joinDomain(long id) {
        if (domains.isEmpty()) {
            // From now on the hash chooses the Director.
            leave();
            warnIfMixedUp();
        }
        var domain = domains.computeIfAbsent(id, Domain::new);
        domain.sessions++;
        return domain.sequence;
    }

    private void warnIfMixedUp() {
        boolean hidesExporters = context.settings.sourceAddress() == SourceAddressMode.NONE;
        var warning = hidesExporters ? context.group.singleExporter.add(source) : null;
        if (warning != null) {
            LOG.log(Level.WARNING, "listener {0}: {1}", context.listener.name(), warning);
        }
    }

    /// Makes `session` the exporter's latest. Call it before a datagram of the session is queued. If the
    /// exporter uses templates, it first sends the datagrams of the previous session, as the new datagram may
    /// depend on their templates.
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

    /// Whether any of the exporter's sessions has a protocol with templates.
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

    /// Whether `session` is the one with the exporter's latest datagram, which holds for exactly one of its
    /// sessions.
    boolean isLatest(DatagramSession session) {
        return session.equals(latest);
    }

    long idleNanos() {
        return context.loop.nowNanos() - lastNanos;
    }

    /// The endpoint to which all sessions of the exporter send; null until the next of them picks a Director.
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

    /// Returns the templates that a Director needs to read the next data of `session`: the session's own, and those
    /// of the latest other sessions that have options.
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

    /// Has all sessions send their templates again before the next data.
    void requestReplay() {
        replayDue = true;
    }

    /// Makes the next data of all sessions wait until `session` has sent its templates again.
    void awaitReplayOf(DatagramSession session) {
        unreplayed.add(session);
    }

    /// Sends the templates and options that are due from all sessions to the Director of `socket`, each session by
    /// a socket of its own.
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

    /// Chooses the sessions that replay their templates before any data: for each domain, the latest with templates
    /// and the latest with options. Any other session replays only before data of its own, since an exporter that
    /// restarts with another port leaves a session with outdated templates behind.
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
