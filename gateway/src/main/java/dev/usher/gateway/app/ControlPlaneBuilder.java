package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DeviceEditor;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.RebalanceRequestBroadcaster;
import dev.usher.gateway.control.discovery.DiscoveryLog;
import dev.usher.gateway.control.discovery.PoolDiscovery;
import dev.usher.gateway.control.growth.GrowthEditor;
import dev.usher.gateway.control.growth.GrowthPoller;
import dev.usher.gateway.control.issuer.JwtChecker;
import dev.usher.gateway.control.lockout.LockoutPreviews;
import dev.usher.gateway.control.publish.LeavingDirectors;
import dev.usher.gateway.control.publish.SnapshotPublisher;
import dev.usher.gateway.control.reconcile.ConfigurationReconciler;
import dev.usher.gateway.control.reconcile.RosterWatcherRegistry;
import dev.usher.gateway.control.reconcile.SharedStoreHeartbeat;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.report.DirectorReporter;
import dev.usher.gateway.control.report.DirectorTotals;
import dev.usher.gateway.control.rollout.ClusterObserver;
import dev.usher.gateway.control.rollout.RolloutDependencies;
import dev.usher.gateway.control.rollout.RolloutPoller;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.AccessTokenLifecycle.DeclaredConfiguration;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.data.net.CertificateLoadException;
import dev.usher.gateway.data.pipeline.LockoutSearch;
import dev.usher.membership.protocol.EnrolledKeys;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds and starts what decides what the data plane does: reconciler, control channel and rollouts.
final class ControlPlaneBuilder {

    private final StartupContext context;
    private final Ticker ticker;
    private final @Nullable StoreComponents stored;
    private final ClusterStateTracker clusterStates;
    private final SnapshotPublisher publisher;
    private final DirectorHolds holds;
    private final ControlChannelLifecycle channel;

    /// @param rosterWatchers not started yet
    /// @param heartbeat null without a store
    /// @param storeApi null without a store
    record Components(
            ClusterStateTracker clusterStates,
            DirectorHolds holds,
            DirectorTotals directorTotals,
            ControlChannelLifecycle controlChannel,
            RosterWatcherRegistry rosterWatchers,
            ConfigurationReconciler reconciler,
            PoolDiscovery discovery,
            JwtChecker jwtChecker,
            LockoutPreviews lockouts,
            @Nullable SharedStoreHeartbeat heartbeat,
            @Nullable StoreApiDependencies storeApi) {}

    /// Loads the certificate of the control channel, and the estate's authority.
    ControlPlaneBuilder(StartupContext context, @Nullable StoreComponents stored) throws CertificateLoadException {
        this.context = context;
        this.ticker = context.ticker();
        this.stored = stored;
        this.clusterStates = new ClusterStateTracker(context.configuration().clusters(), ticker);
        this.publisher = new SnapshotPublisher(clusterStates, context.snapshots());
        this.holds = new DirectorHolds(clusterStates, stored == null ? null : stored.store(), ticker);
        this.channel =
                new ControlChannelLifecycle(context.configuration(), stored, holds, context.startupSockets(), ticker);
        context.onStop(channel::close);
    }

    /// @param inTakeover whether a second process with this gateway's name is expected
    Components build(DataPlaneBuilder.Components data, BooleanSupplier inTakeover) {
        var timers = context.timers();
        var dataPlane = data.dataPlane();
        var rosterWatchers = new RosterWatcherRegistry(
                channel::transportSecurity, this::enrolledKeys, ticker, clusterStates::updateRoster);
        context.onStop(rosterWatchers::close);
        var heartbeat = stored == null
                ? null
                : SharedStoreHeartbeat.of(stored, context.configuration(), dataPlane.tokenUsage(), ticker, timers);
        var discovery = newDiscovery();
        discovery.forgetDownDirectors(pool -> statusesOf(pool, data));
        publisher.drainRemoved(
                new LeavingDirectors(
                        data.health()::statusOf,
                        () -> context.configuration().gateway().drainTimeout(),
                        ticker),
                timers);
        var targets = new ConfigurationReconciler.Targets(
                clusterStates, holds, discovery, publisher, rosterWatchers, channel::updateClusters, copy -> {
                    if (heartbeat != null) {
                        heartbeat.revocationReporter().onPublished(copy);
                    }
                });
        var reconciler = new ConfigurationReconciler(context.configuration(), stored, targets);
        context.onStop(reconciler::close);

        var jwtChecker = startJwtChecker();
        dataPlane.verifyJwtsWith(jwtChecker);
        dataPlane.setDiscovering(true);
        reconciler.start(timers);
        discovery.awaitFirstLookups();
        dataPlane.setDiscovering(false);
        var totals = startDirectorTotals(heartbeat, data);
        var lockouts = startLockoutPreviews(heartbeat, reconciler, data);
        if (heartbeat != null) {
            heartbeat.start(timers, data.shutdown()::isReplaced, inTakeover);
            context.onStop(heartbeat.useRecorder().traffic()::flushAtStop);
        }
        holds.start(timers);
        publisher.start(timers);
        dataPlane.rebalancer().start(timers);

        dataPlane.startSampler(timers);
        if (stored != null) {
            new RebalanceRequestBroadcaster(stored.store(), ticker, dataPlane.rebalancer()::request).start(timers);
        }
        channel.open(clusterStates, context.snapshots(), data.health(), timers, reconciler::reconcileSoon);
        context.onStop(channel::stop);
        var storeApi = stored == null || heartbeat == null
                ? null
                : storeApi(stored, heartbeat, startRollouts(heartbeat, data), lockouts);

        data.meters().rosterRejections(rosterWatchers::rejectionCounts);
        channel.registerCertificates(data.certificates());
        return new Components(
                clusterStates,
                holds,
                totals,
                channel,
                rosterWatchers,
                reconciler,
                discovery,
                jwtChecker,
                lockouts,
                heartbeat,
                storeApi);
    }

    private DirectorTotals startDirectorTotals(
            @Nullable SharedStoreHeartbeat heartbeat, DataPlaneBuilder.Components data) {
        var reporter = new DirectorReporter(
                holds,
                new DirectorReporter.DataPlaneAccess(publisher::publish, context.snapshots(), data.health()::statusOf),
                context.startupSockets().predecessor());
        context.onStop(reporter::stop);
        var self = heartbeat == null
                ? GatewayInstance.of(context.configuration().gateway().name(), new SecureRandom())
                : heartbeat.self();
        var store = heartbeat != null && heartbeat.sharedStore() ? heartbeat.store() : null;
        var totals = new DirectorTotals(self, store, holds, reporter, ticker);
        context.onStop(totals.start(context.timers())::cancel);
        clusterStates.setDrainObstacles(totals::drainObstacle);
        return totals;
    }

    private LockoutPreviews startLockoutPreviews(
            @Nullable SharedStoreHeartbeat heartbeat,
            ConfigurationReconciler reconciler,
            DataPlaneBuilder.Components data) {
        var previews = new LockoutPreviews(
                heartbeat == null
                        ? GatewayInstance.parse(
                                context.configuration().gateway().name())
                        : heartbeat.self(),
                reconciler::draft,
                change -> LockoutSearch.run(change, data.deviceAccounts(), ticker.epochMillis()));
        context.onStop(previews::close);
        if (heartbeat != null && heartbeat.sharedStore()) {
            previews.shareThrough(heartbeat.store(), ticker);
        }
        return previews;
    }

    private EnrolledKeys enrolledKeys() {
        return stored == null
                ? EnrolledKeys.UNKNOWN
                : new EnrolledKeys(stored.copyCache().enrolledKeys());
    }

    private List<DirectorStatus> statusesOf(ClusterName pool, DataPlaneBuilder.Components data) {
        var cluster = context.snapshots().current().cluster(pool);
        return cluster == null
                ? List.of()
                : cluster.directors().stream()
                        .filter(director -> !director.isLeaving())
                        .map(data.health()::statusOf)
                        .toList();
    }

    private JwtChecker startJwtChecker() {
        var thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("jwt-checks").factory(), new ThreadPoolExecutor.DiscardPolicy());
        context.onStop(thread::shutdownNow);
        return JwtChecker.start(context.snapshots(), Timers.on(thread), ticker);
    }

    private PoolDiscovery newDiscovery() {
        var predecessor = context.startupSockets().predecessor();
        var log = new DiscoveryLog(
                context.configuration().gateway().name(),
                stored == null ? null : stored.store(),
                clusterStates,
                context.timers());
        var discovery = new PoolDiscovery(
                clusterStates.pools(),
                log,
                predecessor == null ? Map.of() : predecessor.discoveryAnswers(),
                context.timers(),
                ticker);
        context.onStop(discovery::close);
        return discovery;
    }

    private RolloutRepository startRollouts(SharedStoreHeartbeat heartbeat, DataPlaneBuilder.Components data) {
        var store = heartbeat.store();
        var observer = new ClusterObserver(heartbeat.self().name(), clusterStates, data.health(), ticker);
        var repository = new RolloutRepository(store, clusterStates, context::declarations, observer, ticker);
        var dependencies = new RolloutDependencies(
                heartbeat.self(),
                store,
                repository,
                observer,
                clusterStates,
                channel::channel,
                data.dataPlane()::takeTrafficLedger,
                ticker);
        context.onStop(new RolloutPoller(dependencies, context.timers()).start()::cancel);
        return repository;
    }

    private GrowthEditor startGrowth(StoreComponents components, RolloutRepository rollouts) {
        var poller = new GrowthPoller(components.copyCache(), ticker);
        var editor = new GrowthEditor(
                components.store(), context::declarations, rollouts, clusterStates::sidecarReport, poller::isReachable);
        context.onStop(poller.start(editor, context.timers())::cancel);
        return editor;
    }

    /// What the management API needs to read and change the store.
    private StoreApiDependencies storeApi(
            StoreComponents components,
            SharedStoreHeartbeat heartbeat,
            RolloutRepository rollouts,
            LockoutPreviews lockouts) {
        var store = components.store();
        var random = new SecureRandom();
        Predicate<DirectorName> connected =
                director -> clusterStates.sidecarReport(director).isPresent();
        Supplier<DeclaredConfiguration> declared = () -> new DeclaredConfiguration(
                context.declarations().clusters(), context.declarations().listeners());
        return new StoreApiDependencies(
                store,
                components.copyCache(),
                new DirectorEditor(store, context::declarations, connected, ticker, random),
                new ClusterEditor(store, components.secretEncryptor(), context::declarations, connected, ticker),
                new DeviceEditor(store, context::declarations, ticker),
                rollouts,
                startGrowth(components, rollouts),
                new AccessTokenLifecycle(store, declared, ticker, random),
                heartbeat.revocationAwaiter(),
                heartbeat.useRecorder(),
                heartbeat.connectionCounts(),
                lockouts::ofRows,
                heartbeat.advertisedAddress());
    }
}
