package dev.usher.gateway.app.reload;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.net.CertificateWarnings;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;

/// Gives a listener that names other certificate files the warnings of a renewal in place. *Stateless.*
final class CertificateChanges {
    private CertificateChanges() {}

    /// Blocks.
    static List<String> warnings(GatewayConfiguration current, GatewayConfiguration next, Instant now) {
        var warnings = new LinkedHashSet<String>();
        for (var listener : next.listeners()) {
            var tls = listener.tls();
            var before = current.listeners().stream()
                    .filter(each -> each.name().equals(listener.name()))
                    .findFirst()
                    .map(each -> each.tls())
                    .orElse(null);
            if (tls != null && before != null) {
                warnings.addAll(CertificateWarnings.ofOtherFiles(before.certificates(), tls.certificates(), now));
            }
        }
        return List.copyOf(warnings);
    }
}
