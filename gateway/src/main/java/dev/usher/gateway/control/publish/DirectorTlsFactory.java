package dev.usher.gateway.control.publish;

import dev.usher.foundation.crypto.JdkTls;
import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.snapshot.DirectorCertificateVerifier;
import dev.usher.gateway.core.snapshot.DirectorTls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Creates what connections with TLS to Directors are verified with. Services that trust the same certificate
/// authorities share one trust manager: that of the system holds more than hundred certificates. *Confined to one
/// thread at a time.*
final class DirectorTlsFactory {

    private static final String SYSTEM_AUTHORITIES = "";

    /// By the PEM text of the authorities.
    private final Map<String, DirectorCertificateVerifier> trustManagers = new HashMap<>();

    DirectorTls create(ServiceSettings.Tls settings) {
        return new DirectorTls(
                settings, trustManagers.computeIfAbsent(settings.authorities(), DirectorTlsFactory::trustManager));
    }

    /// Forgets the trust managers that no service of `clusters` needs, except that of the system.
    void forgetUnused(List<ClusterSettings> clusters) {
        var used = new HashSet<String>();
        used.add(SYSTEM_AUTHORITIES);
        clusters.stream()
                .flatMap(cluster -> cluster.policies().services().values().stream())
                .map(ServiceSettings::tls)
                .filter(Objects::nonNull)
                .forEach(tls -> used.add(tls.authorities()));
        trustManagers.keySet().retainAll(used);
    }

    private static DirectorCertificateVerifier trustManager(String authorities) {
        return new DirectorCertificateVerifier(
                JdkTls.trusting(authorities.equals(SYSTEM_AUTHORITIES) ? null : Pem.parse(authorities)));
    }
}
