package dev.usher.gateway.core.config.listener;

import org.jspecify.annotations.Nullable;

/// The protocol of a listener, with the settings that only this protocol has.
public sealed interface ListenerProtocol permits HttpListenerSettings, TcpListenerSettings, UdpListenerSettings {
    /// A listener's `protocol` as the API shows it, which is never a short form.
    enum Name {
        HTTP,
        TCP,
        UDP
    }

    default Name name() {
        return switch (this) {
            case HttpListenerSettings _ -> Name.HTTP;
            case TcpListenerSettings _ -> Name.TCP;
            case UdpListenerSettings _ -> Name.UDP;
        };
    }

    /// How Directors learn the address of a client, other than by HTTP's own headers.
    SourceAddressMode sourceAddress();

    /// Whether clients send a token when the cluster asks for one, without the listener saying how.
    boolean carriesTokens();

    /// Returns how the listener handles syslog messages; null unless Directors get such messages by TCP or
    /// OTLP.
    default @Nullable SyslogSettings syslog() {
        return null;
    }

    /// Whether the services of this listener's routes get its syslog messages in HTTP requests.
    default boolean exportsOtlp() {
        var syslog = syslog();
        return syslog != null && syslog.exportsOtlp();
    }

    /// Whether the services of this listener's routes are UDP ports.
    default boolean sendsDatagrams() {
        return false;
    }

    /// Whether the gateway keeps this listener's traffic while no Director takes it, in the spool or in memory. It
    /// does so for syslog messages, and for datagrams that await no reply.
    default boolean keepsMessages() {
        return this instanceof UdpListenerSettings udp
                ? udp.session() != UdpListenerSettings.SessionMode.REQUEST_REPLY
                : syslog() != null;
    }

    /// Returns the protocol by which Directors get the listener's traffic. It is `TCP` also for a listener that
    /// relays HTTP requests or plain bytes.
    default DirectorProtocol directorProtocol() {
        if (sendsDatagrams()) {
            return DirectorProtocol.UDP;
        }
        return exportsOtlp() ? DirectorProtocol.OTLP_HTTP : DirectorProtocol.TCP;
    }

    /// Returns the settings of the listener's spool; null if it keeps nothing on disk.
    default @Nullable SpoolSettings spool() {
        return null;
    }
}
