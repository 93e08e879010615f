package dev.usher.gateway.control.certificate;

import static dev.usher.foundation.crypto.Signatures.hasSigned;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/// Tells which authorities stand behind the certificates that a server presents. *Immutable.*
///
/// @param certificates at least one, with the server's own first
public record ServerChain(List<X509Certificate> certificates) {

    public ServerChain {
        certificates = List.copyOf(certificates);
    }

    /// The self-signed certificates that the chain leads to, from the chain itself and from `known`. With a
    /// cross-signed root there are several, and the next chain may lead to only one of them.
    public List<X509Certificate> roots(List<X509Certificate> known) {
        var reached = new ArrayList<>(List.of(certificates.getFirst()));
        for (int i = 0; i < reached.size(); i++) {
            for (var candidate : certificates) {
                if (!reached.contains(candidate) && hasSigned(candidate, reached.get(i))) {
                    reached.add(candidate);
                }
            }
        }
        return Stream.concat(reached.stream(), known.stream())
                .filter(root -> hasSignedAny(root, reached) && hasSigned(root, root))
                .distinct()
                .toList();
    }

    /// Whether a client that trusts any one authority of `previous` also accepts this chain.
    public boolean keepsAuthoritiesOf(ServerChain previous) {
        return issuer().equals(previous.issuer())
                && previous.certificates.stream()
                        .filter(each -> hasSignedAny(each, previous.certificates))
                        .allMatch(authority -> hasSignedAny(authority, certificates));
    }

    public X500Principal issuer() {
        return certificates.getFirst().getIssuerX500Principal();
    }

    private static boolean hasSignedAny(X509Certificate authority, List<X509Certificate> certificates) {
        return certificates.stream().anyMatch(each -> hasSigned(authority, each));
    }
}
