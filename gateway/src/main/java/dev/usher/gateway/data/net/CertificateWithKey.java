package dev.usher.gateway.data.net;

import dev.usher.foundation.crypto.Signatures;
import dev.usher.foundation.pem.KeyFile;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/// A certificate chain and the private key of its first certificate; loading checks that they match.
/// *Immutable.*
record CertificateWithKey(ServedCertificate served, List<X509Certificate> chain, PrivateKey key) {

    private static final int DNS_NAME = 2;

    static CertificateWithKey load(CertificateFileSettings files) throws CertificateLoadException {
        var chain = TlsFiles.read(files.certificate(), files.revealPassword(), KeyFile::chain);
        var key = TlsFiles.read(files.key(), files.revealPassword(), KeyFile::privateKey);
        checkPair(files, chain, key);
        checkChain(files, chain);
        var leaf = chain.getFirst();
        var served = new ServedCertificate(
                files.certificate(),
                hostNames(leaf),
                leaf.getNotBefore().toInstant(),
                leaf.getNotAfter().toInstant());
        return new CertificateWithKey(served, chain, key);
    }

    private static void checkPair(CertificateFileSettings files, List<X509Certificate> chain, PrivateKey key)
            throws CertificateLoadException {
        for (int i = 0; i < chain.size(); i++) {
            if (Signatures.isKeyPair(key, chain.get(i).getPublicKey())) {
                if (i > 0) {
                    throw new CertificateLoadException(files.certificate() + ": the key is that of certificate "
                            + (i + 1) + " (expected: the key's own certificate first)");
                }
                return;
            }
        }
        throw new CertificateLoadException(
                files.key() + ": not the key of the certificate (expected: the key of " + files.certificate() + ")");
    }

    private static void checkChain(CertificateFileSettings files, List<X509Certificate> chain)
            throws CertificateLoadException {
        for (int i = 1; i < chain.size(); i++) {
            var issuer = chain.get(i - 1).getIssuerX500Principal();
            if (!chain.get(i).getSubjectX500Principal().equals(issuer)) {
                throw new CertificateLoadException(files.certificate() + ": certificate " + (i + 1) + " is "
                        + chain.get(i).getSubjectX500Principal() + " (expected: " + issuer + ", which issued the one "
                        + "before)");
            }
        }
    }

    private static List<String> hostNames(X509Certificate leaf) throws CertificateLoadException {
        var names = new ArrayList<String>();
        try {
            Collection<List<?>> alternatives = leaf.getSubjectAlternativeNames();
            if (alternatives == null) {
                return commonName(leaf);
            }
            for (var alternative : alternatives) {
                if (alternative.get(0).equals(DNS_NAME)) {
                    names.add(alternative.get(1).toString().toLowerCase(Locale.ROOT));
                }
            }
        } catch (CertificateParsingException e) {
            throw new CertificateLoadException(
                    "subject alternative names: " + e.getMessage() + " (expected: a list of names)");
        }
        return names;
    }

    private static List<String> commonName(X509Certificate leaf) {
        try {
            return new LdapName(leaf.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString().toLowerCase(Locale.ROOT))
                            .toList();
        } catch (InvalidNameException e) {
            return List.of();
        }
    }
}
