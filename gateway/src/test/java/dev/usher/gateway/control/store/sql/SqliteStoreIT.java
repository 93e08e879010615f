package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.director;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.TrafficLedger;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteStoreIT extends AnyStoreIT {

    @TempDir
    private Path folder = Path.of("");

    @Override
    Store open() {
        return SqlStore.open(new DatabaseLocation.Sqlite(file()), Ticker.system());
    }

    private Path file() {
        return folder.resolve("data").resolve("usher.db");
    }

    @Test
    void rowsSurviveARestart() throws Exception {
        change(changes -> changes.put(director("a")));
        store().close();

        try (var reopened = open()) {
            assertThat(get(reopened.read(ReadTransaction::directors))).containsExactly(director("a"));
            assertThat(reopened.changeCounters().directors()).isEqualTo(1);
        }
    }

    @Test
    void aBackupOfAnOpenStoreHasWhatIsOnlyInTheWriteAheadLog() throws Exception {
        var backup = folder.resolve("backup.db");
        change(changes -> changes.put(director("a")));

        SqliteExport.backUp(file(), backup);
        change(changes -> changes.put(director("b")));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
        try (var restored = SqlStore.open(new DatabaseLocation.Sqlite(backup), Ticker.system())) {
            assertThat(get(restored.read(ReadTransaction::directors))).containsExactly(director("a"));
        }
    }

    @Test
    void anOpenStoreIsNotCopiedToPostgresql() {
        var server = new DatabaseLocation.Postgresql("127.0.0.1", 1, "usher", "usher", null, Map.of());

        assertThatThrownBy(() -> SqliteExport.copy(file(), server, null)).hasMessageContaining("has it open");
        assertThat(file().resolveSibling("usher.db.copied")).doesNotExist();
    }

    @Test
    void openingACopiedStoreLogsAWarning() throws Exception {
        store().close();
        var log = new ByteArrayOutputStream();
        var handler = new StreamHandler(log, new SimpleFormatter());
        var logger = Logger.getLogger(SqliteDatabase.class.getName());
        logger.addHandler(handler);
        try (var database = new SqliteDatabase(file())) {
            database.markCopied();
            open().close();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }

        assertThat(log.toString(StandardCharsets.UTF_8)).contains("was copied to PostgreSQL", "usher.db.copied");
    }

    @Test
    void onlyTheOwnerMayReadTheFiles() throws Exception {
        change(changes -> changes.put(director("a")));

        for (var name : List.of("usher.db", "usher.db-wal", "usher.db-shm")) {
            var permissions = Files.getPosixFilePermissions(file().resolveSibling(name));
            assertThat(PosixFilePermissions.toString(permissions)).as(name).isEqualTo("rw-------");
        }
    }

    @Test
    void aSecondStoreOpensTheFileOnlyAfterTheFirstOneIsClosed() {
        try (var second = open()) {
            assertThat(second.availability().problem())
                    .contains("process " + ProcessHandle.current().pid() + " has it open (expected: one gateway");
            assertThatThrownBy(() -> get(second.read(ReadTransaction::directors)))
                    .isInstanceOf(StoreUnavailableException.class);

            store().close();

            Eventually.holds(
                    "the second store opens the file",
                    LIMIT,
                    () -> second.availability().reachable());
        }
    }

    @Test
    void theStoreIsUnavailableWhileItsFileIsMissing() throws Exception {
        change(changes -> changes.put(director("a")));
        var moved = file().resolveSibling("away");

        Files.move(file(), moved);
        Eventually.holds(
                "the store is unavailable", LIMIT, () -> !store().availability().reachable());
        assertThatThrownBy(() -> rows(ReadTransaction::directors)).isInstanceOf(StoreUnavailableException.class);
        Files.move(moved, file());
        Eventually.holds(
                "the store is available again",
                LIMIT,
                () -> store().availability().reachable());

        assertThat(rows(ReadTransaction::directors)).hasSize(1);
    }

    @Test
    void onlyRowsThatChangedAreReadAgain() throws Exception {
        var copies = new StoreCopyCache(store(), Ticker.system());
        change(records -> records.put(SampleRows.token("a1", "west", "ci", 1)));
        copies.updateFromStore(read(copies::readAllRows));
        var first = Objects.requireNonNull(copies.current()).copy();

        change(records -> records.put(SampleRows.director("d-1")));
        var second = read(copies::readAllRows);
        copies.updateFromStore(second);
        change(records -> records.put(SampleRows.token("b2", "west", "other", 2)));
        var third = read(copies::readAllRows);

        assertThat(second.directors()).hasSize(1);
        assertThat(second.tokens()).hasSize(1).isSameAs(first.tokens());
        assertThat(third.tokens()).extracting(TokenRow::id).containsExactly("a1", "b2");
        assertThat(third.devices()).isSameAs(second.devices());
    }

    @Test
    void theStatusShowsSinceWhenTheStoreIsReachable() throws Exception {
        var copies = new StoreCopyCache(store(), Ticker.system());
        copies.updateFromStore(read(copies::readAllRows));
        var before = copies.storeStatus().sinceEpochMillis();

        Eventually.holds(
                "a later poll confirms the copy",
                LIMIT,
                () -> Objects.requireNonNull(copies.current()).confirmedEpochMillis() > before + 500);

        assertThat(copies.storeStatus().sinceEpochMillis()).isCloseTo(before, within(50L));
    }

    @Test
    void aFileThatIsNotADatabaseIsNotChanged() throws Exception {
        var text = "This is a letter, not a database. ".repeat(100);
        var letter = Files.writeString(folder.resolve("letter.db"), text);

        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(letter), Ticker.system())) {
            assertThat(store.availability().reachable()).isFalse();
            assertThat(store.availability().problem()).contains("not a database");
        }
        assertThat(Files.readString(letter)).isEqualTo(text);
    }

    @Test
    void ledgersAndDevicesOfSchema11StayReadable() throws Exception {
        var old = folder.resolve("old.db");
        var migrations = "classpath:" + SqlSchemaMigrator.MIGRATIONS_FOLDER;
        Flyway.configure()
                .dataSource("jdbc:sqlite:" + old, "", "")
                .locations(migrations + "every", migrations + "sqlite")
                .table("schema_history")
                .placeholders(Map.of("known", "0"))
                .target("11")
                .load()
                .migrate();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + old);
                var statement = connection.createStatement()) {
            statement.execute("insert into rollout_ledger values ('west', 1, 1, 'g', 1, 2, 3, 4, 5, 6, 7)");
            statement.execute("insert into device (name, type, revision, created) values ('fw', 'firewall', 1, 2)");
        }

        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(old), Ticker.system())) {
            assertThat(store.read(rows -> rows.rollouts().ledgers(new ClusterName("west"), 1))
                            .join())
                    .containsEntry(1, new TrafficLedger(1, 2, 3, 4, 5, 6, 7, TrafficLedger.Messages.NONE));
            assertThat(store.read(rows -> rows.devices()).join())
                    .containsExactly(new DeviceRow("fw", "firewall", null, null, null, 1, 2));
        }
    }

    @Test
    void aSchemaOfANewerVersionIsRejected() throws Exception {
        store().close();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                var statement = connection.createStatement()) {
            statement.execute("insert into schema_history values (99, '99', 'later', 'SQL', 'V99', 1, 'x', 0, 0, 1)");
        }

        try (var store = open()) {
            assertThat(store.availability().problem())
                    .contains("schema version 99 (expected: at most " + SqlSchemaMigrator.LATEST_VERSION);
        }
    }

    @Test
    void theActivityLogCannotBeChanged() throws Exception {
        change(changes -> changes.put(director("a")));
        store().close();

        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                var statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("update activity set description = 'other'"))
                    .hasMessageContaining("activity is only added to");
            assertThatThrownBy(() -> statement.execute("delete from activity"))
                    .hasMessageContaining("activity is only added to");
        }
    }

    @Test
    void aHeartbeatFromBeforeTheClockWasSetBackAges() throws Exception {
        recordHeartbeatOf("dead a");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                var statement = connection.createStatement()) {
            statement.execute("update gateway set seen = seen + 3600000");
            recordHeartbeatOf("live b");
            statement.execute("update gateway set seen = seen - 60000");
        }

        assertThat(get(store().read(ReadTransaction::activeGateways))).isEmpty();
    }

    private void recordHeartbeatOf(String gateway) throws Exception {
        get(store().writeInternalState(rows -> {
            rows.recordHeartbeat(gateway, "");
            return gateway;
        }));
    }
}
