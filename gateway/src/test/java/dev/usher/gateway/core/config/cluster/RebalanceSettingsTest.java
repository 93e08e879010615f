package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RebalanceSettingsTest {
    @Test
    void survivesTheStore() {
        var policies = parse("{\"automatic\": false, \"percent_per_second\": 7, \"delay\": \"3s\", \"grace\": \"1h\"}");

        assertThat(policies.rebalance())
                .isEqualTo(new RebalanceSettings(false, 7, Duration.ofSeconds(3), Duration.ofHours(1)));
        assertThat(ClusterPolicies.parse(new JsonObject(Map.<String, Object>copyOf(policies.sections())).encode()))
                .isEqualTo(policies);
    }

    @Test
    void defaultsAreNotStoredSoThatOlderGatewaysCanReadTheCluster() {
        assertThat(parse("{}").sections().get("balancing")).containsOnlyKeys("policy");
    }

    @Test
    void thePaceCannotBeZero() {
        assertThatThrownBy(() -> parse("{\"percent_per_second\": 0}")).hasMessageContaining("1..100");
    }

    private static ClusterPolicies parse(String rebalance) {
        return ClusterPolicies.parse("{\"balancing\": {\"rebalance\": " + rebalance + "}}");
    }
}
