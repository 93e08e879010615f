package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The Devices of one listener whose messages may share a request. Loki's answer tells only of the last Device in a
/// request, so each first needs an accepted request of its own. *Thread-safe.*
final class AcceptedDevices {

    /// Further new Devices share requests at once, as their addresses may be forged.
    static final int DEVICES_MAX = 65_536;

    /// A Device whose messages stay refused is likely to send more of them.
    private static final long APART_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<IpAddress, Entry> entries = new ConcurrentHashMap<>();

    private record Entry(boolean accepted, long apartUntilNanos) {}

    boolean mayShare(IpAddress device, long nowNanos) {
        var entry = entries.get(device);
        return entry == null ? entries.size() >= DEVICES_MAX : entry.accepted && nowNanos - entry.apartUntilNanos >= 0;
    }

    void onAnswered(IpAddress device, boolean accepted, long nowNanos) {
        if (entries.size() >= 2 * DEVICES_MAX) {
            entries.clear();
        }
        entries.compute(device, (_, old) -> new Entry(accepted, old == null ? nowNanos : old.apartUntilNanos));
    }

    void onSetAside(IpAddress device, long nowNanos) {
        entries.replace(device, new Entry(false, nowNanos + APART_NANOS));
    }
}
