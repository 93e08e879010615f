package dev.usher.foundation.crypto;

import dev.usher.foundation.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;

/// The authorities that this machine trusts. A Java runtime has a list of its own, which lacks those that an
/// administrator has added to the system. *Stateless.*
public final class SystemAuthorities {

    /// Where Debian, Red Hat, SUSE and macOS keep their bundles.
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private SystemAuthorities() {}

    /// Reads Java's authorities and the system's bundle, which `SSL_CERT_FILE` names as it does for OpenSSL.
    public static List<X509Certificate> read() {
        var named = System.getenv("SSL_CERT_FILE");

        var authorities = new LinkedHashSet<>(List.of(JdkTls.trusting(null).getAcceptedIssuers()));
        for (var bundle : named == null ? BUNDLES : List.of(named)) {
            try {
                var text = Files.readString(Path.of(bundle), StandardCharsets.ISO_8859_1);
                authorities.addAll(Pem.certificates(Pem.decodeAll(Pem.CERTIFICATE, text)));
                break;
            } catch (IOException | GeneralSecurityException | IllegalArgumentException _) {
                // A system has one of the bundles, and a container may have none.
            }
        }
        return List.copyOf(authorities);
    }
}
