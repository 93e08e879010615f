package dev.usher.membership.mesh;

import java.util.Locale;

/// Why a mesh node rejected a connection or a signed roster entry.
public enum MeshRejectionReason {
    /// The peer presented no certificate.
    NO_CERTIFICATE,
    /// The certificate was not issued by the cluster's CA or, without a CA, has another key than the
    /// cluster's.
    UNTRUSTED,
    /// The certificate has expired or is not valid yet.
    EXPIRED,
    /// The certificate is trusted, but names another cluster, Director or role than expected.
    WRONG_NAME,
    /// The certificate is trusted, but its Director has enrolled with another key since.
    REPLACED,
    /// The peer does not use TLS.
    PLAINTEXT,
    /// No mesh protocol was agreed on by ALPN.
    ALPN,
    /// The handshake ended with another error, such as an old version of TLS.
    TLS,
    /// The handshake was not finished in time.
    TIMEOUT,
    /// Too many connections are open.
    LIMIT,
    /// The peer rejected this node; the reason is in the peer's log.
    REFUSED_US,
    /// The roster entry's signature does not match its certificate.
    SIGNATURE;

    /// The value in metrics and logs.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
