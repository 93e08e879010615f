package dev.usher.gateway.control.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.rollout.plan.ClusterUpdateRecord;
import dev.usher.gateway.control.store.FakeDatabaseClock;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.membership.protocol.proto.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How a coordinator tells a step of the database's clock from time that has passed.
@Tag("quick")
class RolloutCoordinatorIT {
    private static final Duration DAY = Duration.ofDays(1);

    private final FakeTicker time = new FakeTicker();
    private final ClusterSettings cluster = ClusterFixtures.cluster(3);
    private final ClusterStateTracker states = new ClusterStateTracker(List.of(cluster), time);
    private final ClusterObserver observer = new ClusterObserver("g1", states, List::of, time);
    private final Store store;
    private final RolloutRepository repository;
    private final RolloutCoordinator first;
    private final RolloutCoordinator second;

    RolloutCoordinatorIT(@TempDir Path folder) {
        store = new FakeDatabaseClock(time)
                .wrap(SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system()));
        repository = new RolloutRepository(
                store,
                states,
                () -> new DeclaredClustersAndListeners(states.settings(), Set.of(), Set.of()),
                observer,
                time);
        first = coordinator("g1");
        second = coordinator("g2");
        var status = Status.newBuilder().setCanUpdate(true).build();
        var report = new SidecarStatusReport(DirectorRosterEntry.State.HEALTHY, "2.4.0", 0, 3, 3, status, time.nanos());
        cluster.directorNames().forEach(name -> states.putSidecarReport(name, report));
        Eventually.holds(
                "writable", Duration.ofSeconds(60), () -> store.availability().writable());
        var started = repository
                .editor()
                .command(
                        new ChangeAuthor("ops@example.com", ""),
                        cluster.name(),
                        RolloutEditor.Action.START,
                        "{\"version\": \"2.5.0\"}",
                        false);
        assertThat(started.join()).isInstanceOf(ChangeResult.Done.class);
        run(first, 2);
        run(second, 1);
        run(first, 1);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aStepForwardDoesNotPauseTheRollout() {
        time.stepWallClock(DAY);
        run(second, 7);

        assertThat(state().lease().holder()).startsWith("g2");
        assertThat(pauseReason()).isEmpty();
    }

    @Test
    void afterAStepForwardOtherGatewaysHaveTimeForAHeartbeat() {
        var before = state();

        time.stepWallClock(Duration.ofMinutes(1));
        run(first, 5);
        assertThat(state()).isEqualTo(before);

        run(first, 1);
        assertThat(state().lease().isValid(time.epochMillis())).isTrue();
    }

    @Test
    void aDayWithoutACoordinatorPausesTheRollout() {
        time.advance(DAY);
        run(first, 1);

        assertThat(pauseReason()).contains("no coordinator");
    }

    private void run(RolloutCoordinator coordinator, int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.advance(Duration.ofSeconds(1));
            coordinator.check(cluster.sidecars().orElseThrow(), Map.of());
            coordinator.useStore().join();
        }
    }

    private String pauseReason() {
        return Objects.requireNonNull(state().active()).intent().pauseReason();
    }

    private ClusterUpdateRecord state() {
        return store.read(rows -> StoredClusterUpdate.read(rows, cluster.name(), time))
                .join()
                .state();
    }

    private RolloutCoordinator coordinator(String gateway) {
        var dependencies = new RolloutDependencies(
                GatewayInstance.parse(gateway),
                store,
                repository,
                observer,
                states,
                () -> null,
                _ -> TrafficLedger.EMPTY,
                time);
        return new RolloutCoordinator(cluster.name(), dependencies, Runnable::run, Runnable::run);
    }
}
