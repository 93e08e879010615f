package dev.usher.gateway.control.store.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/// Creates and migrates the database's tables with Flyway and the SQL files in the resources.
///
/// There are two series of migrations. A gateway refuses a database whose *schema version* is higher than its own, also
/// when it only connects again, so that series stays where the releases have it. *Additions*, which an older gateway
/// can ignore, have a history table of their own that older gateways do not mind.
///
/// Flyway is loaded only if there is something to migrate.
final class SqlSchemaMigrator {

    /// Number of the newest migration.
    static final int LATEST_VERSION = 13;

    /// Number of the newest migration in the folder `additions`.
    static final int LATEST_ADDITION = 12;

    static final String MIGRATIONS_FOLDER = "dev/usher/gateway/control/store/sql/";

    private static final String HISTORY_TABLE = "schema_history";
    private static final String ADDITIONS_TABLE = "schema_additions";

    /// Flyway's logger, whose level is raised to WARNING because Flyway logs every step; failures are thrown
    /// anyway. The field keeps the logger, and so its level, from being garbage-collected.
    private static final Logger FLYWAY_LOG = Logger.getLogger("org.flywaydb");

    private static final System.Logger LOG = System.getLogger(SqlSchemaMigrator.class.getName());

    private SqlSchemaMigrator() {}

    /// Creates the tables or migrates them to this version. It throws if a newer version of Usher has migrated the
    /// schema, or if the database is empty although the gateway has used a store before.
    ///
    /// @param dialect the folder with the migrations that apply only to this kind of database
    /// @param expectedStoreId the id of the store that this gateway used before, whose tables are not created
    ///     again; 0 for none
    static void migrate(DataSource source, String dialect, long expectedStoreId) throws SQLException {
        int found;
        int additions;
        try (var connection = source.getConnection()) {
            found = version(connection, HISTORY_TABLE);
            additions = version(connection, ADDITIONS_TABLE);
        }
        if (found == 0 && expectedStoreId != 0) {
            throw new SQLException("an empty database" + StoreIdentityCheck.EXPECTED_STORE);
        }
        if (found > LATEST_VERSION) {
            throw new SQLException("schema version " + found + " (expected: at most " + LATEST_VERSION
                    + "; a newer version of Usher has migrated it)");
        }
        if (found < LATEST_VERSION) {
            apply(flyway(source, HISTORY_TABLE, "every", dialect)
                    .placeholders(Map.of("known", String.valueOf(expectedStoreId))));
            if (found > 0) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "store: migrated from schema version {0} to {1}; the older Usher needs its backup to start again",
                        found,
                        LATEST_VERSION);
            }
        }
        if (additions < LATEST_ADDITION) {
            // Without a baseline, Flyway starts no history in a database that has tables.
            apply(flyway(source, ADDITIONS_TABLE, "additions")
                    .baselineOnMigrate(true)
                    .baselineVersion("0"));
        }
    }

    private static FluentConfiguration flyway(DataSource source, String historyTable, String... folders) {
        FLYWAY_LOG.setLevel(Level.WARNING);
        return Flyway.configure(SqlSchemaMigrator.class.getClassLoader())
                .dataSource(source)
                .locations(Stream.of(folders)
                        .map(folder -> "classpath:" + MIGRATIONS_FOLDER + folder)
                        .toArray(String[]::new))
                .table(historyTable)
                .cleanDisabled(true);
    }

    private static void apply(FluentConfiguration migrations) throws SQLException {
        try {
            migrations.load().migrate();
        } catch (FlywayException problem) {
            for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
                if (cause instanceof SQLException sql) {
                    throw sql;
                }
            }
            if (CoreErrorCode.NON_EMPTY_SCHEMA_WITHOUT_SCHEMA_HISTORY_TABLE.equals(problem.getErrorCode())) {
                throw new SQLException(
                        "tables of another program (expected: a database for Usher alone or, in PostgreSQL, an"
                                + " empty schema as currentSchema in store.url)",
                        problem);
            }
            throw new SQLException(DatabaseErrorText.of(problem), problem);
        }
    }

    /// Returns the number of the newest migration that the history table `table` records; 0 if there is no such
    /// table. It throws while a restore of a backup is under way.
    private static int version(Connection connection, String table) throws SQLException {
        if (!exists(connection, table)) {
            return 0;
        }
        if (!isRestoreComplete(connection, table)) {
            throw new SQLException("incomplete tables (expected: complete ones, as after the end of a restore)");
        }
        return appliedVersion(connection, table);
    }

    /// Whether `table` has its primary key. A restore of a backup creates the primary keys last, so a missing key
    /// means that a restore is under way.
    private static boolean isRestoreComplete(Connection connection, String table) throws SQLException {
        try (var keys = connection.getMetaData().getPrimaryKeys(null, connection.getSchema(), table)) {
            return keys.next();
        }
    }

    private static boolean exists(Connection connection, String table) throws SQLException {
        try (var tables =
                connection.getMetaData().getTables(null, connection.getSchema(), table, new String[] {"TABLE"})) {
            return tables.next();
        }
    }

    private static int appliedVersion(Connection connection, String table) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(
                        "select max(cast(version as integer)) from " + table + " where success")) {
            return result.next() ? result.getInt(1) : 0;
        }
    }
}
