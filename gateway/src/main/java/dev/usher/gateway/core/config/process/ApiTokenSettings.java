package dev.usher.gateway.core.config.process;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One configured API token, with which a script calls the management API.
///
/// @param email who is responsible for it, as the activity log shows
public record ApiTokenSettings(TokenName name, String email, TokenDigest digest, Set<Permission> permissions) {

    private static final Pattern EMAIL = Pattern.compile("[^@\\s]{1,64}@[^@\\s]{1,255}");
    private static final String PERMISSION_NAMES =
            Arrays.stream(Permission.values()).map(Permission::name).collect(Collectors.joining(", "));

    public ApiTokenSettings {
        permissions = Set.copyOf(permissions);
    }

    static ApiTokenSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var name = section.value("name", NameSyntax.EXPECTED, TokenName::new);
        var email = section.value("email", "an e-mail address", ApiTokenSettings::parseEmail);
        var digest = section.redactedValue("digest", SettingSyntax.DIGEST_EXPECTED, SettingSyntax::parseDigest);
        var permissions = readPermissions(section);
        registry.checkUnique(section, "name", "API token name", name.orNull());
        registry.checkUnique(section, "digest", "API token digest", digest.orNull());
        section.rejectUnknownKeys();
        return new ApiTokenSettings(name.get(), email.get(), digest.get(), permissions);
    }

    static Set<Permission> readPermissions(ConfigSection section) {
        var permissions = section.values(
                "permissions",
                PERMISSION_NAMES,
                text -> Permission.valueOf(TypedText.keyword(text).toUpperCase(Locale.ROOT)));
        if (section.count("permissions") == 0) {
            section.addMistake("permissions", "missing (expected: a list of " + PERMISSION_NAMES + ")");
        }
        return Set.copyOf(permissions);
    }

    static String parseEmail(String text) {
        if (!EMAIL.matcher(text).matches()) {
            throw new IllegalArgumentException("not an e-mail address");
        }
        return text;
    }
}
