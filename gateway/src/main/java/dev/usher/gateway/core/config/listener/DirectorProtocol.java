package dev.usher.gateway.core.config.listener;

/// The values of a listener's `director_protocol`, and of `--director-protocol`.
public enum DirectorProtocol {
    UDP,
    TCP,
    /// Syslog messages are the records of OTLP log exports, which Directors answer.
    OTLP_HTTP
}
