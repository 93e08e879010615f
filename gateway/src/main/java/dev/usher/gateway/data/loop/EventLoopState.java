package dev.usher.gateway.data.loop;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.count.EventLoopTokenTraffic;
import dev.usher.gateway.data.count.LoopTallies;
import dev.usher.gateway.data.delivery.UnreadLedger;
import dev.usher.gateway.data.delivery.tcp.DirectorConnections;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.observability.DecisionHistory;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.policy.OverloadGuard;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.relay.http.HttpRelay;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.exportsplit.ClusterExportBytes;
import dev.usher.gateway.data.relay.http.exportsplit.SplitQueue;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.shared.BufferMemoryMonitor;
import dev.usher.gateway.data.upstream.EndpointDrains;
import dev.usher.gateway.data.upstream.EventLoopClusters;
import dev.usher.gateway.data.upstream.FallbackRouter;
import dev.usher.gateway.data.upstream.UpstreamPools;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Holds the connections and exchanges of one event loop, and notifies them of new snapshots, timeouts, failed
/// Directors and the shutdown. An [IngressVerticle] owns it. *Confined to its event loop.*
public final class EventLoopState {

    private static final System.Logger LOG = System.getLogger(EventLoopState.class.getName());
    static final Duration PERIOD = Duration.ofMillis(100);

    /// The number of periodic runs from one review of the exchanges in flight to the next.
    private static final int RUNS_PER_REVIEW = 5;

    public final EventLoop eventLoop;

    /// Runs tasks on this event loop for components that several event loops share. A task is dropped if this
    /// event loop has already ended, since event loops end one by one.
    public final Executor tasks = this::executeUnlessEnded;

    public final EventLoopClusters clusters;
    public final LoopTallies tallies;
    public final OverloadGuard.EventLoopLag lag;
    public final FallbackRouter fallbacks;
    public final EndpointDrains drains;
    public final HttpRelay http;
    public final OpeningConnections opening = new OpeningConnections();
    public final HandshakeQueue handshakes;
    public final SplitQueue splits;
    public final SplitQueue splitsOfCopies;
    public final TokenAuthenticationStage tokenStage = new TokenAuthenticationStage();
    public final EventLoopTokenUsage tokenUsage = new EventLoopTokenUsage();
    public final EventLoopTokenTraffic tokenTraffic;
    public final DecisionHistory served;
    public final ProcessState process;

    /// Tracks the syslog messages that Directors may not have read yet. It belongs to the event loop because it
    /// has to outlast the connections of Devices.
    public final UnreadLedger unreadMessages = new UnreadLedger(EventLoopState::logUnread);

    /// The shared syslog connections to Directors. All event loops have the same object.
    public final DirectorConnections directorConnections;
    /// The states of all event loops, in a fixed order.
    public final List<EventLoopState> all;

    /// The number of exchanges that wait for the check of a JWT. A shutdown waits for them as for exchanges in
    /// flight.
    public int exchangesAwaitingJwtCheck;

    private final BufferMemoryMonitor memory;
    private final Ticker ticker;
    private final UpstreamPools pools;
    private final List<RelayGroup> relayGroups = new ArrayList<>();

    private long periodicRuns;
    private boolean closesDownstream;

    EventLoopState(EventLoops.Shared common, EventLoop eventLoop) {
        var shared = common.dependencies;
        this.all = common.states;
        this.ticker = shared.ticker();
        this.directorConnections = common.connections;
        this.process = common.process;
        this.memory = process.memory;
        this.tokenTraffic = new EventLoopTokenTraffic(process.tokenBytes, process.tenants);
        this.eventLoop = eventLoop;
        this.handshakes = new HandshakeQueue(ticker, Timers.on(eventLoop));
        this.served = new DecisionHistory(shared.options().explainHistory());
        this.lag = process.overload.addEventLoop(ticker.nanos() + PERIOD.toNanos());
        var random = RandomGenerator.of("Xoroshiro128PlusPlus");
        this.http = new HttpRelay(ticker, random, memory.heldBytesMax(), memory.bodyCopies, memory.unfinishedInput);
        this.pools = new UpstreamPools(http, common.netty, shared.clientCertificate(), eventLoop);
        this.clusters = new EventLoopClusters(
                shared, pools, common.reconnectTargets, process.protocolFailures, this::reauthoriseLater);
        this.tallies = clusters.tallies;
        this.splits = new SplitQueue(eventLoop, memory.exports, process.exportBytes, process.refusedExports);
        this.splitsOfCopies =
                new SplitQueue(eventLoop, memory.copiedExports, new ClusterExportBytes(), process.refusedExports);
        this.fallbacks = new FallbackRouter(clusters, shared, process::isDiscovering);
        this.drains = new EndpointDrains(
                clusters, fallbacks, process.reconnects, shared.options().drainTimeout());
    }

    private void executeUnlessEnded(Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException rejected) {
            if (!eventLoop.isShutdown()) {
                throw rejected;
            }
        }
    }

    private static void logUnread(EndpointHealth endpoint, long messages) {
        LOG.log(
                System.Logger.Level.WARNING,
                "director {0}: messages may be lost ({1}): the Director closed its side of a connection without confirming them, and then failed",
                endpoint.director(),
                Long.toString(messages));
    }

    /// Returns the next number of a counter that all event loops share, by which relays spread their periodic
    /// work over time.
    public long nextScheduleNumber() {
        return process.schedules.getAndIncrement();
    }

    /// Ends this event loop's measuring step: counts the open requests and waiting messages, which are measured
    /// only now, and adds its tallies to the listeners' counts.
    public void handOverTallies() {
        http.clients.liveExchanges().forEach(RelayedExchange::tally);
        relayGroups.forEach(RelayGroup::tally);
        tallies.handOver();
    }

    /// Visits the authorised TCP connections.
    public void forEachTcpRelay(BiConsumer<AuthenticatedExchange, TcpRelay> action) {
        relayGroups.forEach(group -> group.forEachTcpRelay(action));
    }

    /// Registers a group of traffic, such as the TCP connections, a UDP socket, a queue of copies or the
    /// replays of a spool. From now on the group gets periodic runs, and is notified of new snapshots, failed
    /// Directors and the shutdown.
    public void register(RelayGroup traffic) {
        relayGroups.add(traffic);
    }

    /// Returns the number of things on this event loop that a shutdown waits for: exchanges, HTTP connections
    /// that await a last request, TCP connections, UDP sessions, replays of spools, and queues of copies that are
    /// not empty yet.
    public int inFlight() {
        return http.clients.liveExchanges().size()
                + http.clients.connectionsAwaitingLastRequest()
                + exchangesAwaitingJwtCheck
                + sumOverDevices(RelayGroup::inFlight);
    }

    /// Returns the number of HTTP connections that have not sent a request yet, plus the TCP connections that
    /// are not authorised yet. A connection whose ClientHello waits counts twice.
    public int connectionsAwaitingFirstRequest() {
        return handshakes.size() + opening.size() + http.clients.connectionsAwaitingFirstRequest();
    }

    public int restingConnections() {
        return sumOverDevices(RelayGroup::resting);
    }

    /// Closes the connections of clients as soon as nothing is lost by that.
    public void closeDownstream() {
        closesDownstream = true;
        http.clients.closeIdle(_ -> true, RejectionCause.SHUTTING_DOWN);
        closeWebSockets(_ -> true, RejectionCause.SHUTTING_DOWN);
        relayGroups.forEach(RelayGroup::finish);
        unreadMessages.recallUnlessHealthy();
    }

    /// Asks the connected senders to connect again, so that they reach another gateway.
    public void sendSendersAway() {
        http.clients.askToReconnect();
        closeWebSockets(_ -> true, RejectionCause.REBALANCED);
        forEachTcpRelay((_, relay) -> relay.sendAway());
    }

    /// Closes the HTTP connections of a listener that is gone, as soon as nothing is lost by that.
    public void closeHttpConnections(ListenerContext listener) {
        http.clients.closeIdle(connection -> connection.belongsTo(listener), RejectionCause.LISTENER_CHANGED);
        closeWebSockets(exchange -> belongsTo(exchange, listener), RejectionCause.LISTENER_CHANGED);
    }

    public void cutHttpExchanges(ListenerContext listener) {
        http.clients.cut(exchange -> belongsTo(exchange, listener), RejectionCause.LISTENER_CHANGED);
        closeHttpConnections(listener);
    }

    private void closeWebSockets(Predicate<RelayedExchange> filter, RejectionCause cause) {
        http.clients.closeWebSockets(filter, cause, process.reconnects::takeTurn);
    }

    private static boolean belongsTo(RelayedExchange exchange, ListenerContext listener) {
        return exchange.stages().connection().belongsTo(listener);
    }

    /// Returns the decision records of at most `limit` exchanges in flight whose log entries pass `filter`.
    public List<DecisionRecord> liveRecords(Predicate<AccessLogEntry> filter, int limit) {
        var requests = http.clients.liveExchanges().stream()
                .map(exchange -> exchange.stages().recorder().liveRecord(exchange.summary()));
        return Stream.concat(requests, relayGroups.stream().flatMap(RelayGroup::liveRecords))
                .filter(record -> filter.test(record.entry()))
                .limit(limit)
                .toList();
    }

    /// Cuts all exchanges, connections and sessions in flight, and returns their number.
    public int cutAll(RejectionCause cause) {
        return http.clients.cut(_ -> true, cause) + sumOverDevices(traffic -> traffic.cutAll(cause));
    }

    private int sumOverDevices(ToIntFunction<RelayGroup> count) {
        return relayGroups.stream().mapToInt(count).sum();
    }

    /// Closes the connections to `director` that no exchange uses, and its WebSockets.
    public void closeIdle(DirectorRuntimeState director) {
        closeWebSockets(exchange -> director.equals(exchange.director()), RejectionCause.DIRECTOR_DRAINED);
        pools.closeIdle(director);
    }

    /// Returns the cause with which a WebSocket to `director` has to be closed, because the gateway shuts down
    /// ([#closeDownstream]) or the Director is draining ([#closeIdle]); null if it may stay.
    public @Nullable RejectionCause whyWebSocketCloses(DirectorRuntimeState director) {
        if (closesDownstream) {
            return RejectionCause.SHUTTING_DOWN;
        }
        var cluster = clusters.currentSnapshot().cluster(director.cluster());
        var current = cluster == null ? null : cluster.director(director.name());
        return current != null && current.eligibility() == Eligibility.DRAINING
                ? RejectionCause.DIRECTOR_DRAINED
                : null;
    }

    /// Cuts the exchanges in flight with `director`, and closes the connections to it, because later requests
    /// would wait in vain on a connection that broke without a sign.
    ///
    /// @return how many exchanges were cut
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        pools.closeSessions(director);
        int count = http.clients.cutAt(director, exchange -> !drains.spares(exchange.slot(), cause), cause);
        pools.closeIdle(director);
        return count + sumOverDevices(traffic -> traffic.cut(director, cause));
    }

    /// Takes syslog and datagrams away from a Director that fails its checks, and begins to drain its streams.
    public void onFailedChecks(DirectorRuntimeState director) {
        pools.closeIdle(director);
        relayGroups.forEach(traffic -> traffic.cutMessages(director, DirectorOutage.FAILED_CHECKS.cause));
        long nowNanos = ticker.nanos();
        http.clients.liveExchanges().forEach(exchange -> drains.review(exchange, nowNanos));
    }

    /// Schedules a check of all exchanges in flight against the new snapshot. The check is deferred because a
    /// new snapshot may be noticed while a request is being authorised, and after a cut the connection parses
    /// its next request.
    private void reauthoriseLater() {
        eventLoop.execute(() -> {
            http.clients.liveExchanges().forEach(RelayedExchange::reauthorise);
            relayGroups.forEach(RelayGroup::reauthorise);
        });
    }

    /// Cuts what is in flight, and closes the connections of clients and the pools.
    void close() {
        var cause = RejectionCause.SHUTTING_DOWN;
        handshakes.cut(_ -> true, cause);
        opening.cutAll(cause);
        if (inFlight() > 0) {
            cutAll(cause);
        }
        http.clients.closeAllAtOnce(cause);
        pools.closeAll();
    }

    void runPeriodicTasks() {
        clusters.currentSnapshot();
        if (fallbacks.poll()) {
            relayGroups.forEach(RelayGroup::reauthorise);
        }
        http.clients.checkTimeouts(memory.scarce(), memory.heldBytesMax());
        memory.addPendingBytes(http.clients.takePendingBytesChange());
        long nowNanos = ticker.nanos();
        relayGroups.forEach(traffic -> traffic.runPeriodicTasks(nowNanos));
        relayGroups.removeIf(RelayGroup::hasEnded);
        unreadMessages.runPeriodicTasks(nowNanos);
        if (process.shuttingDown()) {
            unreadMessages.recallUnlessHealthy();
        }
        clusters.runPeriodicTasks(nowNanos);
        handshakes.runPeriodicTasks(nowNanos);
        lag.onRun(nowNanos, nowNanos + PERIOD.toNanos());
        periodicRuns++;
        if (periodicRuns % RUNS_PER_REVIEW == 0) {
            pools.closeExpired();
            long now = ticker.epochMillis();
            for (var exchange : http.clients.liveExchanges()) {
                var cause = exchange.stages().authoriser().expiry(exchange.authenticated(), now);
                if (cause != null) {
                    exchange.cut(cause);
                } else if (fallbacks.isLeftBehind(exchange.authenticated())
                        && exchange.isStream()
                        && exchange.canMove()
                        && process.reconnects.tryTakeTurn(PERIOD.multipliedBy(RUNS_PER_REVIEW))) {
                    exchange.move();
                } else {
                    drains.review(exchange, nowNanos);
                }
            }
        }
    }
}
