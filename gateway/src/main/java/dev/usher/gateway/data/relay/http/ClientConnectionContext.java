package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import org.jspecify.annotations.Nullable;

/// What all exchanges of one client connection share.
///
/// @param peer the address at the other end of the connection, or the one in its PROXY header
record ClientConnectionContext(
        HttpEventLoopState loop,
        HttpRelayCallbacks callbacks,
        ListenerSettings settings,
        IpAddress peer,
        ForwardingHeaders forwardingHeaders) {

    ClientConnectionContext(
            HttpEventLoopState loop, HttpRelayCallbacks callbacks, ListenerSettings settings, IpAddress peer) {
        this(loop, callbacks, settings, peer, ForwardingHeaders.of(peer, settings, callbacks::clientCertificateLine));
    }

    /// The address of the client that sent `request` by a trusted proxy; null if its forwarding fields are malformed.
    @Nullable
    IpAddress forwardedAddress(HttpHead request, IpAllowList proxies) {
        return ForwardedAddressParser.clientAddress(request, forwardingHeaders.usesForwardedHeader(), peer, proxies);
    }
}
