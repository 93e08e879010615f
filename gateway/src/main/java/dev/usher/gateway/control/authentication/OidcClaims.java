package dev.usher.gateway.control.authentication;

import dev.usher.gateway.core.config.process.ApiTokenSettings;
import dev.usher.gateway.core.config.process.OidcSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads a user's e-mail address and groups from verified claims.
///
/// @param sources the claims of the ID token, then those of the UserInfo endpoint; the first that has a claim counts
record OidcClaims(OidcSettings settings, List<Map<String, Object>> sources) {

    boolean isComplete() {
        return claim(settings.emailClaim()) != null && claim(settings.groupsClaim()) != null;
    }

    /// Refuses an address that the provider calls unverified: anybody could appear under it in the activity log.
    String email() {
        var value = claim(settings.emailClaim());
        if (!(value instanceof String email)
                || !ApiTokenSettings.EMAIL_SYNTAX.matcher(email).matches()
                || !email.matches("\\P{C}+")) {
            throw OidcException.refused("claim " + settings.emailClaim() + ": " + Objects.toString(value, "missing")
                    + " (expected: an e-mail address)");
        }
        if (settings.emailClaim().equals("email") && "false".equals(String.valueOf(claim("email_verified")))) {
            throw OidcException.refused("claim email_verified of " + email + ": false (expected: true)");
        }
        return email;
    }

    /// The configured groups that the user is in; refuses a user who is in none.
    List<String> groups() {
        var value = claim(settings.groupsClaim());
        List<?> claimed = value instanceof List<?> list ? list : Collections.singletonList(value);
        var groups = settings.groups().stream()
                .map(OidcSettings.GroupPermissions::name)
                .filter(claimed::contains)
                .toList();
        if (groups.isEmpty()) {
            throw OidcException.refused("claim " + settings.groupsClaim() + " of " + email() + ": "
                    + Objects.toString(value, "missing") + " (expected: a group of admin.oidc.groups"
                    + (value == null ? "; check admin.oidc.scopes and groups_claim)" : ")"));
        }
        return groups;
    }

    private @Nullable Object claim(String name) {
        return sources.stream()
                .map(source -> find(source, name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /// The whole name comes first, as some claims are named by URLs with dots.
    private static @Nullable Object find(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        return !claims.containsKey(name) && dot > 0 && claims.get(name.substring(0, dot)) instanceof Map<?, ?> nested
                ? find(nested, name.substring(dot + 1))
                : claims.get(name);
    }
}
