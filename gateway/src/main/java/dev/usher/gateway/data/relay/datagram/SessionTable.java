package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.UdpListenerSettings.SessionMode;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The sessions of one listening socket, within the limits of the listener.
///
/// Anybody can forge source addresses. So a session is provisional until its source sends again a second later, and
/// only provisional ones give way to new ones. *Confined to one event loop.*
final class SessionTable {
    private static final long ESTABLISHED_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long SILENT_NANOS = Duration.ofSeconds(5).toNanos();

    private final DatagramRelayContext context;
    private final Map<SessionKey, DatagramSession> sessions = new HashMap<>();
    /// Oldest first.
    private final SequencedSet<DatagramSession> provisional = new LinkedHashSet<>();

    private final Map<IpAddress, SequencedSet<DatagramSession>> provisionalBySource = new HashMap<>();

    SessionTable(DatagramRelayContext context) {
        this.context = context;
    }

    /// The session that a datagram has just arrived for, or null.
    @Nullable
    DatagramSession find(SessionKey key) {
        var session = sessions.get(key);
        if (session != null
                && !session.isEstablished()
                && context.loop.nowNanos() - session.startNanos >= ESTABLISHED_NANOS) {
            session.markEstablished();
            removeProvisional(session);
        }
        return session;
    }

    /// Takes a place for a session, which must then be added.
    ///
    /// @return null, or the limit that is reached
    @Nullable
    RejectionCause reserve(SessionKey key) {
        var limit = context.callbacks.tryAddSession(key.source());
        if (limit == null || context.settings.allowsSharedSockets()) {
            return limit;
        }
        var candidates = limit == RejectionCause.SOURCE_LIMIT ? provisionalBySource.get(key.source()) : provisional;
        if (candidates == null || candidates.isEmpty()) {
            return limit;
        }
        var oldest = candidates.getFirst();
        if (oldest.forwarder != null) {
            oldest.forwarder.backlog.flush();
        }
        end(oldest, limit);
        return context.callbacks.tryAddSession(key.source());
    }

    /// Ends silent provisional sessions while a limit is nearly reached. The limits are those of all sockets of the
    /// listener, and the other sockets cannot make these sessions give way.
    void makeRoom() {
        if (context.settings.allowsSharedSockets()) {
            return;
        }
        for (var session : List.copyOf(provisional)) {
            if (session.idleNanos() >= SILENT_NANOS
                    && !session.isBusy()
                    && context.callbacks.isNearlyFull(session.key.source())) {
                end(session, RejectionCause.CONNECTION_LIMIT);
            }
        }
    }

    private void removeProvisional(DatagramSession session) {
        provisional.remove(session);
        provisionalBySource.computeIfPresent(session.key.source(), (_, ofSource) -> {
            ofSource.remove(session);
            return ofSource.isEmpty() ? null : ofSource;
        });
    }

    void add(DatagramSession session) {
        sessions.put(session.key, session);
        provisional.add(session);
        provisionalBySource
                .computeIfAbsent(session.key.source(), _ -> new LinkedHashSet<>())
                .add(session);
        countSessions(1);
    }

    /// @param cause null for a normal end
    void end(DatagramSession session, @Nullable RejectionCause cause) {
        sessions.remove(session.key);
        removeProvisional(session);
        context.callbacks.removeSession(session.key.source());
        session.end(cause);
        if (session.forwarder != null) {
            context.callbacks.onSessionEnded(session.summary(cause));
        }
        countSessions(-1);
    }

    private void countSessions(int change) {
        context.counters.sessions.add(context.settings.session() == SessionMode.NONE ? 0 : change);
    }

    /// A copy, so that sessions can be ended meanwhile.
    Collection<DatagramSession> all() {
        return List.copyOf(sessions.values());
    }

    int size() {
        return sessions.size();
    }
}
