package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeDescription;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RecordedChange;
import dev.usher.gateway.control.change.RecordedState;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.cluster.rules.DeviceRules;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import java.util.List;
import java.util.TreeMap;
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
        return ChangePlan.execute(
                store, dryRun, records -> creationPlan(validationContext(records), author, json, now));
    }

    /// Creates or updates all Devices in `json`, or none.
    ///
    /// @param mayUpdate whether existing Devices may be changed; if false, one that exists with other values is
    ///     refused
    public CompletableFuture<ChangeResult<DeviceImport.Counts>> importAll(
            ChangeAuthor author, String json, boolean mayUpdate, boolean dryRun) {
        long now = ticker.epochMillis();
        return ChangePlan.execute(
                store,
                dryRun,
                records -> new DeviceImport(validationContext(records), author, mayUpdate, now).plan(json));
    }

    static ChangePlan<DeviceRow> creationPlan(ValidationContext context, ChangeAuthor author, String json, long now) {
        var violations = new RuleViolationCollector();
        var row = DeviceRules.create(context, json, now, violations);
        if (row == null) {
            return ChangePlan.rejected(violations.errors());
        }
        var description = new ChangeDescription()
                .addText("type: " + row.type())
                .addChange("address", null, row.address())
                .addChange("director", null, row.director())
                .addChange("cluster", null, row.cluster())
                .addChange("attributes", null, row.attributes().isEmpty() ? null : new TreeMap<>(row.attributes()));
        return ChangePlan.changed(
                        row,
                        violations.warnings(),
                        author.activityEntry(DEVICE, row.name(), "CreatedDevice", description.toString()),
                        List.of(changes -> changes.put(row)))
                .previewing(ProposedRows.of(row.unassigned(), row))
                .recording(RecordedChange.between(RecordedState.ABSENT, RecordedRows.of(row)));
    }

    /// Changes the values that `json` contains in the Device of this name; a dry run saves nothing.
    ///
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
                    : planUpdate(records, author, before, json);
        });
    }

    /// Plans the change that [#update] makes to a Device, for a caller with a transaction of its own.
    public ChangePlan<DeviceRow> planUpdate(
            ReadTransaction records, ChangeAuthor author, DeviceRow before, String json) {
        return updatePlan(validationContext(records), author, before, json);
    }

    static ChangePlan<DeviceRow> updatePlan(
            ValidationContext context, ChangeAuthor author, DeviceRow before, String json) {
        var violations = new RuleViolationCollector();
        var row = DeviceRules.update(context, before, json, violations);
        if (row == null) {
            return ChangePlan.rejected(violations.errors());
        }
        var change = RecordedChange.between(RecordedRows.of(before), RecordedRows.of(row));
        if (change.fields().isEmpty()) {
            return ChangePlan.unchanged(before, List.of());
        }
        var description = new ChangeDescription().addFields(change.fields());
        var after = row.nextRevision();
        return ChangePlan.changed(
                        after,
                        violations.warnings(),
                        author.activityEntry(DEVICE, row.name(), "UpdatedDevice", description.toString()),
                        List.of(changes -> changes.put(after)))
                .previewing(ProposedRows.of(before, after))
                .recording(change.asUpdateOf(RecordedChange.ObjectKind.DEVICE, row.name(), row.createdEpochMillis()));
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
                    .previewing(ProposedRows.of(row, row.unassigned()))
                    .recording(RecordedChange.between(RecordedRows.of(row), RecordedState.ABSENT));
        });
    }

    private ValidationContext validationContext(ReadTransaction records) {
        return ValidationContext.of(records, declared.get(), _ -> false);
    }
}
