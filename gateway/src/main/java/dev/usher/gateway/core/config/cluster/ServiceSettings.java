package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.PemCertificates;
import dev.usher.gateway.core.model.ServiceName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How gateways speak to one service of a cluster's Directors.
///
/// @param tls null for plain connections
public record ServiceSettings(Protocol protocol, @Nullable Tls tls) {

    /// The protocol of requests to Directors. Those for a WebSocket always use HTTP/1.1.
    public enum Protocol {
        /// HTTP/2 for gRPC, HTTP/1.1 for all others.
        AUTO,
        HTTP1,
        /// HTTP/2 without TLS.
        H2C,
        /// HTTP/2 with TLS.
        H2
    }

    /// How the Directors' certificates are verified.
    ///
    /// @param authorities PEM of the certificate authorities to trust; empty for those of the system
    /// @param serverName the name that each certificate must have; empty for the Director's address
    public record Tls(String authorities, String serverName) {}

    public static final ServiceSettings DEFAULT = new ServiceSettings(Protocol.AUTO, null);

    private static final List<String> TLS_KEYS = List.of("ca", "server_name");

    /// Reads the settings of a cluster's services, by their names.
    static Map<ServiceName, ServiceSettings> readAll(ConfigSection section) {
        var services = new LinkedHashMap<ServiceName, ServiceSettings>();
        for (var key : section.keys()) {
            var settings = section.section(key, ServiceSettings::read).orNull();
            if (!NameSyntax.isValid(key)) {
                section.addMistake(key, "not a service name (expected: " + NameSyntax.EXPECTED + ")");
            } else if (settings != null) {
                services.put(new ServiceName(key), settings);
            }
        }

        section.rejectUnknownKeys();
        return services;
    }

    private static ServiceSettings read(ConfigSection section) {
        var protocol = section.choice("protocol", DEFAULT.protocol);
        var settings = section.section("tls", child -> readTls(child, protocol));
        section.rejectUnknownKeys();
        return settings.get();
    }

    /// Reads the section `tls` of a service. The other keys are ignored only with an explicit `enabled: false`.
    private static ServiceSettings readTls(ConfigSection section, Protocol protocol) {
        boolean enabled = section.bool("enabled", protocol == Protocol.H2);
        if (enabled && protocol == Protocol.H2C) {
            section.addMistake("enabled", "true (expected: false with protocol: h2c; h2 is HTTP/2 with TLS)");
        }
        if (!enabled && protocol == Protocol.H2) {
            section.addMistake("enabled", "false (expected: true with protocol: h2; h2c is HTTP/2 without TLS)");
        }
        if (!enabled && !section.hasValue("enabled") && TLS_KEYS.stream().anyMatch(section::hasValue)) {
            var forTls = protocol == Protocol.H2C ? "protocol: h2" : "true";
            section.addMistake(
                    "enabled", "missing (expected: " + forTls + " to use ca and server_name, or false for plaintext)");
        }
        if (!enabled) {
            TLS_KEYS.forEach(section::containsKey);
            section.rejectUnknownKeys();
            return new ServiceSettings(protocol, null);
        }
        var authorities = readAuthorities(section);
        var serverName = section.optional("server_name", HostSyntax.EXPECTED, HostSyntax::parse);
        section.rejectUnknownKeys();
        return new ServiceSettings(protocol, new Tls(authorities, serverName == null ? "" : serverName));
    }

    /// The certificates of `ca` in PEM; empty if it is absent or has a mistake.
    private static String readAuthorities(ConfigSection section) {
        var text = section.optionalPem("ca");
        if (text == null) {
            return "";
        }
        try {
            return PemCertificates.format(PemCertificates.parse(text.reveal()));
        } catch (IllegalArgumentException problem) {
            section.addMistake("ca", String.valueOf(problem.getMessage()));
            return "";
        }
    }

    /// Each value by its key, as [ClusterPolicies#sections] returns them.
    Map<String, Object> values() {
        var tlsValues = new LinkedHashMap<String, Object>();
        tlsValues.put("enabled", tls != null);
        if (tls != null && !tls.authorities.isEmpty()) {
            tlsValues.put("ca", tls.authorities);
        }
        if (tls != null && !tls.serverName.isEmpty()) {
            tlsValues.put("server_name", tls.serverName);
        }
        var values = new LinkedHashMap<String, Object>();
        values.put("protocol", ClusterPolicies.lowerCaseName(protocol));
        values.put("tls", tlsValues);
        return values;
    }
}
