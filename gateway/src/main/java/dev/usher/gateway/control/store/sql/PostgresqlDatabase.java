package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.postgresql.ds.PGSimpleDataSource;

/// A PostgreSQL database that several gateways can share.
///
/// Only one transaction writes at a time, as in SQLite: each locks the table of counters before PostgreSQL
/// takes its snapshot of the rows. So writers do not conflict over the counters, entries of the activity
/// log become visible in the order of their ids, and a transaction is repeated only after a conflict with a
/// writer other than Usher. Isolation is serialisable nevertheless. The database disconnects a writer that
/// holds the lock and stays idle.
///
/// Nothing is kept in a session, so that a pooler may give each transaction another one. *Thread-safe:* a monitor
/// guards the two checks and the choice of the server.
final class PostgresqlDatabase implements SqlDatabase {

    private static final int CONNECT_SECONDS = 5;
    private static final int SOCKET_SECONDS = 15;
    private static final int CHECK_SECONDS = 2;
    private static final String IS_WRITABLE = "current_setting('transaction_read_only') = 'off'";
    private static final String TIMEOUTS = "set local statement_timeout = '10s'; set local lock_timeout = '8s';"
            + " set local idle_in_transaction_session_timeout = '12s'";

    /// The SQL that begins each transaction: it sets serialisable isolation and the timeouts. A standby server
    /// refuses that isolation level, so the gateway never reads from a standby, whose lag could bring revoked
    /// tokens back.
    private static final String BEGIN = "set transaction isolation level serializable; " + TIMEOUTS;

    private final DatabaseLocation.Postgresql location;
    private final StoreIdentityCheck identity;
    private final UnsupportedGatewayCheck unsupportedGateways = new UnsupportedGatewayCheck();
    private final AtomicInteger generation = new AtomicInteger();
    private volatile DatabaseLocation.Server server;

    /// Creates the database object without connecting.
    ///
    /// @param identity the check that each new connection leads to the store that the gateway used before
    PostgresqlDatabase(DatabaseLocation.Postgresql location, StoreIdentityCheck identity) {
        this.location = location;
        this.identity = identity;
        this.server = location.servers().getFirst();
    }

    @Override
    public String name() {
        return "postgresql://" + location.user() + "@"
                + location.servers().stream()
                        .map(each -> HostAndPort.format(each.host(), each.port()))
                        .collect(Collectors.joining(","))
                + "/" + location.database();
    }

    /// Returns the number of connections for writing or for reading. The poll for changes has one more connection.
    @Override
    public int connectionCount(ConnectionUse use) {
        return use == ConnectionUse.WRITING ? 2 : 5;
    }

    @Override
    public synchronized void prepare() throws SQLException {
        if (location.servers().size() > 1) {
            var primary = findPrimary();
            if (!primary.equals(server)) {
                server = primary;
                renewConnections();
            }
        }
        var source = source(server);
        try {
            unsupportedGateways.run(this, source);
            SqlSchemaMigrator.migrate(source, "postgresql", identity.expectedId());
        } catch (SQLException problem) {
            throw PostgresqlRights.explain(problem, source);
        }
    }

    /// Tries the configured servers, and returns the first one that takes writes. Without such a server it returns
    /// a read-only primary, which the driver's own search would take for a standby.
    private DatabaseLocation.Server findPrimary() throws SQLException {
        var candidates = new LinkedHashSet<>(location.servers());
        candidates.addFirst(server);
        DatabaseLocation.Server readOnly = null;
        var problems = new ArrayList<String>();
        var failures = new ArrayList<SQLException>();
        for (var candidate : candidates) {
            try (var connection = source(candidate).getConnection()) {
                if (holds(connection, "pg_is_in_recovery()")) {
                    problems.add(candidate.host() + ": a standby");
                } else if (holds(connection, IS_WRITABLE)) {
                    return candidate;
                } else if (readOnly == null) {
                    readOnly = candidate;
                }
            } catch (SQLException problem) {
                problems.add(candidate.host() + ": " + DatabaseErrorText.of(problem));
                failures.add(problem);
            }
        }
        if (readOnly == null) {
            var none = new SQLException("no primary: " + String.join("; ", problems));
            failures.forEach(none::addSuppressed);
            throw none;
        }
        return readOnly;
    }

    private static boolean holds(Connection connection, String condition) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select " + condition)) {
            return row.next() && row.getBoolean(1);
        }
    }

    private PGSimpleDataSource source(DatabaseLocation.Server target) throws SQLException {
        var source = new PGSimpleDataSource();
        source.setApplicationName("usher");
        source.setConnectTimeout(CONNECT_SECONDS);
        for (var property : location.parameters().entrySet()) {
            source.setProperty(property.getKey(), property.getValue());
        }
        if (target.isUnixSocket()) {
            source.setSocketFactory(UnixSocketFactory.class.getName());
            source.setSocketFactoryArg(target.host() + "/.s.PGSQL." + target.port());
        } else {
            source.setServerNames(new String[] {target.host()});
            source.setSslfactory(PostgresqlTlsFactory.class.getName());
        }
        source.setSslMode(location.sslMode(target));
        source.setPortNumbers(new int[] {target.port()});
        source.setDatabaseName(location.database());
        source.setUser(location.user());
        if (location.password() != null) {
            source.setPassword(location.password().reveal());
        }
        source.setPrepareThreshold(0);
        source.setLoginTimeout(source.getConnectTimeout());
        source.setSocketTimeout(SOCKET_SECONDS);
        source.setTcpKeepAlive(true);
        return source;
    }

    @Override
    public Connection connect(ConnectionUse use) throws SQLException {
        var connection = source(server).getConnection();
        try (var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(TIMEOUTS);
            checkIdentity(connection);
            connection.commit();
            connection.setReadOnly(use == ConnectionUse.READING);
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
        try (var statement = connection.createStatement()) {
            statement.execute(use == ConnectionUse.WRITING ? BEGIN + "; lock table counter in exclusive mode" : BEGIN);
        }
    }

    @Override
    public int connectionGeneration() {
        return generation.get();
    }

    @Override
    public void renewConnections() {
        generation.incrementAndGet();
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
            case "40001", "40P01" -> ErrorKind.RETRYABLE;
            // The server is a standby.
            case "0A000" -> ErrorKind.UNREACHABLE;
            // 42501: the user lacks a right.
            case "25006", "42501" -> ErrorKind.READ_ONLY;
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
