package dev.usher.gateway.control.cluster;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.SecretDecryptionException;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.model.ClusterName;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;

/// Encrypts the secrets in the headers of a stored cluster, and decrypts them for use. Each is bound to its cluster,
/// service and header. *Thread-safe.*
public record HeaderSecrets(SecretEncryptor encryptor) {
    private static final System.Logger LOG = System.getLogger(HeaderSecrets.class.getName());

    /// Encrypts the secrets of a request. One that is the same as `before` keeps its ciphertext, and so is no change.
    ClusterRow seal(ClusterRow row, ClusterSettings before, RuleViolationCollector violations) {
        var stored = new HashMap<String, HeaderSource.Secret>();
        var _ = before.policies()
                .withSecrets((path, secret) -> stored.computeIfAbsent(purpose(row.name(), path), _ -> secret));
        var policies = row.settings().policies().withSecrets((path, secret) -> {
            var purpose = purpose(row.name(), path);
            var old = stored.get(purpose);
            if (secret instanceof HeaderSource.PlainSecret(var text)
                    && (old == null || !decrypt(purpose, old).equals(secret))) {
                return new HeaderSource.SealedSecret(
                        encryptor.encrypt(purpose, text.reveal().getBytes(StandardCharsets.US_ASCII)));
            }
            if (old == null) {
                violations.addAt(
                        path,
                        RuleViolation.Code.MISSING,
                        "missing (expected: the secret itself, as none is stored for this header)");
                return secret;
            }
            return old;
        });
        return row.withSettings(row.settings().withPolicies(policies));
    }

    /// A secret that cannot be decrypted stays sealed, and its service refuses requests.
    public ClusterSettings open(ClusterSettings cluster) {
        return cluster.withPolicies(cluster.policies().withSecrets((path, secret) -> {
            var opened = decrypt(purpose(cluster.name(), path), secret);
            if (opened instanceof HeaderSource.SealedSecret) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cluster {0}: {1} cannot be decrypted, so the service answers 503"
                                + " (expected: the store.secret_key that it was saved with)",
                        cluster.name(),
                        path);
            }
            return opened;
        }));
    }

    private HeaderSource.Secret decrypt(String purpose, HeaderSource.Secret secret) {
        try {
            return secret instanceof HeaderSource.SealedSecret(var encrypted)
                    ? new HeaderSource.PlainSecret(new SecretText(
                            new String(encryptor.decrypt(purpose, encrypted), StandardCharsets.US_ASCII)))
                    : secret;
        } catch (SecretDecryptionException _) {
            return secret;
        }
    }

    private static String purpose(ClusterName cluster, String path) {
        return "cluster/" + cluster + "/" + path;
    }
}
