package dev.usher.gateway.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.issuer.JwtChecker;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.count.DeviceAccounts;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.director.DirectorDrainer;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointFailureListener;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.FallbackSwitches;
import dev.usher.gateway.data.director.health.HealthMonitor;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.IngressVerticle;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.observability.MetricRegistry;
import dev.usher.gateway.data.server.BoundListener;
import dev.usher.gateway.data.server.DataPlane;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import dev.usher.gateway.data.shared.DataPlaneOptions;
import dev.usher.gateway.data.tls.CertificateLoadException;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A data plane without a control plane, on its own event loops, in front of [StubDirector]s whose health the
/// test sets.
///
/// [#close] asserts that nothing is left: no exchange, no connection in either direction, no in-flight
/// slot, no buffer.
public final class TestGateway implements AutoCloseable {

    public static final ListenerName LISTENER = new ListenerName("agents");

    private final TestGatewayOptions options;
    private final Ticker ticker;
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final SnapshotHolder snapshots = new SnapshotHolder();
    private final InMemoryAccessLog accessLog = new InMemoryAccessLog();
    private final GatewayMeters meters =
            new GatewayMeters(new DeviceAccounts(GatewayProcessSettings.DEVICE_ACCOUNTS_DEFAULT, Ticker.system()));
    private final AtomicInteger endedDrains = new AtomicInteger();
    private final List<DirectorRuntimeState> ejected = new CopyOnWriteArrayList<>();
    private final HealthMonitor healthMonitor;
    private final Vertx vertx;
    private final EventLoopGroup eventLoops;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final DataPlaneDependencies shared;
    private final DataPlane dataPlane;
    private final BoundListener listener;
    private volatile boolean reportsDirectors;

    TestGateway(TestGatewayOptions options) {
        this.options = options;
        this.ticker = options.ticker;
        var transport = new TestTransport(options);
        this.vertx = transport.newVertx();
        var netty = transport.on(vertx);
        this.eventLoops = netty.eventLoops();
        this.healthMonitor = new HealthMonitor(
                directorStates, this::onDirectorChanged, ticker, Timers.on(scheduler), this::onDown, null);
        this.shared = new DataPlaneDependencies(
                snapshots,
                directorStates,
                () -> reportsDirectors ? healthMonitor.directorStatuses() : List.of(),
                new FallbackSwitches(),
                new Taps(),
                meters,
                new MetricRegistry(),
                accessLog,
                ticker,
                endpointObserver(),
                options.clientCertificate,
                new DataPlaneOptions(
                        options.loadShedding,
                        _ -> options.heapFull.get(),
                        options.explainHistory,
                        options.tracer,
                        new SpoolOwner("it", options.dataDir, options.dataDir.resolve("gateway.yaml")),
                        options.checksEmptyConnections,
                        () -> Duration.ofSeconds(30)));
        this.dataPlane =
                new DataPlane(IngressVerticle.deploy(vertx, shared, netty).await());
        dataPlane.verifyJwtsWith(JwtChecker.start(snapshots, Timers.on(scheduler), ticker));
        var drainer = new DirectorDrainer(
                directorStates, dataPlane::cut, endedDrains::incrementAndGet, ticker, dataPlane::closeIdleUpstream);
        snapshots.onPublished(drainer::apply);
        drainer.start(Timers.on(scheduler));
        dataPlane.startLimits(Timers.on(scheduler));
        dataPlane.rebalancer().start(Timers.on(scheduler));
        if (options.healthChecksEnabled) {
            healthMonitor.setListeners(List.of(options.listenerSettings(LISTENER)));
            snapshots.beforePublished(healthMonitor::carryHealthOver);
            snapshots.onPublished(healthMonitor::apply);
        }
        publish(_ -> options.snapshot(LISTENER));
        if (options.healthChecksEnabled) {
            ConnectionFaults.await("every Director is checked", healthMonitor::allDirectorsChecked);
        } else if (options.directorsUp) {
            options.directors.forEach(director -> setHealth(director, DirectorHealth.UP));
        }
        try {
            this.listener = dataPlane.bind(options.listenerSettings(LISTENER), options.certificates, null);
            listener.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onDown(DirectorRuntimeState director, DirectorOutage outage) {
        dataPlane.onDown(director, outage);
    }

    private EndpointFailureListener endpointObserver() {
        return new EndpointFailureListener() {
            @Override
            public void onFailure(EndpointHealth endpoint) {
                healthMonitor.onFailure(endpoint);
            }

            @Override
            public void onEjected(EndpointHealth endpoint) {
                ejected.add(endpoint.director());
                healthMonitor.onEjected(endpoint);
            }
        };
    }

    public BoundListener listener() {
        return listener;
    }

    public DataPlaneDependencies dependencies() {
        return shared;
    }

    public int port() {
        return listener.port();
    }

    /// Accepts nothing more, as in a shutdown.
    public void stopListening() {
        listener.stopListening();
    }

    public Taps taps() {
        return shared.taps();
    }

    public Vertx vertx() {
        return vertx;
    }

    public DataPlane dataPlane() {
        return dataPlane;
    }

    /// What `explain` says of a request from this host.
    public Explanation explain(String path, String... headers) {
        var asked = new HypotheticalExchange(
                LISTENER, IpAddress.of(InetAddress.getLoopbackAddress()), "a", path, List.of(headers), null);
        return dataPlane.explainer().explain(asked).join();
    }

    /// Publishes a changed snapshot; its version is set here.
    public void publish(UnaryOperator<ConfigurationSnapshot> change) {
        snapshots.publish(before -> {
            var after = change.apply(before);
            return new ConfigurationSnapshot(before.version() + 1, after.listeners(), after.clusters());
        });
    }

    /// Publishes a snapshot with the cluster `eu-west` changed.
    public void changeCluster(UnaryOperator<Cluster> change) {
        publish(before -> {
            var cluster = change.apply(Objects.requireNonNull(before.cluster(SampleClusters.EU_WEST)));
            var clusters = new HashMap<>(before.clusters());
            clusters.remove(SampleClusters.EU_WEST);
            clusters.put(cluster.name(), cluster);
            return new ConfigurationSnapshot(before.version(), before.listeners(), clusters);
        });
    }

    /// Publishes a snapshot in which `director` has another eligibility.
    public void setEligibility(StubDirector director, Director.Eligibility eligibility, long drainUntilNanos) {
        changeDirector(director, one -> one.withEligibility(eligibility, drainUntilNanos));
    }

    /// Starts a drain whose deadline is `limit` from now.
    public void drain(String director, Duration limit) {
        long deadlineNanos = ticker.nanos() + limit.toNanos();
        changeDirector(director, one -> one.withEligibility(Director.Eligibility.DRAINING, deadlineNanos));
        awaitReauthorised();
    }

    /// Publishes a snapshot in which the cluster has another allow-list and other tokens.
    public void changeAccess(@Nullable IpAllowList allowList, TokenDigestIndex tokens) {
        changeCluster(cluster -> new Cluster(
                cluster.name(),
                cluster.enabled(),
                cluster.directors(),
                allowList,
                cluster.tokensRequired(),
                tokens,
                cluster.issuers(),
                cluster.policies(),
                cluster.services()));
    }

    public void changeDirector(StubDirector director, UnaryOperator<Director> change) {
        changeDirector(director.name(), change);
    }

    public void changeDirector(String name, UnaryOperator<Director> change) {
        changeCluster(cluster -> new Cluster(
                cluster.name(),
                cluster.enabled(),
                cluster.directors().stream()
                        .map(one -> one.name().toString().equals(name) ? change.apply(one) : one)
                        .toList(),
                cluster.allowList(),
                cluster.tokensRequired(),
                cluster.tokens(),
                cluster.issuers(),
                cluster.policies(),
                cluster.services()));
    }

    /// Health, load and failure counts of `director`.
    public DirectorRuntimeState directorState(StubDirector director) {
        return directorState(director.name());
    }

    /// The same by name.
    public DirectorRuntimeState directorState(String name) {
        return snapshots.current().clusters().values().stream()
                .flatMap(cluster -> cluster.directors().stream())
                .filter(director -> director.name().toString().equals(name))
                .map(directorStates::of)
                .findFirst()
                .orElseThrow();
    }

    /// Lets the verdict see the Directors; without this call, it finds none.
    public void reportDirectors() {
        reportsDirectors = true;
    }

    /// Runs `task` for each later snapshot, when it is current and its subscribers have not all returned.
    public void whilePublishing(Runnable task) {
        snapshots.onPublished(_ -> task.run());
    }

    public void setHealth(StubDirector director, DirectorHealth health) {
        setHealth(director.name(), health);
    }

    private void setHealth(Director director, DirectorHealth health) {
        setHealth(director.name().toString(), health);
    }

    public void setHealth(String director, DirectorHealth health) {
        directorState(director).updateHealthCheckStatus(new HealthStatus(health, "set by the test", ticker.nanos()));
        onDirectorChanged();
    }

    /// Waits until the gateway reports that the streams are spread unevenly, and then requests a round of
    /// rebalancing. A round is planned from the latest count of the streams, so an earlier request could find
    /// nothing to move.
    public void rebalanceWhenUneven() {
        ConnectionFaults.await(
                "the streams are counted as uneven",
                () -> metrics()
                        .lines()
                        .filter(line -> line.startsWith("usher_stream_imbalance_ratio{"))
                        .anyMatch(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)) > 1));
        dataPlane.rebalancer().request(SampleClusters.EU_WEST);
    }

    private void onDirectorChanged() {
        dataPlane.rebalancer().onDirectorChanged();
    }

    /// Marks `director` down, as checks do that cannot reach it, and cuts its exchanges.
    ///
    /// @return how many were cut
    public int markDown(StubDirector director, RejectionCause cause) {
        return markDown(director.name(), cause);
    }

    public int markDown(String director, RejectionCause cause) {
        setHealth(director, DirectorHealth.DOWN);
        return resultOf(dataPlane.cut(directorState(director), cause));
    }

    /// Publishes a snapshot with the one listener changed.
    public void changeListener(UnaryOperator<ListenerPolicy> change) {
        publish(before -> new ConfigurationSnapshot(
                before.version(),
                Map.of(LISTENER, change.apply(Objects.requireNonNull(before.listener(LISTENER)))),
                before.clusters()));
    }

    /// Applies the listener's settings of `next` as a reload does, except those that snapshots hold.
    public void updateListener(TestGatewayOptions next) {
        listener.update(next.listenerSettings(LISTENER), options.certificates);
    }

    /// All entries of the access log so far.
    public List<AccessLogEntry> logEntries() {
        return accessLog.entries();
    }

    /// Waits for the access log's entry number `index`, counted from 0.
    public AccessLogEntry logEntry(int index) {
        ConnectionFaults.await(
                "entry " + index + " of the access log",
                () -> accessLog.entries().size() > index);
        return accessLog.entries().get(index);
    }

    /// Bytes allocated for buffers, including the allocator's free pooled ones.
    public long bufferBytes() {
        return options.allocator.takenBytes();
    }

    /// Bytes in buffers that are in use.
    public long usedBufferBytes() {
        return options.allocator.usedBytes();
    }

    /// How many drains the data plane has reported as ended.
    public int endedDrains() {
        return endedDrains.get();
    }

    /// The Directors of all endpoints that were ejected, in order.
    public List<DirectorRuntimeState> ejected() {
        return ejected;
    }

    /// How many messages of a TCP or UDP listener had this outcome.
    public long messages(Count outcome) {
        return meters.listener(LISTENER).messages().total(outcome);
    }

    public LedgerBalance ledger() {
        return meters.listener(LISTENER).messages().balance();
    }

    /// All metrics in Prometheus text format.
    public String metrics() {
        return shared.metrics().scrape();
    }

    private static int resultOf(CompletableFuture<Integer> future) {
        return future.orTimeout(5, TimeUnit.SECONDS).join();
    }

    public int restingConnections() {
        return resultOf(dataPlane.eventLoops().collect(EventLoopState::restingConnections, Integer::sum));
    }

    /// Runs `task` on the one event loop, which is blocked meanwhile.
    public void runOnEventLoop(Runnable task) {
        assertThat(options.eventLoops).as("event loops").isOne();
        eventLoops.next().execute(task);
    }

    /// Waits until each event loop has run its periodic tasks, which are due before this timer.
    public void awaitPeriodicRun() {
        var timers = new ArrayList<Future<?>>();
        eventLoops.forEach(loop -> timers.add(loop.schedule(() -> {}, 101, TimeUnit.MILLISECONDS)));
        timers.forEach(Future::syncUninterruptibly);
    }

    /// Lets the event loops finish their work, and then puts the clock forward, which must be a [SkippingTicker].
    /// No periodic run is awaited afterwards, so the next event may be the first to see the new time.
    public void passSilence(Duration time) {
        awaitPeriodicRun();
        ((SkippingTicker) ticker).skip(time);
    }

    /// Waits until the exchanges in flight have been checked against the current snapshot.
    public void awaitReauthorised() {
        resultOf(dataPlane.tokenUsage().inFlightExchanges().thenApply(_ -> 0));
    }

    /// Waits until no exchange is in flight and all in-flight slots are released.
    public void awaitIdle() {
        ConnectionFaults.await("no exchange in flight", () -> resultOf(dataPlane.inFlight()) == 0);
        for (var state : directorStates.all()) {
            ConnectionFaults.await(state + " has none in flight", () -> state.inFlight() == 0);
        }
    }

    @Override
    public void close() {
        try {
            if (options.listenerSettings(LISTENER).protocol() instanceof UdpListenerSettings) {
                // No Device ends its session.
                stopListening();
            }
            awaitIdle();
            ConnectionFaults.await("no downstream connection", () -> resultOf(dataPlane.downstreamConnections()) == 0);
            directorStates.all().forEach(dataPlane::closeIdleUpstream);
            for (var director : options.stubs) {
                ConnectionFaults.await(director.name() + " has no connections", () -> director.openConnections() == 0);
                assertThat(director.scriptErrors()).isEmpty();
            }
            // Releases what the pools hold.
            publish(_ -> ConfigurationSnapshot.EMPTY);
            resultOf(dataPlane.inFlight());
        } finally {
            stop();
        }
        assertThat(ledger().waiting())
                .as("messages that the ledger takes for waiting")
                .isZero();
        assertThat(options.allocator.usedBytes()).as("bytes of leaked buffers").isZero();
        assertThat(NettyLeakListener.reports()).isEmpty();
    }

    private void stop() {
        healthMonitor.close();
        stopListening();
        // Ends the replays as a real shutdown does, since they hold buffers without being in flight.
        resultOf(dataPlane.cutAll());
        dataPlane.spools().close();
        options.stubs.forEach(StubDirector::close);
        options.closeOwnCertificates();
        scheduler.shutdownNow();
        assertThat(vertx.close().toCompletionStage()).succeedsWithin(Duration.ofSeconds(30));
    }

    /// Loads the listener's certificate files again.
    public void reloadCertificates() throws CertificateLoadException {
        Objects.requireNonNull(options.certificates).reload();
    }
}
