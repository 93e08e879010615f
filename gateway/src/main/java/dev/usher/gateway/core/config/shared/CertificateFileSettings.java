package dev.usher.gateway.core.config.shared;

import dev.usher.foundation.configreader.ConfigSection;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Paths of a certificate chain and its private key, both PEM.
///
/// @param ocspResponse a DER file that is stapled to handshakes; null for none
public record CertificateFileSettings(
        Path certificate, Path key, @Nullable Path ocspResponse) {
    public CertificateFileSettings(Path certificate, Path key) {
        this(certificate, key, null);
    }

    public static CertificateFileSettings read(ConfigSection section) {
        return read(section, null);
    }

    public static CertificateFileSettings readWithOcsp(ConfigSection section) {
        return read(section, optionalFile(section, "ocsp_file"));
    }

    private static CertificateFileSettings read(ConfigSection section, @Nullable Path ocspResponse) {
        var certificate = section.file("cert_file");
        var key = section.file("key_file");
        section.rejectUnknownKeys();
        return new CertificateFileSettings(certificate.get(), key.get(), ocspResponse);
    }

    /// Null if it is absent or not readable.
    public static @Nullable Path optionalFile(ConfigSection section, String key) {
        return section.hasValue(key) ? section.file(key).orNull() : null;
    }
}
