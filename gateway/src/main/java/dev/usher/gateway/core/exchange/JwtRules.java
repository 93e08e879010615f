package dev.usher.gateway.core.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.foundation.crypto.Sha256;
import dev.usher.gateway.core.config.cluster.AttributeSource;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.exchange.JwtVerdict.Admitted;
import dev.usher.gateway.core.exchange.JwtVerdict.Refused;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.SignedClaims;
import dev.usher.gateway.core.snapshot.Token;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a cluster admits the claims of a JWT, and turns admitted claims into a `Token` like a stored
/// one. *Stateless.*
public final class JwtRules {

    private static final long LEEWAY_MILLIS = 60_000;

    /// How many milliseconds before the end of an expired JWT's leeway the gateway begins to end its TCP
    /// connections in an orderly way.
    private static final long WIND_DOWN_MILLIS = 15_000;

    private JwtRules() {}

    /// Returns the time, in milliseconds since the epoch, at which the gateway begins to end a TCP connection
    /// that uses `token`. That is the expiry of a stored token, and shortly before the end of the leeway for a
    /// JWT.
    public static long windDownMillis(Token token) {
        return token.expiresAtMillis() - (token.jwt() == null ? 0 : WIND_DOWN_MILLIS);
    }

    public static JwtVerdict judge(Cluster cluster, SignedClaims claims) {
        var trusting = cluster.issuers().stream()
                .filter(each -> each.keySource().equals(claims.source()))
                .toList();
        var verdict = judge(cluster, trusting, claims);
        if (verdict instanceof Refused(var cause, var detail, var _)) {
            for (var issuer : trusting) {
                if (claims.subjectFor(issuer) != null) {
                    return new Refused(cause, detail, token(cluster, issuer, claims, Map.of(), 0));
                }
            }
        }
        return verdict;
    }

    private static JwtVerdict judge(Cluster cluster, List<IssuerSettings> trusting, SignedClaims claims) {
        var addressed = trusting.stream()
                .filter(each -> each.isAddressedBy(claims.values().apply(each.audienceClaim())))
                .toList();
        if (addressed.isEmpty()) {
            return wrongAudience(trusting, claims);
        }
        for (var issuer : addressed) {
            var subject = claims.subjectFor(issuer);
            if (subject != null && issuer.admits(subject)) {
                return identify(cluster, issuer, claims);
            }
        }
        return wrongSubject(addressed, claims);
    }

    private static Refused wrongAudience(List<IssuerSettings> trusting, SignedClaims claims) {
        var found = trusting.stream()
                .map(IssuerSettings::audienceClaim)
                .distinct()
                .flatMap(claim -> itemsOf(claims.values().apply(claim)))
                .toList();
        return Refused.of(
                RejectionCause.JWT_AUDIENCE,
                anyOf(trusting, each -> each.audienceClaim().path()),
                found,
                anyOf(trusting, IssuerSettings::audience));
    }

    private static Stream<String> itemsOf(@Nullable Object value) {
        Stream<?> all = value instanceof List<?> several ? several.stream() : Stream.ofNullable(value);
        return all.filter(String.class::isInstance).map(String.class::cast);
    }

    private static Refused wrongSubject(List<IssuerSettings> addressed, SignedClaims claims) {
        for (var issuer : addressed) {
            var subject = claims.subjectFor(issuer);
            if (subject != null) {
                return Refused.of(
                        RejectionCause.JWT_SUBJECT,
                        issuer.subjectClaim().path(),
                        subject,
                        "one of the subjects of " + anyOf(addressed, IssuerSettings::name));
            }
        }
        var claim = addressed.getFirst().subjectClaim();
        return Refused.of(
                RejectionCause.JWT_MALFORMED,
                claim.path(),
                claims.values().apply(claim),
                "a text of 1 to " + TokenName.SUBJECT_MAX + " characters, or another subject_claim");
    }

    /// Checks a JWT that was admitted earlier against the cluster's current issuers and keys, and returns the
    /// new verdict.
    @SuppressWarnings("ReferenceEquality") // Unchanged issuers are the same list in the next snapshot.
    public static JwtVerdict judgeAgain(Cluster cluster, Token token) {
        var jwt = Objects.requireNonNull(token.jwt());
        var claims = jwt.claims();
        var verdict = jwt.judgedBy() == cluster.issuers() ? new Admitted(token) : judge(cluster, claims);
        boolean keysChanged = verdict instanceof Admitted
                ? claims.keyWithdrawn().getAsBoolean()
                : cluster.issuers().stream()
                        .anyMatch(each -> each.name().equals(jwt.issuer())
                                && !each.keySource().equals(claims.source()));
        if (keysChanged) {
            return new Refused(RejectionCause.JWT_LAPSED, "the keys of issuer " + jwt.issuer() + " have changed");
        }
        return verdict instanceof Admitted
                ? verdict
                : new Refused(RejectionCause.TOKEN_REVOKED, "no issuer admits " + token.name() + " any more");
    }

    /// Returns a refusal if an admitted JWT has expired or is not valid yet at `nowMillis`, or null while it is
    /// valid. Both limits have a minute of leeway.
    public static @Nullable Refused checkTimes(Token token, long nowMillis) {
        var claims = Objects.requireNonNull(token.jwt()).claims();
        if (nowMillis >= token.expiresAtMillis()) {
            return new Refused(
                    RejectionCause.TOKEN_EXPIRED,
                    "The JWT of " + token.name() + " expired on " + Instant.ofEpochMilli(claims.expiresMillis()) + ".");
        }
        return nowMillis + LEEWAY_MILLIS >= claims.notBeforeMillis()
                ? null
                : new Refused(
                        RejectionCause.JWT_NOT_YET_VALID,
                        "The JWT of " + token.name() + " is valid from "
                                + Instant.ofEpochMilli(claims.notBeforeMillis()) + ".");
    }

    /// Returns the verdict that the cluster would give on a valid JWT with the token name `name`, or null if
    /// the name belongs to none of its issuers. Attributes that would come from claims get the placeholder
    /// `CLAIM`.
    public static @Nullable JwtVerdict judgeByName(Cluster cluster, TokenName name) {
        for (var issuer : cluster.issuers()) {
            var subject = name.subjectAt(issuer.name());
            if (subject != null) {
                var values = new HashMap<AttributeSource, String>();
                cluster.issuers()
                        .forEach(each -> each.attributes().values().forEach(from -> values.put(from, "CLAIM")));
                values.put(issuer.audienceClaim(), issuer.audience());
                values.put(issuer.subjectClaim(), subject);
                long never = Long.MAX_VALUE - LEEWAY_MILLIS;
                return judge(
                        cluster,
                        new SignedClaims(issuer.keySource(), () -> false, 0, never, claim -> values.get(claim)));
            }
        }
        return null;
    }

    public static String anyOf(List<IssuerSettings> issuers, Function<IssuerSettings, String> value) {
        return issuers.stream().map(value).distinct().collect(Collectors.joining(" or "));
    }

    private static JwtVerdict identify(Cluster cluster, IssuerSettings issuer, SignedClaims claims) {
        var attributes = new HashMap<String, String>();
        for (var each : issuer.attributes().entrySet()) {
            switch (each.getValue()) {
                case AttributeSource.Fixed(var text) -> attributes.put(each.getKey(), text);
                case AttributeSource.Claim claim -> {
                    var value = claims.values().apply(claim);
                    var text = value instanceof String || value instanceof Long ? String.valueOf(value) : "";
                    if (!TokenAttributes.isExactValue(text)) {
                        return Refused.of(
                                RejectionCause.JWT_CLAIM,
                                "claim " + claim.path(),
                                value,
                                value == null
                                        ? "a claim of the token; a nested one is written as /outer/inner"
                                        : TokenAttributes.VALUE_EXPECTED + ", without spaces at the ends");
                    }
                    attributes.put(each.getKey(), text);
                }
            }
        }
        return new Admitted(token(cluster, issuer, claims, attributes, claims.expiresMillis() + LEEWAY_MILLIS));
    }

    private static Token token(
            Cluster cluster,
            IssuerSettings issuer,
            SignedClaims claims,
            Map<String, String> attributes,
            long endMillis) {
        var name = TokenName.ofJwt(issuer.name(), Objects.requireNonNull(claims.subjectFor(issuer)));
        // The digest is taken of a text with a line feed. No stored token can contain one, so none has
        // this digest.
        var digest = TokenDigest.of(Sha256.create().digest((cluster.name() + "\n" + name).getBytes(UTF_8)));
        return new Token(
                name,
                digest,
                endMillis,
                Set.of(),
                null,
                attributes,
                issuer.tenantSelection(),
                issuer.bytesPerSecond(),
                new Token.Jwt(claims, issuer.name(), cluster.issuers()));
    }
}
