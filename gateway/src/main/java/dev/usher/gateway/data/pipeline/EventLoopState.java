package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.explain.DecisionHistory;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.limit.OverloadGuard;
import dev.usher.gateway.data.pipeline.ClusterConnectionPools.ServicePools;
import dev.usher.gateway.data.relay.http.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.HttpExchange;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.tcp.SocketSplicer;
import dev.usher.gateway.data.state.ClusterBalancingState;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.RetryBudget;
import dev.usher.gateway.data.state.TrafficCounters;
import dev.usher.gateway.data.state.TrafficCounters.Count;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Clusters, connection pools, balancer and exchanges in flight of one event loop. Event loops share
/// only [DataPlaneDependencies] and what [DataPlane] holds.
///
/// *Confined to its event loop,* except the constructor, [#openSplicer] and [#takeTrafficLedger].
final class EventLoopState {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private static final Logger LOG = System.getLogger(EventLoopState.class.getName());

    private final DataPlaneDependencies shared;
    private final LogThrottle protocolFailures;
    private final BufferMemoryMonitor memory;
    final EventLoop eventLoop;
    private final int eventLoopCount;
    final TokenAuthenticationStage tokenStage = new TokenAuthenticationStage();
    final EventLoopTokenUsage tokenUsage = new EventLoopTokenUsage();
    final DecisionHistory served;
    private final RandomGenerator random = RandomGenerator.of("Xoroshiro128PlusPlus");
    private final OverloadGuard.EventLoopLag lag;
    final HttpEventLoopState httpState;
    final TcpExchangeRegistry tcpExchanges;
    private final UpstreamPools pools;
    private final List<RelayGroup> relayGroups = new ArrayList<>();
    private volatile Map<ClusterName, ClusterConnectionPools> clusters = Map.of();
    private ConfigurationSnapshot currentSnapshot = ConfigurationSnapshot.EMPTY;
    private long periodicRuns;
    private volatile @Nullable SocketSplicer splicer;

    /// @param eventLoopCount number of all event loops, which share each cluster's retry budget
    EventLoopState(
            DataPlaneDependencies shared,
            NettyResources netty,
            DataPlane dataPlane,
            EventLoop eventLoop,
            int eventLoopCount) {
        this.shared = shared;
        this.protocolFailures = new LogThrottle(shared.ticker());
        this.memory = dataPlane.memory();
        this.eventLoop = eventLoop;
        this.eventLoopCount = eventLoopCount;
        this.served = new DecisionHistory(shared.options().explainHistory());
        this.lag = dataPlane.overload.addEventLoop(shared.ticker().nanos() + PERIOD.toNanos());
        this.httpState = new HttpEventLoopState(shared.ticker(), random, memory.heldBytesMax(), memory.bodyCopies);
        this.pools = new UpstreamPools(httpState, netty, shared.clientCertificate(), eventLoop, eventLoopCount);
        this.tcpExchanges = new TcpExchangeRegistry(shared.ticker());
        register(tcpExchanges);
        var _ = Timers.on(eventLoop).every(PERIOD, this::runPeriodicTasks);
    }

    /// Opens the pipe for splicing, unless it is open. To be called before a listener is bound, not on the event loop.
    void openSplicer() throws IOException {
        var opened = splicer == null ? SocketSplicer.open(eventLoopCount) : null;
        if (opened != null) {
            splicer = opened;
            eventLoop.terminationFuture().addListener(_ -> opened.close());
        }
    }

    @Nullable
    SocketSplicer splicer() {
        return splicer;
    }

    /// Tells `traffic` of snapshots, failed Directors and the shutdown from now on.
    void register(RelayGroup traffic) {
        relayGroups.add(traffic);
    }

    /// The exchanges, TCP connections and UDP sessions that a shutdown waits for.
    int inFlight() {
        return httpState.liveExchanges().size() + sumOverDevices(RelayGroup::inFlight);
    }

    /// Closes the connections of clients as soon as nothing is lost by that.
    void closeDownstream() {
        httpState.closeIdle();
        httpState.closeWebSockets(_ -> true, RejectionCause.SHUTTING_DOWN);
        relayGroups.forEach(RelayGroup::finish);
    }

    /// Closes the HTTP connections of a listener that is gone, as soon as nothing is lost by that.
    void closeHttpConnections(ListenerContext listener) {
        httpState.closeIdle(callbacks -> HttpRequestPipeline.of(callbacks).belongsTo(listener));
        httpState.closeWebSockets(exchange -> belongsTo(exchange, listener), RejectionCause.LISTENER_CHANGED);
    }

    void cutHttpExchanges(ListenerContext listener) {
        httpState.cut(exchange -> belongsTo(exchange, listener), RejectionCause.LISTENER_CHANGED);
        closeHttpConnections(listener);
    }

    private static boolean belongsTo(HttpExchange exchange, ListenerContext listener) {
        return HttpRequestPipeline.of(exchange.callbacks).belongsTo(listener);
    }

    /// What was decided about the exchanges in flight, as far as they pass `filter`.
    List<DecisionRecord> liveRecords(Predicate<AccessLogEntry> filter, int limit) {
        var http = httpState.liveExchanges().stream()
                .map(exchange -> HttpRequestPipeline.of(exchange.callbacks).liveRecord(exchange));
        return Stream.concat(http, relayGroups.stream().flatMap(RelayGroup::liveRecords))
                .filter(record -> filter.test(record.entry()))
                .limit(limit)
                .toList();
    }

    /// Cuts everything in flight, and returns how much that was.
    int cutAll(RejectionCause cause) {
        return httpState.cut(_ -> true, cause) + sumOverDevices(traffic -> traffic.cutAll(cause));
    }

    private int sumOverDevices(ToIntFunction<RelayGroup> count) {
        return relayGroups.stream().mapToInt(count).sum();
    }

    /// The current snapshot; applied to this event loop first if it is new.
    ConfigurationSnapshot currentSnapshot() {
        var current = shared.snapshots().current();
        if (current.version() != currentSnapshot.version()) {
            apply(current);
        }
        return current;
    }

    /// The pools of `cluster` by the current snapshot; null when the cluster no longer exists.
    @Nullable
    ClusterConnectionPools cluster(Cluster cluster) {
        currentSnapshot();
        return clusters.get(cluster.name());
    }

    /// The service that an exchange is routed to; null when its cluster is gone, or no Director has it.
    @Nullable
    ServicePools service(RoutedExchange routed) {
        var cluster = cluster(routed.cluster());
        return cluster == null ? null : cluster.findService(routed.service());
    }

    TrafficLedger takeTrafficLedger(ClusterName name) {
        var cluster = clusters.get(name);
        return cluster == null ? TrafficLedger.EMPTY : cluster.traffic.take();
    }

    /// What was measured since the previous call.
    TrafficSample sampleTraffic() {
        var sample = new TrafficSample();
        clusters.forEach((name, cluster) -> {
            var measured = sample.of(name);
            measured.requests = cluster.traffic.sample(Count.REQUESTS_IN) + cluster.traffic.sample(Count.STREAMS_IN);
            measured.failures = cluster.traffic.sample(Count.FAILED);
            // A lost message counts as a failed request. The others do not count, as they would hide failed requests.
            long lostMessages = cluster.traffic.sample(Count.MESSAGES_FAILED);
            measured.requests += lostMessages;
            measured.failures += lostMessages;
        });
        pools.addTo(sample);
        return sample;
    }

    /// Withdraws a retry for `exchange` from its cluster's budget.
    ///
    /// @return false when the budget is used up
    boolean tryWithdrawRetry(HttpExchange exchange) {
        var cluster = cluster(exchange.authenticated().routed().cluster());
        return cluster != null
                && cluster.balancingState()
                        .retryBudget()
                        .tryWithdraw(shared.ticker().nanos());
    }

    /// Called when an endpoint refused a connection, or did not accept it in time.
    void recordConnectFailure(EndpointHealth endpoint, ConnectFailure failure) {
        long nowNanos = shared.ticker().nanos();
        notifyObserver(
                endpoint,
                failure.timedOut()
                        ? endpoint.ejectFailing(failure.reason(), nowNanos)
                        : endpoint.ejectUnreachable(failure.reason(), nowNanos));
    }

    /// Logs that an endpoint does not speak HTTP/2, which may be a mistake in the configuration.
    void logWithoutHttp2(EndpointHealth endpoint, String reason) {
        var service = endpoint.address().service();
        protocolFailures.log(suppressed -> LOG.log(
                Level.WARNING,
                "director {0} does not speak HTTP/2 at {1}:{2}: {3}; if the port expects TLS, set"
                        + " services.{4}.protocol of the cluster to h2{5}",
                endpoint.director(),
                endpoint.address().host(),
                Integer.toString(endpoint.address().port()),
                reason,
                service,
                suppressed));
    }

    void recordRequestFailure(EndpointHealth endpoint, String reason) {
        var cluster = clusters.get(endpoint.director().cluster());
        var service =
                cluster == null ? null : cluster.findService(endpoint.address().service());
        notifyObserver(
                endpoint,
                service != null
                        && service.endpoints()
                                .recordFailure(endpoint, reason, shared.ticker().nanos()));
    }

    private void notifyObserver(EndpointHealth endpoint, boolean ejected) {
        if (ejected) {
            shared.endpointObserver().onEjected(endpoint);
        } else {
            shared.endpointObserver().onFailure(endpoint);
        }
    }

    /// Closes the connections to `director` that no exchange uses, and its WebSockets.
    void closeIdle(DirectorRuntimeState director) {
        httpState.closeWebSockets(exchange -> director.equals(exchange.director()), RejectionCause.DIRECTOR_DRAINED);
        pools.closeIdle(director);
    }

    /// Cuts the exchanges in flight with `director`, and closes the connections to it: on those that broke without a
    /// sign, later requests would wait in vain.
    ///
    /// @return how many were cut
    int cut(DirectorRuntimeState director, RejectionCause cause) {
        int count = httpState.cut(exchange -> director.equals(exchange.director()), cause);
        pools.closeIdle(director);
        return count + sumOverDevices(traffic -> traffic.cut(director, cause));
    }

    /// Applies a new snapshot to this event loop and cuts exchanges that it no longer allows.
    private void apply(ConfigurationSnapshot current) {
        var before = clusters;
        var next = new HashMap<ClusterName, ClusterConnectionPools>();
        for (var cluster : current.clusters().values()) {
            var previous = unlessRecreated(before.get(cluster.name()));
            next.put(
                    cluster.name(),
                    new ClusterConnectionPools(
                            balancingState(cluster, previous),
                            previous == null ? new TrafficCounters() : previous.traffic,
                            random,
                            shared.ticker().nanos(),
                            (director, port, tls) -> pools.poolsOf(
                                    shared.directorStates().of(director), director.address(), port, tls)));
        }
        currentSnapshot = current;
        clusters = next;
        pools.closeUnused();
        // Deferred: this may run while a request is being authorised, and after a cut the connection parses
        // its next request.
        eventLoop.execute(() -> {
            httpState.liveExchanges().forEach(HttpExchange::reauthorise);
            relayGroups.forEach(RelayGroup::reauthorise);
        });
    }

    /// This event loop may have missed the snapshot without the cluster. The registry has not: it has dropped the
    /// states of all the cluster's Directors.
    private @Nullable ClusterConnectionPools unlessRecreated(@Nullable ClusterConnectionPools previous) {
        for (int i = 0; previous != null && i < previous.balancingState().directorCount(); i++) {
            if (shared.directorStates().contains(previous.balancingState().directorState(i))) {
                return previous;
            }
        }
        return null;
    }

    private ClusterBalancingState balancingState(Cluster cluster, @Nullable ClusterConnectionPools previous) {
        if (previous == null || !previous.cluster().retries().equals(cluster.retries())) {
            var budget = new RetryBudget(
                    cluster.retries(), eventLoopCount, shared.ticker().nanos());
            return new ClusterBalancingState(cluster, shared.directorStates(), budget, 0);
        }
        var state = previous.balancingState();
        return new ClusterBalancingState(
                cluster, shared.directorStates(), state.retryBudget(), state.nextRoundRobinPosition());
    }

    private void runPeriodicTasks() {
        currentSnapshot();
        httpState.checkTimeouts(memory.scarce(), memory.heldBytesMax());
        memory.addPendingBytes(httpState.takePendingBytesChange());
        long nowNanos = shared.ticker().nanos();
        relayGroups.forEach(traffic -> traffic.runPeriodicTasks(nowNanos));
        relayGroups.removeIf(RelayGroup::hasEnded);
        clusters.values().forEach(cluster -> cluster.updateShares(nowNanos));
        lag.onRun(nowNanos, nowNanos + PERIOD.toNanos());
        periodicRuns++;
        if (periodicRuns % 5 == 0) {
            pools.closeExpired();
            long now = shared.ticker().epochMillis();
            httpState.cut(
                    exchange -> TokenAuthenticationStage.expired(exchange.authenticated(), now),
                    RejectionCause.TOKEN_EXPIRED);
            httpState.cut(
                    exchange -> HttpRequestPipeline.of(exchange.callbacks).hasInvalidCertificate(exchange, now),
                    RejectionCause.CLIENT_CERTIFICATE_INVALID);
            httpState.cut(
                    exchange -> HttpRequestPipeline.of(exchange.callbacks).hasUnlistedProxy(),
                    RejectionCause.LISTENER_CHANGED);
        }
    }
}
