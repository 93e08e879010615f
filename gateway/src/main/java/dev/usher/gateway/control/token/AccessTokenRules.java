package dev.usher.gateway.control.token;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.model.ListenerName;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rules for new tokens: limits, unique names, listeners, expiry. Pure functions.
public final class AccessTokenRules {

    /// The most unrevoked tokens that one cluster may have.
    static final int VALID_MAX = 100_000;

    /// How many revoked tokens of a cluster are kept, to be listed.
    static final int REVOKED_MAX = 1_000;

    private AccessTokenRules() {}

    /// How many revoked tokens one creation deletes at most, so that other gateways' transactions wait
    /// briefly.
    static final int DELETED_MAX = 50;

    /// Returns the tokens of `existing` to delete when a token is created: the longest-revoked ones beyond
    /// [#REVOKED_MAX], and at most [#DELETED_MAX].
    static List<TokenRow> revokedToDelete(Collection<TokenRow> existing) {
        var revoked = existing.stream()
                .filter(token -> token.revokedEpochMillis() != null)
                .sorted(Comparator.comparing(TokenRow::revokedEpochMillis))
                .toList();
        return revoked.subList(0, Math.clamp(revoked.size() - REVOKED_MAX, 0, DELETED_MAX));
    }

    /// When a token created at `created` expires: on the same day and time of a later month or year in UTC,
    /// or on that month's last day if it has no such day; null for never.
    public static @Nullable Long expiry(long created, Validity validity) {
        var start = Instant.ofEpochMilli(created).atZone(ZoneOffset.UTC);
        var end = switch (validity) {
            case ONE_MONTH -> start.plusMonths(1);
            case THREE_MONTHS -> start.plusMonths(3);
            case ONE_YEAR -> start.plusYears(1);
            case UNLIMITED -> null;
        };
        return end == null ? null : end.toInstant().toEpochMilli();
    }

    /// Adds a violation if a cluster would have more than [#VALID_MAX] tokens that are not revoked.
    ///
    /// @param unrevoked how many such tokens the cluster would have after the change
    static void checkCount(int unrevoked, RuleViolationCollector violations) {
        if (unrevoked > VALID_MAX) {
            violations.add("", Code.LIMIT_REACHED, unrevoked + " tokens (expected: at most " + VALID_MAX + ")");
        }
    }

    /// Adds a violation for each rule that `body` breaks.
    ///
    /// @param at the prefix for the paths of the violations, such as `tokens[0].`
    /// @param nameTaken whether a token of the cluster that is not revoked has the name
    /// @param listeners all configured listeners
    static void check(
            AccessTokenRequestBody body,
            String at,
            boolean nameTaken,
            Set<ListenerName> listeners,
            RuleViolationCollector violations) {
        if (nameTaken) {
            violations.addAt(
                    at + "name",
                    Code.NAME_TAKEN,
                    body.name() + " (expected: a unique name; another token of the cluster has it and is not revoked)");
        }
        checkListeners(at, body.listeners(), listeners, violations);
    }

    private static void checkListeners(
            String at, List<ListenerName> requested, Set<ListenerName> listeners, RuleViolationCollector violations) {
        var seen = new HashSet<ListenerName>();
        for (int i = 0; i < requested.size(); i++) {
            var path = at + "listeners[" + i + "]";
            var listener = requested.get(i);
            if (!listeners.contains(listener)) {
                violations.addAt(path, Code.LISTENER_UNKNOWN, listener + " (expected: the name of a listener)");
            } else if (!seen.add(listener)) {
                violations.addAt(path, Code.INVALID_VALUE, listener + " twice (expected: each once)");
            }
        }
    }
}
