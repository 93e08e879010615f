package dev.usher.gateway.control.token;

import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.model.ClusterName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request that changes the settings of a stored token, extends the token, or does both.
///
/// @param validity how long the token is valid from now on; null to leave its expiry as it is
public record TokenUpdate(
        Map<String, String> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        List<ClusterName> alsoIn,
        @Nullable Validity validity) {

    public static final Section<TokenUpdate> KEYS = Section.of(
            TokenUpdate.class,
            TokenAttributes.KEY,
            TenantSelection.KEY,
            TokenByteRate.KEY,
            TokenClusters.KEY,
            AccessTokenRequestBody.VALIDITY.doc("Extends a valid token: how long it is valid from now on."));

    /// Returns a request that leaves `row` unchanged.
    static TokenUpdate of(TokenRow row) {
        return new TokenUpdate(row.attributes(), row.tenantSelection(), row.bytesPerSecond(), row.alsoIn(), null);
    }

    /// Returns `row` with this request applied. Adds a violation if the token cannot be extended as requested.
    TokenRow applyTo(TokenRow row, long now, RuleViolationCollector violations) {
        var changed =
                row.withSettings(attributes, tenantSelection, bytesPerSecond).inClusters(row.cluster(), alsoIn);
        if (validity == null) {
            return changed;
        }
        var extended = changed.expiringAt(AccessTokenRules.expiry(now, validity));
        if (extended.endEpochMillis() < row.endEpochMillis()) {
            var present = row.expiresEpochMillis() == null ? "does not expire" : "is valid until " + endOf(row);
            violations.addAt(
                    "expires",
                    Code.INVALID_VALUE,
                    validity + " would shorten token " + row.name() + ", which " + present
                            + " (expected: a later end; to end a token earlier, rotate or revoke it)");
        } else if (row.replacedBy() != null && validity == Validity.UNLIMITED) {
            violations.addAt(
                    "expires",
                    Code.INVALID_VALUE,
                    validity + " (expected: a limited time, as token " + row.name() + " was rotated)");
        }
        return extended;
    }

    /// Adds a violation if the change from `before` to `after` alters the expiry of a token that has expired
    /// already, or moves the expiry into the past.
    static void checkExpiry(TokenRow before, TokenRow after, long now, RuleViolationCollector violations) {
        if (after.endEpochMillis() == before.endEpochMillis()) {
            return;
        }
        if (before.endEpochMillis() <= now) {
            violations.add(
                    "",
                    Code.INVALID_VALUE,
                    "token " + before.name() + " expired on " + endOf(before)
                            + " (expected: a token that is still valid; rotate this one to get a new value)");
        } else if (after.endEpochMillis() <= now) {
            violations.add(
                    "",
                    Code.NOT_REVERTIBLE,
                    "the former expiry of token " + before.name() + ", " + endOf(after)
                            + ", has passed (expected: a time in the future; to end the token now, revoke it)");
        }
    }

    private static Instant endOf(TokenRow row) {
        return Instant.ofEpochMilli(row.endEpochMillis());
    }
}
