package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RebalanceSettingsTest {
    @Test
    void survivesTheStore() {
        var policies = parse("{\"automatic\": false, \"percent_per_second\": 7, \"delay\": \"3s\", \"grace\": \"1h\"}");

        assertThat(policies.balancing().rebalance())
                .isEqualTo(new RebalanceSettings(false, 7, Duration.ofSeconds(3), Duration.ofHours(1)));
        assertThat(SampleSettings.parse(SampleSettings.stored(policies).encode()))
                .isEqualTo(policies);
    }

    @Test
    void thePaceCannotBeZero() {
        assertThatThrownBy(() -> parse("{\"percent_per_second\": 0}")).hasMessageContaining("1..100");
    }

    private static ClusterPolicies parse(String rebalance) {
        return SampleSettings.parse("{\"balancing\": {\"rebalance\": " + rebalance + "}}");
    }
}
