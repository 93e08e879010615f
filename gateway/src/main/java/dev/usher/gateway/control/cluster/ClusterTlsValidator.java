package dev.usher.gateway.control.cluster;

import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.ClusterRequestBody;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorAuthorities;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.MeshPem;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates the TLS settings of clusters in API requests and encrypts private keys. Settings missing from
/// a request stay; they are validated together with the new ones.
public final class ClusterTlsValidator {

    private static final String EXPECTED_PEM = "PEM; certificate and private key are required together";

    private final SecretEncryptor encryptor;
    private final Ticker ticker;

    ClusterTlsValidator(SecretEncryptor encryptor, Ticker ticker) {
        this.encryptor = encryptor;
        this.ticker = ticker;
    }

    /// The purpose with which [SecretEncryptor] encrypts a cluster's private key.
    static String encryptionPurpose(ClusterName cluster) {
        return "cluster/" + cluster + "/private_key";
    }

    /// Validates the TLS settings of a request, and returns them with their private key encrypted. Use the
    /// result only if no violation was added.
    ClusterTls validate(ClusterRequestBody body, ManagementMode type, RuleViolationCollector violations) {
        var tls = body.settings().coordination().tls();
        if (!body.tlsGiven()) {
            return tls;
        }
        if (type == ManagementMode.MANAGED) {
            ClusterTls.API_KEYS.without("enabled").entries(tls).forEach((name, entry) -> {
                if (entry.key().shaped(entry.value()) != null) {
                    violations.addAt("tls." + name, Code.CERTIFICATE_REFUSED, ClusterTls.NOT_WITH_MANAGED);
                }
            });
            return tls.enabled() ? ClusterTls.ISSUED : ClusterTls.OFF;
        }
        var cluster = body.name();
        var oldKey = tls.storedKey().isEmpty() || cluster == null ? "" : decrypt(encryptor, cluster, tls.storedKey());
        var key = tls.declaredKey() == null ? oldKey : tls.declaredKey().reveal();
        var checked = checkCertificates(tls, key, violations);
        if (checked == null || cluster == null) {
            return new ClusterTls(
                    tls.enabled(),
                    tls.certificate(),
                    tls.authorityCertificate(),
                    null,
                    tls.storedKey(),
                    tls.otherTrustedCertificates());
        }
        // Readers of the store take the first certificate for the cluster's own, so a bundle is reduced to its chain.
        boolean onlyChain = Pem.parseChain(tls.certificate()).equals(checked.chain());
        boolean sameKey = !oldKey.isEmpty() && Pem.parseKey(oldKey).equals(checked.key());
        return new ClusterTls(
                tls.enabled(),
                onlyChain ? tls.certificate() : Pem.format(checked.chain()),
                tls.authorityCertificate(),
                null,
                sameKey ? tls.storedKey() : encrypt(cluster, Pem.format(checked.key())),
                tls.otherTrustedCertificates());
    }

    void checkDirectorAuthorities(ClusterSettings before, ClusterSettings after, RuleViolationCollector violations) {
        var now = Instant.ofEpochMilli(ticker.epochMillis());
        for (var refusal : DirectorAuthorities.refusals(List.of(before), List.of(after), now)) {
            violations.addAt(
                    "services", Code.CERTIFICATE_REFUSED, refusal.certificate().problem());
        }
    }

    /// Checks the certificates of `tls` and the private `key`, adds their mistakes to `violations`, and returns
    /// them parsed. Returns null if there are none, or if they have a mistake.
    private @Nullable MeshCredentials checkCertificates(ClusterTls tls, String key, RuleViolationCollector violations) {
        var certificate = tls.certificate();
        if (tls.equals(ClusterTls.OFF)) {
            return null;
        }
        if (certificate.isEmpty()) {
            addMissing("certificate", violations);
        }
        if (key.isEmpty()) {
            addMissing("private_key", violations);
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            return null;
        }
        var pem = MeshPem.read(certificate, key, ClusterTls.nullIfEmpty(tls.authorityCertificate()), ticker)
                .withAlsoTrusted(ClusterTls.nullIfEmpty(tls.otherTrustedCertificates()));
        pem.mistakes()
                .forEach(mistake ->
                        violations.addAt("tls." + mistake.key(), Code.CERTIFICATE_REFUSED, mistake.problem()));
        return pem.keys();
    }

    private static void addMissing(String key, RuleViolationCollector violations) {
        violations.addAt("tls." + key, Code.MISSING, "missing (expected: " + EXPECTED_PEM + ")");
    }

    private EncryptedSecret encrypt(ClusterName cluster, String key) {
        var bytes = key.getBytes(StandardCharsets.UTF_8);
        try {
            return encryptor.encrypt(encryptionPurpose(cluster), bytes);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /// Returns the certificates and the decrypted key with which the gateway connects to the sidecars of a
    /// self-managed cluster with TLS.
    ///
    /// @throws dev.usher.gateway.control.store.SecretDecryptionException if the cluster's key was encrypted
    ///     with another store key
    public static MeshCredentials credentials(ClusterSidecars cluster, @Nullable SecretEncryptor encryptor) {
        var tls = cluster.tls();
        return tls.credentials(
                tls.declaredKey() != null
                        ? tls.declaredKey().reveal()
                        : decrypt(Objects.requireNonNull(encryptor), cluster.name(), tls.storedKey()));
    }

    private static String decrypt(SecretEncryptor encryptor, ClusterName cluster, EncryptedSecret encrypted) {
        return new String(encryptor.decrypt(encryptionPurpose(cluster), encrypted), StandardCharsets.UTF_8);
    }
}
