package dev.usher.gateway.control.store;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Which stored settings of a cluster each version of Usher reads. A level has all settings of the levels below it.
///
/// Each gateway announces its level with its heartbeat. A level that was released never changes: a new key, or a new
/// value of a key with a fixed set of values, belongs to a new level. It must be stored only where it differs from its
/// default, or no cluster could be changed beside an older gateway.
public final class SettingsLevels {

    private static final String SCHEDULE_WITHOUT_CRON = "update.method: schedule without cron";

    /// A key, or `key: value` for a key with a fixed set of values. Level 1 comes first.
    private static final List<Set<String>> LEVELS = List.of(
            Set.of(
                    "type: managed",
                    "type: self_managed",
                    "balancing.policy: least_requests",
                    "balancing.policy: round_robin",
                    "health.check: http",
                    "health.check: tcp",
                    "health.check: grpc",
                    "health.service",
                    "health.path",
                    "health.interval",
                    "health.timeout",
                    "health.healthy_after",
                    "health.unhealthy_after",
                    "retry.budget_percent",
                    "retry.minimum_per_second",
                    "update.mode",
                    "update.method: immediate",
                    "update.method: schedule",
                    "update.version",
                    "update.cron",
                    "update.interval",
                    "update.drain_timeout",
                    "update.health_timeout",
                    "update.soak"),
            Set.of(
                    "directors.weight",
                    "directors.zone",
                    "balancing.policy: weighted",
                    "balancing.policy: consistent_hash",
                    "balancing.hash_on",
                    "balancing.hash_load_limit",
                    "balancing.slow_start",
                    "balancing.prefer_local_zone",
                    "balancing.local_zone_min_percent",
                    "balancing.circuit_breaker.max_in_flight",
                    "balancing.circuit_breaker.failures",
                    "balancing.rebalance.automatic",
                    "balancing.rebalance.percent_per_second",
                    "balancing.rebalance.delay",
                    "balancing.rebalance.grace",
                    "services.*.protocol: auto",
                    "services.*.protocol: http1",
                    "services.*.protocol: h2c",
                    "services.*.protocol: h2",
                    "services.*.tls.enabled",
                    "services.*.tls.ca",
                    "services.*.tls.server_name",
                    "update.time_zone",
                    "update.canary",
                    "update.allow_version_skip"),
            Set.of("balancing.panic_threshold", "health.silence_timeout", SCHEDULE_WITHOUT_CRON));

    /// The level that this version reads.
    public static final int CURRENT = LEVELS.size();

    /// The level of a setting that no level has: it is refused beside any gateway, this one included.
    static final int UNLISTED = CURRENT + 1;

    private SettingsLevels() {}

    /// The level that each stored setting of `cluster` needs, by the setting's entry in its level.
    public static SortedMap<String, Integer> needed(ClusterSettings cluster) {
        var levels = new TreeMap<String, Integer>();
        add("type", cluster.type().name().toLowerCase(Locale.ROOT), levels);
        for (var director : cluster.directors()) {
            if (director.weight() != DirectorSettings.DEFAULT_WEIGHT) {
                add("directors.weight", director.weight(), levels);
            }
            if (!director.zone().isEmpty()) {
                add("directors.zone", director.zone(), levels);
            }
        }
        cluster.policies().storedSections().forEach((section, values) -> add(section, values, levels));
        var update = cluster.policies().update();
        if (update != null && update.isScheduledByInterval()) {
            levels.put(SCHEDULE_WITHOUT_CRON, level(SCHEDULE_WITHOUT_CRON));
        }
        return levels;
    }

    private static void add(String key, Object value, Map<String, Integer> levels) {
        if (value instanceof Map<?, ?> section) {
            section.forEach((name, child) -> add(key + "." + (key.equals("services") ? "*" : name), child, levels));
        } else {
            var entry = level(key) == UNLISTED ? key + ": " + value : key;
            levels.put(entry, level(entry));
        }
    }

    static int level(String entry) {
        for (int level = 1; level <= CURRENT; level++) {
            if (LEVELS.get(level - 1).contains(entry)) {
                return level;
            }
        }
        return UNLISTED;
    }
}
