package dev.usher.gateway.control.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.channel.ServedClusters;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.discovery.DiscoveryLog;
import dev.usher.gateway.control.discovery.PoolDiscovery;
import dev.usher.gateway.control.publish.SnapshotPublisher;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationReconcilerIT {

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final ClusterName DECLARED = new ClusterName("declared");
    private static final ClusterName STORED = new ClusterName("made");

    private static final TokenDigest TOKEN = new TokenDigest(1, 2, 3, 4);

    private final Ticker ticker = Ticker.system();
    private final SecretEncryptor encryptor = SecretEncryptor.of(SecretEncryptor.newKey());
    private final GatewayConfiguration configuration;
    private final SnapshotHolder snapshots = new SnapshotHolder();
    private final ClusterStateTracker clusterStates = new ClusterStateTracker(List.of(), ticker);
    private final RosterWatcherRegistry rosterWatchers = new RosterWatcherRegistry(
            _ -> new SidecarToSidecarEncryption.Plaintext(),
            () -> EnrolledKeys.UNKNOWN,
            ticker,
            clusterStates::updateRoster);
    private final List<ServedClusters> served = new CopyOnWriteArrayList<>();
    private final List<ServedClusters> rejected = new CopyOnWriteArrayList<>();
    private final AtomicInteger published = new AtomicInteger();
    private volatile boolean rejects;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final InterruptibleStore interruptible;
    private final Path copyFile;
    private final Sqlite database;
    private final Store store;
    private final StoreComponents storeComponents;
    private final StoreCopyCache copyCache;
    private final DirectorEditor directors;
    private final ClusterEditor clusters;
    private final AccessTokenLifecycle tokens;
    private final ConfigurationReconciler reconciler;

    ConfigurationReconcilerIT(@TempDir Path folder) {
        this.configuration = declaring("declared");
        this.copyFile = folder.resolve("data/it.store-copy.json");
        this.database = new Sqlite(folder.resolve("usher.db"));
        this.interruptible = new InterruptibleStore(database.file());
        this.store = interruptible.store;
        this.storeComponents =
                StoreComponents.open(store, encryptor, new StoreCopyFile(copyFile, database), false, ticker);
        this.copyCache = storeComponents.copyCache();
        var declarations = DeclaredClustersAndListeners.of(configuration);
        this.directors = new DirectorEditor(store, () -> declarations, _ -> true, ticker, new SecureRandom());
        this.clusters = new ClusterEditor(store, encryptor, () -> declarations, _ -> true, ticker);
        this.tokens = new AccessTokenLifecycle(
                store,
                () -> new AccessTokenLifecycle.DeclaredConfiguration(configuration.clusters(), Set.of()),
                ticker,
                new SecureRandom());
        rosterWatchers.start(Timers.on(ForkJoinPool.commonPool()));
        var timers = Timers.on(scheduler);
        this.reconciler = new ConfigurationReconciler(
                configuration,
                storeComponents,
                new ConfigurationReconciler.Targets(
                        clusterStates,
                        new DirectorHolds(clusterStates, store, ticker),
                        new PoolDiscovery(
                                clusterStates.pools(),
                                new DiscoveryLog("it", store, clusterStates, timers),
                                Map.of(),
                                timers,
                                ticker),
                        new SnapshotPublisher(clusterStates, snapshots),
                        rosterWatchers,
                        this::updateControlChannel,
                        _ -> published.incrementAndGet()));
    }

    private static GatewayConfiguration declaring(String cluster) {
        return GatewayConfiguration.parse("gateway.yaml", """
                        version: 1
                        store: {}
                        listeners:
                          - {name: agents, address: "127.0.0.1:0", target: {cluster: made, service: http}}
                        clusters:
                          - name: %s
                            access: {tokens: {enabled: true, list: [{name: old, digest: "%s", expires: unlimited}]}}
                            directors:
                              - {name: y-1, address: 127.0.0.1, port: 19101, services: {http: 80}}
                              - {name: y-2, address: 127.0.0.1, port: 19103, services: {http: 80}}
                              - {name: y-3, address: 127.0.0.1, port: 19105, services: {http: 80}}
                        """.formatted(cluster, TOKEN), Path.of("."), _ -> null)
                .value();
    }

    private boolean updateControlChannel(ServedClusters clusters) {
        if (rejects) {
            rejected.add(clusters);
            return false;
        }
        served.add(clusters);
        return true;
    }

    private static boolean hasStoredCluster(List<ServedClusters> updates) {
        return !updates.isEmpty()
                && updates.getLast().clusters().stream()
                        .anyMatch(cluster -> cluster.name().equals(STORED));
    }

    @AfterEach
    void close() {
        reconciler.close();
        rosterWatchers.close();
        storeComponents.close();
        scheduler.shutdownNow();
    }

    @Test
    void aStoredClusterIsServedFromItsCreationToItsDeletion() {
        reconciler.start(Timers.on(scheduler));
        assertThat(reconciler.hasLoadedStore()).isTrue();
        assertThat(served(DECLARED)).isNotNull();
        assertThat(served(STORED)).isNull();

        createStoredCluster();
        ConnectionFaults.await("served", () -> served(STORED) != null);
        assertThat(clusterStates.clusters()).hasSize(2);

        done(clusters.disable(AUTHOR, STORED, null, false));
        ConnectionFaults.await("disabled", this::disabled);

        done(clusters.delete(AUTHOR, STORED, null, false));
        ConnectionFaults.await("deleted", () -> served(STORED) == null);
        assertThat(served(DECLARED)).isNotNull();
        ConnectionFaults.await(
                "its Directors have no cluster",
                () -> served.getLast().standaloneDirectors().contains(new DirectorName("d-1")));
    }

    @Test
    void aClusterThatIsRecreatedBetweenTwoReadsIsDeletedFirst() {
        createStoredCluster();
        reconciler.applyConfiguration(configuration);
        var seen = new ArrayList<ConfigurationSnapshot>();
        snapshots.onPublished(seen::add);
        done(clusters.disable(AUTHOR, STORED, null, false));
        done(clusters.delete(AUTHOR, STORED, null, false));
        createClusterOfStoredDirectors();

        reconciler.applyConfiguration(configuration);
        reconciler.applyConfiguration(configuration);

        assertThat(seen)
                .extracting(snapshot -> snapshot.clusters().keySet())
                .containsExactly(Set.of(DECLARED), Set.of(DECLARED, STORED));
        assertThat(seen).extracting(ConfigurationSnapshot::complete).containsExactly(false, true);
    }

    @Test
    void aChangeThatTheControlChannelRejectedIsAppliedLater() {
        reconciler.start(Timers.on(scheduler));
        rejects = true;
        createStoredCluster();
        ConnectionFaults.await("it was rejected", () -> hasStoredCluster(rejected));

        rejects = false;

        ConnectionFaults.await("served", () -> hasStoredCluster(served));
    }

    @Test
    void anUnchangedClusterStaysTheSameObject() {
        reconciler.start(Timers.on(scheduler));
        createStoredCluster();
        ConnectionFaults.await("served", () -> served(STORED) != null);
        var before = served(DECLARED);

        done(clusters.disable(AUTHOR, STORED, null, false));
        ConnectionFaults.await("disabled", this::disabled);

        assertThat(served(DECLARED)).isSameAs(before);
    }

    @Test
    void aDeclaredClusterCanBeDisabledAndItsTokenRevokedAtRunTime() {
        reconciler.start(Timers.on(scheduler));
        assertThat(declaredToken()).isNotNull();

        done(tokens.revoke(AUTHOR, DECLARED, AccessTokenLifecycle.id(tokenSettings()), false));
        ConnectionFaults.await("revoked", () -> declaredToken() == null);
        done(clusters.disable(AUTHOR, DECLARED, null, false));
        ConnectionFaults.await(
                "disabled", () -> !Objects.requireNonNull(served(DECLARED)).enabled());
        done(clusters.enable(AUTHOR, DECLARED, null, false));
        ConnectionFaults.await(
                "enabled", () -> Objects.requireNonNull(served(DECLARED)).enabled());

        assertThat(declaredToken()).isNull();
    }

    @Test
    void aReloadCannotDeclareTheNameOfAStoredClusterInAnotherCase() throws IOException {
        reconciler.start(Timers.on(scheduler));
        createStoredCluster();
        ConnectionFaults.await("served", () -> served(STORED) != null);

        assertThatThrownBy(() -> reconciler.checkClusterNames(declaring("Made")))
                .isInstanceOf(IOException.class)
                .hasMessage("clusters: Made (expected: a unique cluster name, whatever its case; the store has made)");
        reconciler.checkClusterNames(declaring("other"));
    }

    @Test
    void aDeclaredClusterStaysDisabledAcrossARestart() {
        done(tokens.revoke(AUTHOR, DECLARED, AccessTokenLifecycle.id(tokenSettings()), false));
        done(clusters.disable(AUTHOR, DECLARED, null, false));

        reconciler.start(Timers.on(scheduler));

        assertThat(Objects.requireNonNull(served(DECLARED)).enabled()).isFalse();
        assertThat(declaredToken()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3650})
    void enrolledKeysHoldAfterARestartFromACopyOfAnyAge(int days) throws IOException {
        store.writeInternalState(rows -> {
                    rows.put(new EnrolmentRow("d-1", null, 1, "new"));
                    return 0;
                })
                .join();
        var rows = store.read(copyCache::readAllRows).join();
        new StoreCopyFile(copyFile, database)
                .write(new StoreCopyCache.ConfirmedCopy(
                        rows, ticker.epochMillis() - Duration.ofDays(days).toMillis()));
        interruptible.setAvailable(false);

        reconciler.start(Timers.on(scheduler));

        assertThat(copyCache.enrolledKeys()).containsEntry("d-1", "new");
    }

    @Test
    void aRevocationHoldsWhileTheStoreIsUnreachableUnderANewUrl() throws IOException {
        createStoredCluster();
        done(tokens.revoke(AUTHOR, DECLARED, AccessTokenLifecycle.id(tokenSettings()), false));
        var rows = store.read(copyCache::readAllRows).join();
        new StoreCopyFile(copyFile, new Sqlite(Path.of("former.db")))
                .write(new StoreCopyCache.ConfirmedCopy(rows, ticker.epochMillis()));
        interruptible.setAvailable(false);

        reconciler.start(Timers.on(scheduler));
        assertThat(declaredToken()).isNull();
        reconciler.applyConfiguration(configuration);

        assertThat(declaredToken()).isNull();
        assertThat(served(STORED)).isNull();
    }

    private AccessTokenSettings tokenSettings() {
        return configuration.clusters().getFirst().access().tokens().list().getFirst();
    }

    private @Nullable Token declaredToken() {
        return Objects.requireNonNull(served(DECLARED))
                .tokens()
                .find(TOKEN.first(), TOKEN.second(), TOKEN.third(), TOKEN.fourth());
    }

    @Test
    void declaredClustersAreServedWhileTheStoreIsUnreachable() {
        store.close();

        reconciler.start(Timers.on(scheduler));

        assertThat(reconciler.hasLoadedStore()).isFalse();
        assertThat(served(DECLARED)).isNotNull();
    }

    @Test
    void theStoreCopyStaysWhenTheStoreBecomesUnreachable() {
        reconciler.start(Timers.on(scheduler));
        createStoredCluster();
        ConnectionFaults.await("copied", () -> currentCopy().copy().clusters().size() == 1);
        var seen = currentCopy().confirmedEpochMillis();
        ConnectionFaults.await("it is confirmed again", () -> currentCopy().confirmedEpochMillis() > seen);

        store.close();
        var last = currentCopy();

        assertThat(last.copy().directors()).hasSize(3);
        assertThat(currentCopy().copy()).isSameAs(last.copy());
        assertThat(currentCopy().confirmedEpochMillis()).isCloseTo(last.confirmedEpochMillis(), within(50L));
        assertThat(last.confirmedEpochMillis())
                .isGreaterThanOrEqualTo(last.copy().readEpochMillis());
    }

    private StoreCopyCache.ConfirmedCopy currentCopy() {
        return Objects.requireNonNull(copyCache.current());
    }

    @Test
    void aReloadWhileTheStoreIsUnreachableKeepsStoredClusters() {
        reconciler.start(Timers.on(scheduler));
        createStoredCluster();
        ConnectionFaults.await("served", () -> served(STORED) != null);
        store.close();

        reconciler.applyConfiguration(new GatewayConfiguration(
                configuration.gateway(),
                configuration.admin(),
                null,
                null,
                configuration.store(),
                configuration.log(),
                null,
                configuration.listeners(),
                List.of(),
                List.of()));

        assertThat(served(DECLARED)).isNull();
        assertThat(served(STORED)).isNotNull();
    }

    /// Only then can the first user log in, whose password hash is in the store.
    @Test
    void afterAReloadWithoutTheStoreItIsReadOnceReachable() {
        reconciler.start(Timers.on(scheduler));
        interruptible.setAvailable(false);
        reconciler.applyConfiguration(declaring("other"));
        int before = published.get();

        interruptible.setAvailable(true);

        ConnectionFaults.await("it was read", () -> published.get() > before);
    }

    private void createStoredCluster() {
        IntStream.rangeClosed(1, 3)
                .forEach(number -> done(directors.create(AUTHOR, """
                        {"name": "d-%d", "type": "self_managed", "address": "127.0.0.1", "port": %d, "services": {"http": 8080}}
                        """.formatted(number, 19_201 + 2 * number), false)));
        createClusterOfStoredDirectors();
    }

    private void createClusterOfStoredDirectors() {
        done(clusters.create(AUTHOR, """
                {"name": "made", "type": "self_managed",
                 "directors": [{"name": "d-1"}, {"name": "d-2"}, {"name": "d-3"}]}
                """, false));
    }

    private boolean disabled() {
        var cluster = served(STORED);
        return cluster != null && !cluster.enabled();
    }

    private @Nullable Cluster served(ClusterName name) {
        return snapshots.current().cluster(name);
    }

    private static <T> void done(CompletableFuture<ChangeResult<T>> call) {
        assertThat(call.join()).isInstanceOf(ChangeResult.Done.class);
    }
}
