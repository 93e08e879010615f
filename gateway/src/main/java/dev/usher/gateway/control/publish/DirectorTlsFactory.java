package dev.usher.gateway.control.publish;

import dev.usher.gateway.core.config.PemCertificates;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.snapshot.DirectorCertificateVerifier;
import dev.usher.gateway.core.snapshot.DirectorTls;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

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
        try {
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authorities.equals(SYSTEM_AUTHORITIES) ? null : keyStore(authorities));
            return Arrays.stream(factory.getTrustManagers())
                    .filter(X509ExtendedTrustManager.class::isInstance)
                    .map(manager -> new DirectorCertificateVerifier((X509ExtendedTrustManager) manager))
                    .findFirst()
                    .orElseThrow();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("certificates that were read before cannot be trusted", e);
        }
    }

    private static @Nullable KeyStore keyStore(String authorities) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var certificate : PemCertificates.parse(authorities)) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        return store;
    }
}
