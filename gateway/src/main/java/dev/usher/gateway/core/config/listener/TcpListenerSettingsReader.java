package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.SyslogSettings.Framing;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the keys of a listener with `protocol: tcp`, and reports those that contradict each other. *Confined to one
/// thread.*
final class TcpListenerSettingsReader implements ListenerSettings.ProtocolReader {
    private final ConfigSection section;
    private final @Nullable ListenerTlsSettings tls;
    private final boolean passthrough;
    private final Framing framing;
    private final ProxyProtocol proxyProtocol;

    private enum Send {
        NONE,
        V1,
        V2
    }

    private enum Resend {
        ON,
        OFF
    }

    private record ProxyProtocol(List<IpRange> acceptFrom, Send send) {
        static ProxyProtocol read(ConfigSection section) {
            var read = new ProxyProtocol(
                    IpRangeListReader.read(section, "accept_from"), section.choice("send", Send.NONE));
            section.rejectUnknownKeys();
            return read;
        }
    }

    TcpListenerSettingsReader(ConfigSection section) {
        this.section = section;
        this.tls = section.optionalSection("tls", ListenerTlsSettings::readForTcp);
        this.passthrough = section.bool("tls_passthrough", false);
        this.framing = section.choice("framing", Framing.NONE);
        this.proxyProtocol = Objects.requireNonNullElse(
                section.optionalSection("proxy_protocol", ProxyProtocol::read),
                new ProxyProtocol(List.of(), Send.NONE));
    }

    @Override
    public @Nullable ListenerTlsSettings tls() {
        if (passthrough && section.hasValue("tls")) {
            section.addMistake("tls_passthrough", "true (expected: false with tls, which ends TLS at the gateway)");
        }
        return tls;
    }

    @Override
    public List<IpRange> trustedProxies() {
        return proxyProtocol.acceptFrom;
    }

    @Override
    public TokenRequirement tokenRequirement() {
        var token = section.choice("token", TokenRequirement.AS_CLUSTER);
        if (passthrough && (token == TokenRequirement.REQUIRED || token == TokenRequirement.FIRST_LINE)) {
            section.addMistake(
                    "token",
                    SettingSyntax.lowerCaseName(token)
                            + " (expected: not_required with tls_passthrough, as the gateway cannot read TLS)");
        }
        ListenerTlsSettings.checkClientCertificates(section, tls, token);
        return token;
    }

    @Override
    public ListenerLimits limits(ConfigSection limits) {
        return ListenerLimits.readForTcp(limits);
    }

    @Override
    public ListenerTimeouts timeouts(ConfigSection timeouts) {
        return ListenerTimeouts.readForTcp(timeouts);
    }

    @Override
    public ListenerProtocol protocol(List<RoutingRule> routes) {
        checkRoutes(routes);
        return new TcpListenerSettings(passthrough, sourceAddress(), syslog());
    }

    private void checkRoutes(List<RoutingRule> routes) {
        var matches = routes.stream().map(RoutingRule::match).toList();
        if (matches.stream()
                .anyMatch(
                        match -> match.pathPrefix() != null || !match.headers().isEmpty())) {
            section.addMistake("routes", "a match by path_prefix or header (expected: only host, with protocol: tcp)");
        }
        if (matches.stream().anyMatch(match -> match.host() != null) && !passthrough && !section.hasValue("tls")) {
            section.addMistake(
                    "routes", "a match by host (expected: tls or tls_passthrough, as only TLS has a server name)");
        }
    }

    private SourceAddressMode sourceAddress() {
        var mode = section.choice("source_address", SourceAddressMode.NONE);
        if (mode == SourceAddressMode.SYSLOG_HEADER && framing == Framing.NONE) {
            section.addMistake(
                    "source_address", "syslog_header (expected: together with framing: lf, octet_counted or auto)");
        }
        if (proxyProtocol.send == Send.NONE) {
            return mode;
        }
        var sent = proxyProtocol.send == Send.V1 ? SourceAddressMode.PROXY_V1 : SourceAddressMode.PROXY_V2;
        if (mode != SourceAddressMode.NONE && mode != sent) {
            section.addMistake(
                    "source_address",
                    "%s (expected: %s or absent, as proxy_protocol.send is %s)"
                            .formatted(
                                    SettingSyntax.lowerCaseName(mode),
                                    SettingSyntax.lowerCaseName(sent),
                                    SettingSyntax.lowerCaseName(proxyProtocol.send)));
        }
        return sent;
    }

    private @Nullable SyslogSettings syslog() {
        if (framing == Framing.NONE) {
            Stream.of("director_framing", "spread", "resend", "messages")
                    .filter(section::hasValue)
                    .forEach(key -> section.addMistake(
                            key, "has no effect (expected: together with framing: lf, octet_counted or auto)"));
            return null;
        }
        if (passthrough) {
            section.addMistake(
                    "framing",
                    SettingSyntax.lowerCaseName(framing)
                            + " (expected: none with tls_passthrough, as the gateway cannot read TLS)");
        }
        var directorFraming = section.choice("director_framing", SyslogSettings.DirectorFraming.AS_RECEIVED);
        boolean spread = section.bool("spread", false);
        boolean resend = section.choice("resend", Resend.ON) == Resend.ON;
        return section.section(
                        "messages", messages -> SyslogSettings.read(messages, framing, directorFraming, spread, resend))
                .orNull();
    }
}
