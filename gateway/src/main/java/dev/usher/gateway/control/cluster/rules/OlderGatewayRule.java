package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.control.store.SettingsLevels;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import java.util.List;
import java.util.Map;

/// Refuses a setting that a running gateway of an older version cannot read. That gateway would leave the setting
/// out, and would refuse every change of the object that has it.
public final class OlderGatewayRule {

    private OlderGatewayRule() {}

    /// Adds a violation for each setting in `after` that a running gateway of an older version cannot read. A
    /// setting that `before` has already only gives a warning, since the change may well be one of the
    /// cluster's access rules.
    public static void check(
            List<RunningGateway> gateways,
            ClusterSettings before,
            ClusterSettings after,
            RuleViolationCollector violations) {
        check(gateways, SettingsLevels.needed(before), SettingsLevels.needed(after), violations);
    }

    /// Adds a violation for each setting of a standalone Director that a running gateway of an older version
    /// cannot read, and so would not take into a cluster. A setting that `before` has already only gives a
    /// warning.
    public static void check(
            List<RunningGateway> gateways,
            DirectorSettings before,
            DirectorSettings after,
            RuleViolationCollector violations) {
        check(gateways, SettingsLevels.needed(before), SettingsLevels.needed(after), violations);
    }

    /// Adds a violation for each setting of the tokens `after` that a running gateway of an older version cannot
    /// read. A setting that the tokens `before` have already only gives a warning.
    public static void check(
            List<RunningGateway> gateways,
            List<TokenRow> before,
            List<TokenRow> after,
            RuleViolationCollector violations) {
        check(gateways, SettingsLevels.needed(before), SettingsLevels.needed(after), violations);
    }

    /// Adds a violation for each setting in `needed` that a running gateway is too old to read, or only a
    /// warning if `stored` has the setting already. Both maps give the settings level that a gateway needs, by
    /// the path of the setting.
    private static void check(
            List<RunningGateway> gateways,
            Map<String, Integer> stored,
            Map<String, Integer> needed,
            RuleViolationCollector violations) {
        needed.forEach((setting, level) -> {
            var older = gateways.stream()
                    .filter(gateway -> gateway.settingsLevel() < level)
                    .map(RunningGateway::name)
                    .distinct()
                    .toList();
            if (older.isEmpty()) {
                return;
            }
            var key = setting.split(":|\\.\\*|(?<=^directors)\\.", 2)[0];
            var problem = setting + " cannot be read by the older version of gateway" + (older.size() == 1 ? " " : "s ")
                    + String.join(", ", older);
            if (stored.containsKey(setting)) {
                violations.addWarning(
                        key,
                        Code.OLDER_GATEWAY,
                        problem + ", which may not apply this change (expected: an upgrade there)");
            } else {
                violations.add(key, Code.OLDER_GATEWAY, problem + " (expected: this setting after the upgrade there)");
            }
        });
    }
}
