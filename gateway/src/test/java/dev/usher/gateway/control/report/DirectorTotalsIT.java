package dev.usher.gateway.control.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.control.publish.SnapshotPublisher;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An operator drains a Director of a cluster with sidecars at a process that has no traffic.
class DirectorTotalsIT {
    private static final DirectorName DIRECTOR = ClusterFixtures.director(5);
    private static final ChangeAuthor AUTHOR = new ChangeAuthor("it@example.com", "");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final FakeTicker time = new FakeTicker();

    @AutoClose
    private final Store store;

    private final Path file;
    private final Node asked;
    private final Node other;

    DirectorTotalsIT(@TempDir Path folder) {
        file = folder.resolve("usher.db");
        store = SqlStore.open(new StoreSettings.DatabaseLocation.Sqlite(file), Ticker.system());
        asked = new Node("asked a", 5, store, null);
        other = new Node("other b", 5, store, null);
    }

    @Test
    void theTotalHasTheExchangesOfTheOtherGateway() {
        other.inFlight = 3;
        asked.drain();
        other.followAndReport();
        assertThat(asked.total().inFlightTotal()).isEqualTo(3);
        assertThat(asked.totals.drainObstacle(DIRECTOR)).isEqualTo("Finishes its requests at other.");

        other.inFlight = 0;
        other.followAndReport();

        assertThat(asked.total().inFlightTotal()).isZero();
        assertThat(asked.totals.drainObstacle(DIRECTOR)).isEmpty();
    }

    @Test
    void aReportFromBeforeTheDrainOrAboutAnEarlierDrainDoesNotCount() {
        other.followAndReport();
        asked.drain();
        assertThat(asked.total().inFlightTotal()).isOne();
        other.followAndReport();
        assertThat(asked.total().inFlightTotal()).isZero();

        asked.holds.undrain(AUTHOR, DIRECTOR).join();
        asked.holds
                .drain(AUTHOR, DIRECTOR, TIMEOUT.multipliedBy(2), false, Set.of())
                .join();
        other.totals.exchange().join();

        assertThat(asked.total().inFlightTotal()).isOne();
    }

    @Test
    void aGatewayThatLacksTheDirectorDoesNotProlongTheDrain() {
        asked.drain();

        new Node("smaller c", 3, store, null).followAndReport();

        assertThat(asked.total().gateways()).hasSize(2);
        assertThat(asked.total().inFlightTotal()).isZero();
    }

    @Test
    void theOtherGatewayReportsTheAnswersForAnHourAfterTheUndrain() {
        asked.drain();
        other.followAndReport();
        asked.holds.undrain(AUTHOR, DIRECTOR).join();
        assertThat(asked.total().gateways().getLast().applied()).isFalse();

        other.followAndReport();
        assertThat(asked.total().gateways().getLast())
                .extracting("applied", "director.eligible", "director.failures")
                .containsExactly(true, true, 2L);

        time.advance(Duration.ofHours(1));
        other.totals.exchange().join();
        assertThat(asked.total().gateways().getLast().director()).isNull();
    }

    @Test
    void releasedAndSilentGatewaysAreNamedAndMayHaveRequestsUntilTheDeadline() throws SQLException {
        other.followAndReport();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.executeUpdate("update gateway set seen = seen - 10000");
        }
        sendHeartbeat("released c");

        asked.drain();

        assertThat(asked.total().unreportedGateways()).containsExactly("other", "released");
        assertThat(asked.total().inFlightTotal()).isZero();
        assertThat(asked.totals.drainObstacle(DIRECTOR)).contains("other, released");
        time.advance(TIMEOUT.plusSeconds(1));
        assertThat(asked.totals.drainObstacle(DIRECTOR)).isEmpty();
    }

    @Test
    void reportsCountForTenSecondsWithoutTheStore() {
        other.inFlight = 3;
        asked.drain();
        other.followAndReport();
        asked.total();

        store.close();
        assertThat(asked.total().inFlightTotal()).isEqualTo(3);

        time.advance(Duration.ofSeconds(10));
        assertThat(asked.total().storeUnavailable()).isTrue();
        assertThat(asked.total().unreportedGateways()).containsExactly("other");
    }

    @Test
    void withoutAStoreAReplacedProcessFollowsTheDrainAndIsCounted() {
        var old = new Node("edge a", 5, null, null);
        var successor = new Node("edge b", 5, null, new Replaced(old));
        successor.totals.exchange().join();
        successor.drain();
        assertThat(successor.total().inFlightTotal()).isOne();

        old.inFlight = 3;
        successor.totals.exchange().join();
        assertThat(successor.total().inFlightTotal()).isEqualTo(3);
        assertThat(old.snapshots.current().directors().getLast().eligibility())
                .isEqualTo(Director.Eligibility.DRAINING);

        old.inFlight = 0;
        successor.totals.exchange().join();
        assertThat(successor.total().inFlightTotal()).isZero();
    }

    @Test
    void aDrainThatBeganAgainDuringTheTakeoverHasItsLaterDeadline() {
        var holds = new Node("edge b", 5, null, null).holds;
        long later = time.epochMillis() + 60_000;

        holds.followPredecessor(Map.of(DIRECTOR, time.epochMillis()));
        holds.followPredecessor(Map.of(DIRECTOR, later));

        assertThat(holds.deadlinesEpochMillis()).containsEntry(DIRECTOR, later);
    }

    @Test
    void withoutAStoreASuccessorKeepsTheCommandsThatEitherProcessGotDuringTheTakeover() {
        var holds = new Node("edge b", 5, null, null).holds;
        var undrainedThere = ClusterFixtures.director(1);
        var undrainedHere = ClusterFixtures.director(2);
        var drainedThere = ClusterFixtures.director(3);
        long past = time.epochMillis() - 1_000;

        holds.followPredecessor(Map.of(undrainedThere, past, undrainedHere, past));
        holds.undrain(AUTHOR, undrainedHere).join();
        holds.drain(AUTHOR, DIRECTOR, TIMEOUT, true, Set.of()).join();
        holds.followPredecessor(Map.of(undrainedHere, past, drainedThere, past));

        assertThat(holds.deadlinesEpochMillis())
                .containsOnlyKeys(DIRECTOR, drainedThere)
                .containsEntry(drainedThere, past);
    }

    @Test
    void aReplacedProcessOfAnotherGatewayIsCountedOnce() {
        other.inFlight = 3;
        asked.drain();
        other.followAndReport();

        new Node("other c", 5, store, new Replaced(other)).followAndReport();
        other.followAndReport();

        assertThat(asked.total().inFlightTotal()).isEqualTo(3);
    }

    @Test
    void aReplacedProcessCountsAsOneExchangeUntilItsFirstReport() {
        var successor = new Node("edge b", 5, null, new Replaced(new Node("edge a", 5, null, null)));
        successor.drain();

        time.advance(TIMEOUT);
        assertThat(successor.total().inFlightTotal()).isOne();

        successor.totals.exchange().join();
        assertThat(successor.total().inFlightTotal()).isZero();
    }

    private void sendHeartbeat(String instance) {
        store.writeInternalState(transaction -> {
                    transaction.recordHeartbeat(instance, "");
                    return true;
                })
                .join();
    }

    private final class Node {
        final SnapshotHolder snapshots = new SnapshotHolder();
        final String instance;
        final ClusterStateTracker states;
        final SnapshotPublisher publisher;
        final DirectorHolds holds;
        final DirectorTotals totals;
        int inFlight;

        Node(String instance, int directors, @Nullable Store shared, @Nullable ReplacedProcess predecessor) {
            var clusters = List.of(ClusterFixtures.cluster(directors));
            this.instance = instance;
            states = new ClusterStateTracker(clusters, time);
            publisher = new SnapshotPublisher(states, snapshots);
            publisher.updateConfig(new SnapshotBuilder("").build(List.of(), clusters, true), () -> {});
            holds = new DirectorHolds(states, shared, time);
            var dataPlane = new DirectorReporter.DataPlaneAccess(publisher::publish, snapshots, this::status);
            var reporter = new DirectorReporter(holds, dataPlane, predecessor);
            totals = new DirectorTotals(GatewayInstance.parse(instance), shared, holds, reporter, time);
        }

        DirectorStatus status(Director director) {
            var rotation = DirectorRotationStatus.NOT_CHECKED;
            return new DirectorStatus(
                    director.cluster(), director.name(), true, "healthy", "", inFlight, 9, 2, 1, 0, rotation);
        }

        void drain() {
            holds.drain(AUTHOR, DIRECTOR, TIMEOUT, false, Set.of()).join();
        }

        void followAndReport() {
            // Any command reads all drains back.
            holds.undrain(AUTHOR, ClusterFixtures.director(1)).join();
            publisher.publish();
            totals.exchange().join();
            sendHeartbeat(instance);
        }

        DirectorTotal total() {
            totals.read().handle((_, _) -> true).join();
            return totals.of(states.clusters().getFirst().director(DIRECTOR).orElseThrow(), null);
        }
    }

    private static final class Replaced implements ReplacedProcess {
        private final Node process;
        private @Nullable String report;

        Replaced(Node process) {
            this.process = process;
        }

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public void askForReport(JsonObject drains) {
            report = process.totals.reporter().answer(drains).encode();
        }

        @Override
        public @Nullable String report() {
            return report;
        }
    }
}
