package dev.usher.gateway.core.config.process;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import org.jspecify.annotations.Nullable;

/// Addresses and certificate of the server that sidecars connect to. Its certificate authority is in the
/// store.
///
/// @param advertisedAddress where sidecars reach it; null when the file names none
public record ControlChannelSettings(
        HostAndPort address, @Nullable HostAndPort advertisedAddress, CertificateFileSettings tls) {

    private static final String ADVERTISED_EXPECTED =
            "a host that sidecars can connect to, or host:port, IPv6 as [address]:port";

    public static ControlChannelSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var address = section.value("address", HostAndPort.EXPECTED, TypedText::parseListenAddress);
        var boundAddress = address.orNull();
        int port = boundAddress == null ? 0 : boundAddress.port();
        var advertisedAddress = section.optional("advertise", ADVERTISED_EXPECTED, text -> parseAdvertised(text, port));
        var tls = section.section("tls", CertificateFileSettings::read);
        registry.checkAddressFree(section, "address", boundAddress);
        section.rejectUnknownKeys();
        return new ControlChannelSettings(address.get(), advertisedAddress, tls.get());
    }

    /// @param port used when `text` names none
    private static HostAndPort parseAdvertised(String text, int port) {
        var address = HostAndPort.matchesSyntax(text)
                ? TypedText.parseHostAndPort(text)
                : new HostAndPort(TypedText.parseHost(text), port);
        if (address.isWildcard() || HostAndPort.matchesSyntax(text) && address.port() == 0) {
            throw new IllegalArgumentException("not an address to connect to");
        }
        return address;
    }
}
