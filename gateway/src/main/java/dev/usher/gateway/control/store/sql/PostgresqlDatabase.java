package dev.usher.gateway.control.store.sql;

import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;

/// A PostgreSQL database that several gateways can share.
///
/// Only one transaction writes at a time, as in SQLite: each locks the table of counters before PostgreSQL
/// takes its snapshot of the rows. So writers do not conflict over the counters, entries of the activity
/// log become visible in the order of their ids, and a transaction is repeated only after a conflict with a
/// writer other than Usher. Isolation is serialisable nevertheless. The database disconnects a writer that
/// holds the lock and stays idle. *Thread-safe:* a monitor guards the identity check.
final class PostgresqlDatabase implements SqlDatabase {

    private static final int CONNECT_SECONDS = 5;
    private static final int SOCKET_SECONDS = 15;
    private static final int CHECK_SECONDS = 2;
    private static final String SESSION_TIMEOUTS = "set statement_timeout = '10s'; set lock_timeout = '8s';"
            + " set idle_in_transaction_session_timeout = '12s'";

    private final DatabaseLocation.Postgresql location;
    private final StoreIdentityCheck identity;

    /// @param identity checks that this is the store used before
    PostgresqlDatabase(DatabaseLocation.Postgresql location, StoreIdentityCheck identity) {
        this.location = location;
        this.identity = identity;
    }

    @Override
    public String name() {
        return "postgresql://" + location.user() + "@" + location.host() + ":" + location.port() + "/"
                + location.database();
    }

    /// The poll has one more connection.
    @Override
    public int connectionCount(ConnectionUse use) {
        return use == ConnectionUse.WRITING ? 2 : 5;
    }

    @Override
    public synchronized void prepare() throws SQLException {
        SqlSchemaMigrator.migrate(source(), "postgresql", identity.expectedId());
    }

    private PGSimpleDataSource source() throws SQLException {
        var source = new PGSimpleDataSource();
        for (var property : location.parameters().entrySet()) {
            source.setProperty(property.getKey(), property.getValue());
        }
        source.setServerNames(new String[] {location.host()});
        source.setPortNumbers(new int[] {location.port()});
        source.setDatabaseName(location.database());
        source.setUser(location.user());
        if (location.password() != null) {
            source.setPassword(location.password().reveal());
        }
        source.setApplicationName("usher");
        source.setConnectTimeout(CONNECT_SECONDS);
        source.setLoginTimeout(CONNECT_SECONDS);
        source.setSocketTimeout(SOCKET_SECONDS);
        source.setTcpKeepAlive(true);
        return source;
    }

    @Override
    public Connection connect(ConnectionUse use) throws SQLException {
        var connection = source().getConnection();
        try (var statement = connection.createStatement()) {
            statement.execute(SESSION_TIMEOUTS);
            checkIdentity(connection);
            FirstReleaseSchemaVersion.update(connection);
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.setReadOnly(use == ConnectionUse.READING);
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException problem) {
            connection.close();
            throw problem;
        }
    }

    private synchronized void checkIdentity(Connection connection) throws SQLException {
        identity.check(connection);
    }

    @Override
    public void begin(Connection connection, ConnectionUse use) throws SQLException {
        if (use == ConnectionUse.WRITING) {
            try (var statement = connection.createStatement()) {
                statement.execute("lock table counter in exclusive mode");
            }
        }
    }

    @Override
    public void commit(Connection connection) throws SQLException {
        connection.commit();
    }

    @Override
    public void rollback(Connection connection) throws SQLException {
        connection.rollback();
    }

    @Override
    public boolean isUsable(Connection connection) throws SQLException {
        return connection.isValid(CHECK_SECONDS);
    }

    @Override
    public void setNetworkTimeout(Connection connection, Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
    }

    @Override
    public String currentMillisSql() {
        return "cast(extract(epoch from clock_timestamp()) * 1000 as bigint)";
    }

    @Override
    public ErrorKind classify(SQLException problem) {
        var state = problem.getSQLState();
        return switch (state) {
            case null -> ErrorKind.UNREACHABLE;
            // 0A000: a migration changed a table that a prepared statement uses.
            case "40001", "40P01", "0A000" -> ErrorKind.RETRYABLE;
            case "53100" -> ErrorKind.DISK_FULL;
            case "53200", "55P03", "57014", "25P03" -> ErrorKind.BUSY;
            default ->
                switch (state.length() < 2 ? state : state.substring(0, 2)) {
                    case "23" -> ErrorKind.CONFLICT;
                    case "08", "28", "3D", "53", "57", "58", "XX" -> ErrorKind.UNREACHABLE;
                    default -> ErrorKind.BUG;
                };
        };
    }

    @Override
    public void close() {
        // The owners of the connections close them.
    }
}
