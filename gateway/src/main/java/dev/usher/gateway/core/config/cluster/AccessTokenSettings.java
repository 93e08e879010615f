package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One configured access token of a cluster, without its secret value.
///
/// @param expires null for never
/// @param sources the source addresses from which it is valid; empty for all
/// @param listeners the listeners at which it is valid; empty for all
public record AccessTokenSettings(
        TokenName name,
        TokenDigest digest,
        @Nullable Instant expires,
        List<IpRange> sources,
        Set<ListenerName> listeners) {

    private static final String EXPIRES_EXPECTED = "a date and time such as 2027-02-22T00:00:00Z, or unlimited";

    /// Wraps an instant that may be null, as a parser must not return null.
    private record Expiry(@Nullable Instant instant) {}

    public AccessTokenSettings {
        sources = List.copyOf(sources);
        listeners = Set.copyOf(listeners);
    }

    /// @param scope the section in which names and digests have to be unique
    static AccessTokenSettings read(ConfigSection section, String scope, ConfigUniquenessChecker registry) {
        var name = section.value("name", NameSyntax.EXPECTED, TokenName::new);
        var digest = section.redactedValue("digest", SettingSyntax.DIGEST_EXPECTED, SettingSyntax::parseDigest);
        var expires = section.optional("expires", EXPIRES_EXPECTED, AccessTokenSettings::parseExpiry);
        var sources = IpRangeListReader.read(section, "sources");
        var listeners = section.values("listeners", NameSyntax.EXPECTED, ListenerName::new);
        if (!section.containsKey("expires")) {
            section.addMistake("expires", "missing (expected: " + EXPIRES_EXPECTED + ")");
        }
        registry.checkUnique(section, "name", "token name in " + scope, name.orNull());
        registry.checkUnique(section, "digest", "token digest in " + scope, digest.orNull());
        // A deferred check keeps its section in memory, and a file can have 100,000 tokens.
        if (!listeners.stream().allMatch(registry::isDeclared)) {
            section.deferCheck(() -> checkListeners(section, listeners, registry));
        }
        section.rejectUnknownKeys();
        return new AccessTokenSettings(
                name.get(), digest.get(), expires == null ? null : expires.instant, sources, Set.copyOf(listeners));
    }

    private static Expiry parseExpiry(String text) {
        return new Expiry(text.equalsIgnoreCase("unlimited") ? null : DurationAndSizeFormat.parseInstant(text));
    }

    private static void checkListeners(
            ConfigSection section, List<ListenerName> listeners, ConfigUniquenessChecker registry) {
        var unknown =
                listeners.stream().filter(name -> !registry.isDeclared(name)).toList();
        if (!unknown.isEmpty()) {
            section.addMistake("listeners", unknown + " (expected: names of listeners in this file)");
        }
    }
}
