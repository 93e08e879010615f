package dev.usher.gateway.core.status;

/// How a sender separates its messages, or what it speaks in the place of syslog.
public enum DetectedFraming {
    LF,
    OCTET_COUNTED,
    /// A message ends only where the next priority begins, or with a pause.
    UNTERMINATED,
    DATAGRAM,
    TLS,
    RELP
}
