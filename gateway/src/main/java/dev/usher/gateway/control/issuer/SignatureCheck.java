package dev.usher.gateway.control.issuer;

import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.JwtVerdict.Refused;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The check of one JWT against the keys of a cluster's issuers, which may have to wait for a fetch.
///
/// Several sources can have the same `iss`, as Kubernetes clusters do by default. A token counts only for the issuers
/// whose own source has its key. *Confined to the checking thread.*
final class SignatureCheck {

    private final Cluster cluster;
    private final List<IssuerSettings> issuers;
    private final IpAddress sender;
    private final String text;
    private final Function<IssuerSettings.KeySource, @Nullable IssuerKeys> sources;

    /// The [IssuerKeys#mark] of each key source at the time when it was first found without the token's key.
    private final Map<IssuerKeys, Long> marks = new HashMap<>();

    private boolean triedKey;
    private boolean signed;

    /// Creates a check against the keys of some or all of the cluster's issuers.
    ///
    /// @param issuers the issuers whose keys are tried
    SignatureCheck(
            Cluster cluster,
            List<IssuerSettings> issuers,
            IpAddress sender,
            String text,
            Function<IssuerSettings.KeySource, @Nullable IssuerKeys> sources) {
        this.cluster = cluster;
        this.issuers = issuers;
        this.sender = sender;
        this.text = text;
        this.sources = sources;
    }

    /// Checks the JWT and returns the verdict. The result is empty if the check has to wait for a fetch of keys;
    /// `again` is then called after the fetch.
    Optional<JwtVerdict> run(Runnable again) {
        return UnverifiedJwt.parse(text, jwt -> Optional.ofNullable(judge(jwt, again)), Optional::of);
    }

    /// Whether the check has verified the signature against at least one key, which is its expensive part. A
    /// successful verification against a withdrawn key does not count.
    boolean hasTriedKey() {
        return triedKey;
    }

    /// Whether a current key of an issuer has signed the JWT, whatever the cluster thinks of its claims.
    boolean isSigned() {
        return signed;
    }

    Cluster cluster() {
        return cluster;
    }

    private @Nullable JwtVerdict judge(UnverifiedJwt jwt, Runnable again) {
        var candidates = issuers.stream()
                .filter(each -> each.issuer().equals(jwt.issuer()))
                .map(IssuerSettings::keySource)
                .distinct()
                .toList();
        if (candidates.isEmpty()) {
            return Refused.of(
                    RejectionCause.JWT_ISSUER,
                    "iss",
                    jwt.issuer(),
                    JwtRules.anyOf(cluster.issuers(), IssuerSettings::issuer));
        }
        var otherKind = JwtKind.check(jwt);
        return otherKind == null ? judgeByAny(candidates, jwt, again) : otherKind;
    }

    private @Nullable JwtVerdict judgeByAny(
            List<IssuerSettings.KeySource> candidates, UnverifiedJwt jwt, Runnable again) {
        JwtVerdict refusal = null;
        var undecided = new ArrayList<IssuerKeys>();
        for (var candidate : candidates) {
            var keys = sources.apply(candidate);
            if (keys == null) {
                return new Refused(RejectionCause.JWT_UNCHECKED, "the issuers have just changed");
            }
            var verdict = judgeBy(keys, jwt);
            if (verdict instanceof JwtVerdict.Admitted) {
                return verdict;
            }
            if (verdict == null) {
                undecided.add(keys);
            } else if (!isOfAddressedEntry(refusal)) {
                refusal = verdict;
            }
        }
        if (refusal != null) {
            // Only a source that has not been read yet is likely to have the same key.
            undecided.removeIf(keys -> !keys.keys().isEmpty());
        }
        undecided.removeIf(keys -> keys.isNewerThan(marks.computeIfAbsent(keys, IssuerKeys::mark)));
        if (!undecided.isEmpty()) {
            return awaitKeys(undecided, jwt, again);
        }
        if (refusal != null) {
            return refusal;
        }
        return unknownKey(jwt);
    }

    /// Whether `refusal` comes from an issuer entry whose audience the token has. Entries with different proxies
    /// have the same keys, and the entry with the token's audience knows best what is wrong, so its refusal is
    /// preferred.
    private static boolean isOfAddressedEntry(@Nullable JwtVerdict refusal) {
        return refusal instanceof Refused(var cause, var _, var _)
                && (cause == RejectionCause.JWT_SUBJECT
                        || cause == RejectionCause.JWT_CLAIM
                        || cause == RejectionCause.JWT_MALFORMED);
    }

    /// Judges the JWT by the keys of one source. Returns null if none of the keys has signed the token or has its
    /// key id, as the token may then be signed by a key that was not fetched yet.
    private @Nullable JwtVerdict judgeBy(IssuerKeys keys, UnverifiedJwt jwt) {
        for (var key : keys.keys()) {
            if (jwt.mayBeOf(key) && key.fits(jwt.algorithm())) {
                triedKey = true;
                if (key.hasSigned(jwt.signed())) {
                    signed = true;
                    return JwtRules.judge(cluster, jwt.signedBy(key, keys.source, cluster.issuers()));
                }
            }
        }
        var named = keys.keys().stream().filter(jwt::names).toList();
        if (named.isEmpty()) {
            return null;
        }
        return named.stream().anyMatch(key -> key.fits(jwt.algorithm()))
                ? wrongSignature()
                : Refused.of(RejectionCause.JWT_ALGORITHM, "alg", jwt.algorithm(), "that of the key which kid names");
    }

    private @Nullable Refused awaitKeys(List<IssuerKeys> undecided, UnverifiedJwt jwt, Runnable again) {
        var refusal = Refused.of(
                RejectionCause.JWT_UNCHECKED,
                "kid",
                jwt.keyId(),
                "a known key; the keys are fetched at most every " + IssuerKeys.PAUSE.toSeconds() + "s");
        for (var keys : undecided) {
            if (keys.tryAwaitFetch(sender, again)) {
                return null;
            }
            var problem = keys.problem();
            if (problem != null) {
                refusal = new Refused(RejectionCause.JWT_KEYS_UNAVAILABLE, problem);
            }
        }
        return undecided.stream().allMatch(keys -> keys.problem() == null && isOfWithdrawnKey(keys, jwt))
                ? unknownKey(jwt)
                : refusal;
    }

    /// Whether a key that the issuer has withdrawn has signed the JWT. Only the signature proves that, as a new key
    /// may have the id of an old one.
    private boolean isOfWithdrawnKey(IssuerKeys keys, UnverifiedJwt jwt) {
        var possible = keys.withdrawn().stream()
                .filter(key -> jwt.mayBeOf(key) && key.fits(jwt.algorithm()))
                .toList();
        if (possible.stream().anyMatch(key -> key.hasSigned(jwt.signed()))) {
            // This case does not set triedKey, which would count it like a forgery, or a fleet behind one
            // address would be shut out after a key rotation.
            return true;
        }
        triedKey |= !possible.isEmpty();
        return false;
    }

    private Refused unknownKey(UnverifiedJwt jwt) {
        return triedKey
                ? wrongSignature()
                : Refused.of(RejectionCause.JWT_KEY_UNKNOWN, "kid", jwt.keyId(), "a key that the issuer publishes");
    }

    private static Refused wrongSignature() {
        return new Refused(RejectionCause.JWT_SIGNATURE, "no key of the issuer has made this signature");
    }
}
