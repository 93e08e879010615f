package dev.usher.gateway.control.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.UpdateStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What rollouts leave to a cluster without sidecars.
class RolloutPollerIT {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Ticker ticker = Ticker.system();
    private final ClusterSettings cluster = ClusterFixtures.cluster(3);
    private final ClusterSettings pool =
            ClusterFixtures.settings(cluster.name(), ManagementMode.POOL, cluster.directors());
    private final ClusterStateTracker states = new ClusterStateTracker(List.of(cluster), ticker);
    private final ClusterObserver observer = new ClusterObserver("g1", states, List::of, ticker);
    private final Store store;
    private final RolloutRepository repository;

    RolloutPollerIT(@TempDir Path folder) {
        store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), ticker);
        repository = new RolloutRepository(
                store,
                states,
                () -> new DeclaredClustersAndListeners(states.settings(), Set.of(), Set.of()),
                observer,
                ticker);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aClusterThatBecomesAPoolDuringAStepGetsItsDirectorBack() {
        var director = ClusterFixtures.director(1);
        var installing = Status.newBuilder()
                .setUpdateStep(UpdateStep.newBuilder().setPhase(UpdateStep.Phase.INSTALLING))
                .build();
        states.putSidecarReport(
                director,
                new SidecarStatusReport(DirectorRosterEntry.State.UPDATING, "", 0, 3, 3, installing, ticker.nanos()));
        try (var thread = Executors.newSingleThreadScheduledExecutor()) {
            new RolloutPoller(dependencies(), Timers.on(thread)).start();
            Eventually.holds(
                    "held",
                    LIMIT,
                    () -> states.deadline(director, HoldReason.ROLLOUT).isPresent());

            states.updateClusters(List.of(pool));

            Eventually.holds(
                    "released",
                    LIMIT,
                    () -> states.deadline(director, HoldReason.ROLLOUT).isEmpty());
        }
    }

    @Test
    void aPoolIsIdleWithAndWithoutTheStore() {
        states.updateClusters(List.of(pool));

        var withStore = repository.view(pool.name()).join().orElseThrow();
        store.close();
        var withoutStore = repository.view(pool.name()).join().orElseThrow();

        assertThat(withStore.status().state()).isEqualTo(ClusterUpdateStatus.State.IDLE);
        assertThat(withoutStore.status()).isEqualTo(withStore.status());
    }

    @Test
    void aStartKnowsTheRolloutsBeforeAnyPeriodicCheck() {
        try (var thread = Executors.newSingleThreadScheduledExecutor()) {
            var withoutPeriodicTasks = new Timers() {
                @Override
                public ScheduledTask after(Duration delay, Runnable task) {
                    return Timers.on(thread).after(delay, task);
                }

                @Override
                public ScheduledTask every(Duration period, Runnable task) {
                    return () -> {};
                }
            };

            new RolloutPoller(dependencies(), withoutPeriodicTasks).start();
        }
        store.close();

        assertThat(repository.view(cluster.name()).join()).isPresent();
    }

    private RolloutDependencies dependencies() {
        return new RolloutDependencies(
                GatewayInstance.parse("g1"),
                store,
                repository,
                observer,
                states,
                () -> null,
                _ -> TrafficLedger.EMPTY,
                ticker);
    }
}
