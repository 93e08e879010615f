package dev.usher.gateway.data.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// Reads certificates and private keys from PEM files. Errors name the file and never quote its content.
final class PemFileReader {

    /// A certificate chain has a few KiB; a larger file is something else.
    static final int BYTES_MAX = 1 << 20;

    private static final Pattern PKCS8 =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private PemFileReader() {}

    /// All certificates, in the order of the file.
    static List<X509Certificate> readCertificates(Path file) throws CertificateLoadException {
        var text = read(file);
        int start = text.indexOf("-----BEGIN CERTIFICATE-----");
        if (start < 0) {
            throw new CertificateLoadException(file + ": no certificate in it (expected: PEM, BEGIN CERTIFICATE)");
        }
        try {
            var in = new ByteArrayInputStream(text.substring(start).getBytes(US_ASCII));
            return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new CertificateLoadException(file + ": " + e.getMessage() + " (expected: a valid certificate)");
        }
    }

    /// The first private key.
    static PrivateKey readPrivateKey(Path file) throws CertificateLoadException {
        var text = read(file);
        var pkcs8 = PKCS8.matcher(text);
        var encoded = pkcs8.find() ? decode(file, pkcs8.group(1)) : LegacyKeyReader.readPkcs8(file, text);
        for (var algorithm : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (GeneralSecurityException _) {
                // Not a key of this algorithm.
            }
        }
        throw new CertificateLoadException(file + ": the key has another algorithm (expected: an EC or RSA key)");
    }

    private static byte[] decode(Path file, String base64) throws CertificateLoadException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new CertificateLoadException(file + ": broken Base64 in the key (expected: PEM, BEGIN PRIVATE KEY)");
        }
    }

    private static String read(Path file) throws CertificateLoadException {
        return new String(readBytes(file, BYTES_MAX, "PEM"), US_ASCII);
    }

    /// @param format names the kind of file in errors
    static byte[] readBytes(Path file, int bytesMax, String format) throws CertificateLoadException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new CertificateLoadException(
                        file + ": more than " + bytesMax + " bytes (expected: a " + format + " file)");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new CertificateLoadException(file + ": does not exist (expected: a readable " + format + " file)");
        } catch (IOException e) {
            throw new CertificateLoadException(
                    file + ": " + e.getMessage() + " (expected: a readable " + format + " file)");
        }
    }
}
