package dev.usher.gateway.core.config.shared;

import static dev.usher.foundation.setting.Keys.file;

import dev.usher.foundation.setting.Section;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Paths of a certificate chain and its private key, both PEM.
public record CertificateFileSettings(
        Path certificate, Path key, @Nullable Path ocspResponse) {

    private static final Section<CertificateFileSettings> FILES = Section.of(
            CertificateFileSettings.class,
            file("cert_file")
                    .required()
                    .in("certificate")
                    .doc("The certificate chain in PEM, with the gateway's certificate first."),
            file("key_file").required().in("key").doc("The private key of the certificate, in PEM."));

    public static final Section<CertificateFileSettings> KEYS = FILES.fixed("ocspResponse", null);
    public static final Section<CertificateFileSettings> KEYS_WITH_OCSP = FILES.with(file("ocsp_file")
            .in("ocspResponse")
            .doc("An OCSP response in DER, stapled to handshakes until its next update."));

    public CertificateFileSettings(Path certificate, Path key) {
        this(certificate, key, null);
    }
}
