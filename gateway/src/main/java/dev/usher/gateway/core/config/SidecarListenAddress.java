package dev.usher.gateway.core.config;

import dev.usher.foundation.address.HostSyntax;
import java.util.List;
import java.util.Locale;

/// A host and port on which a sidecar accepts other sidecars or gateways.
///
/// @param host in lower case
public record SidecarListenAddress(String host, int port) {

    /// The ports that a sidecar listens on: without TLS one for sidecars, and the next one for gateways.
    public static List<SidecarListenAddress> usedBySidecar(String address, int port, boolean encrypted) {
        var host = address.toLowerCase(Locale.ROOT);
        var first = new SidecarListenAddress(host, port);
        return encrypted ? List.of(first) : List.of(first, new SidecarListenAddress(host, port + 1));
    }

    /// Whether coordination at `address` stays on this machine.
    public static boolean isLoopback(String address) {
        return HostSyntax.isLoopback(address);
    }
}
