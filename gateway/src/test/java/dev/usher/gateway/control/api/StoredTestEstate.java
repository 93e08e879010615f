package dev.usher.gateway.control.api;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DeviceEditor;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.growth.GrowthEditor;
import dev.usher.gateway.control.lockout.SamplePreviews;
import dev.usher.gateway.control.rollout.ClusterObserver;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.TokenConnectionCounts;
import dev.usher.gateway.control.token.TokenRevocationAwaiter;
import dev.usher.gateway.control.token.TokenUseRecorder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.membership.protocol.proto.Status;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A SQLite store with everything that handlers need to change it, and the declared cluster `eu-west` with
/// a token `old`. All sidecars count as connected. *Thread-safe.*
public final class StoredTestEstate implements AutoCloseable {

    public static final ClusterName MADE = new ClusterName("made");

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final String CONFIGURATION = """
            version: 1
            listeners:
              - {name: agents, address: "127.0.0.1:0", target: {cluster: eu-west, service: http}}
            clusters:
              - name: eu-west
                access: {tokens: {enabled: true, list: [{name: old, digest: "sha256:%s", expires: unlimited}]}}
                directors:
                  - {name: director-1, address: 127.0.0.1, port: 8083, services: {http: 9001}}
                  - {name: director-2, address: 127.0.0.1, port: 8085, services: {http: 9002}}
                  - {name: director-3, address: 127.0.0.1, port: 8087, services: {http: 9003}}
            """.formatted("ab".repeat(32));

    private static final String GATEWAY_NAME = "edge-1";
    private static final SidecarStatusReport IDLE_SIDECAR =
            new SidecarStatusReport(DirectorRosterEntry.State.UNKNOWN, "", 0, 0, 0, Status.getDefaultInstance(), 0);

    /// The clock by which tokens are created, extended and expire.
    public final SkippingTicker tokenTime = new SkippingTicker();

    private final Ticker ticker = Ticker.system();
    private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
    private volatile DeclaredClustersAndListeners declarations;
    private final Store store;
    private final ClusterStateTracker clusterStates;
    private final StoreApiDependencies storeDependencies;

    public StoredTestEstate(Path folder) {
        this(folder, store -> store);
    }

    public StoredTestEstate(Path folder, UnaryOperator<Store> wrap) {
        var configuration = GatewayConfiguration.parse("gateway.yaml", CONFIGURATION, folder, _ -> null)
                .value();
        this.declarations = DeclaredClustersAndListeners.of(configuration);
        this.store = wrap.apply(SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), ticker));
        var random = new SecureRandom();
        var copyCache = new StoreCopyCache(store, ticker);
        var timers = Timers.on(timerThread);
        store.addChangeListener((before, after) -> {
            if (before.tokens() != after.tokens()) {
                store.writeInternalState(StoredTestEstate::recordNoClosedConnections);
            }
        });
        this.clusterStates = new ClusterStateTracker(configuration.clusters(), ticker);
        var rollouts = new RolloutRepository(
                store,
                clusterStates,
                this::declarations,
                new ClusterObserver(GATEWAY_NAME, clusterStates, List::of, ticker),
                ticker);
        this.storeDependencies = new StoreApiDependencies(
                store,
                copyCache,
                new DirectorEditor(store, this::declarations, _ -> true, ticker, random),
                new ClusterEditor(
                        store, SecretEncryptor.of(SecretEncryptor.newKey()), this::declarations, _ -> true, ticker),
                new DeviceEditor(store, this::declarations, ticker),
                rollouts,
                new GrowthEditor(store, this::declarations, rollouts, _ -> Optional.of(IDLE_SIDECAR), _ -> true),
                new AccessTokenLifecycle(
                        store,
                        () -> new AccessTokenLifecycle.DeclaredConfiguration(
                                declarations.clusters(), declarations.listeners()),
                        tokenTime,
                        random),
                new TokenRevocationAwaiter(store, GATEWAY_NAME, ticker, timers, Duration.ofSeconds(5)),
                new TokenUseRecorder(store, copyCache, new NoTraffic(), ticker),
                new TokenConnectionCounts(store, GATEWAY_NAME, false, new NoTraffic()),
                SamplePreviews::withoutSenders,
                "");
    }

    /// Reports for each revoked token that this gateway had no connections to close.
    private static int recordNoClosedConnections(InternalStateTransaction transaction) {
        int recorded = 0;
        for (var cluster : List.of("made", "eu-west")) {
            for (var token : transaction.tokens(new ClusterName(cluster))) {
                boolean alreadyRecorded = transaction.closedConnections(token.id()).stream()
                        .anyMatch(closure -> closure.gateway().equals(GATEWAY_NAME));
                if (token.revokedEpochMillis() != null && !alreadyRecorded) {
                    transaction.recordClosedConnections(token.id(), GATEWAY_NAME, 0);
                    recorded++;
                }
            }
        }
        return recorded;
    }

    private static final class NoTraffic implements TokenUsageProvider {

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> inFlightExchanges() {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> takeCutExchanges(Set<TokenDigest> tokens) {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Map<TokenDigest, TokenTraffic>> takeTraffic(long nowMillis) {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Set<TokenDigest>> takeUsedTokens() {
            return CompletableFuture.completedFuture(Set.of());
        }
    }

    public DeclaredClustersAndListeners declarations() {
        return declarations;
    }

    /// Gives the listener another target, as a reload would.
    public void routeTo(Path folder, String target) {
        var text = CONFIGURATION.replace("{cluster: eu-west, service: http}", target);
        declarations =
                DeclaredClustersAndListeners.of(GatewayConfiguration.parse("gateway.yaml", text, folder, _ -> null)
                        .value());
    }

    public StoreApiDependencies storeDependencies() {
        return storeDependencies;
    }

    /// Stores a cluster `made` of three Directors, and a standalone Director `alone`.
    public StoredTestEstate withSampleCluster() {
        IntStream.rangeClosed(1, 3).forEach(number -> director("d-" + number, number));
        director("alone", 4);
        assertDone(storeDependencies.clusters().create(AUTHOR, """
                        {"name": "made", "type": "self_managed",
                         "directors": [{"name": "d-1"}, {"name": "d-2"}, {"name": "d-3"}]}
                        """, false));
        return this;
    }

    /// Rollouts see a sidecar with an update driver, whose Director runs this version.
    public void reportVersion(String director, String version) {
        var status = Status.newBuilder().setCanUpdate(true).setVersion(version).build();
        clusterStates.putSidecarReport(
                new DirectorName(director),
                new SidecarStatusReport(DirectorRosterEntry.State.HEALTHY, version, 0, 3, 3, status, ticker.nanos()));
    }

    void director(String name, int number) {
        assertDone(storeDependencies.directors().create(AUTHOR, """
                        {"name": "%s", "type": "self_managed", "address": "127.0.0.1", "port": %d,
                         "services": {"http": 8080}}
                        """.formatted(name, 19_201 + 2 * number), false));
    }

    private static <T> void assertDone(CompletableFuture<ChangeResult<T>> result) {
        if (!(result.join() instanceof ChangeResult.Done)) {
            throw new AssertionError(String.valueOf(result.join()));
        }
    }

    @Override
    public void close() {
        timerThread.shutdownNow();
        store.close();
    }
}
