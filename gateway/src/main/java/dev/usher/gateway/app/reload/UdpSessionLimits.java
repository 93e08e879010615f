package dev.usher.gateway.app.reload;

import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import java.util.List;
import java.util.function.LongSupplier;

/// Lowers the session limits of UDP listeners so that they share half of the file descriptors equally. Each session has
/// a socket, and forged sources must not take the descriptors that other listeners need. With
/// `director_protocol: tcp`, sessions have no socket and keep their limit.
final class UdpSessionLimits {
    private static final System.Logger LOG = System.getLogger(UdpSessionLimits.class.getName());

    private UdpSessionLimits() {}

    /// @param openFilesMax asked only if a listener sends datagrams
    static List<ListenerSettings> apply(List<ListenerSettings> listeners, LongSupplier openFilesMax) {
        long count =
                listeners.stream().filter(UdpSessionLimits::hasSessionSockets).count();
        if (count == 0) {
            return listeners;
        }
        long share = openFilesMax.getAsLong() / 2 / count;
        return listeners.stream()
                .map(listener ->
                        hasSessionSockets(listener) && listener.limits().connections() > share
                                ? lower(listener, (int) share)
                                : listener)
                .toList();
    }

    private static boolean hasSessionSockets(ListenerSettings listener) {
        return listener.protocol().sendsDatagrams();
    }

    private static ListenerSettings lower(ListenerSettings listener, int sessions) {
        LOG.log(
                listener.limits().connections() == ListenerLimits.CONNECTIONS_DEFAULT
                        ? System.Logger.Level.INFO
                        : System.Logger.Level.WARNING,
                "listener {0}: limits.sessions is lowered to {1}, its share of the open files (ulimit -n)",
                listener.name(),
                Integer.toString(sessions));
        var limits = listener.limits();
        return new ListenerSettings(
                listener.name(),
                listener.protocol(),
                listener.address(),
                listener.tls(),
                listener.trustedProxies(),
                listener.tokenRequirement(),
                listener.routes(),
                ListenerLimits.ofUdp(
                        sessions, limits.connectionsPerSource(), limits.rates().devices()),
                listener.timeouts());
    }
}
