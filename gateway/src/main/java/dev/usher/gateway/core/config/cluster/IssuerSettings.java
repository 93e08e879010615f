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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One issuer whose JWTs a cluster accepts as access tokens.
///
/// @param ca PEM; null for the authorities that Java trusts
public record IssuerSettings(
        String name,
        String issuer,
        String audience,
        List<String> subjects,
        Map<String, AttributeSource> attributes,
        long bytesPerSecond,
        @Nullable URI keysUrl,
        @Nullable Path keysFile,
        @Nullable String ca,
        @Nullable Path credentialFile) {

    private static final int COUNT_MAX = 32;
    private static final int SUBJECTS_MAX = 1000;
    private static final String URL_EXPECTED = "an https:// URL; http:// only on loopback";

    /// Where keys come from. Issuers with equal sources share their keys.
    public record KeySource(
            String issuer,
            @Nullable URI url,
            @Nullable Path file,
            @Nullable String ca,
            @Nullable Path credentialFile) {}

    private static final Key<Path> KEYS_FILE = Keys.file("keys_file")
            .doc("A file with the public keys, as a JSON Web Key Set or in PEM. Not for a stored cluster.");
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
                    Keys.string("audience").required().doc("A value that the claim `aud` must have."),
                    Keys.values("subjects", "texts of up to 255 characters", IssuerSettings::parseSubject)
                            .required("a list of the subjects that may send; \"*\" admits all of this issuer")
                            .doc("The claim `sub` must match one of these. `*` stands for any text."),
                    TokenAttributes.key(AttributeSource.KEY)
                            .doc(
                                    "The attributes of its tokens. A token whose claim is missing, or is no valid attribute,"
                                            + " is refused."),
                    TokenByteRate.KEY.doc("How much each subject may send to each gateway in a second."),
                    Keys.value("keys_url", URL_EXPECTED, IssuerSettings::parseUrl)
                            .doc("The URL of its JSON Web Key Set."),
                    KEYS_FILE,
                    new Key<>("ca", Keys.text(ConfigSection.SECRET_EXPECTED), ServiceSettings::readAuthorities)
                            .doc(
                                    "PEM. The authorities to verify the keys' server with, in place of those that Java trusts."),
                    CREDENTIAL_FILE)
            .check(IssuerSettings::check);

    static final Key<List<IssuerSettings>> IN_FILE = list(KEYS);

    /// Whoever may change a stored cluster could otherwise have any file of the gateway sent to a URL.
    static final Key<List<IssuerSettings>> IN_API = list(KEYS.with(
            KEYS_FILE.readBy(IssuerSettings::refuseFile), CREDENTIAL_FILE.readBy(IssuerSettings::refuseFile)));

    /// The key `issuers` alone, as the store has it.
    public static final Section<List<IssuerSettings>> STORED = Section.around(IN_API);

    public IssuerSettings {
        subjects = List.copyOf(subjects);
        attributes = Map.copyOf(attributes);
    }

    public KeySource keySource() {
        return new KeySource(issuer, keysUrl, keysFile, ca, credentialFile);
    }

    public boolean admits(String subject) {
        return subjects.stream().anyMatch(pattern -> matches(pattern, subject));
    }

    /// Not by a regular expression, which could take very long with several stars.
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

    private static Key<List<IssuerSettings>> list(Section<IssuerSettings> item) {
        return Keys.list("issuers", item)
                .check(IssuerSettings::checkList)
                .itemsNamedBy("name")
                .removable()
                .tagged(Since.level(6))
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
        subjects.stream()
                .filter(each -> each.matches("\\^.*|.*(:\\.[*+]|, |,system:|serviceaccounts:).*"))
                .forEach(each -> values.warning(
                        "subjects",
                        each + " is taken literally except for *, and not as a list, a group or a regular expression"));
        if (subjects.size() > SUBJECTS_MAX) {
            values.mistake("subjects", subjects.size() + " subjects (expected: at most " + SUBJECTS_MAX + ")");
        }
        if (keysFile != null) {
            Stream.of("keys_url", "ca", "credential_file")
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
