package dev.usher.foundation.pem;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.foundation.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// The content of a file with certificates, a private key or both, in PEM, DER, PKCS #7 or PKCS #12. Messages say
/// what was found and expected, and have no part of a key or password. *Immutable.*
public final class KeyFile {

    private static final int AUTHORITIES_BYTES_MAX = 16 << 20;
    private static final String WRONG_PASSWORD = "wrong password, or damaged (expected: its password in `password`)";
    private static final String NO_PASSWORD = "the key is encrypted (expected: its password in `password`)";

    /// The file's content: normalized PEM text, or for a binary file one character for each byte.
    private final String content;

    private final String password;

    /// Wraps the bytes of a file.
    ///
    /// @param password the password of an encrypted key, or an empty string if there is none
    /// @throws IOException if the bytes declare an unknown encoding
    public KeyFile(byte[] content, String password) throws IOException {
        var text = TextDecoder.decode(new ByteArrayInputStream(content)).readAllAsString();
        this.content = text.contains("-----BEGIN ") ? Pem.withPlainLines(text) : new String(content, ISO_8859_1);
        this.password = password;
    }

    /// Reads the certificates from a file of CAs. It blocks.
    public static List<X509Certificate> authoritiesIn(Path file) throws IOException, CertificateException {
        try (var in = Files.newInputStream(file)) {
            return new KeyFile(in.readNBytes(AUTHORITIES_BYTES_MAX), "").pemCertificates();
        }
    }

    /// Returns the file's certificates, at least one, in any order. For PKCS #12, these are the chain of its key.
    public List<X509Certificate> bundle() throws GeneralSecurityException {
        if (isDer() && bareCertificates().isEmpty()) {
            return Stream.of(pkcs12Entry().getCertificateChain())
                    .map(X509Certificate.class::cast)
                    .toList();
        }
        return pemCertificates();
    }

    /// Returns the certificates of a file in PEM, DER or PKCS #7, at least one, in the order of the file.
    public List<X509Certificate> pemCertificates() throws CertificateException {
        if (!content.contains("-----BEGIN CERTIFICATE-----")) {
            var bare = bareCertificates();
            if (!bare.isEmpty()) {
                return bare;
            }
            throw new CertificateException("no certificate in it (expected: PEM, BEGIN CERTIFICATE)");
        }
        try {
            return Pem.certificatesAmongOtherBlocks(content);
        } catch (CertificateException e) {
            throw new CertificateException(
                    "one of its certificates is cut off or damaged: " + e.getMessage()
                            + " (expected: a valid certificate)",
                    e);
        }
    }

    /// Returns the certificates of a file in DER or PKCS #7, or an empty list if the JDK cannot read the file as
    /// certificates.
    private List<X509Certificate> bareCertificates() {
        try {
            return isDer() || content.contains("-----BEGIN ")
                    ? Pem.certificates(new ByteArrayInputStream(content.getBytes(ISO_8859_1)))
                    : List.of();
        } catch (CertificateException _) {
            return List.of();
        }
    }

    public PrivateKey privateKey() throws GeneralSecurityException {
        if (isDer()) {
            try {
                return Pem.privateKey(content.getBytes(ISO_8859_1));
            } catch (InvalidKeyException _) {
                return Pem.privateKey(pkcs12Entry().getPrivateKey().getEncoded());
            }
        }
        try {
            return Pem.privateKey(content, password);
        } catch (UnrecoverableKeyException _) {
            throw passwordProblem();
        }
    }

    /// Whether the content looks like binary DER. DER begins with the tag of a sequence, the character `0`, but a
    /// PEM file may begin with that character too.
    private boolean isDer() {
        return content.startsWith("0") && !content.contains("-----BEGIN ");
    }

    private KeyStore.PrivateKeyEntry pkcs12Entry() throws GeneralSecurityException {
        try {
            return onlyEntry(KeyStore.getInstance("PKCS12"));
        } catch (UnrecoverableKeyException refusal) {
            try {
                // With the older ciphers, the JDK refuses a right password that is not ASCII.
                return onlyEntry(KeyStore.getInstance("PKCS12", PemKeyConverter.Ciphers.PROVIDER));
            } catch (GeneralSecurityException _) {
                throw refusal;
            }
        }
    }

    private KeyStore.PrivateKeyEntry onlyEntry(KeyStore store) throws GeneralSecurityException {
        var entries = new ArrayList<KeyStore.Entry>();
        try {
            store.load(new ByteArrayInputStream(content.getBytes(ISO_8859_1)), password.toCharArray());
            for (var alias : Collections.list(store.aliases())) {
                if (store.getCertificateChain(alias) != null) {
                    entries.add(store.getEntry(alias, new KeyStore.PasswordProtection(password.toCharArray())));
                }
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException
                    ? passwordProblem()
                    : new KeyStoreException(
                            "unknown format, or damaged (expected: PEM or PKCS #12; openssl pkey converts a key)");
        }
        if (entries.size() != 1) {
            throw new KeyStoreException(
                    entries.size() + " encrypted keys with a certificate (expected: 1 in PKCS #12)");
        }
        return (KeyStore.PrivateKeyEntry) entries.getFirst();
    }

    private UnrecoverableKeyException passwordProblem() {
        return new UnrecoverableKeyException(password.isEmpty() ? NO_PASSWORD : WRONG_PASSWORD);
    }
}
