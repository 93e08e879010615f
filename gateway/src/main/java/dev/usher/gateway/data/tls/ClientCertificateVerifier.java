package dev.usher.gateway.data.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.foundation.crypto.JdkTls;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.foundation.pem.ValidityPeriod;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CRLReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateRevokedException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The authorities that a listener accepts client certificates from, and their revocation lists, as loaded at one time.
///
/// A list that is past its next update is used all the same, with a warning: a job that failed to fetch a new one
/// should not lock out all clients.
///
/// PKIX validates the path, but does not look at the lists. With Java 25, none of its modes keeps these rules:
///
/// - With the lists in a `CertStore`, it refuses all clients of an authority whose list is stale or missing. A
///   `PKIXRevocationChecker` does the same, after it has asked the address in the certificate for a list.
/// - With `SOFT_FAIL`, it admits a client that a stale list revokes.
/// - With a date at which the stale list was current, it refuses the certificates that were issued since.
/// - It admits the clients of a revoked intermediate authority that is in the file, as that is a trust anchor.
///
/// *Immutable.*
public final class ClientCertificateVerifier implements X509TrustManager {
    private static final Logger LOG = System.getLogger(ClientCertificateVerifier.class.getName());
    private static final int LIST_BYTES_MAX = 16 << 20;
    private static final String CRL_NUMBER = "2.5.29.20";

    private final Path authorityFile;
    private final List<X509Certificate> authorities;
    private final List<X509CRL> lists;
    private final X509TrustManager pathValidator;

    private ClientCertificateVerifier(Path authorityFile, List<X509Certificate> authorities, List<X509CRL> lists) {
        this.authorityFile = authorityFile;
        this.authorities = authorities;
        this.lists = lists;
        this.pathValidator = JdkTls.trusting(authorities);
    }

    /// Reads the authorities and their revocation lists from files.
    ///
    /// @param listFile the file with the revocation lists; null for none
    static ClientCertificateVerifier load(Path authorityFile, @Nullable Path listFile) throws CertificateLoadException {
        var authorities = TlsFiles.readCertificates(authorityFile);
        var lists = listFile == null ? List.<X509CRL>of() : readLists(listFile, authorities);
        return new ClientCertificateVerifier(authorityFile, authorities, lists);
    }

    /// Returns a copy in which authorities of `previous` take the place of those in `refused`. All other changes
    /// hold, as the removal of an authority must not wait. An authority without a new revocation list keeps its old
    /// one.
    ClientCertificateVerifier without(List<CertificateUse> refused, ClientCertificateVerifier previous, Instant now) {
        var valid = ValidCertificates.among(uses(), now).ends();
        var lacking = refused.stream()
                .flatMap(use -> use.purposes().stream())
                .filter(purpose -> !valid.containsKey(purpose))
                .toList();
        var taken = Stream.concat(
                        previous.authoritiesWith(use -> !Collections.disjoint(use.purposes(), lacking)),
                        authoritiesWith(use -> !refused.contains(use)))
                .toList();
        var merged = new LinkedHashSet<X509CRL>();
        for (var authority : taken) {
            var source = lists.stream().anyMatch(list -> hasSigned(authority, list)) ? lists : previous.lists;
            source.stream().filter(list -> hasSigned(authority, list)).forEach(merged::add);
        }
        return new ClientCertificateVerifier(authorityFile, taken, List.copyOf(merged));
    }

    private Stream<X509Certificate> authoritiesWith(Predicate<CertificateUse> test) {
        var uses = uses();
        return IntStream.range(0, uses.size())
                .filter(i -> test.test(uses.get(i)))
                .mapToObj(authorities::get);
    }

    List<CertificateUse> uses() {
        return CertificateUse.ofAuthorities(authorityFile.toString(), authorities);
    }

    /// Adds the authorities and the revoked serial numbers to `digest`, since they decide which clients are
    /// accepted. A revocation list that is issued again with the same entries gives the same digest.
    void addTo(MessageDigest digest) {
        digest.update(Pem.format(authorities).getBytes(UTF_8));
        for (var list : lists) {
            var revoked = list.getRevokedCertificates();
            if (revoked != null) {
                digest.update(list.getIssuerX500Principal().getEncoded());
                revoked.stream()
                        .map(X509CRLEntry::getSerialNumber)
                        .sorted()
                        .forEach(serial -> digest.update((serial + ",").getBytes(UTF_8)));
            }
        }
    }

    private static List<X509CRL> readLists(Path file, List<X509Certificate> authorities)
            throws CertificateLoadException {
        List<X509CRL> lists;
        try {
            lists = Pem.revocationLists(TlsFiles.readBytes(file, LIST_BYTES_MAX, "CRL"));
        } catch (GeneralSecurityException e) {
            throw new CertificateLoadException(
                    file + ": " + e.getMessage() + " (expected: revocation lists, PEM or DER)");
        }
        if (lists.isEmpty()) {
            throw new CertificateLoadException(
                    file + ": no revocation list in it (expected: PEM, BEGIN X509 CRL, or DER)");
        }
        for (var list : lists) {
            if (authorities.stream().noneMatch(authority -> hasSigned(authority, list))) {
                throw new CertificateLoadException(file + ": a list of " + list.getIssuerX500Principal()
                        + " (expected: one that a certificate in client_ca_file has signed)");
            }
        }
        return lists;
    }

    private static boolean hasSigned(X509Certificate authority, X509CRL list) {
        if (!authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())) {
            return false;
        }
        try {
            list.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Returns a warning if the revocation lists revoke every authority, so that no client is accepted.
    List<String> revocationWarnings() {
        return authorities.stream().allMatch(this::isRevoked)
                ? List.of(authorityFile + ": crl_file revokes every authority in it, so all clients are rejected"
                        + " (expected: an authority that is not revoked)")
                : List.of();
    }

    private boolean isRevoked(X509Certificate authority) {
        try {
            checkNotRevoked(List.of(authority));
            return false;
        } catch (CertificateRevokedException _) {
            return true;
        }
    }

    void warnOfOldLists(Instant now) {
        for (var list : lists) {
            if (list.getNextUpdate() != null && list.getNextUpdate().toInstant().isBefore(now)) {
                LOG.log(
                        Level.WARNING,
                        "the revocation list of {0} should have been replaced on {1}; it stays in use",
                        list.getIssuerX500Principal(),
                        list.getNextUpdate().toInstant());
            }
        }
    }

    /// Returns the authorities whose revocation list is older here than in `earlier`, or is missing here. Such a
    /// list, as from a backup, would admit clients that were revoked since.
    private List<X509Certificate> setBackFrom(ClientCertificateVerifier earlier) {
        return authorities.stream()
                .filter(authority -> earlier.listsOf(authority)
                        .anyMatch(known -> listsOf(authority).allMatch(list -> isOlder(list, known))))
                .toList();
    }

    /// Returns a problem for each authority whose revocation list in `listFile` must not replace that in `earlier`.
    List<String> olderListProblems(Path listFile, ClientCertificateVerifier earlier) {
        return setBackFrom(earlier).stream()
                .map(authority -> listFile + ": the revocation list of " + authority.getSubjectX500Principal()
                        + (listsOf(authority).findAny().isEmpty() ? " is missing" : " is older than the one in use")
                        + " (expected: a list that is at least as new, or a restart to use the file as it is)")
                .distinct()
                .toList();
    }

    /// Returns a copy in which each authority keeps its revocation lists from `earlier` if those are newer.
    ClientCertificateVerifier withNewerListsOf(ClientCertificateVerifier earlier) {
        var setBack = setBackFrom(earlier);
        if (setBack.isEmpty()) {
            return this;
        }
        var newest = authorities.stream()
                .flatMap(authority -> (setBack.contains(authority) ? earlier : this).listsOf(authority))
                .distinct()
                .toList();
        return new ClientCertificateVerifier(authorityFile, authorities, newest);
    }

    private Stream<X509CRL> listsOf(X509Certificate authority) {
        return lists.stream().filter(list -> hasSigned(authority, list));
    }

    /// Compares by the CRL numbers, which no wrong clock can disturb, and by the dates if those do not decide.
    private static boolean isOlder(X509CRL list, X509CRL other) {
        var number = numberOf(list);
        var otherNumber = numberOf(other);
        return number == null || otherNumber == null || number.equals(otherNumber)
                ? list.getThisUpdate()
                        .toInstant()
                        .isBefore(other.getThisUpdate().toInstant())
                : number.compareTo(otherNumber) < 0;
    }

    private static @Nullable BigInteger numberOf(X509CRL list) {
        // The value is an integer of at most 20 bytes in an octet string, each with a header of two bytes.
        var value = list.getExtensionValue(CRL_NUMBER);
        return value == null || value.length <= 4 ? null : new BigInteger(1, value, 4, value.length - 4);
    }

    /// The validity period of the authority that expires last.
    ValidityPeriod validity() {
        return authorities.stream()
                .map(ValidityPeriod::of)
                .max(ValidityPeriod.BY_END)
                .orElseThrow();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            pathValidator.checkClientTrusted(chain, authType);
            checkNotRevoked(List.of(chain));
        } catch (CertificateException problem) {
            throw ClientHandshakeFailure.refusal(chain[0], problem);
        }
    }

    /// Checks again the chain of an open connection, which `earlier` has accepted, and throws if the chain is no
    /// longer accepted. Signatures are verified only if the chain's authority was replaced, because each takes a
    /// millisecond and there may be thousands of connections.
    void checkAgain(List<X509Certificate> chain, @Nullable ClientCertificateVerifier earlier)
            throws CertificateException {
        var issuers = issuersOf(chain);
        if (issuers.isEmpty()) {
            throw new CertificateException("its authority is not in client_ca_file");
        }
        var earlierIssuers = earlier == null ? List.<X509Certificate>of() : earlier.issuersOf(chain);
        if (earlierIssuers.isEmpty() || !issuers.containsAll(earlierIssuers)) {
            pathValidator.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        }
        checkNotRevoked(chain);
    }

    /// Returns the earliest expiry among the authorities above the client's certificate. The JDK checks the dates
    /// of no authority that is in the file, and nobody checks a resumed session. Of several authorities with one
    /// name, as during a renewal, the latest counts.
    Instant authoritiesNotAfter(List<X509Certificate> chain) {
        var known = new ArrayList<>(authorities);
        known.addAll(chain.subList(1, chain.size()));
        var notAfter = Instant.MAX;
        for (var current = chain.getFirst(); ; ) {
            var name = current.getIssuerX500Principal();
            var issuers = known.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(name))
                    .toList();
            if (issuers.isEmpty()) {
                return notAfter;
            }
            known.removeAll(issuers);
            // A client can send anything under the name of an authority in the file.
            var trusted = issuers.stream().filter(authorities::contains).toList();
            current = Collections.max(
                    trusted.isEmpty() ? issuers : trusted, Comparator.comparing(X509Certificate::getNotAfter));
            notAfter = Collections.min(List.of(notAfter, current.getNotAfter().toInstant()));
        }
    }

    /// The authorities that, by their names, may have signed a certificate of `chain`, or that are part of it.
    private List<X509Certificate> issuersOf(List<X509Certificate> chain) {
        var names = chain.stream()
                .flatMap(each -> Stream.of(each.getIssuerX500Principal(), each.getSubjectX500Principal()))
                .toList();
        return authorities.stream()
                .filter(authority -> names.contains(authority.getSubjectX500Principal()))
                .toList();
    }

    /// Throws if a certificate of `chain`, or an authority above it, is on a revocation list. An intermediate
    /// authority in the file may be revoked too, at any depth, and clients need not send it.
    private void checkNotRevoked(List<X509Certificate> chain) throws CertificateRevokedException {
        var certificates = new ArrayList<>(chain);
        for (int known = 0; !lists.isEmpty() && known < certificates.size(); ) {
            known = certificates.size();
            issuersOf(certificates).stream()
                    .filter(issuer -> !certificates.contains(issuer))
                    .forEach(certificates::add);
        }
        for (var list : lists) {
            for (var certificate : certificates) {
                var entry = list.getIssuerX500Principal().equals(certificate.getIssuerX500Principal())
                        ? list.getRevokedCertificate(certificate.getSerialNumber())
                        : null;
                if (entry != null) {
                    throw new CertificateRevokedException(
                            entry.getRevocationDate(),
                            Objects.requireNonNullElse(entry.getRevocationReason(), CRLReason.UNSPECIFIED),
                            list.getIssuerX500Principal(),
                            Map.of());
                }
            }
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("server certificate: received one (expected: none)");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.toArray(X509Certificate[]::new);
    }
}
