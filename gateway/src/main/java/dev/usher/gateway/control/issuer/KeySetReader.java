package dev.usher.gateway.control.issuer;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.util.JSONObjectUtils;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.net.SecureUrls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the present keys of an issuer. *Stateless;* it blocks.
final class KeySetReader {

    private static final int FILE_BYTES_MAX = 1024 * 1024;
    private static final int KEYS_MAX = 100;
    private static final IssuerClient.Hints HINTS = new IssuerClient.Hints(
            "the issuer's ca",
            "the issuer's proxy",
            "the issuer's credential_file, or let the issuer show its keys to everybody");

    /// Matches a string of JSON as group 1, or a no-break space outside of strings. That space becomes U+FFFD if the
    /// file is in Windows-1252.
    private static final Pattern STRING_OR_NO_BREAK_SPACE =
            Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"?)|[\u00a0\ufffd]");

    private KeySetReader() {}

    /// Fetches or reads the keys of `source` that can verify signatures. It returns 1 to 100 keys, or throws an
    /// [IssuerUnavailableException].
    static List<SigningKey> read(IssuerSettings.KeySource source) {
        var file = source.file();
        var keys = (file == null ? fetch(source) : ofFile(file))
                .stream().filter(SigningKey::isUsable).map(SigningKey::new).toList();
        if (keys.isEmpty() || keys.size() > KEYS_MAX) {
            throw new IssuerUnavailableException(
                    keys.size() + " keys for signatures (expected: 1.." + KEYS_MAX
                            + " of RSA with at least 2048 bits, ECDSA or Ed25519,"
                            + " whose use is sig, jwt-svid or absent)",
                    keys);
        }
        return keys;
    }

    /// Parses a JSON Web Key Set, and leaves out keys that cannot be read, as RFC 7517 asks. `origin` names the URL
    /// or file in the error message.
    static List<JWK> ofJson(Object origin, String text) {
        try {
            var set = JSONObjectUtils.parse(text);
            var items = set == null ? null : JSONObjectUtils.getJSONObjectArray(set, "keys");
            if (items != null) {
                return Stream.of(items).flatMap(KeySetReader::ofItem).toList();
            }
        } catch (ParseException _) {
            // Reported below, without the library's message, which may quote the text.
        }
        throw new IssuerUnavailableException(origin + ": malformed response (expected: a JSON Web Key Set)");
    }

    private static Stream<JWK> ofItem(Map<String, Object> item) {
        try {
            return Stream.of(JWK.parse(item));
        } catch (ParseException | RuntimeException _) {
            return Stream.of();
        }
    }

    /// Returns the bearer token in `file`. Throws an [IssuerUnavailableException] if the file is unreadable or
    /// holds anything else.
    static String credential(Path file) {
        var credential = text(file);
        if (!credential.matches("[!-~]+")) {
            throw new IssuerUnavailableException(file + ": (not shown) (expected: one token on one line)");
        }
        return credential;
    }

    private static List<JWK> fetch(IssuerSettings.KeySource source) {
        var credentialFile = source.credentialFile();
        var credential = credentialFile == null ? null : credential(credentialFile);
        var proxy = source.proxy() == null ? null : source.proxy().opened();
        if (proxy == null && source.proxy() != null) {
            throw new IssuerUnavailableException(
                    "The proxy's password cannot be decrypted (expected: the store.secret_key that it was saved with)");
        }
        try (var client = new IssuerClient(source.ca(), proxy, HINTS)) {
            var url = source.url();
            return client.keys(
                    url == null ? keysUrl(source.issuer(), client.discover(source.issuer(), credential)) : url,
                    credential);
        }
    }

    /// Returns the `jwks_uri` of a discovery document, and throws if that URL is not secure. If the issuer uses
    /// TLS, the URL must use TLS too, so that an issuer cannot lead the gateway to a plain port of the gateway's
    /// own machine.
    private static URI keysUrl(String issuer, Map<String, Object> document) {
        var text = Objects.toString(document.get("jwks_uri"), "missing");
        try {
            var url = IssuerClient.requireSecure("jwks_uri", URI.create(text));
            if (SecureUrls.usesTls(url) || !SecureUrls.usesTls(URI.create(issuer))) {
                return url;
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw new IssuerUnavailableException("jwks_uri: " + text + " (expected: an https:// URL)");
    }

    private static List<JWK> ofFile(Path file) {
        var text = text(file);
        if (!text.startsWith("{") && (!text.contains("{") || text.contains("-----BEGIN"))) {
            return ofPemFile(file, Pem.withPlainLines(text));
        }
        // What is copied from a web page may be indented with no-break spaces.
        var keys = ofJsonFile(file, STRING_OR_NO_BREAK_SPACE.matcher(text).replaceAll("$1 "));
        for (var key : keys) {
            if (key.getKeyID() != null && TextDecoder.hasUndecoded(key.getKeyID())) {
                throw new IssuerUnavailableException(
                        file + ": kid " + key.getKeyID() + " is not UTF-8 (expected: a file saved as UTF-8)");
            }
        }
        return keys;
    }

    /// Parses each PEM block as one key. A block that lacks its first or its last line is an error.
    private static List<JWK> ofPemFile(Path file, String text) {
        try {
            var keys = new ArrayList<JWK>();
            for (var block :
                    text.substring(Math.max(0, text.indexOf("-----BEGIN"))).split("(?=-----BEGIN)", -1)) {
                keys.add(JWK.parseFromPEMEncodedObjects(block));
            }
            if (text.lines().filter(line -> line.startsWith("-----END")).count() == keys.size()) {
                return keys;
            }
        } catch (JOSEException | RuntimeException _) {
            // Reported below, without the library's message, which may quote the text.
        }
        throw new IssuerUnavailableException(file + ": other content (expected: a JSON Web Key Set, one such key,"
                + " or RSA or EC public keys in PEM, each from its BEGIN line to its END line)");
    }

    private static List<JWK> ofJsonFile(Path file, String text) {
        try {
            var json = JSONObjectUtils.parse(text);
            if (json.get("keys") instanceof List<?>) {
                return ofJson(file, text);
            }
            return List.of(ofItem(json)
                    .findAny()
                    .orElseThrow(() -> new IssuerUnavailableException(file
                            + ": other JSON (expected: a list named keys, or one whole key with kty RSA, EC or OKP)")));
        } catch (ParseException _) {
            throw new IssuerUnavailableException(
                    file + ": not JSON (expected: one object, without comments, trailing commas or text around it)");
        }
    }

    private static String text(Path file) {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length <= FILE_BYTES_MAX) {
                return TextDecoder.decode(new ByteArrayInputStream(bytes))
                        .readAllAsString()
                        .strip();
            }
        } catch (IOException _) {
            // Reported below.
        }
        throw new IssuerUnavailableException(file + ": cannot be read (expected: a text file of at most 1MiB)");
    }
}
