package dev.usher.gateway.data.tls;

import dev.usher.gateway.core.config.listener.CertificateField;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import java.security.cert.CertificateException;
import java.security.cert.CertificateRevokedException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// The client certificate of one connection, or the lack of one, and whether it is still accepted. A connection must
/// not outlast its certificate's expiry, revocation or authority, as it does not outlast its token.
///
/// [#check] runs for every request, and costs more than a few comparisons only with a new verifier. *Confined to one
/// event loop.*
public final class PresentedCertificate {
    private static final String MISSING = "the listener now asks for a client certificate";

    private List<X509Certificate> chain = List.of();
    private @Nullable String subject;
    private @Nullable String id;
    private long notAfterMillis = Long.MAX_VALUE;
    private long authoritiesNotAfterSeconds = Long.MAX_VALUE;
    private @Nullable ClientCertificateVerifier checkedBy;
    private @Nullable String problem;

    /// The last result of [#attributes], with its arguments; null before the first.
    private @Nullable Attributes attributes;

    private record Attributes(
            Map<String, CertificateField> fields, Map<String, String> others, Map<String, String> all) {}

    /// Creates the state of a connection before its handshake.
    ///
    /// @param verifier the listener's verifier when the connection was accepted; null if the listener asked for no
    ///     certificate
    public PresentedCertificate(@Nullable ClientCertificateVerifier verifier) {
        this.checkedBy = verifier;
    }

    public void onHandshake(SSLSession session) {
        if (checkedBy == null) {
            return;
        }
        try {
            chain = Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
            subject = chain.getFirst().getSubjectX500Principal().getName();
            id = chain.getFirst().getSerialNumber() + " "
                    + chain.getFirst().getIssuerX500Principal().getName();
            notAfterMillis = chain.getFirst().getNotAfter().toInstant().toEpochMilli();
            authoritiesNotAfterSeconds = checkedBy.authoritiesNotAfter(chain).getEpochSecond();
        } catch (SSLPeerUnverifiedException _) {
            problem = MISSING;
        }
    }

    /// The certificate's subject in the form of RFC 2253; null without a certificate.
    public @Nullable String subject() {
        return subject;
    }

    /// Returns the attributes that `senders` takes from this certificate, and those of `others` that it lacks. The
    /// subject is not parsed again for each request.
    public Map<String, String> attributes(SenderAttributes senders, Map<String, String> others) {
        var fields = senders.certificateFields();
        if (subject == null || fields.isEmpty()) {
            return others;
        }
        if (attributes == null || !attributes.fields.equals(fields) || !attributes.others.equals(others)) {
            var own = CertificateAttributes.of(subject, fields);
            attributes = new Attributes(fields, others, SenderAttributes.merge(own, others));
        }
        return attributes.all;
    }

    /// The certificate's serial number and issuer, which identify it as the subject does not; null without a
    /// certificate.
    public @Nullable String id() {
        return id;
    }

    /// Checks the certificate, and returns why it is not accepted, or null if it is. A certificate that was refused
    /// once stays refused.
    ///
    /// @param current the listener's present verifier; null if the listener asks for no certificate
    /// @param required whether the listener's token setting relies on a client certificate
    @SuppressWarnings("ReferenceEquality") // Each load makes a new one.
    public @Nullable String check(@Nullable ClientCertificateVerifier current, boolean required, long nowMillis) {
        if (problem != null || current == null && !required) {
            return problem;
        }
        if (chain.isEmpty()) {
            problem = MISSING;
        } else if (nowMillis > notAfterMillis) {
            problem = ClientHandshakeFailure.EXPIRED;
        } else if (current != null && current != checkedBy) {
            problem = checkAgain(current);
            checkedBy = current;
            authoritiesNotAfterSeconds = current.authoritiesNotAfter(chain).getEpochSecond();
        }
        if (problem == null && nowMillis / 1000 > authoritiesNotAfterSeconds) {
            problem = "an authority of the client certificate has expired";
        }
        return problem;
    }

    /// Until when [#check] gives the same result for the same verifier.
    public long validUntilMillis() {
        return Math.min(notAfterMillis, TimeUnit.SECONDS.toMillis(authoritiesNotAfterSeconds));
    }

    /// Why the certificate is not accepted, as the handshake or the last [#check] has found; null if it is
    /// accepted.
    public @Nullable String problem() {
        return problem;
    }

    private @Nullable String checkAgain(ClientCertificateVerifier current) {
        try {
            current.checkAgain(chain, checkedBy);
            return null;
        } catch (CertificateRevokedException _) {
            return ClientHandshakeFailure.REVOKED;
        } catch (CertificateException _) {
            return "the authority of the client certificate is no longer in client_ca_file";
        }
    }
}
