package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.RowNotUnderstoodException;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes operators' changes and their activity log entries with SQL.
/// *Confined to the transaction's thread.*
final class SqlChangeTransaction extends SqlReadTransaction implements ChangeTransaction {

    private static final String DIRECTORS_IGNORING_CASE = "select name from director where lower(name) = ?";
    private static final String CLUSTERS_IGNORING_CASE = "select name from cluster where lower(name) = ?";

    private static final String ADD_ACTIVITY = """
            insert into activity (id, user_name, user_ip, object_type, object, action, description, search, created)
            values (?, ?, ?, ?, ?, ?, ?, ?, ?)""";

    /// The table requires the column `activity`, which only 0.7.0 reads.
    private static final String PUT_DRAIN_COMMAND = """
            insert into drain_command (director, given, process, activity)
            values (?, ?, ?, (select value from counter where kind = 'activity'))
            on conflict (director) do update
            set given = excluded.given, process = excluded.process, activity = excluded.activity""";

    private final SqlStatementRunner sql;
    private final ChangeCounterUpdater counters;
    private final Ticker ticker;
    private boolean activityLogged;

    /// Whether this transaction has removed a login session, which counts as a change. Sessions have no change
    /// counter, because gateways read each session again when it is used.
    private boolean sessionRemoved;

    SqlChangeTransaction(SqlStatementRunner sql, ChangeCounterUpdater counters, Ticker ticker) {
        super(sql);
        this.sql = sql;
        this.counters = counters;
        this.ticker = ticker;
    }

    /// Returns whether anything was changed. Throws if rows were changed without an activity log entry, or
    /// the other way round.
    boolean checkActivityLogged() {
        if (activityLogged != (counters.hasChanges() || sessionRemoved)) {
            throw new IllegalStateException(
                    activityLogged ? "activity log entry without a change" : "change without an activity log entry");
        }
        return activityLogged;
    }

    @Override
    public void logActivity(ActivityLogEntry entry, String changes) {
        activityLogged = true;
        long id = counters.incrementAndGet("activity");
        var start = new SqlActivityDetails(sql).add(id, entry.description(), changes);
        var searchText = SqlActivityQuery.caseFolded(entry.description() + "\n" + entry.object() + "\n" + entry.user());
        sql.update(
                ADD_ACTIVITY,
                id,
                entry.user(),
                entry.userIp(),
                entry.objectType(),
                entry.object(),
                entry.action(),
                start,
                searchText,
                ticker.epochMillis());
    }

    @Override
    public void markClustersChanged() {
        counters.markClustersChanged();
    }

    @Override
    public void put(DirectorRow director) {
        checkName(DIRECTORS_IGNORING_CASE, director.name().value());
        checkUnderstood(row ->
                row.isIn(RowFormat.DIRECTOR) && row.key().equals(director.name().value()));
        sql.put(RowFormat.DIRECTOR, director);
        counters.markDirectorsChanged();
    }

    /// Throws a [RowNotUnderstoodException] if this transaction has read a row that it did not fully understand,
    /// and `isReplaced` matches that row. Replacing the row would lose the unknown values.
    private void checkUnderstood(Predicate<RowProblem> isReplaced) {
        rowProblems().stream().filter(isReplaced).findFirst().ifPresent(row -> {
            throw new RowNotUnderstoodException(row.table() + " " + row.key(), row.problem());
        });
    }

    /// Rejects a new name that differs from an existing one only by case.
    private void checkName(String query, String name) {
        var existing = sql.list(query, row -> row.text("name"), name.toLowerCase(Locale.ROOT));
        if (!existing.isEmpty() && !existing.contains(name)) {
            throw sql.failWithConflict("name: " + name + " (expected: a unique name, whatever its case; there is "
                    + existing.getFirst() + ")");
        }
    }

    @Override
    public void removeDirector(DirectorName name) {
        if (enrolment(name)
                .filter(row -> !row.equals(EnrolmentRow.neverEnrolled(name)))
                .isPresent()) {
            put(EnrolmentRow.revoked(name));
        } else {
            sql.update("delete from enrolment where director = ?", name);
        }
        sql.update("delete from drain where director = ?", name);
        sql.update("delete from drain_command where director = ?", name);
        sql.update("delete from assignment where director = ?", name);
        if (sql.update("delete from director where name = ?", name) > 0) {
            counters.markDirectorsChanged();
        }
    }

    @Override
    public void put(ClusterRow cluster) {
        checkName(CLUSTERS_IGNORING_CASE, cluster.name().value());
        checkUnderstood(row -> row.isAboutCluster(cluster.name().value()));
        sql.put(RowFormat.CLUSTER, cluster);
        sql.update("delete from member where cluster = ?", cluster.name());
        RowFormat.members(cluster).forEach(member -> sql.put(RowFormat.MEMBER, member));
        counters.markClustersChanged();
    }

    @Override
    public void put(ClusterOverrideRow override) {
        sql.put(RowFormat.OVERRIDE, override);
        counters.markClustersChanged();
    }

    @Override
    public void assignSidecars(List<DirectorName> directors, @Nullable ClusterName cluster) {
        new SidecarAssignmentWriter(sql, counters).put(directors, cluster, "");
    }

    @Override
    public void removeCluster(ClusterName name) {
        new SqlRolloutRowWriter(sql, counters, ticker).removeAll(name);
        leaveTokensToOtherClusters(name);
        removeTokens("cluster", name);
        sql.update("delete from drain where director in (select director from member where cluster = ?)", name);
        sql.update("delete from member where cluster = ?", name);
        if (sql.update("delete from cluster where name = ?", name) > 0) {
            counters.markClustersChanged();
        }
    }

    /// Takes a cluster out of the tokens that other clusters accept too, so that those go on accepting them.
    private void leaveTokensToOtherClusters(ClusterName removed) {
        var query = "select * from token where (cluster = ? and also_in is not null) or (" + ALSO_IN + ")";
        for (var token : rows(RowFormat.TOKEN, query, removed, alsoInPattern(removed))) {
            var rest = new ArrayList<>(token.clusters());
            rest.remove(removed);
            if (!rest.isEmpty()) {
                put(token.inClusters(rest.removeFirst(), rest));
            }
        }
    }

    @Override
    public void removeToken(String id) {
        removeTokens("id", id);
    }

    private void removeTokens(String column, Object value) {
        var rows = " from token where " + column + " = ?";
        sql.update(
                "insert into retired_token (digest) select digest" + rows
                        + " and (revoked is not null or replaced_by is not null) on conflict do nothing",
                value);
        sql.update("delete from token_traffic where digest in (select digest" + rows + ")", value);
        sql.update("delete from closure where token in (select id" + rows + ")", value);
        if (sql.update("delete" + rows, value) > 0) {
            counters.markTokensChanged();
        }
    }

    @Override
    public void put(TokenRow token) {
        sql.put(RowFormat.TOKEN, token);
        counters.markTokensChanged();
    }

    @Override
    public void put(DeviceRow device) {
        checkUnderstood(row -> row.isIn(RowFormat.DEVICE) && row.key().equals(device.name()));
        sql.put(RowFormat.DEVICE, device);
        counters.markDevicesChanged();
    }

    @Override
    public void removeDevice(String name) {
        if (sql.update("delete from device where name = ?", name) > 0) {
            counters.markDevicesChanged();
        }
    }

    @Override
    public void put(DrainRow drain) {
        sql.put(RowFormat.DRAIN, drain);
        counters.markDirectorsChanged();
    }

    @Override
    public void removeDrain(DirectorName director) {
        if (sql.update("delete from drain where director = ?", director) > 0) {
            counters.markDirectorsChanged();
        }
    }

    @Override
    public void recordDrainCommand(DirectorName director, long epochMillis, String process) {
        sql.update(PUT_DRAIN_COMMAND, director, epochMillis, process);
        counters.incrementAndGet("directors");
    }

    @Override
    public void put(EnrolmentRow enrolment) {
        sql.put(RowFormat.ENROLMENT, enrolment);
        counters.markDirectorsChanged();
    }

    @Override
    public void removeSession(String digest) {
        sessionRemoved |= sql.update("delete from session where digest = ?", digest) > 0;
    }
}
