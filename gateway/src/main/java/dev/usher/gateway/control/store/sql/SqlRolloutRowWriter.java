package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.RolloutRowWriter;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.TrafficLedger;

/// Writes the rows about rolling updates with SQL. *Confined to the transaction's thread.*
final class SqlRolloutRowWriter extends SqlRolloutRowReader implements RolloutRowWriter {
    private static final String PUT_STATE = """
            insert into cluster_update (cluster, state) values (?, ?)
            on conflict (cluster) do update set state = excluded.state""";
    private static final String PUT_RECORD = """
            insert into rollout (cluster, number, record) values (?, ?, ?)
            on conflict (cluster, number) do update set record = excluded.record""";
    private static final String ADD_LEDGER = """
            insert into rollout_ledger (cluster, rollout, step, gateway,
              requests_in, streams_in, handed_over, failed, retried, possibly_duplicated, longest_wait,
              messages_in, messages_handed_over, messages_failed, messages_possibly_duplicated)
            select cluster, number, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?
            from rollout where cluster = ? and number = ?""";

    private final SqlStatementRunner sql;
    private final ChangeCounterUpdater counters;
    private final Ticker ticker;

    SqlRolloutRowWriter(SqlStatementRunner sql, ChangeCounterUpdater counters, Ticker ticker) {
        super(sql);
        this.sql = sql;
        this.counters = counters;
        this.ticker = ticker;
    }

    @Override
    public void putUpdateState(ClusterName cluster, String state, boolean notifyGateways) {
        sql.update(PUT_STATE, cluster, state);
        if (notifyGateways) {
            counters.markRolloutsChanged();
        }
    }

    @Override
    public void putRecord(ClusterName cluster, int number, String record) {
        sql.update(PUT_RECORD, cluster, number, record);
        removeRecordsUpTo(cluster, number - RECORDS_MAX);
        counters.markRolloutsChanged();
    }

    /// Removes everything about the updates of a cluster that is deleted.
    void removeAll(ClusterName cluster) {
        if (sql.update("delete from cluster_update where cluster = ?", cluster) > 0) {
            removeRecordsUpTo(cluster, Integer.MAX_VALUE);
            sql.update("delete from gateway_overview where part = ?", GatewayReportRows.soakPart(cluster));
            counters.markRolloutsChanged();
        }
    }

    private void removeRecordsUpTo(ClusterName cluster, int number) {
        sql.update("delete from rollout_ledger where cluster = ? and rollout <= ?", cluster, number);
        sql.update("delete from rollout where cluster = ? and number <= ?", cluster, number);
    }

    @Override
    public void putLedger(ClusterName cluster, int rollout, int step, String gateway, TrafficLedger ledger) {
        sql.update(
                "delete from rollout_ledger where cluster = ? and rollout = ? and step = ? and gateway = ?",
                cluster,
                rollout,
                step,
                gateway);
        sql.update(
                ADD_LEDGER,
                step,
                gateway,
                ledger.requestsIn(),
                ledger.streamsIn(),
                ledger.handedOver(),
                ledger.failed(),
                ledger.retried(),
                ledger.possiblyDuplicated(),
                ledger.longestWaitMillis(),
                ledger.messages().received(),
                ledger.messages().handedOver(),
                ledger.messages().failed(),
                ledger.messages().possiblyDuplicated(),
                cluster,
                rollout);
    }

    @Override
    public void logActivity(ActivityLogEntry entry) {
        new SqlChangeTransaction(sql, counters, ticker).logActivity(entry);
    }
}
