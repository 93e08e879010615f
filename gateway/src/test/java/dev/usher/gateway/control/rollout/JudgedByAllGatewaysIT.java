package dev.usher.gateway.control.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.control.store.FakeDatabaseClock;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.status.AnswerCounts;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.UpdateStep;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Two coordinators on one store judge the first step of a rollout. The Directors' ports are real; sidecars, health
/// checks and traffic are scripted.
@Tag("soak")
@Tag("rollouts")
class JudgedByAllGatewaysIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final DirectorName TARGET = ClusterFixtures.director(1);

    private final FakeTicker time = new FakeTicker();

    @AutoClose
    private final ServerSocket http = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());

    @AutoClose
    private final ServerSocket syslog = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());

    @AutoClose
    private final Store store;

    private final Path database;
    private final ClusterSettings cluster;
    private final Node coordinator;
    private final Node other;

    JudgedByAllGatewaysIT(@TempDir Path folder) throws IOException {
        database = folder.resolve("usher.db");
        store = new FakeDatabaseClock(time).wrap(SqlStore.open(new DatabaseLocation.Sqlite(database), Ticker.system()));
        var services =
                Map.of(new ServiceName("http"), http.getLocalPort(), new ServiceName("syslog"), syslog.getLocalPort());
        var directors = Stream.of(1, 2, 3)
                .map(number ->
                        DirectorSettings.of(ClusterFixtures.director(number), "127.0.0.1", 8081 + 2 * number, services))
                .toList();
        cluster = ClusterFixtures.settings(ClusterFixtures.CLUSTER, ManagementMode.SELF_MANAGED, directors);
        coordinator = new Node("g1");
        other = new Node("g2");
        Eventually.holds("writable", LIMIT, () -> store.availability().writable());
    }

    @Test
    void failuresAtTheGatewayThatDoesNotCoordinateFailTheStep() {
        install();

        other.requests = 50;
        other.faults = 50;

        assertThat(endOfStep().problem()).startsWith("failed 50 of 50 requests");
    }

    @Test
    void aServiceThatHangsBesideOneThatWorksProlongsTheSoakAndThenFailsIt() {
        other.answers = new AnswerCounts(1_000, 0, 0, 0, 0);
        install();

        other.requests = 500;
        other.answers = new AnswerCounts(1_001, 0, 1, 0, 0);
        Eventually.holds(
                "the end of the soak",
                LIMIT,
                () -> round(other, coordinator).reason().contains("has yet to")
                        || !rollout().steps().getFirst().isOpen());
        assertThat(rollout().reason()).endsWith("has yet to serve requests for http");

        other.answers = new AnswerCounts(1_005, 5, 0, 5, 0);
        assertThat(endOfStep().problem()).isEqualTo("failed far more http requests at 2.5.0 than the other Directors");
    }

    @Test
    void aPortThatNoLongerOpensFailsTheStep() throws IOException {
        install();

        syslog.close();

        assertThat(endOfStep().problem()).isEqualTo("no longer accepts connections for syslog at 2.5.0");
    }

    @Test
    void aPortThatWasClosedBeforeDoesNotCount() throws IOException {
        syslog.close();

        install();

        assertThat(endOfStep().state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void anEjectionOfTheOldVersionAtTheOtherGatewayDoesNotCount() {
        other.ejectsTarget = true;
        install();

        assertThat(endOfStep().state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void anEjectionCountsAgainOnceThatOfTheOldVersionHasEnded() {
        other.ejectsTarget = true;
        install();
        other.ejectsTarget = false;
        round(other);
        other.ejectsTarget = true;

        assertThat(endOfStep().problem()).isEqualTo("stayed ejected at 2.5.0");
    }

    @Test
    void aCoordinatorThatReachesNoDirectorWaits() {
        install();

        coordinator.health = "unhealthy";
        coordinator.requests = 9;
        coordinator.faults = 9;
        IntStream.range(0, 30).forEach(_ -> round(coordinator));
        assertThat(rollout().reason()).isEqualTo("the coordinator reaches no Director");

        coordinator.health = "healthy";
        assertThat(endOfStep().state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void anEjectionAtTheOtherGatewayOutlastsAStepOfTheDatabasesClock() throws SQLException {
        install();
        other.ejectsTarget = true;
        IntStream.range(0, 12).forEach(_ -> round(other, coordinator));

        time.stepWallClock(Duration.ofMinutes(1));
        execute("update gateway_overview set written = written - 60000");

        assertThat(endOfStep().problem()).isEqualTo("stayed ejected at 2.5.0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update gateway_overview set written = written - 20000",
                "delete from gateway_overview",
                "update gateway set seen = seen - 6000"
            })
    void theFailuresAtAnOverloadedGatewayAreAwaited(String delay) throws SQLException {
        install();
        other.requests = 50;
        other.faults = 50;

        execute(delay);
        IntStream.range(0, 25).forEach(_ -> round(coordinator));

        assertThat(rollout().reason()).isEqualTo("no report on the soak of " + TARGET + " from g2");
        assertThat(endOfStep().problem()).startsWith("failed 50 of 50 requests");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seen = seen - 30000", "settings_level = 8"})
    void aGatewayThatIsDeadOrOlderThanThePreviousReleaseIsNotAwaited(String change) throws SQLException {
        install();

        execute("delete from gateway_overview");
        execute("update gateway set " + change + " where name = 'g2'");
        IntStream.range(0, 10).forEach(_ -> round(coordinator));

        assertThat(rollout().steps().getFirst().state()).isEqualTo(RolloutStep.State.DONE);
    }

    @ParameterizedTest
    @CsvSource({
        "delete from gateway_overview, DONE",
        "update gateway_overview set written = written - 600000, DONE",
        "update gateway_overview set written = written - 60000, SOAKING"
    })
    void aGatewayThatMissedTheDrainIsAwaitedOnlyIfItHasTheCluster(String lastReport, RolloutStep.State state)
            throws SQLException {
        install();
        var record = new JsonObject(StoredRolloutFormat.encode(rollout()));
        record.getJsonArray("steps").getJsonObject(0).put("unconfirmed_gateways", List.of("g2"));
        store.writeInternalState(transaction -> {
                    transaction.rollouts().putRecord(cluster.name(), 1, record.encode());
                    return 0;
                })
                .join();

        execute(lastReport);
        IntStream.range(0, 10).forEach(_ -> round(coordinator));

        assertThat(rollout().steps().getFirst().state()).isEqualTo(state);
    }

    @Test
    void aProcessThatAnotherHasReplacedIsNotAwaited() throws SQLException {
        install();

        execute("update gateway set name = 'g2 old', seen = seen - 6000 where name = 'g2'");
        execute("update gateway_overview set gateway = 'g2 old' where gateway = 'g2'");
        IntStream.range(0, 10).forEach(_ -> round(other, coordinator));

        assertThat(rollout().steps().getFirst().state()).isEqualTo(RolloutStep.State.DONE);
    }

    private void execute(String update) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                var statement = connection.createStatement()) {
            statement.executeUpdate(update);
        }
    }

    private void install() {
        var request = JsonObject.of("version", "2.5.0", "soak", "5s", "health_timeout", "5s");
        coordinator
                .repository
                .editor()
                .command(
                        new ChangeAuthor("ops@example.com", ""),
                        cluster.name(),
                        RolloutEditor.Action.START,
                        request.encode(),
                        false)
                .join();
        Eventually.holds(
                "a step", LIMIT, () -> !round(coordinator, other).steps().isEmpty());
        // Both know of the step before the new version has traffic.
        round(coordinator, other);
        var installed = UpdateStep.newBuilder()
                .setPhase(UpdateStep.Phase.INSTALLED)
                .setUpdate(Update.newBuilder().setRollout(rollout().uniqueId()).setStep(1))
                .build();
        Stream.of(coordinator, other).forEach(node -> node.onSidecarStatus(TARGET, "2.5.0", installed));
    }

    private RolloutStep endOfStep() {
        Eventually.holds(
                "its end",
                LIMIT,
                () -> !round(coordinator, other).steps().getFirst().isOpen());
        return rollout().steps().getFirst();
    }

    private Rollout round(Node... nodes) {
        time.advance(Duration.ofSeconds(1));
        Stream.of(nodes).forEach(Node::round);
        return rollout();
    }

    private Rollout rollout() {
        var stored = store.read(rows -> StoredClusterUpdate.read(rows, cluster.name(), time));
        return Objects.requireNonNull(stored.join().state().rollout());
    }

    /// One gateway, which sends only to the target.
    private final class Node {
        final String name;
        final ClusterStateTracker states = new ClusterStateTracker(List.of(cluster), time);
        final ClusterObserver observer;
        final RolloutRepository repository;
        final RolloutCoordinator rollouts;
        String health = "healthy";
        boolean ejectsTarget;
        long requests;
        long faults;
        AnswerCounts answers = AnswerCounts.NONE;

        Node(String name) {
            this.name = name;
            observer = new ClusterObserver(
                    name,
                    states,
                    () -> cluster.directorNames().stream().map(this::status).toList(),
                    time);
            repository = new RolloutRepository(
                    store,
                    states,
                    () -> new DeclaredClustersAndListeners(states.settings(), Set.of(), Set.of()),
                    observer,
                    time);
            var dependencies = new RolloutDependencies(
                    GatewayInstance.parse(name),
                    store,
                    repository,
                    observer,
                    states,
                    () -> null,
                    _ -> TrafficLedger.EMPTY,
                    time);
            // Ports are tried within the round, or the fake clock could end a soak before their results.
            rollouts = new RolloutCoordinator(cluster.name(), dependencies, Runnable::run, Runnable::run);
            cluster.directorNames().forEach(each -> onSidecarStatus(each, "2.4.0", UpdateStep.getDefaultInstance()));
        }

        void onSidecarStatus(DirectorName director, String version, UpdateStep step) {
            var status = Status.newBuilder()
                    .setCanUpdate(true)
                    .setPresent(3)
                    .setConfigured(3)
                    .setUpdateStep(step)
                    .build();
            states.putSidecarReport(
                    director,
                    new SidecarStatusReport(DirectorRosterEntry.State.HEALTHY, version, 0, 3, 3, status, time.nanos()));
        }

        void round() {
            store.writeInternalState(transaction -> {
                        transaction.recordHeartbeat(name, "");
                        return 0;
                    })
                    .join();
            rollouts.check(cluster.sidecars().orElseThrow(), observer.directorStatuses());
            rollouts.useStore().join();
        }

        private DirectorStatus status(DirectorName director) {
            int share = director.equals(TARGET) ? 1 : 0;
            var state = ejectsTarget && director.equals(TARGET) ? "ejected" : health;
            return new DirectorStatus(
                    cluster.name(),
                    director,
                    state.equals("healthy"),
                    state,
                    "",
                    0,
                    share * requests,
                    share * faults,
                    share * faults,
                    0,
                    DirectorRotationStatus.NOT_CHECKED,
                    director.equals(TARGET) ? Map.of(new ServiceName("http"), answers) : Map.of(),
                    0,
                    0,
                    0);
        }
    }
}
