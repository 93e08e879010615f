package dev.usher.gateway.control.store.sql;

import dev.usher.gateway.control.store.RolloutRowReader;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.TrafficLedger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads the rows about rolling updates with SQL. *Confined to the transaction's thread.*
class SqlRolloutRowReader implements RolloutRowReader {
    private final SqlStatementRunner sql;

    SqlRolloutRowReader(SqlStatementRunner sql) {
        this.sql = sql;
    }

    @Override
    public final long nowMillis() {
        return sql.findFirst("select " + sql.database().currentMillisSql() + " as millis", row -> row.number("millis"))
                .orElseThrow();
    }

    @Override
    public final Optional<String> updateState(ClusterName cluster) {
        return sql.findFirst("select state from cluster_update where cluster = ?", row -> row.text("state"), cluster);
    }

    @Override
    public final List<String> records(ClusterName cluster, int beforeNumber, int limit) {
        return sql.list(
                "select record from rollout where cluster = ? and number < ? order by number desc limit ?",
                row -> row.text("record"),
                cluster,
                beforeNumber,
                limit);
    }

    @Override
    public final Map<Integer, TrafficLedger> ledgers(ClusterName cluster, int rollout) {
        var rows = sql.list(
                "select * from rollout_ledger where cluster = ? and rollout = ?",
                row -> Map.entry(row.intNumber("step"), ledger(row)),
                cluster,
                rollout);
        return rows.stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, TrafficLedger::plus));
    }

    private static TrafficLedger ledger(RowFormat.Columns row) {
        return new TrafficLedger(
                row.number("requests_in"),
                row.number("streams_in"),
                row.number("handed_over"),
                row.number("failed"),
                row.number("retried"),
                row.number("possibly_duplicated"),
                row.number("longest_wait"),
                new TrafficLedger.Messages(
                        row.number("messages_in"),
                        row.number("messages_handed_over"),
                        row.number("messages_failed"),
                        row.number("messages_possibly_duplicated")));
    }
}
