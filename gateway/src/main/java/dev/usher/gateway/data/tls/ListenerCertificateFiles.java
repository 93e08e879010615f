package dev.usher.gateway.data.tls;

import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the TLS files of a listener held at one time. *Immutable.*
///
/// @param certificates the listener's certificates, in the order of the settings
/// @param clientVerifier the verifier of client certificates; null if clients are not asked for one
record ListenerCertificateFiles(
        List<CertificateWithKey> certificates, @Nullable ClientCertificateVerifier clientVerifier) {

    ListenerCertificateFiles {
        certificates = List.copyOf(certificates);
    }

    /// Reads the certificates, keys, client authorities and revocation lists that `options` names.
    ///
    /// @throws CertificateLoadException with the problems of all files
    static ListenerCertificateFiles read(ListenerTlsSettings options, Instant now) throws CertificateLoadException {
        var problems = new ArrayList<String>();
        var certificates = new ArrayList<CertificateWithKey>();
        ClientCertificateVerifier verifier = null;
        try {
            verifier = readClientVerifier(options);
        } catch (CertificateLoadException e) {
            problems.addAll(e.problems());
        }
        for (var files : options.certificates()) {
            try {
                certificates.add(CertificateWithKey.load(files, now));
            } catch (CertificateLoadException e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new CertificateLoadException(problems);
        }
        return new ListenerCertificateFiles(certificates, verifier);
    }

    /// Returns a copy with these certificates, and with the client authorities and revocation lists read again from
    /// their files.
    ListenerCertificateFiles withCurrentClientVerifier(ListenerTlsSettings options) throws CertificateLoadException {
        return new ListenerCertificateFiles(certificates, readClientVerifier(options));
    }

    private static @Nullable ClientCertificateVerifier readClientVerifier(ListenerTlsSettings options)
            throws CertificateLoadException {
        var file = options.clientAuthorities();
        return file == null ? null : ClientCertificateVerifier.load(file, options.revocationLists());
    }

    /// Returns a copy in which each certificate or authority of `refusals` is replaced by its counterpart in
    /// `previous`.
    ListenerCertificateFiles without(
            List<ValidCertificates.Refusal> refusals, ListenerCertificateFiles previous, Instant now) {
        var refused =
                refusals.stream().map(ValidCertificates.Refusal::certificate).toList();
        var taken = IntStream.range(0, certificates.size())
                .mapToObj(i -> (refused.contains(useOf(certificates.get(i))) ? previous : this).certificates.get(i))
                .toList();
        var verifier = clientVerifier;
        if (verifier != null && previous.clientVerifier != null && !Collections.disjoint(refused, verifier.uses())) {
            verifier = verifier.without(refused, previous.clientVerifier, now);
        }
        return new ListenerCertificateFiles(taken, verifier);
    }

    /// Returns a copy in which no revocation list is older than the same authority's list in `previous`.
    ListenerCertificateFiles withNewerListsOf(ListenerCertificateFiles previous) {
        return clientVerifier == null || previous.clientVerifier == null
                ? this
                : new ListenerCertificateFiles(certificates, clientVerifier.withNewerListsOf(previous.clientVerifier));
    }

    /// Whether `certificate` is served to clients without a matching server name. That holds for the first
    /// certificate, and for any that can stand in for it, because it shares a name with the first or both have
    /// no name.
    boolean isDefault(CertificateWithKey certificate) {
        var wanted = certificates.getFirst().served().names();
        var names = certificate.served().names();
        return wanted.isEmpty() ? names.isEmpty() : !Collections.disjoint(names, wanted);
    }

    List<CertificateUse> uses() {
        return Stream.concat(certificates.stream().map(this::useOf), authorities().stream())
                .toList();
    }

    List<String> warnings(CertificateWarnings.Side side, Instant now) {
        var warnings = new ArrayList<String>();
        certificates.forEach(each -> warnings.addAll(CertificateWarnings.of(each, side, now)));
        warnings.addAll(CertificateWarnings.ofAuthorities(authorities(), now));
        if (clientVerifier != null) {
            warnings.addAll(clientVerifier.revocationWarnings());
        }
        return warnings;
    }

    private CertificateUse useOf(CertificateWithKey certificate) {
        return certificate.use(isDefault(certificate));
    }

    private List<CertificateUse> authorities() {
        return clientVerifier == null ? List.of() : clientVerifier.uses();
    }
}
