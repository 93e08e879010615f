package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One configured listener.
///
/// @param protocol with the settings that only it has
/// @param tls null if the gateway does not terminate TLS
/// @param trustedProxies proxies whose forwarded client address is used: from a header, or by the PROXY protocol
/// @param routes tried in order; a single `target` is a route that matches everything
public record ListenerSettings(
        ListenerName name,
        ListenerProtocol protocol,
        HostAndPort address,
        @Nullable ListenerTlsSettings tls,
        List<IpRange> trustedProxies,
        TokenRequirement tokenRequirement,
        List<RoutingRule> routes,
        ListenerLimits limits,
        ListenerTimeouts timeouts) {

    /// Whether clients need an access token.
    public enum TokenRequirement {
        /// If the cluster requires one.
        AS_CLUSTER,
        /// Always, even if the cluster requires none.
        REQUIRED,
        /// Never, even if the cluster requires one.
        NOT_REQUIRED,
        /// Always, as the first line of a TCP connection.
        FIRST_LINE,
        /// Never: the certificate that the TLS handshake has verified takes its place.
        CLIENT_CERTIFICATE
    }

    /// Reads the keys that depend on the protocol.
    interface ProtocolReader {
        /// Null if the gateway does not terminate TLS.
        @Nullable
        ListenerTlsSettings tls();

        List<IpRange> trustedProxies();

        TokenRequirement tokenRequirement();

        ListenerLimits limits(ConfigSection limits);

        ListenerTimeouts timeouts(ConfigSection timeouts);

        /// Called last. Reads the remaining keys, and adds a mistake if the protocol cannot tell `routes` apart.
        ListenerProtocol protocol(List<RoutingRule> routes);
    }

    public ListenerSettings {
        trustedProxies = List.copyOf(trustedProxies);
        routes = List.copyOf(routes);
    }

    /// The settings of a listener that is known to speak HTTP.
    public HttpListenerSettings http() {
        return (HttpListenerSettings) protocol;
    }

    /// The settings of a listener that is known to relay TCP.
    public TcpListenerSettings tcp() {
        return (TcpListenerSettings) protocol;
    }

    public static ListenerSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var name = section.value("name", NameSyntax.EXPECTED, ListenerName::new);
        var protocolName = section.choice("protocol", ListenerProtocol.Name.HTTP);
        var address = section.value("address", HostAndPort.EXPECTED, TypedText::parseListenAddress);
        ProtocolReader reader = switch (protocolName) {
            case HTTP -> new HttpListenerSettings.Reader(section);
            case TCP -> new TcpListenerSettingsReader(section);
            case UDP -> new UdpListenerSettingsReader(section);
        };
        var tls = reader.tls();
        var trustedProxies = reader.trustedProxies();
        var tokenRequirement = reader.tokenRequirement();
        var routes = RoutingRule.readAll(section, registry);
        var limits = section.section("limits", reader::limits);
        var timeouts = section.section("timeouts", reader::timeouts);
        var protocol = reader.protocol(routes);
        var validLimits = limits.orNull();
        if (validLimits != null && validLimits.rates().handshakes() > 0 && !section.hasValue("tls")) {
            section.addMistake("limits", RateLimitSettings.HANDSHAKES + " has no effect (expected: together with tls)");
        }
        declare(section, name.orNull(), registry);
        if (protocolName == ListenerProtocol.Name.UDP) {
            registry.checkUdpAddressFree(section, "address", address.orNull());
        } else {
            registry.checkAddressFree(section, "address", address.orNull());
        }
        section.rejectUnknownKeys();
        return new ListenerSettings(
                name.get(),
                protocol,
                address.get(),
                tls,
                trustedProxies,
                tokenRequirement,
                routes,
                limits.get(),
                timeouts.get());
    }

    private static void declare(ConfigSection section, @Nullable ListenerName name, ConfigUniquenessChecker registry) {
        registry.checkUnique(section, "name", "listener name", name);
        if (name != null) {
            registry.declare(name);
        }
    }
}
