package dev.usher.gateway.control.token;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request to rotate a token. The successor takes the name, so that manifests go on describing the current token.
///
/// @param validity how long the successor is valid; null for the same validity as the old token had
public record TokenRotation(Duration overlap, AccessTokenRequestBody.@Nullable Validity validity) {

    public static final Section<TokenRotation> KEYS = Section.of(
            TokenRotation.class,
            Keys.duration("overlap", "168h", "0s", "8760h")
                    .doc("How long the old token stays valid, unless it expires earlier."),
            AccessTokenRequestBody.VALIDITY.doc(
                    "How long the new token is valid; by default as long as the old one was."));

    /// How many characters of its name a rotated token keeps. That leaves room for the suffix `.old-` and 8 digits
    /// of the id within the 64 characters of a name.
    private static final int NAME_KEPT_MAX = 51;

    static void check(TokenRow old, ReadTransaction records, RuleViolationCollector violations) {
        if (old.replacedBy() != null) {
            violations.add(
                    "",
                    Code.INVALID_VALUE,
                    "token " + old.name() + " was rotated already (expected: its successor, " + old.replacedBy() + ")");
        } else if (old.clusters().stream().anyMatch(cluster -> records.hasUnrevokedToken(cluster, oldName(old)))) {
            violations.add("", Code.NAME_TAKEN, oldName(old) + " is taken (expected: free, for the old token)");
        }
        old.clusters()
                .forEach(cluster -> AccessTokenRules.checkCount(records.unrevokedTokenCount(cluster) + 1, violations));
    }

    TokenRow successor(TokenRow old, String id, TokenDigest digest, long now) {
        var asBefore = AccessTokenRequestBody.Validity.between(old.createdEpochMillis(), old.expiresEpochMillis());
        var expires = AccessTokenRules.expiry(now, Objects.requireNonNullElse(validity, asBefore));
        return new TokenRow(
                id,
                old.cluster(),
                old.name(),
                digest,
                now,
                expires,
                null,
                old.listeners(),
                old.sources(),
                null,
                old.attributes(),
                old.bytesPerSecond(),
                null,
                old.tenantSelection(),
                old.alsoIn());
    }

    TokenRow predecessor(TokenRow old, String successor, long now) {
        return old.replaced(successor, oldName(old), now + overlap.toMillis());
    }

    private static TokenName oldName(TokenRow old) {
        return new TokenName(start(old.name().value(), NAME_KEPT_MAX) + ".old-" + start(old.id(), 8));
    }

    private static String start(String text, int length) {
        return text.substring(0, Math.min(length, text.length()));
    }
}
