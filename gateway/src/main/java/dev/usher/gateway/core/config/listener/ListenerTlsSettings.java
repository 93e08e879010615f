package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.file;
import static dev.usher.foundation.setting.Keys.list;
import static dev.usher.foundation.setting.Keys.optionalSection;
import static dev.usher.foundation.setting.Keys.value;
import static dev.usher.gateway.core.config.listener.ListenerReload.NEW_CONNECTIONS;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Certificates, versions and ciphers of a listener, and the certificates that it asks of clients.
///
/// @param clientAttributes the field of a client's certificate for each attribute that it supplies
/// @param servesHttp whether HTTP/2 and HTTP/1.1 are offered by ALPN
public record ListenerTlsSettings(
        List<CertificateFileSettings> certificates,
        MinVersion minVersion,
        @Nullable Path clientAuthorities,
        @Nullable Path revocationLists,
        Map<String, CertificateField> clientAttributes,
        List<CipherSuite> ciphers,
        boolean servesHttp) {

    public enum MinVersion {
        TLS_1_2,
        TLS_1_3
    }

    private static final Key<MinVersion> MIN_VERSION = value(
                    "min_version",
                    "\"1.2\", \"1.3\"",
                    ListenerTlsSettings::parseVersion,
                    version -> version == MinVersion.TLS_1_2 ? "1.2" : "1.3")
            .orElse(MinVersion.TLS_1_2)
            .doc("The oldest TLS version accepted: \"1.2\" or \"1.3\".");

    private static final Section<ListenerTlsSettings> KEYS = Section.of(
            ListenerTlsSettings.class,
            file("client_ca_file")
                    .in("clientAuthorities")
                    .doc("Certificate authorities in PEM. With this key, each client must present a certificate that"
                            + " one of them has signed. On an HTTP listener, Directors get its subject as"
                            + " `X-Usher-Client-Subject`."),
            file("crl_file")
                    .in("revocationLists")
                    .check((_, values) -> checkAuthorities("crl_file", values))
                    .doc("Revocation lists in PEM or DER, signed by the authorities of `client_ca_file`."),
            Keys.map(
                            "client_attributes",
                            NameSyntax::parse,
                            "not an attribute name (expected: " + NameSyntax.EXPECTED + ")",
                            value("", CertificateField.EXPECTED, CertificateField::parse, CertificateField::name)
                                    .required())
                    .orElse(Map.of())
                    .check(ListenerTlsSettings::checkClientAttributes)
                    .doc("Attributes that a sender without a token takes from the subject of its certificate, such as"
                            + " `{tenant: OU}`. The fields are CN, OU, O, L, ST, C, DC and UID. A field that the"
                            + " subject has twice gives no attribute."),
            list("certificates", CertificateFileSettings.KEYS_WITH_OCSP)
                    .required("at least one of {cert_file, key_file}")
                    .doc("The certificates of the listener. It presents the one for the server name that the client"
                            + " requests, or the first one if none matches."),
            MIN_VERSION,
            Keys.values("ciphers", CipherSuite.EXPECTED, CipherSuite::parse)
                    .check(ListenerTlsSettings::checkCiphers)
                    .doc("The cipher suites of TLS 1.2, the preferred one first, by IANA's or OpenSSL's names, such"
                            + " as [ECDHE-ECDSA-AES256-GCM-SHA384]. If empty, the six with ECDHE and AES-GCM or"
                            + " ChaCha20."));

    public ListenerTlsSettings {
        certificates = List.copyOf(certificates);
        clientAttributes = Map.copyOf(clientAttributes);
        ciphers = ciphers.isEmpty() ? CipherSuite.DEFAULTS : List.copyOf(ciphers);
    }

    /// Creates TLS settings for an HTTP listener, with the default ciphers and without client certificates.
    public ListenerTlsSettings(List<CertificateFileSettings> certificates, MinVersion minVersion) {
        this(certificates, minVersion, null, null, Map.of(), CipherSuite.DEFAULTS, true);
    }

    /// The key `tls` of a listener.
    static Key<ListenerTlsSettings> key(boolean servesHttp) {
        return optionalSection("tls", KEYS.fixed("servesHttp", servesHttp))
                .tagged(NEW_CONNECTIONS)
                .doc("The certificates with which the listener terminates TLS; without this section it accepts"
                        + " plain connections. The files are loaded again within 5 seconds of a change.");
    }

    private static void checkClientAttributes(Map<String, CertificateField> fields, Values values) {
        if (!fields.isEmpty()) {
            checkAuthorities("client_attributes", values);
        }
    }

    private static void checkAuthorities(String key, Values values) {
        if (!values.has("client_ca_file")) {
            values.mistake(key, "has no effect (expected: together with client_ca_file)");
        }
    }

    private static void checkCiphers(List<CipherSuite> ciphers, Values values) {
        if (!ciphers.isEmpty() && values.get(MIN_VERSION) == MinVersion.TLS_1_3) {
            values.mistake("ciphers", "has no effect (expected: min_version \"1.2\"; those of TLS 1.3 are fixed)");
        }
        ciphers.stream()
                .filter(suite -> !suite.isStrong())
                .forEach(suite -> values.warning(
                        "ciphers", suite.openSslName() + " is weak; offer it only to clients that have no other"));
    }

    private static MinVersion parseVersion(String text) {
        return switch (text.replaceFirst("(?i)^TLS ?v?", "")) {
            case "1.2" -> MinVersion.TLS_1_2;
            case "1.3" -> MinVersion.TLS_1_3;
            default -> throw new IllegalArgumentException("not a supported version");
        };
    }
}
