package dev.usher.gateway.app.quickstart;

import dev.usher.gateway.control.certificate.CertificateGenerator;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The certificate authority of one quickstart, and the gateway's certificate for `localhost`, `127.0.0.1`
/// and `::1`. The keys are ECDSA P-256; the authority's private key is not kept. *Immutable.*
///
/// @param authorityPem the authority's certificate, which Agents trust
/// @param chainPem the gateway's certificate, then the authority's
/// @param keyPem private key of the gateway's certificate
record QuickstartCertificates(
        X509Certificate authorityCertificate, String authorityPem, String chainPem, String keyPem) {

    private static final Duration VALIDITY = Duration.ofDays(90);

    static QuickstartCertificates generate(Instant now, SecureRandom random)
            throws GeneralSecurityException, IOException {
        var generator = new CertificateGenerator(now, VALIDITY, random);
        var authority = generator.authority("Usher quickstart CA");
        var gateway = generator.server("localhost", List.of("localhost", "127.0.0.1", "::1"), authority);
        return new QuickstartCertificates(
                authority.certificate(), authority.chainPem(), gateway.chainPem(), gateway.keyPem());
    }
}
