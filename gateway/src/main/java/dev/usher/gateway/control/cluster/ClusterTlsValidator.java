package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.core.config.ClusterRequestBody;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.MeshPem;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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

    /// The settings `before` with the changes of `body`; to be used only if no violation was added.
    ///
    /// @param cluster null if its name is invalid
    ClusterTls validate(
            @Nullable ClusterName cluster,
            ManagementMode type,
            ClusterTls before,
            ClusterRequestBody.@Nullable Tls body,
            RuleViolationCollector violations) {
        if (body == null) {
            return before;
        }
        boolean enabled = Objects.requireNonNullElse(body.enabled(), before.enabled());
        if (type == ManagementMode.MANAGED) {
            rejectIfGiven("certificate", body.certificate(), violations);
            rejectIfGiven("private_key", body.privateKey(), violations);
            rejectIfGiven("ca", ClusterTls.nullIfEmpty(body.certificateAuthority()), violations);
            rejectIfGiven("also_trusted", ClusterTls.nullIfEmpty(body.alsoTrusted()), violations);
            return enabled ? ClusterTls.ISSUED : ClusterTls.OFF;
        }
        var certificate = Objects.requireNonNullElse(body.certificate(), before.certificate());
        var authority = Objects.requireNonNullElse(body.certificateAuthority(), before.authorityCertificate());
        var oldKey = before.storedKey().isEmpty() || cluster == null ? "" : decrypt(cluster, before.storedKey());
        var key = body.privateKey() == null ? oldKey : body.privateKey().reveal();
        var alsoTrusted = Objects.requireNonNullElse(body.alsoTrusted(), before.otherTrustedCertificates());
        checkCertificates(enabled, certificate, key, authority, alsoTrusted, violations);
        return new ClusterTls(
                enabled,
                certificate,
                authority,
                null,
                key.equals(oldKey) || cluster == null ? before.storedKey() : encrypt(cluster, key),
                alsoTrusted);
    }

    private void checkCertificates(
            boolean enabled,
            String certificate,
            String key,
            String authority,
            String alsoTrusted,
            RuleViolationCollector violations) {
        boolean anyGiven = !certificate.isEmpty() || !key.isEmpty() || !authority.isEmpty() || !alsoTrusted.isEmpty();
        if (!enabled && !anyGiven) {
            return;
        }
        if (certificate.isEmpty()) {
            addMissing("certificate", violations);
        }
        if (key.isEmpty()) {
            addMissing("private_key", violations);
        }
        if (!certificate.isEmpty() && !key.isEmpty()) {
            MeshPem.read(certificate, key, ClusterTls.nullIfEmpty(authority), ticker)
                    .withAlsoTrusted(ClusterTls.nullIfEmpty(alsoTrusted))
                    .mistakes()
                    .forEach(mistake -> violations.add(
                            "tls." + mistake.key(),
                            Code.CERTIFICATE_REFUSED,
                            "tls." + mistake.key() + ": " + mistake.problem()));
        }
    }

    private static void addMissing(String key, RuleViolationCollector violations) {
        violations.add("tls." + key, Code.MISSING, "tls." + key + ": missing (expected: " + EXPECTED_PEM + ")");
    }

    private static void rejectIfGiven(String key, @Nullable Object given, RuleViolationCollector violations) {
        if (given != null) {
            violations.add(
                    "tls." + key,
                    Code.CERTIFICATE_REFUSED,
                    "tls." + key + ": given (expected: none with type: managed, whose certificates the gateway makes)");
        }
    }

    private EncryptedSecret encrypt(ClusterName cluster, String key) {
        var bytes = key.getBytes(StandardCharsets.UTF_8);
        try {
            return encryptor.encrypt(encryptionPurpose(cluster), bytes);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /// How to connect to the sidecars of a self-managed cluster with TLS.
    ///
    /// @throws dev.usher.gateway.control.store.SecretDecryptionException if its key was encrypted with another one
    public static MeshCredentials credentials(ClusterSettings cluster, @Nullable SecretEncryptor encryptor) {
        var tls = cluster.tls();
        return tls.credentials(
                tls.declaredKey() != null
                        ? tls.declaredKey().reveal()
                        : decrypt(Objects.requireNonNull(encryptor), cluster.name(), tls.storedKey()));
    }

    private String decrypt(ClusterName cluster, EncryptedSecret encrypted) {
        return decrypt(encryptor, cluster, encrypted);
    }

    private static String decrypt(SecretEncryptor encryptor, ClusterName cluster, EncryptedSecret encrypted) {
        return new String(encryptor.decrypt(encryptionPurpose(cluster), encrypted), StandardCharsets.UTF_8);
    }
}
