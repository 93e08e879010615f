package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/// Makes the policies of clusters for tests.
public final class SampleSettings {

    private SampleSettings() {}

    /// Reads policies as the store has them; throws IllegalArgumentException with all mistakes.
    public static ClusterPolicies parse(String json) {
        var read = ClusterPolicies.parseWithMistakes(json);
        var policies = read.value();
        if (policies == null || !read.mistakes().isEmpty()) {
            throw new IllegalArgumentException("cluster policies: " + read.mistakes());
        }
        return policies;
    }

    public static JsonObject stored(ClusterPolicies policies) {
        return new JsonObject(Since.stored(ClusterPolicies.KEYS, policies));
    }

    public static BalancingSettings balancing(BalancingPolicy policy) {
        return BalancingSettings.KEYS.fixed("policy", policy).defaults();
    }

    public static ClusterPolicies policies(BalancingPolicy policy, HealthSettings health, RetrySettings retry) {
        return new ClusterPolicies(balancing(policy), health, retry, Map.of(), null, null);
    }

    public static ClusterPolicies policies(
            BalancingSettings balancing, RebalanceSettings rebalance, HealthSettings health, RetrySettings retry) {
        var both = BalancingSettings.KEYS.fixed("rebalance", rebalance).readOver(balancing, ConfigSection.empty());
        return new ClusterPolicies(both, health, retry, Map.of(), null, null);
    }
}
