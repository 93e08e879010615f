package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.ParsedJsonBody;
import dev.usher.gateway.core.config.cluster.HealthSettings.CheckKind;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Balancing, health check, retry, service and update settings of a cluster. The store holds them as JSON with
/// the keys of the configuration file.
///
/// @param services how to speak to the Directors' services; the default settings apply to those not listed
/// @param update null for no rolling updates
public record ClusterPolicies(
        BalancingSettings balancing,
        RebalanceSettings rebalance,
        HealthSettings health,
        RetrySettings retry,
        Map<ServiceName, ServiceSettings> services,
        @Nullable RollingUpdateSettings update) {

    /// How the balancer picks one of the eligible Directors.
    public enum BalancingPolicy {
        /// Of two picked at random the one with fewer requests in flight for its weight.
        LEAST_REQUESTS,
        /// Each in turn; all weights but 0 count the same.
        ROUND_ROBIN,
        /// In turn, each as often as its weight says.
        WEIGHTED,
        /// The same one for the same source address, token or header.
        CONSISTENT_HASH
    }

    public static final ClusterPolicies DEFAULTS = new ClusterPolicies(
            BalancingSettings.DEFAULT,
            RebalanceSettings.DEFAULT,
            HealthSettings.DEFAULT,
            RetrySettings.DEFAULT,
            Map.of(),
            null);

    public ClusterPolicies {
        services = Map.copyOf(services);
    }

    /// Reads all sections. A given section replaces the whole one of `base`, and `null` resets it
    /// to its defaults.
    ///
    /// @param cluster whose Directors must have the services that are named; null to leave that check to the caller
    static ClusterPolicies read(
            ConfigSection section,
            ClusterPolicies base,
            @Nullable ClusterName cluster,
            ConfigUniquenessChecker registry) {
        var balancing = givenOrBase(
                section,
                "balancing",
                section.section("balancing", ClusterPolicies::readBalancing).orNull(),
                new BalancingSection(base.balancing, base.rebalance));
        var health = section.section("health", child -> HealthSettings.read(child, cluster, registry));
        var retry = section.section("retry", RetrySettings::read);
        var services = section.section("services", ServiceSettings::readAll);
        var update = section.optionalSection("update", RollingUpdateSettings::read);
        return new ClusterPolicies(
                balancing.settings,
                balancing.rebalance,
                givenOrBase(section, "health", health.orNull(), base.health),
                givenOrBase(section, "retry", retry.orNull(), base.retry),
                givenOrBase(section, "services", services.orNull(), base.services),
                section.containsKey("update") ? update : base.update);
    }

    /// Reads all sections, and leaves the check of the service to the caller.
    static ClusterPolicies readEdit(ConfigSection section, ClusterPolicies base) {
        return read(section, base, null, new ConfigUniquenessChecker());
    }

    private record BalancingSection(BalancingSettings settings, RebalanceSettings rebalance) {}

    private static BalancingSection readBalancing(ConfigSection section) {
        var settings = BalancingSettings.read(section);
        var rebalance = section.section("rebalance", RebalanceSettings::read).orNull();
        section.rejectUnknownKeys();
        return new BalancingSection(settings, rebalance == null ? RebalanceSettings.DEFAULT : rebalance);
    }

    private static <T> T givenOrBase(ConfigSection section, String key, @Nullable T given, T base) {
        return section.containsKey(key) && given != null ? given : base;
    }

    /// Parses a JSON object of [#sections].
    ///
    /// @throws IllegalArgumentException with all mistakes in it
    public static ClusterPolicies parse(String json) {
        var read = parseWithMistakes(json);
        var policies = read.value();
        if (policies == null || !read.mistakes().isEmpty()) {
            throw new IllegalArgumentException("cluster policies: " + read.mistakes());
        }
        return policies;
    }

    /// Parses a JSON object of [#sections]; a value with a mistake gets its default.
    public static ParsedJsonBody<ClusterPolicies> parseWithMistakes(String json) {
        return ConfigReader.parseStoredJson(json, section -> {
            var policies = readEdit(section, DEFAULTS);
            section.rejectUnknownKeys();
            return policies;
        });
    }

    /// The [#sections] for the store: older gateways that share it can read them unless a newer setting is in use.
    public Map<String, Map<String, Object>> storedSections() {
        var sections = sections();
        if (update != null) {
            sections.put("update", update.storedValues());
        }
        return sections;
    }

    /// The values of each section by their keys: a Boolean, an Integer, a String or again a map each. `services` and
    /// `update` are left out if there are none, and so is `balancing.rebalance` with its defaults.
    public Map<String, Map<String, Object>> sections() {
        var sections = new LinkedHashMap<String, Map<String, Object>>();
        var balancingValues = balancing.values();
        if (!rebalance.equals(RebalanceSettings.DEFAULT)) {
            balancingValues.put("rebalance", rebalance.values());
        }
        sections.put("balancing", balancingValues);
        var healthValues = new LinkedHashMap<String, Object>();
        healthValues.put("check", lowerCaseName(health.check()));
        healthValues.put("service", health.service().value());
        healthValues.put("path", health.path());
        healthValues.put("interval", DurationAndSizeFormat.format(health.interval()));
        healthValues.put("timeout", DurationAndSizeFormat.format(health.timeout()));
        if (!health.silenceTimeout().equals(HealthSettings.DEFAULT.silenceTimeout())) {
            healthValues.put("silence_timeout", DurationAndSizeFormat.format(health.silenceTimeout()));
        }
        healthValues.put("healthy_after", health.healthyAfter());
        healthValues.put("unhealthy_after", health.unhealthyAfter());
        sections.put("health", healthValues);
        var retryValues = new LinkedHashMap<String, Object>();
        retryValues.put("budget_percent", retry.budgetPercent());
        retryValues.put("minimum_per_second", retry.minimumPerSecond());
        sections.put("retry", retryValues);
        if (!services.isEmpty()) {
            var serviceValues = new LinkedHashMap<String, Object>();
            new TreeMap<>(services).forEach((name, settings) -> serviceValues.put(name.value(), settings.values()));
            sections.put("services", serviceValues);
        }
        if (update != null) {
            sections.put("update", update.values());
        }
        return sections;
    }

    /// Whether the sidecars' health checks use TLS, as requests to the checked service do. With `check: tcp`
    /// they only connect.
    public boolean healthCheckUsesTls() {
        var service = services.getOrDefault(health.service(), ServiceSettings.DEFAULT);
        return health.check() != CheckKind.TCP && service.tls() != null;
    }

    static String lowerCaseName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
