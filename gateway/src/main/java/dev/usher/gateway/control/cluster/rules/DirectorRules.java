package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.DirectorRequestBody;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and deletion of Directors, and computes the rows that result.
public final class DirectorRules {

    /// As many as can connect to one gateway.
    static final int COUNT_MAX = 1000;

    static final int NAME_MIN = 3;
    static final String NAME_EXPECTED = "3 to 64 characters";

    private DirectorRules() {}

    /// The new Director, or null if there are errors.
    public static @Nullable DirectorRow create(
            ValidationContext context, DirectorRequestBody body, long now, RuleViolationCollector violations) {
        var name = body.name();
        if (name != null) {
            checkNewName(context, name, violations);
        }
        if (context.directors().size() >= COUNT_MAX) {
            violations.add("", Code.LIMIT_REACHED, COUNT_MAX + " Directors (expected: at most " + COUNT_MAX + ")");
        }
        var type = body.type();
        if (name == null || type == null || !violations.hasNoErrors()) {
            return null;
        }
        return new DirectorRow(
                name,
                type,
                Objects.requireNonNullElse(body.address(), ""),
                Objects.requireNonNullElse(body.coordinationPort(), 0),
                Objects.requireNonNullElse(body.services(), Map.of()),
                Objects.requireNonNullElse(body.enabled(), true),
                null,
                false,
                1,
                now);
    }

    private static void checkNewName(ValidationContext context, DirectorName name, RuleViolationCollector violations) {
        if (name.value().length() < NAME_MIN) {
            violations.add("name", Code.NAME_TOO_SHORT, "name: " + name + " (expected: " + NAME_EXPECTED + ")");
        }
        context.directors().stream()
                .map(DirectorRow::name)
                .filter(name::equalsIgnoreCase)
                .forEach(other -> violations.add(
                        "name", Code.NAME_TAKEN, ClusterRules.nameTakenMessage(name, "there is a Director " + other)));
        context.declared().clusters().stream()
                .flatMap(cluster -> cluster.directors().stream())
                .map(DirectorSettings::name)
                .filter(name::equalsIgnoreCase)
                .forEach(other -> violations.add(
                        "name",
                        Code.NAME_TAKEN,
                        ClusterRules.nameTakenMessage(name, "Director " + other + " of the configuration has it")));
    }

    /// The Director `before` with the changes of `body`, or null if there are errors.
    public static @Nullable DirectorRow update(
            ValidationContext context,
            DirectorRow before,
            DirectorRequestBody body,
            RuleViolationCollector violations) {
        violations.addAll(checkStandalone(
                context,
                before.name(),
                "change its address, port and services by editing cluster " + context.clusterOf(before.name())));
        if (body.name() != null && !body.name().equals(before.name())) {
            violations.add(
                    "name",
                    Code.NAME_FIXED,
                    "name: " + body.name() + " (expected: " + before.name()
                            + ", as its certificates contain it; delete it and create another)");
        }
        if (body.type() != null && body.type() != before.type()) {
            violations.add(
                    "type",
                    Code.TYPE_FIXED,
                    "type: " + body.type().label() + " (expected: "
                            + before.type().label() + "; delete it and create another)");
        }
        if (body.enabled() != null && body.enabled() != before.enabled()) {
            violations.add(
                    "enabled",
                    Code.ENABLED_ELSEWHERE,
                    "enabled: " + body.enabled() + " (expected: " + before.enabled()
                            + "; use the operations enable and disable)");
        }
        if (!violations.hasNoErrors()) {
            return null;
        }
        return new DirectorRow(
                before.name(),
                before.type(),
                Objects.requireNonNullElse(body.address(), before.address()),
                Objects.requireNonNullElse(body.coordinationPort(), before.port()),
                Objects.requireNonNullElse(body.services(), before.services()),
                before.enabled(),
                before.enabledBeforeClusterDisabled(),
                before.configurationDelivered(),
                before.revision(),
                before.createdEpochMillis());
    }

    /// Why a Director cannot be changed individually: it is in a cluster. Empty if it can.
    public static List<RuleViolation> checkStandalone(ValidationContext context, DirectorName name) {
        return checkStandalone(context, name, "only deleting the cluster releases it");
    }

    private static List<RuleViolation> checkStandalone(ValidationContext context, DirectorName name, String advice) {
        var cluster = context.clusterOf(name);
        return cluster == null
                ? List.of()
                : List.of(new RuleViolation(
                        "",
                        Code.DIRECTOR_IN_CLUSTER,
                        name + " is in cluster " + cluster + " (expected: a standalone Director; " + advice + ")"));
    }

    /// Why a Director cannot be enabled individually; empty if it can. For one that was disabled when it
    /// joined its cluster, the message says how to enable it.
    public static List<RuleViolation> checkEnable(ValidationContext context, DirectorRow row) {
        var cluster = context.clusterOf(row.name());
        return cluster == null || context.cluster(cluster) == null || isEnabledItself(row)
                ? checkStandalone(context, row.name())
                : List.of(new RuleViolation(
                        "",
                        Code.DIRECTOR_IN_CLUSTER,
                        row.name() + " is in cluster " + cluster + " (expected: a change of the cluster, with enabled:"
                                + " true for " + row.name() + " in its directors)"));
    }

    /// Whether the Director itself is enabled, even if its cluster is disabled.
    static boolean isEnabledItself(DirectorRow row) {
        return Objects.requireNonNullElse(row.enabledBeforeClusterDisabled(), row.enabled());
    }

    /// Why a Director cannot be deleted: its cluster, or Devices assigned to it. Empty if it can.
    public static List<RuleViolation> checkDelete(ValidationContext context, DirectorName name) {
        var violations = new RuleViolationCollector();
        violations.addAll(checkStandalone(context, name));
        var devices = context.assignedDevices(name);
        if (!devices.isEmpty()) {
            violations.add(
                    "",
                    Code.DEVICES_ASSIGNED,
                    name + " has Devices " + NameListFormatter.format(devices)
                            + " (expected: none; reassign or remove them first)");
        }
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
                row.name(),
                row.type(),
                row.address(),
                row.port(),
                row.services(),
                enabled,
                enabledBefore,
                delivered,
                row.revision() + 1,
                row.createdEpochMillis());
    }
}
