package dev.usher.gateway.control.cluster.rules;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and deletion of Directors, and computes the rows that result.
public final class DirectorRules {

    /// As many as can connect to one gateway.
    static final int COUNT_MAX = 1000;

    private DirectorRules() {}

    /// The new Director, or null if there are errors.
    public static @Nullable DirectorRow create(
            ValidationContext context, String json, long now, RuleViolationCollector violations) {
        var body = violations.read(json, section -> readNew(section, now));
        if (body == null) {
            return null;
        }
        if (body.named) {
            CommonRules.checkNewName(
                    body.row.name().value(), "Director", storedNames(context), declaredNames(context), violations);
        }
        CommonRules.checkLimit(context.directors(), COUNT_MAX, "Directors", violations);
        return violations.hasNoErrors() ? body.row : null;
    }

    static Stream<DirectorName> storedNames(ValidationContext context) {
        return context.directors().stream().map(DirectorRow::name);
    }

    static Stream<DirectorName> declaredNames(ValidationContext context) {
        return context.declared().clusters().stream().flatMap(cluster -> cluster.directorNames().stream());
    }

    /// @param named whether the request has a valid name
    private record NewDirector(DirectorRow row, boolean named) {}

    private static NewDirector readNew(ConfigSection section, long now) {
        var name = DirectorSettings.NAME.read(section);
        var type = Objects.requireNonNullElse(DirectorRow.TYPE.read(section), ManagementMode.SELF_MANAGED);
        var blank = new DirectorRow(DirectorSettings.blank(name), type, null, false, 1, now);
        return new NewDirector(DirectorRow.KEYS.readOver(blank, section), name != null);
    }

    /// The Director `before` with the changes of `json`, or null if there are errors.
    public static @Nullable DirectorRow update(
            ValidationContext context, DirectorRow before, String json, RuleViolationCollector violations) {
        var after = violations.read(json, section -> DirectorRow.KEYS.readOver(before, section));
        if (after == null) {
            return null;
        }
        violations.addAll(checkStandalone(
                context,
                before.name(),
                "a standalone Director; change its address, port and services by editing cluster "
                        + context.clusterOf(before.name())));
        CommonRules.checkSameName(before.name(), after.name(), ", as its certificates contain it", violations);
        CommonRules.checkSameType(before.type(), after.type(), violations);
        CommonRules.checkSameEnabled(before.enabled(), after.enabled(), violations);
        return violations.hasNoErrors() ? after : null;
    }

    /// Why a Director cannot be changed individually: it is in a cluster. Empty if it can.
    public static List<RuleViolation> checkStandalone(ValidationContext context, DirectorName name) {
        var way = poolOf(context, name) == null
                ? "only deleting the cluster releases it"
                : "drain it, or remove it from the pool";
        return checkStandalone(context, name, "a standalone Director; " + way);
    }

    private static @Nullable ClusterSettings poolOf(ValidationContext context, DirectorName name) {
        return Stream.concat(
                        context.clusters().stream().map(ClusterRow::settings), context.declared().clusters().stream())
                .filter(cluster -> cluster.isPool() && cluster.director(name) != null)
                .findFirst()
                .orElse(null);
    }

    /// Why a Director cannot be enabled or disabled individually; empty if it can, as in a pool, which has no quorum.
    public static List<RuleViolation> checkSetEnabled(ValidationContext context, DirectorRow row, boolean enabled) {
        var pool = poolOf(context, row.name());
        if (pool != null && context.declared().clusterOf(row.name()) == null) {
            return pool.enabled() ? List.of() : checkStandalone(context, row.name(), "an enabled pool");
        }
        return enabled ? checkEnable(context, row) : checkStandalone(context, row.name());
    }

    /// @param expected what the operator can do instead
    private static List<RuleViolation> checkStandalone(ValidationContext context, DirectorName name, String expected) {
        var cluster = context.clusterOf(name);
        var detail = name + " is in cluster " + cluster + " (expected: " + expected + ")";
        return cluster == null ? List.of() : List.of(new RuleViolation("", Code.DIRECTOR_IN_CLUSTER, detail));
    }

    /// Why a Director cannot be enabled individually; empty if it can. For one that was disabled when it
    /// joined its cluster, the message says how to enable it.
    private static List<RuleViolation> checkEnable(ValidationContext context, DirectorRow row) {
        var cluster = context.clusterOf(row.name());
        return cluster == null || context.cluster(cluster) == null || isEnabledItself(row)
                ? checkStandalone(context, row.name())
                : checkStandalone(
                        context,
                        row.name(),
                        "a change of the cluster, with enabled: true for " + row.name() + " in its directors");
    }

    /// Whether the Director itself is enabled, even if its cluster is disabled.
    static boolean isEnabledItself(DirectorRow row) {
        return Objects.requireNonNullElse(row.enabledBeforeClusterDisabled(), row.enabled());
    }

    /// Why a Director cannot be deleted: its cluster, or Devices assigned to it. Empty if it can.
    public static List<RuleViolation> checkDelete(ValidationContext context, DirectorName name) {
        var violations = new RuleViolationCollector();
        violations.addAll(checkStandalone(context, name));
        violations.addAll(CommonRules.checkNoDevices(name, context.assignedDevices(name)));
        return violations.errors();
    }

    /// @param enabledBefore its state from before its cluster was disabled; null while that is enabled
    public static DirectorRow withEnabled(DirectorRow row, boolean enabled, @Nullable Boolean enabledBefore) {
        return nextRevisionWith(row, enabled, enabledBefore, row.configurationDelivered());
    }

    public static DirectorRow nextRevision(DirectorRow row) {
        return nextRevisionWith(row, row.enabled(), row.enabledBeforeClusterDisabled(), row.configurationDelivered());
    }

    /// The Director as standalone, in its state from before its cluster was disabled.
    static DirectorRow releasedFromCluster(DirectorRow row) {
        var enabledBefore = row.enabledBeforeClusterDisabled();
        return nextRevisionWith(row, enabledBefore == null ? row.enabled() : enabledBefore, null, false);
    }

    private static DirectorRow nextRevisionWith(
            DirectorRow row, boolean enabled, @Nullable Boolean enabledBefore, boolean delivered) {
        return new DirectorRow(
                row.settings().withEnabled(enabled),
                row.type(),
                enabledBefore,
                delivered,
                row.revision() + 1,
                row.createdEpochMillis());
    }
}
