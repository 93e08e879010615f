package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.Role;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/// One configured API token, with which a script calls the management API.
public record ApiTokenSettings(TokenName name, String email, TokenDigest digest, Set<Permission> permissions) {

    public static final Pattern EMAIL_SYNTAX = Pattern.compile("[^@\\s]{1,64}@[^@\\s]{1,255}");
    private static final String PERMISSION_NAMES = String.join(", ", Role.withPermissionNames());

    static final Key<String> EMAIL =
            value("email", "an e-mail address", ApiTokenSettings::parseEmail).required();
    static final Key<Set<Permission>> PERMISSIONS = Keys.list(
                    "permissions", Keys.text(PERMISSION_NAMES), ApiTokenSettings::readPermissions)
            .required("a list of " + PERMISSION_NAMES)
            .map(Set::copyOf, List::copyOf);

    static final Section<ApiTokenSettings> KEYS = Section.of(
            ApiTokenSettings.class,
            value("name", NameSyntax.EXPECTED, TokenName::parse)
                    .required()
                    .check(unique("name"))
                    .doc("The name of the API token, unique in this list."),
            EMAIL.doc("Who is responsible for it; shown in the activity log."),
            SettingSyntax.DIGEST.check(unique("digest")),
            PERMISSIONS.doc("What the token may do, as roles or permissions. The role `viewer` reads all objects,"
                    + " `operator` also changes them and creates and deletes Devices, and `admin` has every permission."
                    + " A permission is `CLUSTER_`, `DIRECTOR_` or `DEVICE_`, followed by `READ`, `CREATE`, `UPDATE`"
                    + " or `DELETE`; or `TRAFFIC_TAP`."));

    public ApiTokenSettings {
        permissions = Set.copyOf(permissions);
    }

    private static <T> BiConsumer<T, Values> unique(String key) {
        return (value, values) ->
                ConfigUniquenessChecker.of(values).checkUnique(values.source(), key, "API token " + key, value);
    }

    private static List<Permission> readPermissions(Values values, String key) {
        return values.source().values(key, PERMISSION_NAMES, text -> Role.expand(TypedText.keyword(text))).stream()
                .flatMap(Set::stream)
                .toList();
    }

    private static String parseEmail(String text) {
        if (!EMAIL_SYNTAX.matcher(text).matches()) {
            throw new IllegalArgumentException("not an e-mail address");
        }
        return text;
    }
}
