package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a Director's cluster allows an operation on that Director alone.
public final class SingleDirectorRules {

    private SingleDirectorRules() {}

    /// Why a Director cannot be changed individually: it is in a cluster. Empty if it can.
    public static List<RuleViolation> checkStandalone(ValidationContext context, DirectorName name) {
        var cluster = clusterOf(context, name);
        if (cluster == null) {
            return List.of();
        }
        var way = ClusterRules.memberRules(cluster.type()).howToLeave();
        return DirectorRules.checkStandalone(context, name, "a standalone Director; " + way);
    }

    /// Why a Director cannot be enabled or disabled individually; empty if it can.
    public static List<RuleViolation> checkSetEnabled(ValidationContext context, DirectorRow row, boolean enabled) {
        var cluster = clusterOf(context, row.name());
        if (cluster == null || context.declared().clusterOf(row.name()) != null) {
            return checkStandalone(context, row.name());
        }
        var expected = ClusterRules.memberRules(cluster.type()).setEnabledProblem(cluster, row, enabled);
        return expected == null ? List.of() : DirectorRules.checkStandalone(context, row.name(), expected);
    }

    /// Why a Director cannot be deleted: its cluster, or Devices assigned to it. Empty if it can.
    public static List<RuleViolation> checkDelete(ValidationContext context, DirectorName name) {
        var violations = new RuleViolationCollector();
        violations.addAll(checkStandalone(context, name));
        violations.addAll(CommonRules.checkNoDevices(name, context.assignedDevices(name)));
        return violations.errors();
    }

    private static @Nullable ClusterSettings clusterOf(ValidationContext context, DirectorName name) {
        return Stream.concat(
                        context.clusters().stream().map(ClusterRow::grownSettings),
                        context.declared().clusters().stream())
                .filter(cluster -> cluster.director(name) != null)
                .findFirst()
                .orElse(null);
    }
}
