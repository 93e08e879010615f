package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.ClusterRequestBody.DirectorEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ManagementMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// What a change of a stored cluster does to the rows of Directors. A standalone Director joins and leaves a pool with
/// its own row. Any other member gets a row of the type `pool`, which lasts as long as its membership.
///
/// @param created rows for newcomers that have none
/// @param changed rows that are enabled or disabled
/// @param left the rows of those that leave, as standalone
public record MemberChanges(List<DirectorRow> created, List<DirectorRow> changed, List<DirectorRow> left) {
    /// For a change in which nobody joins or leaves.
    public static MemberChanges only(List<DirectorRow> changed) {
        return new MemberChanges(List.of(), changed, List.of());
    }

    /// Checks the Directors of a pool that `body` lists, and returns them.
    static List<DirectorSettings> checkPool(
            ValidationContext context, ClusterRequestBody body, RuleViolationCollector violations) {
        var members = body.settings().directorNames();
        var names = new HashSet<String>();
        int total = context.directors().size();
        for (var entry : body.directors()) {
            if (!names.add(entry.name().value().toLowerCase(Locale.ROOT))) {
                violations.add(
                        entry.path(), Code.DIRECTOR_TWICE, entry.name() + " twice (expected: each Director once)");
            } else if (context.director(entry.name()) == null
                    && !entry.settings().address().isEmpty()) {
                CommonRules.checkNameFree(
                        entry.name().value(),
                        "Director",
                        DirectorRules.storedNames(context),
                        DirectorRules.declaredNames(context),
                        problem -> violations.addAt(entry.path() + ".name", Code.NAME_TAKEN, problem));
                if (total++ == DirectorRules.COUNT_MAX) {
                    violations.addAt(
                            entry.path(),
                            Code.LIMIT_REACHED,
                            total + " Directors (expected: at most " + DirectorRules.COUNT_MAX + ")");
                }
            } else if (!members.contains(entry.name())) {
                ClusterDirectorRules.checkSelectable(context, List.of(entry), ManagementMode.POOL, violations);
            }
        }
        return body.directors().stream().map(DirectorEntry::settings).toList();
    }

    /// The rows for a valid request that leads to the pool `after`.
    public static MemberChanges ofPool(
            ValidationContext context, ClusterRequestBody body, ClusterSettings after, long now) {
        var created = new ArrayList<DirectorRow>();
        var changed = new ArrayList<DirectorRow>();
        for (var entry : body.directors()) {
            var row = context.director(entry.name());
            boolean itself =
                    Objects.requireNonNullElse(entry.enabled(), row == null || DirectorRules.isEnabledItself(row));
            boolean enabled = itself && after.enabled();
            var remembered = after.enabled() ? null : Boolean.valueOf(itself);
            if (row == null) {
                created.add(new DirectorRow(
                        entry.settings().withEnabled(enabled), ManagementMode.POOL, remembered, false, 1, now));
            } else if (row.enabled() != enabled || !Objects.equals(row.enabledBeforeClusterDisabled(), remembered)) {
                changed.add(DirectorRules.withEnabled(row, enabled, remembered));
            }
        }
        var left = body.settings().directors().stream()
                .map(DirectorSettings::name)
                .filter(name -> after.director(name) == null)
                .map(context::director)
                .filter(Objects::nonNull)
                .map(DirectorRules::releasedFromCluster)
                .toList();
        return new MemberChanges(created, changed, left);
    }

    /// Writes the cluster and its Directors, in the order that the tables' references need.
    public void write(ChangeTransaction changes, ClusterRow cluster) {
        for (var row : created) {
            changes.put(row);
            // No certificate of a former Director with that name becomes valid again.
            changes.put(new EnrolmentRow(row.name().value(), null, 0, EnrolmentRow.NO_PUBLIC_KEY));
        }
        changes.put(cluster);
        changed.forEach(changes::put);
        left.forEach(row -> release(changes, row));
    }

    /// Writes a Director that has left its cluster.
    public static void release(ChangeTransaction changes, DirectorRow row) {
        if (row.type() == ManagementMode.POOL) {
            changes.removeDirector(row.name());
        } else {
            changes.removeDrain(row.name());
            changes.put(row);
        }
    }
}
