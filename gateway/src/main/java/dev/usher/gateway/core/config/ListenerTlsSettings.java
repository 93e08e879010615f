package dev.usher.gateway.core.config;

import dev.usher.membership.configreader.ConfigSection;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Certificates and minimum TLS version of a listener.
///
/// @param certificates chosen by the server name that the client requests; the first one when none matches
/// @param clientAuthorities a PEM file; each client needs a certificate from one of them. Null if none is asked for
/// @param servesHttp whether HTTP/2 and HTTP/1.1 are offered by ALPN
public record ListenerTlsSettings(
        List<CertificateFileSettings> certificates,
        MinVersion minVersion,
        @Nullable Path clientAuthorities,
        boolean servesHttp) {

    public enum MinVersion {
        TLS_1_2,
        TLS_1_3
    }

    public ListenerTlsSettings {
        certificates = List.copyOf(certificates);
    }

    /// For HTTP, without client certificates.
    public ListenerTlsSettings(List<CertificateFileSettings> certificates, MinVersion minVersion) {
        this(certificates, minVersion, null, true);
    }

    static ListenerTlsSettings readForHttp(ConfigSection section) {
        section.rejectUnsupported("client_ca_file");
        return read(section, null, true);
    }

    static ListenerTlsSettings readForTcp(ConfigSection section) {
        return read(
                section,
                section.hasValue("client_ca_file")
                        ? section.file("client_ca_file").orNull()
                        : null,
                false);
    }

    private static ListenerTlsSettings read(
            ConfigSection section, @Nullable Path clientAuthorities, boolean servesHttp) {
        var certificates = section.list("certificates", CertificateFileSettings::read);
        var minVersion =
                section.value("min_version", "\"1.2\", \"1.3\"", ListenerTlsSettings::parseVersion, MinVersion.TLS_1_2);
        if (section.count("certificates") == 0) {
            section.addMistake("certificates", "missing (expected: at least one of {cert_file, key_file})");
        }
        section.rejectUnknownKeys();
        return new ListenerTlsSettings(certificates, minVersion, clientAuthorities, servesHttp);
    }

    private static MinVersion parseVersion(String text) {
        return switch (text) {
            case "1.2" -> MinVersion.TLS_1_2;
            case "1.3" -> MinVersion.TLS_1_3;
            default -> throw new IllegalArgumentException("not a supported version");
        };
    }
}
