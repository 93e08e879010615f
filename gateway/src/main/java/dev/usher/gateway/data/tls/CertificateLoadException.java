package dev.usher.gateway.data.tls;

import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Thrown when certificates cannot be loaded, with all problems found in them.
public final class CertificateLoadException extends Exception {

    private static final long serialVersionUID = 1;

    private final transient List<String> problems;
    private final transient List<ValidCertificates.Refusal> refusals;

    CertificateLoadException(List<String> problems) {
        this("", problems, List.of());
    }

    private CertificateLoadException(String prefix, List<String> problems, List<ValidCertificates.Refusal> refusals) {
        super(prefix + String.join("; ", problems));
        this.problems = List.copyOf(problems);
        this.refusals = List.copyOf(refusals);
    }

    CertificateLoadException(String problem) {
        this(List.of(problem));
    }

    /// The problems, each as one sentence that names the file.
    public List<String> problems() {
        return problems;
    }

    public static void throwIfAny(List<ValidCertificates.Refusal> refusals) throws CertificateLoadException {
        throwIfAny("", refusals);
    }

    /// Throws an exception with the problems of `refusals`, unless the list is empty.
    ///
    /// @param prefix the text with which the exception's message begins
    public static void throwIfAny(String prefix, List<ValidCertificates.Refusal> refusals)
            throws CertificateLoadException {
        throwIfAny(prefix, refusals, List.of());
    }

    /// Throws an exception with the problems of `refusals` and with `others`, unless both lists are empty.
    static void throwIfAny(String prefix, List<ValidCertificates.Refusal> refusals, List<String> others)
            throws CertificateLoadException {
        var ofDates = refusals.stream().map(each -> each.certificate().problem());
        var problems = Stream.concat(ofDates, others.stream()).distinct().toList();
        if (!problems.isEmpty()) {
            throw new CertificateLoadException(prefix, problems, refusals);
        }
    }

    /// The certificates that were refused for their dates.
    public List<CertificateUse> refused() {
        return refusals.stream().map(ValidCertificates.Refusal::certificate).toList();
    }

    /// Whether one of the refusals has run out by `now`, so that loading the same files again may have another
    /// result.
    public boolean isOutdated(Instant now) {
        return refusals.stream().anyMatch(each -> !now.isBefore(each.until()));
    }
}
