package dev.usher.gateway.control.token;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The key `also_in` of a stored token, and the rules for the clusters that it names. *Confined to one transaction.*
final class TokenClusters {

    private static final int COUNT_MAX = 16;

    static final Key<List<ClusterName>> KEY = Keys.values("also_in", NameSyntax.EXPECTED, ClusterName::new)
            .check((names, values) -> {
                if (names.size() > COUNT_MAX) {
                    values.mistake("also_in", names.size() + " clusters (expected: at most " + COUNT_MAX + ")");
                }
            })
            .removable()
            .doc("Up to " + COUNT_MAX + " further stored clusters that accept it, at routes that name them.");

    private final ReadTransaction records;
    private final List<ClusterSettings> declared;
    private final RuleViolationCollector violations;
    private final Map<ClusterName, Boolean> stored = new HashMap<>();
    private final Map<ClusterName, Integer> addedTokens = new HashMap<>();

    TokenClusters(ReadTransaction records, List<ClusterSettings> declared, RuleViolationCollector violations) {
        this.records = records;
        this.declared = declared;
        this.violations = violations;
    }

    /// Adds a violation for each cluster in the token's `also_in` that cannot accept the token.
    ///
    /// @param at the prefix for the paths of the violations, such as `tokens[0].`
    /// @param before the clusters of `also_in` that have the token already
    void check(String at, TokenRow token, List<ClusterName> before) {
        for (int i = 0; i < token.alsoIn().size(); i++) {
            var cluster = token.alsoIn().get(i);
            var path = at + "also_in[" + i + "]";
            if (token.clusters().indexOf(cluster) <= i) {
                violations.addAt(
                        path, Code.INVALID_VALUE, cluster + " twice (expected: each once, and not the token's own)");
            } else if (!before.contains(cluster)) {
                checkAdded(path, token, cluster);
            }
        }
    }

    private void checkAdded(String path, TokenRow token, ClusterName cluster) {
        if (declared.stream().anyMatch(each -> each.name().equals(cluster))) {
            violations.addAt(
                    path,
                    Code.DECLARED_IN_YAML,
                    cluster + " is declared in the configuration (expected: a stored cluster)");
        } else if (!stored.computeIfAbsent(
                cluster, _ -> records.cluster(cluster).isPresent())) {
            violations.addAt(path, Code.CLUSTER_UNKNOWN, cluster + " (expected: the name of a stored cluster)");
        } else if (records.hasUnrevokedToken(cluster, token.name())) {
            violations.addAt(
                    path,
                    Code.NAME_TAKEN,
                    cluster + " has another token named " + token.name() + " (expected: a name that is free there)");
        } else {
            addedTokens.merge(cluster, 1, Integer::sum);
        }
    }

    /// Adds a violation for each cluster that would have too many tokens with those that were checked.
    void checkCounts() {
        addedTokens.forEach((cluster, added) ->
                AccessTokenRules.checkCount(records.unrevokedTokenCount(cluster) + added, violations));
    }
}
