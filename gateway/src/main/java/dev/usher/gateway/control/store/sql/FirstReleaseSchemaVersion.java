package dev.usher.gateway.control.store.sql;

import java.sql.Connection;
import java.sql.SQLException;

/// Lets gateways of release d903f89 go on reading a PostgreSQL store that a newer gateway has migrated.
///
/// With each new connection they take the last row of the migrations' history for the schema version, and refuse one
/// above 5. They would then miss every revocation. So the row of migration 5 stands last while the store knows one of
/// them, which it does for a day after its last heartbeat. Then the newest row does again, and they are refused.
final class FirstReleaseSchemaVersion {

    private static final int VERSION = 5;

    /// The row that should stand last, unless it does. Those gateways are stored without the id of a process.
    private static final String MISPLACED_ROW = """
            installed_rank < (select max(installed_rank) from schema_history)
            and version = case when exists (select 1 from gateway where name not like '%% %%')
                               then '%d' else '%d' end""".formatted(VERSION, SqlSchemaMigrator.LATEST_VERSION);

    private FirstReleaseSchemaVersion() {}

    /// Writes only if the order has to change.
    static void update(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            try (var rows = statement.executeQuery("select 1 from schema_history where " + MISPLACED_ROW)) {
                if (!rows.next()) {
                    return;
                }
            }
            statement.execute("update schema_history set installed_rank = (select max(installed_rank) + 1"
                    + " from schema_history) where " + MISPLACED_ROW);
        }
    }
}
