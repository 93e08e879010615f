package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.tls.PresentedCertificate;
import java.net.InetSocketAddress;

/// The client of an authorised TCP connection.
///
/// @param source its address and port; behind a trusted proxy those in the PROXY header, like `destination`
/// @param awaitsConnectResponse whether it has sent an HTTP `CONNECT` request
record AuthorisedTcpConnection(
        TcpPeer connection,
        InetSocketAddress source,
        InetSocketAddress destination,
        ClientIdentity identity,
        PresentedCertificate certificate,
        boolean awaitsConnectResponse) {}
