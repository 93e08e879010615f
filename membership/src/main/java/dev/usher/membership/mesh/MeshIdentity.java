package dev.usher.membership.mesh;

import dev.usher.foundation.address.NameSyntax;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Identity of a mesh node in a certificate issued by the cluster's CA, given as a URI among the subject's
/// alternative names: `usher://CLUSTER/director/NAME` or `usher://CLUSTER/gateway/NAME`. *Immutable.*
public record MeshIdentity(String cluster, Role role, String name) {

    public enum Role {
        DIRECTOR,
        GATEWAY
    }

    private static final int URI_NAME_TYPE = 6; // RFC 5280, 4.2.1.6: uniformResourceIdentifier [6]
    private static final Pattern URI_PATTERN =
            Pattern.compile("usher://(" + NameSyntax.REGEX + ")/(director|gateway)/(" + NameSyntax.REGEX + ")");

    /// Returns the identity in `certificate`, or null unless it has exactly one URI, of that form.
    public static @Nullable MeshIdentity fromCertificate(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            var uris = names == null
                    ? List.<String>of()
                    : names.stream()
                            .filter(each -> Integer.valueOf(URI_NAME_TYPE).equals(each.get(0)))
                            .map(each -> String.valueOf(each.get(1)))
                            .toList();
            var uri = URI_PATTERN.matcher(uris.size() == 1 ? uris.getFirst() : "");
            return uri.matches()
                    ? new MeshIdentity(uri.group(1), Role.valueOf(uri.group(2).toUpperCase(Locale.ROOT)), uri.group(3))
                    : null;
        } catch (CertificateParsingException _) {
            return null;
        }
    }

    /// The URI as it stands in a certificate.
    public String uri() {
        return "usher://" + cluster + "/" + role.name().toLowerCase(Locale.ROOT) + "/" + name;
    }
}
