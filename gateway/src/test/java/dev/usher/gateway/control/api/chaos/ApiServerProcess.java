package dev.usher.gateway.control.api.chaos;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.NoOperators;
import dev.usher.gateway.control.authentication.TestOperators;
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
import dev.usher.gateway.control.store.EncryptionKeyLoader;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.TokenConnectionCounts;
import dev.usher.gateway.control.token.TokenRevocationAwaiter;
import dev.usher.gateway.control.token.TokenUseRecorder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.membership.protocol.proto.Status;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Main class of a child process that serves the management API with the store of a configuration file,
/// until it is killed.
public final class ApiServerProcess {

    /// The only API token; it has all permissions.
    static final String TOKEN = "all";

    /// Number of Directors that appear connected: `d-1`, `d-2` and so on.
    static final int DIRECTOR_COUNT = 9;

    /// Printed before the port number once the API accepts requests.
    static final String READY_PREFIX = "management API listens on port ";

    private ApiServerProcess() {}

    /// @param arguments path of the configuration file
    public static void main(String[] arguments) throws Exception {
        var configuration = GatewayConfiguration.load(Path.of(arguments[0])).value();
        var settings = Objects.requireNonNull(configuration.store());
        var ticker = Ticker.system();
        var vertx = Vertx.vertx();
        var dependencies = dependencies(
                settings,
                SqlStore.open(settings.databaseLocation(), ticker),
                DeclaredClustersAndListeners.of(configuration),
                ticker);
        var server = AdminServer.deploy(vertx, AdminServerBinding.plainHttp("127.0.0.1", 0), null, dependencies)
                .await(60, TimeUnit.SECONDS);
        System.out.println(READY_PREFIX + server.port() + ".");
        System.out.flush();
    }

    private static AdminApiDependencies dependencies(
            StoreSettings settings, Store store, DeclaredClustersAndListeners declarations, Ticker ticker)
            throws IOException, GeneralSecurityException {
        var clusterStates = new ClusterStateTracker(List.of(), ticker);
        clusterStates.channelOpened();
        IntStream.rangeClosed(1, DIRECTOR_COUNT)
                .forEach(number -> clusterStates.putSidecarReport(
                        new DirectorName("d-" + number),
                        new SidecarStatusReport(
                                DirectorRosterEntry.State.HEALTHY,
                                "",
                                0,
                                0,
                                0,
                                Status.getDefaultInstance(),
                                ticker.nanos())));
        return TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", ticker.epochMillis()),
                clusterStates,
                new SnapshotHolder(),
                List::of,
                authentication(ticker),
                storeDependencies(settings, store, declarations, clusterStates, ticker),
                () -> declarations,
                () -> "",
                List.of(),
                ticker);
    }

    private static StoreApiDependencies storeDependencies(
            StoreSettings settings,
            Store store,
            DeclaredClustersAndListeners declarations,
            ClusterStateTracker clusterStates,
            Ticker ticker)
            throws IOException {
        var random = new SecureRandom();
        var encryptor = EncryptionKeyLoader.load(settings);
        var copyCache = new StoreCopyCache(store, ticker);
        store.addChangeListener((_, _) -> store.read(copyCache::readAllRows).thenAccept(copyCache::updateFromStore));
        var timers = Timers.on(Executors.newSingleThreadScheduledExecutor());
        var rollouts = new RolloutRepository(
                store,
                clusterStates,
                () -> declarations,
                new ClusterObserver("api", clusterStates, List::of, ticker),
                ticker);
        return new StoreApiDependencies(
                store,
                copyCache,
                new DirectorEditor(
                        store,
                        () -> declarations,
                        name -> clusterStates.sidecarReport(name).isPresent(),
                        ticker,
                        random),
                new ClusterEditor(
                        store,
                        encryptor,
                        () -> declarations,
                        name -> clusterStates.sidecarReport(name).isPresent(),
                        ticker),
                new DeviceEditor(store, () -> declarations, ticker),
                rollouts,
                new GrowthEditor(store, () -> declarations, rollouts, clusterStates::sidecarReport, _ -> true),
                new AccessTokenLifecycle(
                        store,
                        () -> new AccessTokenLifecycle.DeclaredConfiguration(
                                declarations.clusters(), declarations.listeners()),
                        ticker,
                        random),
                new TokenRevocationAwaiter(store, "edge-1", ticker, timers, Duration.ZERO),
                new TokenUseRecorder(store, copyCache, new NoTraffic(), ticker),
                new TokenConnectionCounts(store, "edge-1", false, new NoTraffic()),
                SamplePreviews::withoutSenders,
                "");
    }

    private static AuthenticationDependencies authentication(Ticker ticker) {
        var apiToken = TestOperators.apiToken(TOKEN, Set.of(Permission.values()));
        return new AuthenticationDependencies(
                new ApiTokenAuthenticator(List.of(apiToken)),
                NoOperators.loginAuthenticator(ticker),
                IpAllowList.of(List.of()));
    }

    /// Token usage of a gateway without a data plane.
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
}
