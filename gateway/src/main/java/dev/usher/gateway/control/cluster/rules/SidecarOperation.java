package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.model.ClusterName;
import java.util.List;
import java.util.function.Function;

/// What operators can ask only of a cluster with sidecars.
public enum SidecarOperation {
    GROWTH,
    ROLLOUT,
    CONFIGURATION_FILE;

    /// Gives the sidecars of `cluster` to `operation`, or the reason why there are none to `rejected`.
    public <T> T run(
            ClusterSettings cluster,
            Function<ClusterSidecars, T> operation,
            Function<List<RuleViolation>, T> rejected) {
        return cluster.sidecars().map(operation).orElseGet(() -> rejected.apply(List.of(refusal(cluster.name()))));
    }

    private RuleViolation refusal(ClusterName pool) {
        var start = pool + " is a pool (expected: a managed or self_managed cluster; ";
        return switch (this) {
            case GROWTH ->
                new RuleViolation(
                        "",
                        Code.INVALID_VALUE,
                        start + "add Directors to a pool at any time with usher edit cluster " + pool + ")");
            case ROLLOUT -> new RuleViolation("", Code.NO_UPDATE_DRIVER, start + PoolKeys.NO_ROLLOUTS + ")");
            case CONFIGURATION_FILE ->
                new RuleViolation(
                        "",
                        Code.NOT_SELF_MANAGED,
                        "cluster " + pool + " is a pool (expected: self_managed; a pool has no sidecars)");
        };
    }
}
