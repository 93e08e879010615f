package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.HostSyntax;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// The rules for the addresses at which the sidecars of a cluster listen, for the file and the API alike.
public record Coordination(boolean encrypted, boolean plaintextAccepted) {

    /// What a sidecar needs for itself alone: without TLS one port for sidecars, and the next one for gateways.
    public List<String> addressesTaken(String host, int port) {
        return IntStream.rangeClosed(port, encrypted ? port : port + 1)
                .mapToObj(each -> HostAndPort.format(host.toLowerCase(Locale.ROOT), each))
                .toList();
    }

    /// Without TLS, coordination stays on this machine unless the operator has accepted plaintext.
    public boolean allows(String host) {
        return encrypted || plaintextAccepted || HostSyntax.isLoopback(host);
    }
}
