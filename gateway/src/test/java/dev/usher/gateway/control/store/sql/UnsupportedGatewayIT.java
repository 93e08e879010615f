package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.StoreTestCase.LIMIT;
import static dev.usher.gateway.control.store.sql.StoreTestCase.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens a PostgreSQL store beside the heartbeats of older releases. Gateways write no heartbeats to a SQLite file.
@Tag("soak")
class UnsupportedGatewayIT {

    private static final String NOW = "cast(extract(epoch from clock_timestamp()) * 1000 as bigint)";
    private static final String REMEDY =
            "stop all older gateways and then start this release, or upgrade release by release";

    private static @Nullable TestPostgresql server;

    private final ScheduledExecutorService olderGateway = Executors.newSingleThreadScheduledExecutor();
    private final DatabaseLocation.Postgresql location;

    UnsupportedGatewayIT() throws SQLException {
        location = server().createDatabase();
    }

    @BeforeAll
    static void startServer() throws IOException {
        server = TestPostgresql.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server().close();
    }

    @AfterEach
    void stopOlderGateway() {
        olderGateway.close();
    }

    /// Releases 0.2.0 to 0.6.0 announce the levels 4 to 8. Release 0.1.0 leaves the column at 0.
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 8})
    void aRunningGatewayOlderThanThePreviousReleaseIsNamedWithTheRemedy(int level) {
        open().close();
        run(heartbeat(level, 0));

        assertThatThrownBy(this::open)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContainingAll(location.database(), REMEDY)
                .hasMessageEndingWith("running: gateway edge-1");
    }

    @Test
    void theStoreOfARunningFirstReleaseIsNotMigrated() throws SQLException {
        Schema5Database.write(server().dataSource(location), "postgresql");
        run("insert into gateway (name, seen) values ('edge-1', " + NOW
                + ") on conflict (name) do update set seen = excluded.seen");

        assertThatThrownBy(this::open).hasMessageContaining(REMEDY);
        try (var connection = server().connect(location);
                var statement = connection.createStatement();
                var row = statement.executeQuery(
                        "select max(cast(version as integer)), to_regclass('schema_additions') from schema_history")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getInt(1)).isEqualTo(5);
            assertThat(row.getString(2)).isNull();
        }

        stopOlderGateway();
        try (var store = open()) {
            Schema5Database.assertUpgraded(store);
        }
    }

    /// A negative age is a heartbeat from before the database's clock was set back.
    @ParameterizedTest
    @ValueSource(ints = {3_000, 6_000, -3_600_000})
    void aGatewayThatHasEndedHoldsUpNeitherTheStartNorASetting(int ageMillis) {
        open().close();
        execute(heartbeat(8, ageMillis));

        try (var store = open()) {
            assertThat(get(store.read(ReadTransaction::runningGateways))).isEmpty();
        }
    }

    @Test
    void aGatewayJoinsBesideThePreviousReleaseAndAnnouncesItsOwnLevel() {
        open().close();
        run(heartbeat(Since.PREVIOUS_RELEASE, 0));

        try (var store = open()) {
            var running = get(store.writeInternalState(state -> {
                state.recordHeartbeat("edge-2 0a0b0c0d", "");
                return state.runningGateways();
            }));

            assertThat(running)
                    .containsExactly(
                            new RunningGateway("edge-1", Since.PREVIOUS_RELEASE),
                            new RunningGateway("edge-2", Since.THIS_RELEASE));
        }
    }

    @Test
    void aStoreThatReturnsIsJoinedOnlyAfterTheOlderGatewayHasEnded() {
        open().close();
        run(heartbeat(8, 0));
        // The database refuses this user until the role exists.
        var asLateUser = new DatabaseLocation.Postgresql(
                location.host(), location.port(), location.database(), "late", location.password(), Map.of());

        try (var store = SqlStore.open(asLateUser, Ticker.system())) {
            assertThat(store.availability().reachable()).isFalse();
            execute("create role late superuser login password '" + TestPostgresql.PASSWORD + "'");
            Eventually.holds(
                    "the remedy is named",
                    LIMIT,
                    () -> store.availability().problem().contains(REMEDY));
            assertThat(store.availability().reachable()).isFalse();

            stopOlderGateway();

            Eventually.holds(
                    "the store is joined", LIMIT, () -> store.availability().reachable());
        }
    }

    @Test
    void anOlderGatewayThatStartsLaterCutsNobodyOff() {
        try (var store = open()) {
            run(heartbeat(8, 0));

            // The first read opens a new connection.
            assertThat(get(store.read(ReadTransaction::activeGateways))).containsExactly("edge-1 01020304");
        }
    }

    private static TestPostgresql server() {
        return Objects.requireNonNull(server);
    }

    private SqlStore open() {
        return SqlStore.open(location, Ticker.system());
    }

    private static String heartbeat(int level, int ageMillis) {
        return "insert into gateway (name, address, settings_level, seen) values ('edge-1 01020304', '', " + level
                + ", " + NOW + " - " + ageMillis + ") on conflict (name) do update set seen = excluded.seen";
    }

    /// Writes a heartbeat now, and again and again until [#stopOlderGateway].
    private void run(String heartbeat) {
        execute(heartbeat);
        var _ = olderGateway.scheduleWithFixedDelay(() -> execute(heartbeat), 200, 200, TimeUnit.MILLISECONDS);
    }

    private void execute(String sql) {
        try (var connection = server().connect(location);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException problem) {
            throw new IllegalStateException(sql, problem);
        }
    }
}
