package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.MeshPem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encryption between the sidecars of a cluster, and with gateways. Texts are PEM, and empty for none: a
/// managed cluster has none, as the gateways make its certificates.
///
/// @param authorityCertificate the cluster's CA; empty if all sidecars share `certificate` and its key
/// @param declaredKey private key of a cluster in the configuration file; null for others
/// @param storedKey private key of a cluster in the store, encrypted; [EncryptedSecret#NONE] for others
/// @param otherTrustedCertificates what peers may present too while keys change
public record ClusterTls(
        boolean enabled,
        String certificate,
        String authorityCertificate,
        @Nullable SecretText declaredKey,
        EncryptedSecret storedKey,
        String otherTrustedCertificates) {

    public static final ClusterTls OFF = new ClusterTls(false, "", "", null, EncryptedSecret.NONE, "");

    /// For clusters whose certificates the gateways make.
    public static final ClusterTls ISSUED = new ClusterTls(true, "", "", null, EncryptedSecret.NONE, "");

    private static final List<String> PEM_KEYS = List.of("certificate", "private_key", "ca", "also_trusted");

    /// Reads the section of a configuration file. While `enabled` is false, the other keys are ignored.
    static ClusterTls read(ConfigSection section, ManagementMode type) {
        if (!section.bool("enabled", false)) {
            PEM_KEYS.forEach(section::containsKey);
            section.rejectUnknownKeys();
            return OFF;
        }
        if (type == ManagementMode.MANAGED) {
            PEM_KEYS.stream()
                    .filter(section::containsKey)
                    .forEach(key -> section.addMistake(
                            key, "given (expected: none with type: managed, whose certificates the gateway makes)"));
            section.rejectUnknownKeys();
            return ISSUED;
        }
        var certificate = section.pem("certificate");
        var key = section.pem("private_key");
        var authority = section.optionalPem("ca");
        var alsoTrusted = section.optionalPem("also_trusted");
        section.rejectUnknownKeys();
        var tls = new ClusterTls(
                true,
                certificate.get().reveal(),
                reveal(authority),
                key.get(),
                EncryptedSecret.NONE,
                reveal(alsoTrusted));
        MeshPem.read(tls.certificate, key.get().reveal(), nullIfEmpty(tls.authorityCertificate))
                .withAlsoTrusted(nullIfEmpty(tls.otherTrustedCertificates))
                .mistakes()
                .forEach(mistake -> section.addMistake(mistake.key(), mistake.problem()));
        return tls;
    }

    private static String reveal(@Nullable SecretText secret) {
        return secret == null ? "" : secret.reveal();
    }

    public static @Nullable String nullIfEmpty(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    /// What the gateway presents to the sidecars of a self-managed cluster, and what it accepts.
    ///
    /// @param privateKey the decrypted or declared one
    /// @throws IllegalArgumentException when a text cannot be parsed
    public MeshCredentials credentials(String privateKey) {
        return MeshPem.keys(
                certificate, privateKey, nullIfEmpty(authorityCertificate), nullIfEmpty(otherTrustedCertificates));
    }
}
