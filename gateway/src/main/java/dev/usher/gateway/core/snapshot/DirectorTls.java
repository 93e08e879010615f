package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.cluster.ServiceSettings;

/// How connections with TLS to a service of Directors are verified. Two are equal if their settings are, whenever
/// they were created. *Immutable.*
public final class DirectorTls {

    private final ServiceSettings.Tls settings;
    private final DirectorCertificateVerifier trustManager;

    public DirectorTls(ServiceSettings.Tls settings, DirectorCertificateVerifier trustManager) {
        this.settings = settings;
        this.trustManager = trustManager;
    }

    /// Checks the certificates' issuers and, for a connection, their names.
    public DirectorCertificateVerifier trustManager() {
        return trustManager;
    }

    /// The name that the certificate of the Director at `address` must have.
    public String serverName(String address) {
        var name = settings.serverName().isEmpty() ? address : settings.serverName();
        // Certificates have names without the dot at the end that DNS allows.
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DirectorTls tls && tls.settings.equals(settings);
    }

    @Override
    public int hashCode() {
        return settings.hashCode();
    }
}
