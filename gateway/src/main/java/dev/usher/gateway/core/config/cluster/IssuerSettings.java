package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.SecureUrls;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One issuer whose JWTs a cluster accepts as access tokens.
///
/// @param ca the authorities that verify the server of its keys, in PEM; null for those that Java trusts
public record IssuerSettings(
        String name,
        String issuer,
        String audience,
        AttributeSource.Claim audienceClaim,
        List<String> subjects,
        AttributeSource.Claim subjectClaim,
        Map<String, AttributeSource> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        @Nullable URI keysUrl,
        @Nullable Path keysFile,
        @Nullable String ca,
        @Nullable Path credentialFile,
        @Nullable IssuerProxy proxy) {
    private static final int COUNT_MAX = 32;
    private static final int SUBJECTS_MAX = 1000;
    private static final String URL_EXPECTED = "an https:// URL; http:// only on loopback";

    /// Where an issuer's public keys are fetched from, and how. Issuers with equal sources share their keys.
    public record KeySource(
            String issuer,
            @Nullable URI url,
            @Nullable Path file,
            @Nullable String ca,
            @Nullable Path credentialFile,
            @Nullable IssuerProxy proxy) {
        /// Creates a source of keys that is reached without a proxy.
        public KeySource(
                String issuer,
                @Nullable URI url,
                @Nullable Path file,
                @Nullable String ca,
                @Nullable Path credentialFile) {
            this(issuer, url, file, ca, credentialFile, null);
        }

        /// Whether it differs from `other` at most in how the keys are reached.
        public boolean hasSameKeysAs(KeySource other) {
            return issuer.equals(other.issuer) && Objects.equals(url, other.url) && Objects.equals(file, other.file);
        }
    }

    private static final Key<Path> KEYS_FILE = Keys.file("keys_file")
            .doc("A file with the public keys, as a JSON Web Key Set, as one such key or in PEM."
                    + " Not for a stored cluster.");
    private static final Key<Path> CREDENTIAL_FILE = Keys.file("credential_file")
            .doc("A file with a bearer token for fetching the keys, read anew each time."
                    + " Not for a stored cluster.");

    private static final Section<IssuerSettings> KEYS = Section.of(
                    IssuerSettings.class,
                    Keys.value("name", NameSyntax.EXPECTED, NameSyntax::parse)
                            .required()
                            .doc("Its name in metrics. In logs, its tokens are named `NAME/SUBJECT`."),
                    Keys.string("issuer")
                            .required()
                            .doc(
                                    "The claim `iss`, exactly. Without `keys_url` and `keys_file`, the keys are found by the"
                                            + " discovery document below this URL."),
                    Keys.string("audience").required().doc("A value that the claim `audience_claim` must have."),
                    claim("audience_claim", "aud")
                            .doc("The claim with the audience, by its name or a JSON pointer, such as `client_id`."),
                    Keys.values("subjects", "texts of up to 255 characters", IssuerSettings::parseSubject)
                            .required("a list of the subjects that may send; \"*\" admits all of this issuer")
                            .doc("The claim `subject_claim` must match one of these. `*` stands for any text."),
                    claim("subject_claim", "sub")
                            .doc("The claim that names the sender, by its name or a JSON pointer, such as `azp`."),
                    TokenAttributes.key(AttributeSource.KEY)
                            .doc(
                                    "The attributes of its tokens. A token whose claim is missing, or is no valid attribute,"
                                            + " is refused."),
                    TenantSelection.KEY,
                    TokenByteRate.KEY.doc("How much each subject may send to each gateway in a second."),
                    Keys.value("keys_url", URL_EXPECTED, IssuerSettings::parseUrl)
                            .doc("The URL of its JSON Web Key Set."),
                    KEYS_FILE,
                    new Key<>("ca", Keys.text(ConfigSection.SECRET_EXPECTED), ServiceSettings::readAuthorities)
                            .doc(
                                    "PEM. The authorities to verify the keys' server with, in place of those that Java trusts."),
                    CREDENTIAL_FILE,
                    IssuerProxy.KEY.doc("The proxy through which the gateway fetches keys from an `https://` URL, as"
                            + " `http://[USER:PASSWORD@]HOST:PORT`. User and password appear as `(not shown)`,"
                            + " which in a change keeps the stored ones."))
            .check(IssuerSettings::check);

    static final Key<List<IssuerSettings>> IN_FILE = list(KEYS);

    /// The key `issuers` in the API, which refuses `keys_file` and `credential_file`. Whoever may change a
    /// stored cluster could otherwise have any file of the gateway sent to a URL.
    static final Key<List<IssuerSettings>> IN_API = list(KEYS.with(
            KEYS_FILE.readBy(IssuerSettings::refuseFile), CREDENTIAL_FILE.readBy(IssuerSettings::refuseFile)));

    /// The key `issuers` alone, as the store has it.
    public static final Section<List<IssuerSettings>> STORED = Section.around(IN_API);

    public IssuerSettings {
        subjects = List.copyOf(subjects);
        attributes = Map.copyOf(attributes);
    }

    public KeySource keySource() {
        return new KeySource(issuer, keysUrl, keysFile, ca, credentialFile, proxy);
    }

    /// Returns a copy in which the proxy's secret is replaced by the result of `change`; this issuer if it has
    /// no such secret.
    ///
    /// @param change gets the proxy's address and its secret
    public IssuerSettings withSecret(BiFunction<String, HeaderSource.Secret, HeaderSource> change) {
        if (proxy == null || !(proxy.authorization() instanceof HeaderSource.Secret secret)) {
            return this;
        }
        var next = new IssuerProxy(proxy.host(), proxy.port(), change.apply(proxy.address(), secret));
        return new IssuerSettings(
                name,
                issuer,
                audience,
                audienceClaim,
                subjects,
                subjectClaim,
                attributes,
                tenantSelection,
                bytesPerSecond,
                keysUrl,
                keysFile,
                ca,
                credentialFile,
                next);
    }

    /// Whether a token's audience claim equals this issuer's audience, or is a list that contains it.
    ///
    /// @param claimed the value of a token's [#audienceClaim]
    public boolean isAddressedBy(@Nullable Object claimed) {
        return claimed instanceof List<?> several ? several.contains(audience) : audience.equals(claimed);
    }

    public boolean admits(String subject) {
        return subjects.stream().anyMatch(pattern -> matches(pattern, subject));
    }

    /// Whether this issuer and `other` have the same `iss`, audience, `audience_claim`, `subject_claim` and
    /// location of keys, so that only their subjects decide which of them a token fits.
    public boolean checksTokensLike(IssuerSettings other) {
        var keys = KEYS.without("name", "subjects", "attributes", "tenant_selection", "bytes_per_second")
                .without("ca", "credential_file", "proxy");
        return keys.entries(this).equals(keys.entries(other));
    }

    /// Whether a JWT with a single audience can fit both this issuer and `other`.
    public boolean overlaps(IssuerSettings other) {
        return (!audienceClaim.equals(other.audienceClaim) || audience.equals(other.audience))
                && sharesSubjectsWith(other);
    }

    /// Whether one JWT that names both audiences could fit both this issuer and `other`: they have the same
    /// `iss`, and either read the subject from different claims or have subject patterns that overlap.
    public boolean sharesSubjectsWith(IssuerSettings other) {
        return issuer.equals(other.issuer)
                && (!subjectClaim.equals(other.subjectClaim)
                        || subjects.stream()
                                .anyMatch(one -> other.subjects.stream().anyMatch(two -> overlap(one, two))));
    }

    /// Whether some subject matches both patterns. If both have a star, only their beginnings and their ends
    /// need to agree.
    private static boolean overlap(String one, String two) {
        if (!one.contains("*") || !two.contains("*")) {
            return matches(one, two) || matches(two, one);
        }
        int head = Math.min(one.indexOf('*'), two.indexOf('*'));
        int tail = Math.min(one.length() - one.lastIndexOf('*'), two.length() - two.lastIndexOf('*')) - 1;
        return one.startsWith(two.substring(0, head)) && one.endsWith(two.substring(two.length() - tail));
    }

    /// Whether `subject` matches `pattern`, in which `*` stands for any text. It uses no regular expression,
    /// which could take very long with several stars.
    private static boolean matches(String pattern, String subject) {
        var parts = pattern.split("\\*", -1);
        if (parts.length == 1) {
            return pattern.equals(subject);
        }
        int position = subject.startsWith(parts[0]) ? parts[0].length() : -1;
        for (int i = 1; i < parts.length - 1 && position >= 0; i++) {
            int found = subject.indexOf(parts[i], position);
            position = found < 0 ? -1 : found + parts[i].length();
        }
        return position >= 0 && subject.substring(position).endsWith(parts[parts.length - 1]);
    }

    private static Key<AttributeSource.Claim> claim(String name, String usual) {
        return Keys.value(
                        name,
                        AttributeSource.Claim.PATH_EXPECTED,
                        AttributeSource.Claim::new,
                        AttributeSource.Claim::path)
                .orElse(new AttributeSource.Claim(usual));
    }

    private static Key<List<IssuerSettings>> list(Section<IssuerSettings> item) {
        return Keys.list("issuers", item)
                .check(IssuerSettings::checkList)
                .itemsNamedBy("name")
                .removable()
                .doc("Issuers whose [JWTs](../traffic/access.md#jwts-in-place-of-a-shared-secret) count as tokens."
                        + " The first entry that fits a token's issuer, audience and subject applies.");
    }

    private static void checkList(List<IssuerSettings> issuers, Values values) {
        if (issuers.size() > COUNT_MAX) {
            values.mistake("issuers", issuers.size() + " issuers (expected: at most " + COUNT_MAX + ")");
        }
        var names = new HashSet<String>();
        for (var each : issuers) {
            if (!names.add(each.name.toLowerCase(Locale.ROOT))) {
                values.mistake("issuers", "two issuers named " + each.name + " (expected: unique names)");
            }
        }
    }

    private void check(Values values) {
        if (subjects.size() > SUBJECTS_MAX) {
            values.mistake("subjects", subjects.size() + " subjects (expected: at most " + SUBJECTS_MAX + ")");
        }
        if (keysFile != null) {
            Stream.of("keys_url", "ca", "credential_file", "proxy")
                    .filter(values::has)
                    .forEach(key -> values.mistake(key, "given beside keys_file (expected: only one of them)"));
        } else if (!values.has("keys_url") && !values.has("keys_file") && !isDiscoverable()) {
            values.mistake(
                    "issuer",
                    issuer + " (expected: the https:// URL in the tokens' iss, without /.well-known/;"
                            + " any other text needs keys_url or keys_file)");
        }
    }

    private boolean isDiscoverable() {
        try {
            return parseUrl(issuer).getQuery() == null && !issuer.contains("/.well-known/");
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static URI parseUrl(String text) {
        var url = URI.create(text);
        if (!SecureUrls.isSecure(url) || url.getFragment() != null) {
            throw new IllegalArgumentException("not secure");
        }
        return url;
    }

    private static String parseSubject(String text) {
        if (text.isBlank() || text.length() > TokenName.SUBJECT_MAX) {
            throw new IllegalArgumentException("not a subject");
        }
        return text;
    }

    private static @Nullable Path refuseFile(Values values, String key) {
        if (values.has(key)) {
            values.mistake(
                    key,
                    "a stored cluster cannot name a file of the gateway (expected: keys_url that needs no"
                            + " credential, or a cluster in the gateway's file)");
        }
        return null;
    }
}
