package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The settings that only a listener with `protocol: http` has.
///
/// @param forwardedHeader the field in which trusted proxies forward the client's address
/// @param forwardsCredentials whether the access token is forwarded to the Director
/// @param proxyHeaderSenders the proxies that begin each connection with a PROXY header
public record HttpListenerSettings(
        ForwardedHeader forwardedHeader, boolean forwardsCredentials, List<IpRange> proxyHeaderSenders)
        implements ListenerProtocol {
    public HttpListenerSettings {
        proxyHeaderSenders = List.copyOf(proxyHeaderSenders);
    }

    /// Without the PROXY protocol.
    public HttpListenerSettings(ForwardedHeader forwardedHeader, boolean forwardsCredentials) {
        this(forwardedHeader, forwardsCredentials, List.of());
    }

    /// Header field in which trusted proxies forward the client's address. Only one is read: proxies may
    /// pass on the other one as the client sent it.
    public enum ForwardedHeader {
        X_FORWARDED_FOR,
        /// The field of RFC 7239.
        FORWARDED
    }

    @Override
    public SourceAddressMode sourceAddress() {
        return SourceAddressMode.NONE;
    }

    @Override
    public boolean carriesTokens() {
        return true;
    }

    record Reader(ConfigSection section, @Nullable ListenerTlsSettings tls) implements ListenerSettings.ProtocolReader {
        /// The values of `token` for HTTP.
        private enum Choice {
            AS_CLUSTER,
            REQUIRED,
            NOT_REQUIRED,
            CLIENT_CERTIFICATE
        }

        Reader(ConfigSection section) {
            this(section, section.optionalSection("tls", ListenerTlsSettings::readForHttp));
        }

        @Override
        public List<IpRange> trustedProxies() {
            return IpRangeListReader.read(section, "trusted_proxies");
        }

        @Override
        public TokenRequirement tokenRequirement() {
            var token = TokenRequirement.valueOf(
                    section.choice("token", Choice.AS_CLUSTER).name());
            ListenerTlsSettings.checkClientCertificates(section, tls, token);
            return token;
        }

        @Override
        public ListenerLimits limits(ConfigSection limits) {
            return ListenerLimits.readForHttp(limits);
        }

        @Override
        public ListenerTimeouts timeouts(ConfigSection timeouts) {
            return ListenerTimeouts.readForHttp(timeouts);
        }

        @Override
        public ListenerProtocol protocol(List<RoutingRule> routes) {
            var senders = section.optionalSection("proxy_protocol", Reader::readProxyHeaderSenders);
            return new HttpListenerSettings(
                    section.choice("forwarded_header", ForwardedHeader.X_FORWARDED_FOR),
                    section.bool("forward_credentials", false),
                    senders == null ? List.of() : senders);
        }

        private static List<IpRange> readProxyHeaderSenders(ConfigSection section) {
            var senders = IpRangeListReader.read(section, "accept_from");
            section.rejectUnsupported("send");
            section.rejectUnknownKeys();
            return senders;
        }
    }
}
