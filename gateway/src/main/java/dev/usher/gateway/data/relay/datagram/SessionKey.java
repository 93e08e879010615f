package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import java.util.Comparator;

/// What the datagrams of a session have in common. Comparable, so that a map stays fast when senders choose keys with
/// the same hash code.
///
/// @param scope the interface of a link-local IPv6 source; else 0
/// @param destination the address of this machine that the Device sent to
/// @param domain the flow protocol and observation domain; 0 without flows
record SessionKey(IpAddress source, int port, int scope, IpAddress destination, long domain)
        implements Comparable<SessionKey> {
    private static final Comparator<SessionKey> ORDER = Comparator.comparing(SessionKey::source)
            .thenComparingInt(SessionKey::port)
            .thenComparingInt(SessionKey::scope)
            .thenComparing(SessionKey::destination)
            .thenComparingLong(SessionKey::domain);

    SpoolOrigin toOrigin(int listenerPort) {
        return new SpoolOrigin(source, port, destination, listenerPort, "", "");
    }

    @Override
    public int compareTo(SessionKey other) {
        return ORDER.compare(this, other);
    }
}
