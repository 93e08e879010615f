package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.RollingUpdateSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsLevelsTest {

    private static final Map<String, Enum<?>[]> CHOICES = Map.of(
            "type", ManagementMode.values(),
            "balancing.policy", ClusterPolicies.BalancingPolicy.values(),
            "health.check", HealthSettings.CheckKind.values(),
            "services.*.protocol", ServiceSettings.Protocol.values(),
            "update.method", RollingUpdateSettings.Method.values());

    private static final String UNKNOWN = "qqqqqqqqqqqqqqqq";

    @Test
    void everyKeyAndEveryChoiceHasALevel() {
        var entries = new ArrayList<>(keysBelow(""));
        entries.removeAll(CHOICES.keySet());
        CHOICES.forEach((key, values) -> Stream.of(values)
                .forEach(value -> entries.add(key + ": " + value.name().toLowerCase(Locale.ROOT))));

        assertThat(entries).contains("services.*.tls.ca", "balancing.rebalance.grace");
        assertThat(entries)
                .as("settings that need a new level in SettingsLevels")
                .filteredOn(entry -> SettingsLevels.level(entry) == SettingsLevels.UNLISTED)
                .isEmpty();
    }

    @Test
    void defaultsNeedOnlyTheFirstLevel() {
        var policies = ClusterPolicies.parse("""
                {"update": {"mode": "auto", "method": "immediate", "version": "1.0.0"}}""");
        var cluster = ClusterFixtures.settings(new ClusterName("eu-west"), ManagementMode.MANAGED, List.of());

        assertThat(SettingsLevels.needed(cluster.withPolicies(policies)).values())
                .containsOnly(1);
    }

    @Test
    void aScheduleWithoutCronIsBeyondTheReleasedLevels() {
        var policies = ClusterPolicies.parse("""
                {"update": {"mode": "auto", "method": "schedule", "version": "1.0.0", "interval": "1h"}}""");
        var cluster = ClusterFixtures.settings(new ClusterName("eu-west"), ManagementMode.MANAGED, List.of());

        assertThat(SettingsLevels.needed(cluster.withPolicies(policies)))
                .containsEntry("update.method: schedule without cron", 3);
    }

    /// The reader names the keys of a section when it meets an unknown one.
    private static List<String> keysBelow(String path) {
        if (path.equals("services")) {
            return keysBelow("services.*");
        }
        var json = JsonObject.of(UNKNOWN, 1);
        for (var key : path.isEmpty()
                ? List.<String>of()
                : List.of(path.split("\\.", -1)).reversed()) {
            json = JsonObject.of(key.replace("*", "http"), json);
        }
        var known = ClusterPolicies.parseWithMistakes(json.encode()).mistakes().stream()
                .filter(mistake -> mistake.path().endsWith(UNKNOWN))
                .flatMap(mistake -> Stream.of(
                        mistake.problem().replaceAll(".*expected: |\\)$", "").split(", ", -1)))
                .toList();
        return known.isEmpty()
                ? List.of(path)
                : known.stream()
                        .flatMap(key -> keysBelow(path.isEmpty() ? key : path + "." + key).stream())
                        .toList();
    }
}
