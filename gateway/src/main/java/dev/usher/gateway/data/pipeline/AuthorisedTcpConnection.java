package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import java.net.InetSocketAddress;

/// The client of an authorised TCP connection.
///
/// @param source its address and port; behind a trusted proxy those in the PROXY header, like `destination`
/// @param awaitsConnectResponse whether it has sent an HTTP `CONNECT` request
record AuthorisedTcpConnection(
        AdmittedConnection admitted,
        TcpPeer connection,
        InetSocketAddress source,
        InetSocketAddress destination,
        ClientIdentity identity,

        boolean awaitsConnectResponse) {}
