package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.core.model.Permission;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One configured operator who may log in.
///
/// @param email unique, ignoring case
public record UserSettings(String email, PasswordHash hash, Set<Permission> permissions) {

    public UserSettings {
        permissions = Set.copyOf(permissions);
    }

    static UserSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var email = section.value("email", "an e-mail address", ApiTokenSettings::parseEmail);
        var secret = section.secret("password_hash");
        var permissions = ApiTokenSettings.readPermissions(section);
        var text = secret.orNull();
        var hash = text == null ? null : parseHash(section, text.reveal());
        var address = email.orNull();
        registry.checkUnique(
                section,
                "email",
                "e-mail address of a user",
                address == null ? null : address.toLowerCase(Locale.ROOT));
        section.rejectUnknownKeys();
        secret.get();
        return new UserSettings(email.get(), hash == null ? PLACEHOLDER : hash, permissions);
    }

    /// Stands in for an invalid hash, whose mistake is already reported.
    private static final PasswordHash PLACEHOLDER =
            PasswordHash.of(PasswordHash.Cost.DEFAULT, new byte[16], new byte[32]);

    private static @Nullable PasswordHash parseHash(ConfigSection section, String text) {
        try {
            var hash = PasswordHash.parse(text);
            if (hash.cost().weak()) {
                section.addWarning(
                        "password_hash", "passwords can be guessed fast (expected: a cost such as m=65536,t=3,p=1)");
            }
            return hash;
        } catch (IllegalArgumentException _) {
            section.addMistake("password_hash", "(not shown) (expected: " + PasswordHash.EXPECTED + ")");
            return null;
        }
    }
}
