package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.SessionMode;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.ReceiveBufferFill;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.replay.Replay;
import dev.usher.gateway.data.delivery.replay.SpoolReader;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.udp.DatagramReplay;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.flow.FlowHeader;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Relays what one socket of a UDP listener receives: reads a round of datagrams, queues each by its session, then
/// sends each queue at once. *Confined to one event loop,* except the constructor.
public final class DatagramRelay {
    private final DatagramRelayContext context;

    private final SessionTable sessions;
    private final QuietSessionChecks checks;
    private final Map<DirectorSelector, SharedSinks> shared = new LinkedHashMap<>();
    private final FlowProtocol flow;
    private final boolean hasSessions;
    private final boolean hasSockets;
    private final boolean portMatters;

    /// Schedules the reads of the listener's socket; null until the start, and in the relay of a copy.
    private @Nullable ListeningSocket listener;

    private long lastRebalanceNanos;

    public DatagramRelay(DatagramRelayContext context) {
        this.context = context;
        this.sessions = new SessionTable(context);
        this.checks = new QuietSessionChecks(context);

        this.flow = context.settings.flows().protocol();
        this.hasSessions = context.settings.session() != SessionMode.NONE;
        this.hasSockets = hasSessions && context.settings.syslog() == null;
        this.portMatters = hasSessions || context.settings.sourceAddress() == SourceAddressMode.PROXY_V2;
        this.lastRebalanceNanos = context.loop.ticker.nanos();
    }

    public void start() throws IOException {
        var fill = context.counters.receiveBufferFill.ofSocket(
                context.socket.grantedReceiveBufferBytes(), context.loop.ticker.nanos());
        listener = new ListeningSocket(context, () -> readRound(fill));
        listener.start();
    }

    /// Creates the replay that sends the spooled datagrams of `reader` to Directors by UDP.
    public Replay newReplay(SpoolReader reader, ReplayFiles files) {
        return new DatagramReplay(
                reader,
                context.backlogs,
                backlogs -> new ReplaySessions(context.forReplay(backlogs), files, reader.queue));
    }

    private int readRound(ReceiveBufferFill.SocketFill fill) {
        long nowNanos = context.loop.nowNanos();
        context.findTaps();
        int total = 0;
        int count;
        do {
            count = Math.max(0, context.reader.read(context.socket));
            for (int i = 0; i < count; i++) {
                fill.onDatagram(context.reader.length(i), nowNanos);
                onDatagram(i, null);
            }
            total += count;
        } while (count == DatagramReader.BATCH && total < ListeningSocket.ROUND_DATAGRAMS);
        endRound();
        return total;
    }

    /// Relays a datagram that another relay of this event loop has just read. [#endRound] must follow.
    ///
    /// @param index the datagram's index in the event loop's reader
    /// @param templates supplies the flow templates with which a new session begins; null for none
    public void relayCopy(int index, @Nullable Supplier<SpoolBatch> templates) {

        onDatagram(index, templates);
    }

    /// Counts and sends the datagrams since the last call.
    public void endRound() {
        context.backlogs.endRound();
    }

    private void onDatagram(int index, @Nullable Supplier<SpoolBatch> templates) {
        var datagram = context.reader.payload(index);
        long domain = flow == FlowProtocol.NONE ? 0 : FlowHeader.domain(flow, datagram);
        var key = context.reader.key(index, portMatters, domain);
        var session = sessions.find(key);
        if (session == null) {
            onFirstDatagram(key, datagram, index, templates);
        } else {
            relay(session, datagram, index);
        }
    }

    private void onFirstDatagram(
            SessionKey key, ByteBuf datagram, int index, @Nullable Supplier<SpoolBatch> templates) {
        var denied = context.callbacks.authorise(key.source());
        if (denied != null) {
            refuse(key, datagram, denied, null);
            return;
        }

        if (key.domain() == FlowHeader.NOT_A_FLOW) {
            refuse(key, datagram, RejectionCause.BAD_REQUEST, "not the flow protocol of the listener");
            return;
        }
        if (key.port() == context.port && key.source().equals(key.destination())) {
            // A reply would come back as a request.
            refuse(key, datagram, RejectionCause.BAD_REQUEST, "the source is the listener's own address and port");
            return;
        }
        var limit = sessions.reserve(key);
        if (limit == null) {
            var session = new DatagramSession(context, key, hasSockets);
            sessions.add(session);
            if (templates != null && session.templates != null && session.templates.restore(templates.get())) {
                session.repeatTemplates();
            }
            relay(session, datagram, index);
        } else if (context.settings.allowsSharedSockets()) {
            relayWithoutSession(key, datagram, index);
        } else {
            refuse(key, datagram, limit, null);
        }
    }

    private void refuse(SessionKey key, ByteBuf datagram, RejectionCause cause, @Nullable String detail) {
        context.tapDiscarded(key.source(), datagram, cause, detail);
        context.callbacks.onRefused(key.source(), cause, datagram.readableBytes());
        context.callbacks.onDropped(new DatagramDrop(null, key.source(), cause, 1, detail));
    }

    private void relay(DatagramSession session, ByteBuf datagram, int index) {
        if (session.relay(datagram, session.forwarder == null ? sharedSinkOf(session) : session.forwarder)) {
            session.offerCopy(index);
        }
    }

    private DatagramSink sharedSinkOf(DatagramSession session) {
        var sinks = shared.get(session.directors());
        return (sinks == null ? addSinks(session.directors()) : sinks).sinkFor(session.key.source());
    }

    private SharedSinks addSinks(DirectorSelector directors) {
        var syslog = context.settings.syslog();
        SharedSinks sinks = syslog == null
                ? new SharedForwarders(context, directors)
                : new TcpDatagramSink(context.backlogs, syslog, context.callbacks.upstream(directors));
        shared.put(directors, sinks);
        return sinks;
    }

    private void closeSinks(RejectionCause cause) {
        shared.values().forEach(each -> each.close(cause));
        shared.clear();
    }

    private void relayWithoutSession(SessionKey key, ByteBuf datagram, int index) {
        var once = new DatagramSession(context, key, false);
        if (once.relay(datagram, sharedSinkOf(once))) {
            once.offerCopy(index);
        }
        once.end(null);
        context.counters.sessionless.add(hasSessions ? 1 : 0);
    }

    /// Leaves Directors that may no longer be selected, sends what waits, and ends what has timed out.
    public void check() {
        if (listener != null && context.socket.isOpen()) {
            listener.preventLongerDelays();
        }
        context.loop.handle(() -> {
            checkRoutes();
            context.checkRetiring();
            if (context.backlogs.isClosing() && inFlight() == 0) {
                closeSinks(RejectionCause.SHUTTING_DOWN);
                context.backlogs.unread.recallUnlessHealthy();
                context.socket.close();
            }
        });
    }

    private Map<DirectorSelector, List<DatagramSession>> sessionsByRoute() {
        return sessions.all().stream()
                .collect(Collectors.groupingBy(DatagramSession::directors, LinkedHashMap::new, Collectors.toList()));
    }

    private void checkRoutes() {
        var byRoute = sessionsByRoute();
        shared.entrySet()
                .removeIf(each ->
                        !byRoute.containsKey(each.getKey()) && each.getValue().isUnused());
        checks.begin(byRoute.keySet());
        byRoute.forEach((directors, routed) -> checkSessions(routed, directors.selectable()));
        sessions.makeRoom();
        shared.values().forEach(SharedSinks::check);
        rebalance();
    }

    private void checkSessions(List<DatagramSession> routed, List<EndpointHealth> selectable) {
        long idleNanos = context.backlogs.isClosing()
                ? 0
                : context.listener.timeouts().idle().toNanos();
        for (var session : routed) {
            if (session.forwarder != null && checks.isDue(session)) {
                session.forwarder.check(selectable);
            }
            if (session.idleNanos() < idleNanos) {
                continue;
            }
            if (!session.isBusy()) {
                sessions.end(session, null);
            } else if (selectable.isEmpty() && keepsOthersOut(session)) {
                sessions.end(session, RejectionCause.CONNECTION_LIMIT);
            }
        }
    }

    /// Whether a session's place is needed for new senders, which this listener cannot relay without a session.
    /// Idle sessions whose datagrams wait for a cluster that stays down would otherwise lock out those of other
    /// clusters.
    private boolean keepsOthersOut(DatagramSession session) {
        return !context.settings.allowsSharedSockets()
                && !context.backlogs.isClosing()
                && context.callbacks.isNearlyFull(session.key.source());
    }

    private void rebalance() {
        if (context.settings.session() == SessionMode.SOURCE
                && context.loop.nowNanos() - lastRebalanceNanos >= SessionBalance.STEP_NANOS) {
            lastRebalanceNanos = context.loop.nowNanos();
            sessionsByRoute().forEach((directors, routed) -> {
                if (directors.routed().cluster().rebalance().automatic()) {
                    SessionRebalancer.step(routed, directors, context.group.balance, lastRebalanceNanos);
                }
            });
        }
    }

    /// Authorises every session again: ends those of sources that may no longer send, and gives the others their
    /// current routes. Then it runs [#check].
    public void reauthorise() {
        checks.onRerouted();
        context.loop.handle(() -> {
            for (var session : sessions.all()) {
                var denied = context.callbacks.authorise(session.key.source());
                if (denied != null) {
                    sessions.end(session, denied);
                } else {
                    session.reroute(context.callbacks.directors());
                    session.copy = context.callbacks.copy();
                    session.tenant = context.callbacks.tenant();
                }
            }
        });
        check();
    }

    /// Closes all sockets to `director`; their sessions go on with another Director.
    ///
    /// @return how many sockets, or queues for TCP, were still sending to that Director or awaiting its reply
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        int count = shared.values().stream()
                .mapToInt(each -> each.cut(director, cause))
                .sum();
        var own = sessions.all().stream().map(session -> session.forwarder).filter(Objects::nonNull);
        for (var forwarder : own.toList()) {
            count += forwarder.cut(director, cause.directorFailed()) ? 1 : 0;
        }
        for (var retiring : context.retiring) {
            if (retiring.isOpen() && retiring.endpoint().director().equals(director)) {
                count += retiring.awaitsReply() ? 1 : 0;
                retiring.close(cause.directorFailed());
            }
        }
        check();
        return count;
    }

    /// Relays what the kernel has received, and reads no more. The listening socket closes at once or, if
    /// replies are relayed, once everything is sent and answered.
    public void finish() {
        context.backlogs.onClosing();
        if (listener != null) {
            context.loop.handle(listener::stopReading);
        }
        if (!context.relaysReplies()) {
            context.socket.close();
        }
        check();
    }

    /// Asks the Directors to confirm the messages that they have got by TCP.
    public void requestConfirmations() {
        shared.values().forEach(SharedSinks::requestConfirmations);
    }

    /// Ends all sessions and closes the listening socket at once.
    ///
    /// @return the result of [#inFlight] before the cut
    public int cutAll(RejectionCause cause) {
        int unfinished = inFlight();
        context.backlogs.onClosing();
        endSessions(cause);
        context.socket.close();
        return unfinished;
    }

    /// Ends all sessions, and spools or drops the datagrams that wait, but leaves the listening socket open.
    public void endSessions(RejectionCause cause) {
        sessions.all().forEach(session -> sessions.end(session, cause));
        closeSinks(cause);
        context.retiring.forEach(each -> each.close(false));
        context.retiring.clear();
        context.backlogs.unread.close();
    }

    /// Adds the datagrams that wait in this relay's backlogs to `gauge`.
    public void measure(BacklogGauge gauge) {
        // There can be thousands of sessions, and as a rule none has a datagram waiting.
        if (context.backlogs.waitingBytes() > 0) {
            for (var session : sessions.all()) {
                if (session.forwarder != null) {
                    session.forwarder.backlog.measure(gauge);
                }
            }
        }
        shared.values().forEach(each -> each.measure(gauge));
    }

    /// Returns what each open session has relayed so far, except for the sessions that use shared sockets or
    /// connections.
    public Stream<DatagramCallbacks.SessionSummary> sessionSummaries() {
        return sessions.all().stream()
                .filter(session -> session.forwarder != null)
                .map(session -> session.summary(null));
    }

    /// How many sessions, shared queues and sockets with awaited replies a shutdown has to wait for.
    public int inFlight() {
        int queues = shared.values().stream().mapToInt(SharedSinks::inFlight).sum();
        return sessions.size() + queues + context.retiring.size();
    }

    /// Whether the relay is closing, has nothing in flight, and keeps no sent datagram that a Director's failure
    /// could still make it send again.
    public boolean hasEnded() {
        return context.backlogs.isClosing() && inFlight() == 0 && context.backlogs.unread.messages() == 0;
    }
}
