package dev.usher.gateway.core.config.listener;

import org.jspecify.annotations.Nullable;

/// The settings that only a listener with `protocol: tcp` has.
///
/// @param passesTlsThrough whether connections are routed by the server name in a TLS handshake that the Director
///     answers
/// @param syslog null if bytes are relayed without regard to messages
public record TcpListenerSettings(
        boolean passesTlsThrough,
        SourceAddressMode sourceAddress,
        @Nullable SyslogSettings syslog) implements ListenerProtocol {
    @Override
    public boolean carriesTokens() {
        return syslog == null && !passesTlsThrough;
    }
}
