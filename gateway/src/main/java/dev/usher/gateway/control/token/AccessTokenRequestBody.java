package dev.usher.gateway.control.token;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates an access token.
///
/// @param name null when it is missing or invalid
/// @param listeners the listeners at which the token is valid; empty for all
/// @param sources the source addresses from which it is valid, as the operator wrote them; empty for all
public record AccessTokenRequestBody(
        @Nullable TokenName name, Validity validity, List<ListenerName> listeners, List<String> sources) {

    /// How long a new token is valid.
    public enum Validity {
        ONE_MONTH("1_month"),
        THREE_MONTHS("3_months"),
        ONE_YEAR("1_year"),
        UNLIMITED("unlimited");

        private final String text;

        Validity(String text) {
            this.text = text;
        }

        private static String expected() {
            return Arrays.stream(values()).map(Validity::toString).collect(Collectors.joining(", "));
        }

        private static Validity parse(String requested) {
            return Arrays.stream(values())
                    .filter(validity -> validity.text.equals(TypedText.keyword(requested)))
                    .findFirst()
                    .orElseThrow(IllegalArgumentException::new);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public AccessTokenRequestBody {
        listeners = List.copyOf(listeners);
        sources = List.copyOf(sources);
    }

    public static AccessTokenRequestBody read(ConfigSection section) {
        var name = section.value("name", NameSyntax.EXPECTED, TokenName::new);
        var validity = section.value("expires", Validity.expected(), Validity::parse, Validity.THREE_MONTHS);
        var listeners = section.values("listeners", NameSyntax.EXPECTED, ListenerName::new);
        var sources = IpRangeListReader.read(section, "sources");
        section.rejectUnknownKeys();
        return new AccessTokenRequestBody(
                name.orNull(),
                validity,
                listeners,
                sources.stream().map(IpRange::text).toList());
    }
}
