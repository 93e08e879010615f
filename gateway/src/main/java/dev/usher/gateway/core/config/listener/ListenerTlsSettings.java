package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Certificates, versions and ciphers of a listener, and the certificates that it asks of clients.
///
/// @param certificates chosen by the server name that the client requests; the first one when none matches
/// @param clientAuthorities a PEM file; each client needs a certificate from one of them. Null if none is asked for
/// @param revocationLists a file with CRLs of these authorities; null for none
/// @param ciphers for TLS 1.2, the preferred one first
/// @param servesHttp whether HTTP/2 and HTTP/1.1 are offered by ALPN
public record ListenerTlsSettings(
        List<CertificateFileSettings> certificates,
        MinVersion minVersion,
        @Nullable Path clientAuthorities,
        @Nullable Path revocationLists,
        List<CipherSuite> ciphers,
        boolean servesHttp) {

    public enum MinVersion {
        TLS_1_2,
        TLS_1_3
    }

    public ListenerTlsSettings {
        certificates = List.copyOf(certificates);
        ciphers = List.copyOf(ciphers);
    }

    /// For HTTP, without client certificates.
    public ListenerTlsSettings(List<CertificateFileSettings> certificates, MinVersion minVersion) {
        this(certificates, minVersion, null, null, CipherSuite.DEFAULTS, true);
    }

    static ListenerTlsSettings readForHttp(ConfigSection section) {
        return read(section, true);
    }

    static ListenerTlsSettings readForTcp(ConfigSection section) {
        return read(section, false);
    }

    private static ListenerTlsSettings read(ConfigSection section, boolean servesHttp) {
        var clientAuthorities = CertificateFileSettings.optionalFile(section, "client_ca_file");
        var revocationLists = CertificateFileSettings.optionalFile(section, "crl_file");
        if (section.hasValue("crl_file") && !section.hasValue("client_ca_file")) {
            section.addMistake("crl_file", "has no effect (expected: together with client_ca_file)");
        }
        var certificates = section.list("certificates", CertificateFileSettings::readWithOcsp);
        var minVersion =
                section.value("min_version", "\"1.2\", \"1.3\"", ListenerTlsSettings::parseVersion, MinVersion.TLS_1_2);
        if (section.count("certificates") == 0) {
            section.addMistake("certificates", "missing (expected: at least one of {cert_file, key_file})");
        }
        var ciphers = readCiphers(section, minVersion);
        section.rejectUnknownKeys();
        return new ListenerTlsSettings(
                certificates, minVersion, clientAuthorities, revocationLists, ciphers, servesHttp);
    }

    private static List<CipherSuite> readCiphers(ConfigSection section, MinVersion minVersion) {
        var ciphers = section.values("ciphers", CipherSuite.EXPECTED, CipherSuite::parse);
        if (!ciphers.isEmpty() && minVersion == MinVersion.TLS_1_3) {
            section.addMistake("ciphers", "has no effect (expected: min_version \"1.2\"; those of TLS 1.3 are fixed)");
        }
        ciphers.stream()
                .filter(suite -> !suite.isStrong())
                .forEach(suite -> section.addWarning(
                        "ciphers", suite.openSslName() + " is weak; offer it only to clients that have no other"));
        return ciphers.isEmpty() ? CipherSuite.DEFAULTS : ciphers;
    }

    /// Adds a mistake if `token: client_certificate` would let in clients without one.
    ///
    /// @param tls null if the listener has none, or it has mistakes
    static void checkClientCertificates(
            ConfigSection listener, @Nullable ListenerTlsSettings tls, TokenRequirement token) {
        boolean withoutClientCa = tls == null ? !listener.hasValue("tls") : tls.clientAuthorities() == null;
        if (token == TokenRequirement.CLIENT_CERTIFICATE && withoutClientCa) {
            listener.addMistake("token", "client_certificate (expected: together with tls.client_ca_file)");
        }
    }

    private static MinVersion parseVersion(String text) {
        return switch (text.replaceFirst("(?i)^TLS ?v?", "")) {
            case "1.2" -> MinVersion.TLS_1_2;
            case "1.3" -> MinVersion.TLS_1_3;
            default -> throw new IllegalArgumentException("not a supported version");
        };
    }
}
