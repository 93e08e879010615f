package dev.usher.gateway.control.store.sql;

import java.sql.Connection;
import java.sql.SQLException;

/// Lets gateways of release d903f89 go on reading a PostgreSQL store that a newer gateway has migrated.
///
/// With each new connection they take the last row of the migrations' history for the schema version, and refuse one
/// above 5. They would then miss every revocation. So the row of migration 5 stands last while one of them has had a
/// heartbeat in the last hour; after that the newest row does again, and they cannot be started any more.
final class FirstReleaseSchemaVersion {

    private static final int VERSION = 5;

    private FirstReleaseSchemaVersion() {}

    /// Writes only if the order has to change.
    ///
    /// @param currentMillisSql the database's clock
    static void update(Connection connection, String currentMillisSql) throws SQLException {
        // The row that should stand last, unless it does. Those gateways are stored without the id of a process.
        var misplaced = """
                installed_rank < (select max(installed_rank) from schema_history)
                and version = case when exists (select 1 from gateway where name not like '%% %%' and seen > %s - %d)
                                   then '%d' else '%d' end""".formatted(
                currentMillisSql, SqlReadTransaction.KNOWN_GATEWAY_MILLIS, VERSION, SqlSchemaMigrator.LATEST_VERSION);
        try (var statement = connection.createStatement()) {
            try (var rows = statement.executeQuery("select 1 from schema_history where " + misplaced)) {
                if (!rows.next()) {
                    return;
                }
            }
            statement.execute("update schema_history set installed_rank = (select max(installed_rank) + 1"
                    + " from schema_history) where " + misplaced);
        }
    }
}
