package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One configured access token of a cluster, without its secret value.
///
/// @param expires when it expires; null for never
/// @param sources the source addresses from which it is valid; empty for all
/// @param listeners the listeners at which it is valid; empty for all
/// @param ofOtherCluster whether it is a stored token of another cluster, whose `also_in` names this one
public record AccessTokenSettings(
        TokenName name,
        TokenDigest digest,
        @Nullable Instant expires,
        List<IpRange> sources,
        Set<ListenerName> listeners,
        Map<String, String> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        boolean ofOtherCluster) {

    private static final String EXPIRES_EXPECTED = "a date and time such as 2027-02-22T00:00:00Z, or unlimited";

    public static final Key<TokenName> NAME = Keys.value("name", NameSyntax.EXPECTED, TokenName::parse)
            .doc("The name of the token in logs and metrics. It must be unique in the cluster.");

    public static final Key<List<IpRange>> SOURCES = IpRangeListReader.key("sources")
            .doc("Where it may be used from: IP addresses, ranges, CIDR blocks; empty for everywhere.");

    public static final Key<List<ListenerName>> LISTENERS = Keys.values(
                    "listeners", NameSyntax.EXPECTED, ListenerName::new)
            .doc("The listeners that accept it; empty for all.");

    private static final Key<Optional<Instant>> EXPIRES = Keys.value(
                    "expires",
                    EXPIRES_EXPECTED,
                    AccessTokenSettings::parseExpiry,
                    end -> end.map(Instant::toString).orElse("unlimited"))
            .required()
            .readBy(AccessTokenSettings::readExpiry)
            .doc("When it expires, or unlimited.");

    static final Section<AccessTokenSettings> KEYS = Section.of(
                    AccessTokenSettings.class,
                    uniqueInCluster(NAME),
                    uniqueInCluster(SettingSyntax.DIGEST),
                    EXPIRES,
                    SOURCES,
                    LISTENERS
                            .check(AccessTokenSettings::checkListeners)
                            .map(Set::copyOf, names -> names.stream().sorted().toList()),
                    TokenAttributes.KEY,
                    TenantSelection.KEY,
                    TokenByteRate.KEY)
            .fixed("ofOtherCluster", false)
            .derive("expires", values -> values.get(EXPIRES).orElse(null))
            .getter("expires", token -> Optional.ofNullable(token.expires));

    public AccessTokenSettings {
        sources = List.copyOf(sources);
        listeners = Set.copyOf(listeners);
        attributes = Map.copyOf(attributes);
    }

    private static <T> Key<T> uniqueInCluster(Key<T> key) {
        return key.required().check((value, values) -> {
            var path = values.source().path();
            var scope = "token " + key.name() + " in " + path.substring(0, path.lastIndexOf('.'));
            values.context(ConfigUniquenessChecker.class).checkUnique(values.source(), key.name(), scope, value);
        });
    }

    /// Reads a token's expiry; empty for `unlimited`. A missing key is a mistake, but a key without a value
    /// means `unlimited`.
    private static Optional<Instant> readExpiry(Values values, String key) {
        if (!values.source().containsKey(key)) {
            values.mistake(key, "missing (expected: " + EXPIRES_EXPECTED + ")");
        }
        var end = values.source().optional(key, EXPIRES_EXPECTED, AccessTokenSettings::parseExpiry);
        return Objects.requireNonNullElse(end, Optional.empty());
    }

    private static Optional<Instant> parseExpiry(String text) {
        return TypedText.meansNever(text) ? Optional.empty() : Optional.of(DurationAndSizeFormat.parseInstant(text));
    }

    /// Adds a mistake if a token names listeners that the file does not declare. All are known by now, as the
    /// listeners of a file are read before its clusters.
    private static void checkListeners(List<ListenerName> listeners, Values values) {
        var registry = values.context(ConfigUniquenessChecker.class);
        var unknown =
                listeners.stream().filter(name -> !registry.isDeclared(name)).toList();
        if (!unknown.isEmpty()) {
            values.mistake("listeners", unknown + " (expected: names of listeners in this file)");
        }
    }
}
