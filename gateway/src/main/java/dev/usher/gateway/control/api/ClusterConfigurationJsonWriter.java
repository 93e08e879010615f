package dev.usher.gateway.control.api;

import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.net.IpRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/// Renders the configuration of a cluster as JSON, in the form that the API accepts too; never with a
/// private key.
final class ClusterConfigurationJsonWriter {

    private ClusterConfigurationJsonWriter() {}

    static JsonObject of(InventoryCluster cluster) {
        var settings = cluster.row().settings();
        var json = new JsonObject().put("services", new JsonObject()).putNull("update");
        settings.policies().sections().forEach((name, values) -> json.put(name, new JsonObject(values)));
        var access = settings.access();
        return json.put("tls", tls(settings.tls(), cluster.declared()))
                .put("plaintext", settings.plaintextAccepted() ? "accepted" : null)
                .put(
                        "access",
                        new JsonObject()
                                .put("restriction", restriction(access.restriction()))
                                .put(
                                        "tokens",
                                        new JsonObject()
                                                .put("enabled", access.tokens().enabled())))
                .put(
                        "created_at",
                        cluster.declared()
                                ? null
                                : ClusterStatusJsonWriter.isoTime(cluster.row().createdEpochMillis()));
    }

    static JsonObject restriction(ClusterAccessSettings.Restriction restriction) {
        return new JsonObject()
                .put("enabled", restriction.enabled())
                .put(
                        "sources",
                        new JsonArray(restriction.sources().stream()
                                .map(IpRange::text)
                                .toList()));
    }

    /// Certificates of a declared cluster are not shown: they stay in their files.
    private static JsonObject tls(ClusterTls tls, boolean declared) {
        return new JsonObject()
                .put("enabled", tls.enabled())
                .put("certificate", declared ? null : ClusterTls.nullIfEmpty(tls.certificate()))
                .put("ca", declared ? null : ClusterTls.nullIfEmpty(tls.authorityCertificate()))
                .put("also_trusted", declared ? null : ClusterTls.nullIfEmpty(tls.otherTrustedCertificates()))
                .put("not_after", notAfter(tls.certificate()))
                .put(
                        "private_key_set",
                        tls.declaredKey() != null || !tls.storedKey().isEmpty());
    }

    private static @Nullable String notAfter(String pem) {
        if (pem.isEmpty()) {
            return null;
        }
        try {
            var bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes);
            return certificate.getNotAfter().toInstant().toString();
        } catch (CertificateException e) {
            throw new IllegalStateException("a stored certificate is not valid PEM", e);
        }
    }
}
