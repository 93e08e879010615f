package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ForwardProxy;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.SecureUrls;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The OpenID provider at which operators log in, and what its groups may do.
public record OidcSettings(
        URI issuer,
        String clientId,
        @Nullable SecretText clientSecret,
        URI redirectUrl,
        List<String> scopes,
        String emailClaim,
        boolean allowUnverifiedEmail,
        String groupsClaim,
        List<GroupPermissions> groups,
        @Nullable SecretText authorities,
        @Nullable SecretText proxy) {

    /// The most groups that may be configured. A session's cookie names its groups, and browsers limit its
    /// length.
    private static final int GROUPS_MAX = 200;

    private static final String URL_EXPECTED = "an https:// URL without ? or #; http:// only on loopback";

    public record GroupPermissions(String name, Set<Permission> permissions) {

        static final Section<GroupPermissions> KEYS = Section.of(
                GroupPermissions.class,
                nonBlank("name").required().doc("The group, exactly as the provider names it."),
                ApiTokenSettings.PERMISSIONS.doc(
                        "What its members may do, with the same roles and permissions as for API tokens."));

        public GroupPermissions {
            permissions = Set.copyOf(permissions);
        }
    }

    public static final Section<OidcSettings> KEYS = Section.of(
            OidcSettings.class,
            Keys.value("issuer", URL_EXPECTED, OidcSettings::parseIssuer)
                    .required()
                    .doc("The provider's URL, below which it serves `/.well-known/openid-configuration`."),
            nonBlank("client_id").required().doc("The name under which Usher is registered at the provider."),
            Keys.secret("client_secret").doc("The client's secret. A public client has none."),
            Keys.value(
                            "redirect_url",
                            "the console's address with the path /login, as " + URL_EXPECTED,
                            OidcSettings::parseRedirectUrl)
                    .required()
                    .doc("The console's page `/login` as browsers reach it, and as it is registered at the provider."),
            Keys.values("scopes", "a scope such as groups", OidcSettings::parseScope)
                    .doc("Scopes to ask for beside `openid` and `email`. Some providers need `groups` or `profile`."),
            nonBlank("email_claim")
                    .orElse("email")
                    .doc("The claim that names the user in the activity log, such as `preferred_username`."),
            Keys.bool("allow_unverified_email", false)
                    .doc(
                            "Admits users with `email_verified: false`. A user who can change their address at the provider"
                                    + " can then appear under another person's address in the activity log."),
            nonBlank("groups_claim")
                    .orElse("groups")
                    .doc(
                            "The claim with the user's groups, in the ID token or UserInfo. Dots lead into a nested claim."),
            Keys.list("groups", GroupPermissions.KEYS)
                    .required("a list of groups with name and permissions")
                    .check(OidcSettings::checkGroups)
                    .doc("Who may log in. A user has the permissions of all of these groups that they are in."),
            Keys.secret("ca", ConfigSection::optionalPem)
                    .in("authorities")
                    .check(TracingSettings::checkAuthorities)
                    .doc("PEM. The authorities to verify the provider with, in place of those that Java trusts."),
            Keys.secret("proxy")
                    .check(OidcSettings::checkProxy)
                    .doc(
                            "The proxy through which the gateway reaches an `https://` provider, as"
                                    + " `http://[USER:PASSWORD@]HOST:PORT`. `HTTPS_PROXY` counts only as `${env:HTTPS_PROXY}`."));

    public OidcSettings {
        scopes = List.copyOf(scopes);
        groups = List.copyOf(groups);
    }

    private static Key<String> nonBlank(String name) {
        return Keys.value(name, "a text that is not empty", text -> require(!text.isBlank(), text));
    }

    private static URI parseIssuer(String text) {
        return parseUrl(text.replaceFirst("/\\.well-known/openid-configuration$", ""));
    }

    private static URI parseRedirectUrl(String text) {
        var url = parseUrl(text);
        return require(url.getPath().matches("(/login)?/?"), url.resolve("/login"));
    }

    private static URI parseUrl(String text) {
        var url = URI.create(text);
        return require(SecureUrls.isSecure(url) && url.getQuery() == null && url.getFragment() == null, url);
    }

    private static String parseScope(String text) {
        return require(text.matches("[!-~&&[^\",\\\\]]+"), text);
    }

    private static <T> T require(boolean valid, T value) {
        if (!valid) {
            throw new IllegalArgumentException("not what the key expects");
        }
        return value;
    }

    private static void checkProxy(SecretText proxy, Values values) {
        try {
            ForwardProxy.parse(proxy);
        } catch (IllegalArgumentException _) {
            values.mistake("proxy", "(not shown) (expected: " + ForwardProxy.EXPECTED + ")");
        }
    }

    private static void checkGroups(List<GroupPermissions> groups, Values values) {
        if (groups.isEmpty() || groups.size() > GROUPS_MAX) {
            values.mistake("groups", groups.size() + " groups (expected: 1.." + GROUPS_MAX + ")");
        }
    }
}
