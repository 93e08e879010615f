package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The standings of the Devices of one listener. *Thread-safe.*
final class DeviceStandings {
    /// Further new Devices get no check, as their addresses may be forged.
    static final int DEVICES_MAX = 65_536;

    /// A Device whose messages stay refused is likely to send more of them.
    private static final long APART_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<IpAddress, DeviceStanding> standings = new ConcurrentHashMap<>();
    private final Map<IpAddress, Long> asideNanos = new ConcurrentHashMap<>();

    DeviceStanding of(IpAddress device) {
        var standing = standings.get(device);
        if (standing != null) {
            return standing;
        }
        return standings.size() >= DEVICES_MAX ? DeviceStanding.CHECKED : DeviceStanding.NEW;
    }

    void put(IpAddress device, DeviceStanding standing) {
        if (standings.size() >= 2 * DEVICES_MAX) {
            standings.clear();
        }
        standings.put(device, standing);
    }

    void onSetAside(IpAddress device, long nowNanos) {
        if (asideNanos.size() >= DEVICES_MAX) {
            asideNanos.clear();
        }
        asideNanos.put(device, nowNanos);
    }

    boolean wasLatelySetAside(IpAddress device, long nowNanos) {
        var nanos = asideNanos.get(device);
        return nanos != null && nowNanos - nanos < APART_NANOS;
    }
}
