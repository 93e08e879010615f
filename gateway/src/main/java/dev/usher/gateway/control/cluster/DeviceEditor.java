package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeDescription;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.cluster.rules.DeviceRules;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Creates, changes and deletes Devices in the store. *Thread-safe:* the rules are checked within the
/// store's transactions.
public final class DeviceEditor {

    private static final String DEVICE = "Device";

    private final Store store;
    private final Supplier<DeclaredClustersAndListeners> declared;
    private final Ticker ticker;

    public DeviceEditor(Store store, Supplier<DeclaredClustersAndListeners> declared, Ticker ticker) {
        this.store = store;
        this.declared = declared;
        this.ticker = ticker;
    }

    public CompletableFuture<ChangeResult<DeviceRow>> create(ChangeAuthor author, String json, boolean dryRun) {
        long now = ticker.epochMillis();
        return ChangePlan.execute(store, dryRun, records -> {
            var violations = new RuleViolationCollector();
            var row = DeviceRules.create(validationContext(records), json, now, violations);
            if (row == null) {
                return ChangePlan.rejected(violations.errors());
            }
            var description = new ChangeDescription()
                    .addText("type: " + row.type())
                    .addChange("address", null, row.address())
                    .addChange("director", null, row.director())
                    .addChange("cluster", null, row.cluster());
            return ChangePlan.changed(
                            row,
                            List.of(),
                            author.activityEntry(DEVICE, row.name(), "CreatedDevice", description.toString()),
                            List.of(changes -> changes.put(row)))
                    .previewing(ProposedRows.of(row.unassigned(), row));
        });
    }

    /// @param expectedRevision the revision that the caller has seen; null for any
    public CompletableFuture<ChangeResult<DeviceRow>> update(
            ChangeAuthor author, String name, @Nullable Long expectedRevision, String json, boolean dryRun) {
        return ChangePlan.execute(store, dryRun, records -> {
            var before = records.device(name).orElse(null);
            if (before == null) {
                return ChangePlan.notFound();
            }
            return expectedRevision != null && expectedRevision != before.revision()
                    ? ChangePlan.stale(before.revision())
                    : updatePlan(validationContext(records), author, before, json);
        });
    }

    private static ChangePlan<DeviceRow> updatePlan(
            ValidationContext context, ChangeAuthor author, DeviceRow before, String json) {
        var violations = new RuleViolationCollector();
        var row = DeviceRules.update(context, before, json, violations);
        if (row == null) {
            return ChangePlan.rejected(violations.errors());
        }
        var description = RowChangeDescriber.between(before, row);
        if (description.isEmpty()) {
            return ChangePlan.unchanged(before, List.of());
        }
        var after = row.nextRevision();
        return ChangePlan.changed(
                        after,
                        violations.warnings(),
                        author.activityEntry(DEVICE, row.name(), "UpdatedDevice", description.toString()),
                        List.of(changes -> changes.put(after)))
                .previewing(ProposedRows.of(before, after));
    }

    public CompletableFuture<ChangeResult<DeviceRow>> delete(
            ChangeAuthor author, String name, @Nullable Long expectedRevision, boolean dryRun) {
        return ChangePlan.execute(store, dryRun, records -> {
            var row = records.device(name).orElse(null);
            if (row == null) {
                return ChangePlan.notFound();
            }
            if (expectedRevision != null && expectedRevision != row.revision()) {
                return ChangePlan.stale(row.revision());
            }
            return ChangePlan.changed(
                            row,
                            List.of(),
                            author.activityEntry(DEVICE, name, "DeletedDevice", "type: " + row.type()),
                            List.of(changes -> changes.removeDevice(name)))
                    .previewing(ProposedRows.of(row, row.unassigned()));
        });
    }

    private ValidationContext validationContext(ReadTransaction records) {
        return ValidationContext.of(records, declared.get(), _ -> false);
    }
}
