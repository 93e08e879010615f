package dev.usher.gateway.control.store.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;

/// Creates and migrates the database's tables with Flyway and the SQL files in the resources.
///
/// Flyway is loaded only if there is something to migrate; otherwise a start costs one query.
final class SqlSchemaMigrator {

    /// Number of the newest migration.
    static final int LATEST_VERSION = 13;

    static final String MIGRATIONS_FOLDER = "dev/usher/gateway/control/store/sql/";

    private static final String HISTORY_TABLE = "schema_history";
    private static final String SELECT_VERSION =
            "select version from " + HISTORY_TABLE + " where success order by installed_rank desc limit 1";

    /// Flyway logs every step; failures are thrown anyway. The field keeps the logger, and so its level,
    /// from being garbage-collected.
    private static final Logger FLYWAY_LOG = Logger.getLogger("org.flywaydb");

    private SqlSchemaMigrator() {}

    /// @param dialect folder of the migrations for this kind of database only
    /// @param expectedStoreId the id of the store that this gateway used before, whose tables are not
    /// created again; 0 for none
    static void migrate(DataSource source, String dialect, long expectedStoreId) throws SQLException {
        var found = version(source);
        if (found == 0 && expectedStoreId != 0) {
            throw new SQLException("an empty database" + StoreIdentityCheck.EXPECTED_STORE);
        }
        if (found > LATEST_VERSION) {
            throw new SQLException("schema version " + found + " (expected: at most " + LATEST_VERSION
                    + "; a newer version of Usher has migrated it)");
        }
        if (found < LATEST_VERSION) {
            apply(source, dialect, expectedStoreId);
        }
    }

    private static void apply(DataSource source, String dialect, long expectedStoreId) throws SQLException {
        FLYWAY_LOG.setLevel(Level.WARNING);
        try {
            Flyway.configure(SqlSchemaMigrator.class.getClassLoader())
                    .dataSource(source)
                    .locations("classpath:" + MIGRATIONS_FOLDER + "every", "classpath:" + MIGRATIONS_FOLDER + dialect)
                    .table(HISTORY_TABLE)
                    .placeholders(Map.of("known", String.valueOf(expectedStoreId)))
                    .cleanDisabled(true)
                    .load()
                    .migrate();
        } catch (FlywayException problem) {
            for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
                if (cause instanceof SQLException sql) {
                    throw sql;
                }
            }
            throw new SQLException(DatabaseErrorText.of(problem), problem);
        }
    }

    /// The schema version of the existing tables; 0 if there are none.
    private static int version(DataSource source) throws SQLException {
        try (var connection = source.getConnection()) {
            if (!historyExists(connection)) {
                return 0;
            }
            if (!isRestoreComplete(connection)) {
                throw new SQLException("incomplete tables (expected: complete ones, as after the end of a restore)");
            }
            return appliedVersion(connection);
        }
    }

    /// Whether no restore of a backup is under way: it creates the primary keys last.
    private static boolean isRestoreComplete(Connection connection) throws SQLException {
        try (var keys = connection.getMetaData().getPrimaryKeys(null, connection.getSchema(), HISTORY_TABLE)) {
            return keys.next();
        }
    }

    private static boolean historyExists(Connection connection) throws SQLException {
        try (var tables = connection
                .getMetaData()
                .getTables(null, connection.getSchema(), HISTORY_TABLE, new String[] {"TABLE"})) {
            return tables.next();
        }
    }

    private static int appliedVersion(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(SELECT_VERSION)) {
            return result.next()
                    ? Optional.ofNullable(result.getString(1))
                            .map(Integer::parseInt)
                            .orElse(0)
                    : 0;
        }
    }
}
