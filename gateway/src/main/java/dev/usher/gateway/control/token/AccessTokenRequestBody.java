package dev.usher.gateway.control.token;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates an access token.
///
/// @param name null when it is missing or invalid
/// @param listeners the listeners at which the token is valid; empty for all
/// @param sources the source addresses from which it is valid; empty for all
public record AccessTokenRequestBody(
        @Nullable TokenName name,
        Validity validity,
        List<ListenerName> listeners,
        List<IpRange> sources,
        Map<String, String> attributes) {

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

    private static final List<String> VALIDITIES =
            Arrays.stream(Validity.values()).map(Validity::toString).toList();
    private static final Shape.Scalar EXPIRES =
            new Shape.Scalar(Shape.Kind.CHOICE, String.join(", ", VALIDITIES), VALIDITIES, Object::toString);

    public static final Section<AccessTokenRequestBody> KEYS = Section.of(
            AccessTokenRequestBody.class,
            AccessTokenSettings.NAME,
            new Key<Validity>(
                            "expires",
                            EXPIRES,
                            (values, key) -> values.source().optional(key, EXPIRES.expected(), Validity::parse))
                    .orElse(Validity.THREE_MONTHS)
                    .in("validity")
                    .doc("How long it is valid."),
            AccessTokenSettings.LISTENERS,
            AccessTokenSettings.SOURCES,
            TokenAttributes.KEY);

    public AccessTokenRequestBody {
        listeners = List.copyOf(listeners);
        sources = List.copyOf(sources);
        attributes = Map.copyOf(attributes);
    }

    /// Gives a body also without a name, so that its other mistakes are found.
    public static AccessTokenRequestBody read(ConfigSection section) {
        AccessTokenSettings.NAME.required().read(section);
        return KEYS.read(section);
    }
}
