package dev.usher.gateway.app.reload;

import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import java.util.List;
import java.util.function.LongSupplier;

/// Lowers the session limits of UDP listeners so that they share half of the file descriptors equally. Each session has
/// a socket, and forged sources must not take the descriptors that other listeners need.
final class UdpSessionLimits {
    private static final System.Logger LOG = System.getLogger(UdpSessionLimits.class.getName());

    private UdpSessionLimits() {}

    /// @param openFilesMax asked only if there is a UDP listener
    static List<ListenerSettings> apply(List<ListenerSettings> listeners, LongSupplier openFilesMax) {
        long count = listeners.stream().filter(UdpSessionLimits::isUdp).count();
        if (count == 0) {
            return listeners;
        }
        long share = openFilesMax.getAsLong() / 2 / count;
        return listeners.stream()
                .map(listener -> isUdp(listener) && listener.limits().connections() > share
                        ? lower(listener, (int) share)
                        : listener)
                .toList();
    }

    private static boolean isUdp(ListenerSettings listener) {
        return listener.protocol() instanceof UdpListenerSettings;
    }

    private static ListenerSettings lower(ListenerSettings listener, int sessions) {
        LOG.log(
                System.Logger.Level.WARNING,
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
