package dev.usher.gateway.control.token;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates an access token.
///
/// @param name the token's name; null if it is missing or invalid
/// @param listeners the listeners at which the token is valid; empty for all
/// @param sources the source addresses from which the token is valid; empty for all
/// @param digest the digest of an existing token that is to be imported; null to generate a new token
public record AccessTokenRequestBody(
        @Nullable TokenName name,
        Validity validity,
        List<ListenerName> listeners,
        List<IpRange> sources,
        Map<String, String> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        List<ClusterName> alsoIn,
        @Nullable TokenDigest digest) {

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

        /// Returns the validity with which a token that lives from `start` to `end` was created; `end` is
        /// null for never. For an extended token it returns the longest validity that fits into the token's
        /// life, so that a rotation gives the successor no longer life than that.
        public static Validity between(long start, @Nullable Long end) {
            if (end == null) {
                return UNLIMITED;
            }
            return Stream.of(ONE_YEAR, THREE_MONTHS)
                    .filter(each -> Objects.requireNonNull(AccessTokenRules.expiry(start, each)) <= end)
                    .findFirst()
                    .orElse(ONE_MONTH);
        }

        /// Whether a token that lives from `start` to `end` can be an extended one that was created with this
        /// validity. The store does not keep the first validity, so this is all that can be known.
        public boolean mayBeExtendedTo(long start, @Nullable Long end) {
            var first = AccessTokenRules.expiry(start, this);
            return first != null
                    && (end == null
                            || (end > first && !end.equals(AccessTokenRules.expiry(start, between(start, end)))));
        }

        /// Parses a validity such as `3_months` or `unlimited`, and also forms like `never`, `1y` and `12
        /// months`. Days are refused, as months differ in length.
        ///
        /// @throws IllegalArgumentException with the text and what was expected
        public static Validity parse(String typed) {
            if (TypedText.meansNever(typed)) {
                return UNLIMITED;
            }
            return switch (TypedText.keyword(typed).replaceFirst("_?(?:(mo)(?:nths?)?|(y)(?:r|ears?)?)$", "$1$2")) {
                case "1mo" -> ONE_MONTH;
                case "3mo" -> THREE_MONTHS;
                case "12mo", "1y" -> ONE_YEAR;
                default -> throw new IllegalArgumentException(typed + " (expected: " + EXPIRES.expected() + ")");
            };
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

    static final Key<Validity> VALIDITY = new Key<Validity>(
                    "expires",
                    EXPIRES,
                    (values, key) -> values.source().optional(key, EXPIRES.expected(), Validity::parse))
            .in("validity");

    private static final String DIGEST_EXPECTED = "the 64 hex digits of a SHA-256, with or without sha256:";

    /// The key `digest`, by which an existing token is imported. Error messages do not show its value, which may be
    /// the token itself.
    private static final Key<TokenDigest> DIGEST = new Key<TokenDigest>(
                    "digest",
                    Keys.text(DIGEST_EXPECTED),
                    (values, key) -> values.source().containsKey(key)
                            ? values.source()
                                    .redactedValue(key, DIGEST_EXPECTED, AccessTokenRequestBody::parseDigest)
                                    .orNull()
                            : null)
            .doc("SHA-256 of a token that senders already have. Without it, a value is generated.");

    public static final Section<AccessTokenRequestBody> KEYS = Section.of(
            AccessTokenRequestBody.class,
            AccessTokenSettings.NAME,
            VALIDITY.orElse(Validity.THREE_MONTHS).doc("How long it is valid."),
            AccessTokenSettings.LISTENERS,
            AccessTokenSettings.SOURCES,
            TokenAttributes.KEY,
            TenantSelection.KEY,
            TokenByteRate.KEY,
            TokenClusters.KEY,
            DIGEST);

    public AccessTokenRequestBody {
        listeners = List.copyOf(listeners);
        sources = List.copyOf(sources);
        attributes = Map.copyOf(attributes);
        alsoIn = List.copyOf(alsoIn);
    }

    /// Reads a request body from `section`. A missing name is recorded as a mistake, but a body is still returned,
    /// so that its other mistakes are found.
    public static AccessTokenRequestBody read(ConfigSection section) {
        AccessTokenSettings.NAME.required().read(section);
        return KEYS.read(section);
    }

    private static TokenDigest parseDigest(String text) {
        var digits = text.strip().toLowerCase(Locale.ROOT);
        return TokenDigest.parse(digits.startsWith("sha256:") ? digits : "sha256:" + digits);
    }

    TokenRow toRow(ClusterName cluster, String id, TokenDigest tokenDigest, long now) {
        return new TokenRow(
                id,
                cluster,
                Objects.requireNonNull(name),
                tokenDigest,
                now,
                AccessTokenRules.expiry(now, validity),
                null,
                Set.copyOf(listeners),
                sources.stream().map(IpRange::text).toList(),
                null,
                attributes,
                bytesPerSecond,
                null,
                tenantSelection,
                alsoIn);
    }
}
