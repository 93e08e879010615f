package dev.usher.gateway.core.config;

/// How a Director learns the address of a Device, which it would otherwise take the gateway's for.
public enum SourceAddressMode {
    NONE,
    /// A header of the PROXY protocol, version 2, before each connection or datagram.
    PROXY_V2,
    /// `[origin ip="…"]` in each syslog message.
    SYSLOG_HEADER,
    /// The gateway sends from the Device's address.
    TRANSPARENT
}
