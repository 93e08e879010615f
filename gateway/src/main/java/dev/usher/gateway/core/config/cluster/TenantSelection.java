package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The keys `tenant_from` and `tenants` of a token or an issuer: the attribute of an OTLP resource that names the
/// resource's tenant, and the tenants that it may name. *Immutable.*
///
/// @param tenantFrom the name of the resource attribute; null if all data has the token's own tenant
/// @param tenants names of tenants, in which `*` stands for any letters, digits, `_` and `-`
public record TenantSelection(@Nullable String tenantFrom, List<String> tenants) {

    public static final TenantSelection NONE = new TenantSelection(null, List.of());

    /// The length of the longest tenant, which is that of the longest value of an attribute.
    public static final int TENANT_LENGTH_MAX = 256;

    private static final int COUNT_MAX = 1000;
    private static final Pattern ATTRIBUTE = Pattern.compile("[^\\p{Z}\\p{C},={}]{1,255}");

    /// Refuses `.*`, which is nearly always meant as a regular expression, and would then match no tenant.
    private static final Pattern TENANT = Pattern.compile("(?!.*\\.\\*)[\\w*-][\\w*.~:@-]{0,255}");

    private static final String ATTRIBUTE_EXPECTED = "the name of one resource attribute, such as k8s.namespace.name";
    private static final String TENANT_EXPECTED = "names such as shop or \"team-*\", each of up to 256"
            + " letters, digits, _, - and *, and after the first also . ~ : @; write * in place of .*";

    public static final Key<String> TENANT_FROM = Keys.value(
                    "tenant_from", ATTRIBUTE_EXPECTED, text -> parse(ATTRIBUTE, text))
            .removable()
            .tagged(Since.level(Since.THIS_RELEASE))
            .doc("The resource attribute that names the tenant of each resource in an OTLP export, such as"
                    + " `k8s.namespace.name`. It needs `tenants`.");

    public static final Key<List<String>> TENANTS = Keys.values("tenants", TENANT_EXPECTED, text -> parse(TENANT, text))
            .removable()
            .tagged(Since.level(Since.THIS_RELEASE))
            .doc("Up to " + COUNT_MAX + " tenants that `tenant_from` may name. `*` stands for any letters, digits,"
                    + " `_` and `-`. Any other resource has the tenant in `attributes`.");

    public static final Section<TenantSelection> KEYS =
            Section.of(TenantSelection.class, TENANT_FROM, TENANTS).check(TenantSelection::check);

    /// Both keys among those of a record with the component `tenantSelection`.
    public static final Key<TenantSelection> KEY = Keys.flat("tenant_selection", KEYS);

    public TenantSelection {
        tenants = List.copyOf(tenants);
    }

    /// Whether resources name their tenants.
    public boolean isEnabled() {
        return tenantFrom != null;
    }

    /// Whether a resource may name the tenant `value`, which is untrusted. An allowed value is one plain segment of
    /// a path, and has no character with which backends separate tenants. Allocates nothing.
    public boolean allows(String value) {
        if (value.isEmpty() || value.length() > TENANT_LENGTH_MAX || !fitsStar(value.charAt(0))) {
            return false;
        }
        for (int i = 0; i < tenants.size(); i++) {
            if (matches(tenants.get(i), value)) {
                return true;
            }
        }
        return false;
    }

    /// Matches without a regular expression, which could take very long with several stars. After a mismatch, only
    /// the last star needs to take one more character.
    private static boolean matches(String pattern, String value) {
        int inPattern = 0;
        int inValue = 0;
        int afterStar = -1;
        int starEnd = 0;
        while (inValue < value.length()) {
            if (inPattern < pattern.length() && pattern.charAt(inPattern) == '*') {
                afterStar = ++inPattern;
                starEnd = inValue;
            } else if (inPattern < pattern.length() && pattern.charAt(inPattern) == value.charAt(inValue)) {
                inPattern++;
                inValue++;
            } else if (afterStar >= 0 && fitsStar(value.charAt(starEnd))) {
                inPattern = afterStar;
                inValue = ++starEnd;
            } else {
                return false;
            }
        }
        while (inPattern < pattern.length() && pattern.charAt(inPattern) == '*') {
            inPattern++;
        }
        return inPattern == pattern.length();
    }

    private static boolean fitsStar(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
    }

    private static String parse(Pattern syntax, String text) {
        if (!syntax.matcher(text).matches()) {
            throw new IllegalArgumentException("not of the form " + syntax);
        }
        return text;
    }

    private void check(Values values) {
        if (tenants.size() > COUNT_MAX) {
            values.mistake("tenants", tenants.size() + " tenants (expected: at most " + COUNT_MAX + ")");
        }
        if (tenantFrom != null && tenants.isEmpty() && values.source().count("tenants") == 0) {
            values.mistake(
                    "tenants",
                    "missing (expected: the tenants that " + tenantFrom + " may name, such as [shop, \"team-*\"])");
        }
        if (tenantFrom == null && !tenants.isEmpty() && !values.has("tenant_from")) {
            values.mistake("tenant_from", "missing beside tenants (expected: " + ATTRIBUTE_EXPECTED + ")");
        }
    }
}
