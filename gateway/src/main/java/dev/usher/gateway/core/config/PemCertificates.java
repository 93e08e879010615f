package dev.usher.gateway.core.config;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.membership.mesh.PemBlocks;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/// Converts certificates from PEM and to PEM.
public final class PemCertificates {

    private static final int COUNT_MAX = 10;
    private static final String EXPECTED = " (expected: 1.." + COUNT_MAX + " certificates in PEM)";

    private PemCertificates() {}

    /// All certificates in `pem`, at least one.
    ///
    /// @throws IllegalArgumentException with what was found and expected
    public static List<X509Certificate> parse(String pem) {
        int start = pem.indexOf("-----BEGIN");
        if (start < 0) {
            throw new IllegalArgumentException("no certificate" + EXPECTED);
        }
        try {
            var in = new ByteArrayInputStream(pem.substring(start).getBytes(US_ASCII));
            var certificates = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (certificates.isEmpty() || certificates.size() > COUNT_MAX) {
                throw new IllegalArgumentException(certificates.size() + " certificates" + EXPECTED);
            }
            return certificates;
        } catch (CertificateException _) {
            throw new IllegalArgumentException("unreadable" + EXPECTED);
        }
    }

    /// The certificates without the comments that PEM files often have.
    public static String format(List<X509Certificate> certificates) {
        var pem = new StringBuilder();
        for (var certificate : certificates) {
            try {
                pem.append(PemBlocks.encode(PemBlocks.CERTIFICATE, certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalArgumentException("a certificate that was parsed cannot be encoded", e);
            }
        }
        return pem.toString();
    }
}
