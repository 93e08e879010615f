package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.GaugeWriter;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes when the certificates expire that are in the store or in the settings of clusters. Those in the gateway's
/// own files are written by the data plane, to the same gauge.
public final class CertificateGauges {
    private CertificateGauges() {}

    /// @param authority null without a control channel
    public static void write(
            Collection<ClusterSettings> clusters,
            Collection<DirectorName> directors,
            @Nullable CertificateAuthority authority,
            GaugeWriter out) {
        clusters.forEach(cluster -> writeSettings(cluster, out));
        if (authority == null) {
            return;
        }
        add(out, "estate/authority", notAfter(authority.authorityCertificate()));
        for (var cluster : clusters) {
            if (cluster.usesIssuedCertificates()) {
                authority
                        .loadedAuthorityCertificate(cluster.name())
                        .ifPresent(loaded -> add(out, "cluster/" + cluster.name() + "/authority", notAfter(loaded)));
            }
        }
        // A gauge of its own: only the gateway that renews a certificate knows the new date, so the latest one counts.
        var sidecars = out.gauge(
                "usher_sidecar_certificate_not_after_seconds",
                "When the certificate expires that a sidecar last showed to this gateway or got from it.");
        for (var director : directors) {
            authority
                    .sidecarCertificateExpiry(director)
                    .ifPresent(end -> sidecars.add(end.getEpochSecond(), "director", director.value()));
        }
    }

    private static void writeSettings(ClusterSettings cluster, GaugeWriter out) {
        var prefix = "cluster/" + cluster.name();
        if (cluster.tls().enabled()) {
            // A chain ends with its first expiry, a list of authorities with its last.
            expiries(cluster.tls().certificate()).stream()
                    .min(Comparator.naturalOrder())
                    .ifPresent(end -> add(out, prefix + "/certificate", end));
            lastExpiry(cluster.tls().authorityCertificate()).ifPresent(end -> add(out, prefix + "/ca", end));
        }
        cluster.policies().services().forEach((name, service) -> {
            if (service.tls() != null) {
                lastExpiry(service.tls().authorities())
                        .ifPresent(end -> add(out, prefix + "/service/" + name + "/ca", end));
            }
        });
    }

    private static void add(GaugeWriter out, String certificate, Instant notAfter) {
        out.gauge(GaugeWriter.CERTIFICATES, GaugeWriter.CERTIFICATES_HELP)
                .add(notAfter.getEpochSecond(), "certificate", certificate);
    }

    private static Optional<Instant> lastExpiry(String pem) {
        return expiries(pem).stream().max(Comparator.naturalOrder());
    }

    private static List<Instant> expiries(String pem) {
        try {
            var bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
            return CertificateFactory.getInstance("X.509").generateCertificates(bytes).stream()
                    .map(certificate -> notAfter((X509Certificate) certificate))
                    .toList();
        } catch (CertificateException _) {
            // One damaged row must not fail the scrape.
            return List.of();
        }
    }

    private static Instant notAfter(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
