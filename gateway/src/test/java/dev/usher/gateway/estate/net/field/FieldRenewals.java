package dev.usher.gateway.estate.net.field;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;

/// Replaces the files of the certificate that both gateways serve. *Used by one thread at a time.*
final class FieldRenewals {
    private static final Duration DAY = Duration.ofDays(1);

    private final FieldInstallation installation;
    private final FieldHistory history;

    /// Tells the good certificates apart.
    private Instant notAfter = TestCertificates.NOT_AFTER;

    enum Mistake {
        EXPIRED,
        NOT_YET_VALID,
        OLD_KEY
    }

    FieldRenewals(FieldInstallation installation, FieldHistory history) {
        this.installation = installation;
        this.history = history;
    }

    /// Returns when both gateways serve the new certificate.
    void renew() {
        long from = FieldClock.now();
        notAfter = notAfter.minus(DAY);
        installation.issueCertificate("site", TestCertificates.NOT_BEFORE, notAfter);
        for (var gateway : installation.gateways) {
            FieldInstallation.await(gateway.name + " serves the new certificate", () -> servesLatest(gateway));
        }
        history.add(Kind.GOOD_RENEWAL, "", "", from);
    }

    /// A good renewal follows after `millis`.
    void renewBadly(Mistake mistake, long millis) throws IOException {
        long from = FieldClock.now();
        var notBefore = TestCertificates.NOT_BEFORE;
        switch (mistake) {
            case EXPIRED -> installation.issueCertificate("site", notBefore, notBefore.plus(DAY));
            case NOT_YET_VALID -> installation.issueCertificate("site", notAfter.minus(DAY), notAfter);
            case OLD_KEY -> {
                var other = installation.issueCertificate("other", notBefore, notAfter);
                Files.writeString(other.resolveSibling("site.crt"), Files.readString(other));
            }
        }
        FieldClock.pass(millis);
        history.add(Kind.BAD_RENEWAL, "", FieldSender.word(mistake), from);
        renew();
    }

    private boolean servesLatest(FieldGateway gateway) {
        return gateway.request("GET", "/metrics", "").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("usher_tls_certificate_not_after_seconds"))
                .anyMatch(line ->
                        (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))) == notAfter.getEpochSecond());
    }
}
