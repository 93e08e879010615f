package dev.usher.gateway.control.store.sql;

import java.util.LinkedHashSet;
import java.util.Set;

/// Collects which kinds of rows a transaction changed; their counters are incremented once, at its end.
/// *Confined to the transaction's thread.*
final class ChangeCounterUpdater {

    private final SqlStatementRunner sql;
    private final Set<String> kinds = new LinkedHashSet<>();

    ChangeCounterUpdater(SqlStatementRunner sql) {
        this.sql = sql;
    }

    void markDirectorsChanged() {
        kinds.add("directors");
    }

    void markClustersChanged() {
        kinds.add("clusters");
    }

    void markTokensChanged() {
        kinds.add("tokens");
    }

    void markDevicesChanged() {
        kinds.add("devices");
    }

    void markClosedConnectionsChanged() {
        kinds.add("closures");
    }

    void markRolloutsChanged() {
        kinds.add("rollouts");
    }

    boolean hasChanges() {
        return !kinds.isEmpty();
    }

    void incrementCounters() {
        kinds.forEach(this::incrementAndGet);
    }

    long incrementAndGet(String kind) {
        return sql.findFirst(
                        "update counter set value = value + 1 where kind = ? returning value",
                        row -> row.number("value"),
                        kind)
                .orElseThrow(() -> new IllegalStateException("counter: " + kind + " (expected: a row of that kind)"));
    }
}
