package dev.usher.foundation.pem;

import java.security.cert.X509Certificate;
import java.util.List;

/// When a certificate is valid, and what it is used for. One certificate replaces another if they share a purpose.
/// *Immutable.*
///
/// @param source its file or setting, as operators know it
/// @param purposes processes of different versions compare these texts in a takeover, so they must not change
public record CertificateUse(String source, ValidityPeriod validity, List<String> purposes) {

    public CertificateUse {
        purposes = List.copyOf(purposes);
    }

    /// Each of a list of authorities stands for its own name, and for the list as a whole.
    public static List<CertificateUse> ofAuthorities(String source, List<X509Certificate> authorities) {
        return authorities.stream()
                .map(each -> new CertificateUse(
                        source,
                        ValidityPeriod.of(each),
                        List.of(
                                "authorities",
                                "authority " + each.getSubjectX500Principal().getName())))
                .toList();
    }

    /// The same uses, told apart from those in other places.
    ///
    /// @param place all names of one place, such as a listener's name and its address
    public static List<CertificateUse> at(List<String> place, List<CertificateUse> uses) {
        return uses.stream().map(use -> use.at(place)).toList();
    }

    private CertificateUse at(List<String> place) {
        var placed = place.stream().flatMap(name -> purposes.stream().map(purpose -> name + ": " + purpose));
        return new CertificateUse(source, validity, placed.toList());
    }

    /// What to say of it while it is not valid.
    public String problem() {
        return source + ": " + validity.asProblem();
    }
}
