package dev.usher.gateway.control.token;

import dev.usher.foundation.crypto.Sha256;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.OlderGatewayRule;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks the tokens that one request imports by their digests. *Confined to one transaction.*
public final class TokenImport {

    /// The most tokens that one request may import, so that other transactions wait only briefly.
    public static final int TOKENS_MAX = 1_000;

    static final Section<List<AccessTokenRequestBody>> KEYS =
            Section.around(Keys.list("tokens", AccessTokenRequestBody.KEYS));

    private static final TokenDigest OF_NOTHING = TokenDigest.of(Sha256.create().digest());

    private final ReadTransaction records;
    private final Set<TokenDigest> declared;
    private final Set<ListenerName> listeners;
    private final RuleViolationCollector violations;
    private final TokenClusters furtherClusters;
    private final Set<TokenDigest> digests = new HashSet<>();

    /// The result of an import: how many tokens were added, and how many were skipped.
    ///
    /// @param unchanged how many of the tokens the cluster had already
    public record Outcome(int imported, int unchanged) {}

    TokenImport(
            ReadTransaction records,
            List<ClusterSettings> declaredClusters,
            Set<ListenerName> listeners,
            RuleViolationCollector violations) {
        this.records = records;
        this.declared = declaredClusters.stream()
                .flatMap(cluster -> cluster.access().tokens().list().stream())
                .map(AccessTokenSettings::digest)
                .collect(Collectors.toSet());
        this.listeners = listeners;
        this.violations = violations;
        this.furtherClusters = new TokenClusters(records, declaredClusters, violations);
    }

    /// Checks the tokens of an import, adds their violations, and returns the rows to store. It leaves out the
    /// tokens that the cluster has already, so that an import can be repeated.
    List<TokenRow> newRows(ClusterName cluster, List<AccessTokenRequestBody> bodies, Supplier<String> ids, long now) {
        var rows = new ArrayList<TokenRow>();
        if (bodies.isEmpty() || bodies.size() > TOKENS_MAX) {
            violations.addAt("tokens", Code.INVALID_VALUE, bodies.size() + " tokens (expected: 1.." + TOKENS_MAX + ")");
            return rows;
        }
        var names = new HashSet<TokenName>();
        for (int i = 0; i < bodies.size(); i++) {
            var body = bodies.get(i);
            var at = "tokens[" + i + "].";
            if (body.name() == null || body.digest() == null) {
                violations.addAt(
                        at + (body.name() == null ? "name" : "digest"),
                        Code.INVALID_VALUE,
                        "missing (expected: a name and a digest)");
                continue;
            }
            var row = body.toRow(cluster, ids.get(), body.digest(), now);
            if (!isStored(body, row)) {
                boolean nameTaken = !names.add(row.name()) || records.hasUnrevokedToken(cluster, row.name());
                AccessTokenRules.check(body, at, nameTaken, listeners, violations);
                checkDigest(at, row.digest(), "; to import the others, remove the line or entry of " + row.name());
                furtherClusters.check(at, row, List.of());
                rows.add(row);
            }
        }
        AccessTokenRules.checkCount(records.unrevokedTokenCount(cluster) + rows.size(), violations);
        furtherClusters.checkCounts();
        OlderGatewayRule.check(records.runningGateways(), List.of(), rows, violations);
        return rows;
    }

    private boolean isStored(AccessTokenRequestBody body, TokenRow row) {
        return records.tokenWithDigest(row.digest())
                .filter(stored -> stored.endEpochMillis() > row.createdEpochMillis())
                .filter(stored -> {
                    long created = stored.createdEpochMillis();
                    var imported = body.toRow(row.cluster(), stored.id(), row.digest(), created);
                    boolean extended = body.validity().mayBeExtendedTo(created, stored.expiresEpochMillis());
                    return stored.withLastUse(null)
                            .equals(extended ? imported.expiringAt(stored.expiresEpochMillis()) : imported);
                })
                .isPresent();
    }

    void checkDigest(String at, TokenDigest digest, String remedy) {
        var owner = owner(digest);
        if (owner != null) {
            boolean inUse = records.tokenWithDigest(digest)
                    .filter(stored -> stored.revokedEpochMillis() == null && stored.replacedBy() == null)
                    .isPresent();
            violations.addAt(
                    at + "digest",
                    Code.INVALID_VALUE,
                    "that of " + owner + " (expected: the digest of a token that is new here"
                            + (inUse ? "; a token names its further clusters in also_in" : "") + ")" + remedy);
        }
    }

    private @Nullable String owner(TokenDigest digest) {
        var stored = records.tokenWithDigest(digest).orElse(null);
        if (stored != null) {
            var unrevoked = stored.replacedBy() == null ? "token " : "the rotated token ";
            return (stored.revokedEpochMillis() == null ? unrevoked : "the revoked token ") + stored.name()
                    + " of cluster " + stored.cluster();
        }
        if (records.isRetiredToken(digest)) {
            return "a revoked or rotated token";
        }
        if (declared.contains(digest)) {
            return "a token of the configuration file";
        }
        if (digest.equals(OF_NOTHING)) {
            return "an empty text";
        }
        return digests.add(digest) ? null : "an earlier token of this import";
    }

    static String describe(List<TokenRow> rows) {
        return "imported tokens " + rows.stream().map(row -> row.name().value()).collect(Collectors.joining(", "));
    }
}
