package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EstateRow;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.control.store.RolloutRowWriter;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenTraffic;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the gateways' own state with SQL. *Confined to the transaction's thread.*
final class SqlInternalStateTransaction extends SqlReadTransaction implements InternalStateTransaction {

    private static final long GATEWAY_EXPIRY_MILLIS = 86_400_000;

    /// How far in the future a stored heartbeat may lie before it is reset to the present. A heartbeat further
    /// ahead is from before the clock was set back, and would make a dead gateway look alive.
    private static final long HEARTBEAT_AHEAD_MILLIS_MAX = 120_000;

    private static final String PUT_CLOSED_CONNECTIONS = """
            insert into closure (token, gateway, connections) values (?, ?, ?)
            on conflict (token, gateway) do update set connections = excluded.connections""";

    private final SqlStatementRunner sql;
    private final ChangeCounterUpdater counters;
    private final Ticker ticker;

    SqlInternalStateTransaction(SqlStatementRunner sql, ChangeCounterUpdater counters, Ticker ticker) {
        super(sql);
        this.sql = sql;
        this.counters = counters;
        this.ticker = ticker;
    }

    @Override
    public RolloutRowWriter rollouts() {
        return new SqlRolloutRowWriter(sql, counters, ticker);
    }

    @Override
    public void put(LoginSessionRow session) {
        sql.put(RowFormat.SESSION, session);
    }

    @Override
    public void removeSession(String digest) {
        sql.update("delete from session where digest = ?", digest);
    }

    /// Removes the login sessions that were last used, or created, before these times. It uses two statements,
    /// because each column has an index of its own.
    @Override
    public void removeSessions(long usedBeforeEpochMillis, long createdBeforeEpochMillis) {
        sql.update("delete from session where used < ?", usedBeforeEpochMillis);
        sql.update("delete from session where created < ?", createdBeforeEpochMillis);
    }

    /// Stores when tokens were last used. It does not raise the tokens' change counter, so that gateways do not
    /// read all tokens again.
    @Override
    public void recordTokenUses(Map<String, Long> lastUses) {
        new SqlTokenUsage(sql).recordUses(lastUses);
    }

    @Override
    public void addTokenTraffic(Map<TokenDigest, TokenTraffic> traffic) {
        new SqlTokenUsage(sql).addTraffic(traffic);
    }

    @Override
    public String putFirstUserIfAbsent(String hash) {
        sql.update("insert into first_user (id, password_hash) values (1, ?) on conflict (id) do nothing", hash);
        return firstUserPasswordHash().orElseThrow();
    }

    @Override
    public void put(EstateRow estate) {
        sql.put(RowFormat.ESTATE, estate);
    }

    @Override
    public void put(CertificateAuthorityRow authority) {
        sql.put(RowFormat.AUTHORITY, authority);
    }

    @Override
    public void put(EnrolmentRow enrolment) {
        sql.put(RowFormat.ENROLMENT, enrolment);
        counters.markDirectorsChanged();
    }

    @Override
    public void assignSidecars(
            Collection<DirectorName> directors, @Nullable ClusterName cluster, String configurationDigest) {
        new SidecarAssignmentWriter(sql, counters).put(directors, cluster, configurationDigest);
    }

    @Override
    public void renumberAssignments(long revision) {
        new SidecarAssignmentWriter(sql, counters).renumber(revision);
    }

    @Override
    public void recordHeartbeat(String gateway, String address) {
        var now = sql.database().currentMillisSql();
        sql.update(
                "insert into gateway (name, address, settings_level, seen) values (?, ?, ?, " + now
                        + ") on conflict (name) do update set address = excluded.address, seen = excluded.seen",
                gateway,
                address,
                Since.THIS_RELEASE);
        sql.update("delete from gateway where seen < " + now + " - ?", GATEWAY_EXPIRY_MILLIS);
        sql.update("update gateway set seen = " + now + " where seen > " + now + " + ?", HEARTBEAT_AHEAD_MILLIS_MAX);
    }

    @Override
    public void recordTokenConnections(String gateway, Map<TokenDigest, Integer> connections) {
        sql.update(
                "insert into gateway (name, settings_level, seen, carried) values (?, ?, "
                        + sql.database().currentMillisSql()
                        + ", ?) on conflict (name) do update set seen = excluded.seen, carried = excluded.carried",
                gateway,
                Since.THIS_RELEASE,
                tokenCounts(connections));
    }

    /// Encodes connection counts with one line for each token: its digest, a space, and its count.
    private static String tokenCounts(Map<TokenDigest, Integer> tokens) {
        return tokens.entrySet().stream()
                .map(token -> token.getKey() + " " + token.getValue())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void recordClosedConnections(String token, String gateway, int connections) {
        sql.update(PUT_CLOSED_CONNECTIONS, token, gateway, connections);
        counters.markClosedConnectionsChanged();
    }

    @Override
    public void logActivity(ActivityLogEntry entry) {
        rollouts().logActivity(entry);
    }
}
