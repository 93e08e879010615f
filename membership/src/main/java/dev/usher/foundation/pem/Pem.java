package dev.usher.foundation.pem;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertPath;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and writes certificates, private keys and revocation lists. No message has any part of a key. *Stateless.*
public final class Pem {
    public static final String PRIVATE_KEY = "PRIVATE KEY";
    public static final String PUBLIC_KEY = "PUBLIC KEY";
    public static final String CERTIFICATE = "CERTIFICATE";

    static final String KEY_EXPECTED = " (expected: PEM, BEGIN PRIVATE KEY)";

    private static final int CERTIFICATES_MAX = 10;
    private static final String CERTIFICATES_EXPECTED = " (expected: 1.." + CERTIFICATES_MAX + " certificates in PEM)";
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

    private Pem() {}

    /// Parses the certificates of a setting, of which there must be 1 to 10. A private key among them is a mistake,
    /// because such settings are not secret.
    ///
    /// @throws IllegalArgumentException with what was found and expected
    public static List<X509Certificate> parseChain(String text) {
        return parse(text, " (expected: 1.." + CERTIFICATES_MAX + " in PEM)", " (expected: certificates in PEM)");
    }

    /// Parses 1 to 10 certificates like [#parseChain], but ignores any text before the first block, even on the
    /// same line.
    public static List<X509Certificate> parse(String text) {
        int start = text.indexOf("-----BEGIN");
        if (start < 0) {
            throw new IllegalArgumentException("no certificate" + CERTIFICATES_EXPECTED);
        }
        return parse(text.substring(start), CERTIFICATES_EXPECTED, CERTIFICATES_EXPECTED);
    }

    private static List<X509Certificate> parse(String text, String expectedCount, String expectedForm) {
        try {
            var found = certificates(text);
            if (found.isEmpty() || found.size() > CERTIFICATES_MAX) {
                throw new IllegalArgumentException(found.size() + " certificates" + expectedCount);
            }
            return found;
        } catch (CertificateException _) {
            throw new IllegalArgumentException("unreadable" + expectedForm);
        }
    }

    /// Returns the validity period of each certificate in `text`. A damaged text gives an empty list, so that one
    /// bad stored row does not fail a view of all rows.
    public static List<ValidityPeriod> validities(String text) {
        try {
            return certificates(text).stream().map(ValidityPeriod::of).toList();
        } catch (CertificateException _) {
            return List.of();
        }
    }

    public static List<X509Certificate> certificates(String text) throws CertificateException {
        return certificates(
                new ByteArrayInputStream(withPlainLines(text).strip().getBytes(US_ASCII)));
    }

    /// Reads any number of certificates in PEM, DER or PKCS #7, and returns them in their order.
    public static List<X509Certificate> certificates(InputStream in) throws CertificateException {
        return factory().generateCertificates(in).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    public static List<X509Certificate> certificates(List<byte[]> encoded) throws CertificateException {
        var chain = new ArrayList<X509Certificate>();
        for (var each : encoded) {
            chain.add(certificate(each));
        }
        return chain;
    }

    /// Reads the certificates from a text that may also have keys and comments. A certificate that is cut off is an
    /// error.
    public static List<X509Certificate> certificatesAmongOtherBlocks(String text) throws CertificateException {
        var begin = "-----BEGIN " + CERTIFICATE + "-----";
        var ascii = withPlainLines(text);
        var bytes = ascii.getBytes(US_ASCII);
        var found = new ArrayList<X509Certificate>();
        for (int at = ascii.indexOf(begin); at >= 0; at = ascii.indexOf(begin, at + 1)) {
            var rest = new ByteArrayInputStream(bytes, at, bytes.length - at);
            found.add((X509Certificate) factory().generateCertificate(rest));
        }
        return found;
    }

    /// Undoes what copying, joining and editors do to PEM: indentation, byte order marks, and other or lost line ends.
    /// Drops the lines that are commented out.
    public static String withPlainLines(String text) {
        return text.replaceAll("[^\\p{ASCII}]", " ")
                .lines()
                .map(String::trim)
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> line.contains("-----") ? splitAtMarkers(line) : Stream.of(line))
                .map(String::trim)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Stream<String> splitAtMarkers(String line) {
        return line.replaceAll("-----BEGIN [A-Z0-9 ]+-----", "$0\n")
                .replaceAll("-----END [A-Z0-9 ]+-----", "\n$0\n")
                .lines()
                .filter(part -> !part.isBlank());
    }

    /// Parses one certificate in DER or PEM.
    public static X509Certificate certificate(byte[] encoded) throws CertificateException {
        return (X509Certificate) factory().generateCertificate(new ByteArrayInputStream(encoded));
    }

    /// Parses any number of certificate revocation lists in PEM or DER.
    public static List<X509CRL> revocationLists(byte[] encoded) throws GeneralSecurityException {
        return factory().generateCRLs(new ByteArrayInputStream(encoded)).stream()
                .map(X509CRL.class::cast)
                .toList();
    }

    /// Wraps one certificate in a [CertPath], which is the form that PKIX validates.
    public static CertPath pathOf(X509Certificate certificate) throws CertificateException {
        return factory().generateCertPath(List.of(certificate));
    }

    private static CertificateFactory factory() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }

    /// Parses a private key that has no password, like [#privateKey(String, String)].
    public static PrivateKey privateKey(String text) throws InvalidKeyException {
        try {
            return privateKey(text, "");
        } catch (UnrecoverableKeyException _) {
            throw new InvalidKeyException(
                    "the key is encrypted (expected: PEM, BEGIN PRIVATE KEY, without a passphrase)");
        }
    }

    /// Parses the first plain key in PKCS #8, or, if `text` has none, the first key in any other form. The JDK reads
    /// the former, because loading Bouncy Castle costs a process up to 20 MiB (decision 0079).
    ///
    /// @throws UnrecoverableKeyException if the key is encrypted and `password` does not open it
    static PrivateKey privateKey(String text, String password) throws InvalidKeyException, UnrecoverableKeyException {
        var plain = withPlainLines(text);
        var block = blocks(plain)
                .filter(each -> each.group(1).equals(PRIVATE_KEY) && isBase64(each))
                .findFirst();
        try {
            return privateKey(block.isPresent() ? decode(block.get()) : PemKeyConverter.toPkcs8(plain, password));
        } catch (IllegalArgumentException _) {
            throw new InvalidKeyException("broken Base64 in the key" + KEY_EXPECTED);
        }
    }

    /// Parses the private key of a setting.
    ///
    /// @throws IllegalArgumentException with what was found and expected
    public static PrivateKey parseKey(String text) {
        try {
            return privateKey(text);
        } catch (InvalidKeyException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    public static PrivateKey privateKey(byte[] pkcs8) throws InvalidKeyException {
        for (var algorithm : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException _) {
                // Not a key of this algorithm.
            }
        }
        throw new InvalidKeyException("the key has another algorithm (expected: an EC or RSA key)");
    }

    /// Returns the decoded bytes of all PEM blocks that have `label`, in order.
    public static List<byte[]> decodeAll(String label, String text) {
        return blocks(text)
                .filter(block -> block.group(1).equals(label))
                .map(Pem::decode)
                .toList();
    }

    private static Stream<MatchResult> blocks(String text) {
        return BLOCK.matcher(text).results();
    }

    private static boolean isBase64(MatchResult block) {
        return block.group(2).matches("[A-Za-z0-9+/=\\s]+");
    }

    private static byte[] decode(MatchResult block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    /// Formats the certificates as PEM, without the comments that PEM files often have.
    public static String format(List<X509Certificate> certificates) {
        var pem = new StringBuilder();
        for (var certificate : certificates) {
            try {
                pem.append(encode(CERTIFICATE, certificate.getEncoded()));
            } catch (CertificateException e) {
                throw new IllegalArgumentException("a certificate that was parsed cannot be encoded", e);
            }
        }
        return pem.toString();
    }

    public static String format(Key key) {
        return encode(key instanceof PrivateKey ? PRIVATE_KEY : PUBLIC_KEY, key.getEncoded());
    }

    public static String encode(String label, byte[] content) {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }
}
