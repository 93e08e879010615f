package dev.usher.foundation.probe;

import java.io.EOFException;
import java.net.SocketException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;

/// Describes for people why a TLS handshake with a Director failed, from the exceptions of the JDK and of BoringSSL.
/// *Stateless.*
public final class TlsFailureDescriber {

    /// TLS alert of a server that speaks none of the protocols that the client offers by ALPN.
    static final String NO_APPLICATION_PROTOCOL = "no_application_protocol";

    private TlsFailureDescriber() {}

    /// Whether the server speaks none of the offered protocols.
    public static boolean isProtocolRefusal(Throwable failure) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains(NO_APPLICATION_PROTOCOL);
    }

    /// Describes `failure` in one line.
    ///
    /// @param protocol what was offered by ALPN
    public static String describe(Throwable failure, String protocol) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        var text = String.valueOf(cause.getMessage());
        return "TLS: "
                + switch (cause) {
                    case CertificateExpiredException _ -> "certificate expired on " + text.replace("NotAfter: ", "");
                    case CertificateNotYetValidException _ ->
                        "certificate not valid before " + text.replace("NotBefore: ", "");
                    case CertPathBuilderException _, SignatureException _ -> "certificate not signed by a trusted CA";
                    case EOFException _ -> "connection closed during the handshake";
                    case SocketException _ -> "connection lost during the handshake: " + text;
                    default -> describeText(text, protocol);
                };
    }

    private static String describeText(String text, String protocol) {
        if (text.toLowerCase(Locale.ROOT).contains(NO_APPLICATION_PROTOCOL)) {
            return "server does not agree to " + protocol + " by ALPN";
        }
        if (text.contains("Unsupported or unrecognized SSL message")) {
            return "the answer is not TLS";
        }
        return text.replaceFirst(".*Received fatal alert: ", "server sent the alert ");
    }
}
