package dev.usher.gateway.data.pipeline.tcp;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpooledAttributes;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.ProxyHeader;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import java.util.Map;

/// The sender's side of a [TcpExchange], and what the sender has said before its data.
///
/// @param addresses the source and destination of the socket; behind a trusted proxy those in the PROXY header
/// @param awaitsConnectResponse whether the sender has sent an HTTP `CONNECT` request
record TcpSender(
        AdmittedConnection admitted,
        TcpPeer connection,
        ProxyHeader.Forwarded addresses,
        ClientIdentity identity,
        boolean awaitsConnectResponse) {

    ListenerSettings settings() {
        return admitted.setup().settings();
    }

    /// Returns the origin of the connection's messages, which has the sender's `attributes` if they go by OTLP.
    SpoolOrigin origin(Map<String, String> attributes) {
        var to = addresses.destination();
        return new SpoolOrigin(
                admitted.client(),
                addresses.source().getPort(),
                IpAddress.of(to.getAddress()),
                to.getPort(),
                identity.serverName().name(),
                identity.originTlvs(settings().protocol().syslog())
                        + (settings().protocol().exportsOtlp() ? SpooledAttributes.toTlv(attributes) : ""));
    }
}
