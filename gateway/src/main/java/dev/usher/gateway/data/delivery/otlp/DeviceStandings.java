package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.otlp.RefusalPolicy.Standing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Holds each Device's [Standing] for one listener, which is what the Directors' answers have shown of that Device.
/// *Thread-safe.*
final class DeviceStandings {
    /// The number of known Devices from which further new Devices get no solo request, as their addresses may be
    /// forged.
    static final int DEVICES_MAX = 65_536;

    private final Map<IpAddress, Standing> standings = new ConcurrentHashMap<>();
    private final Map<IpAddress, Long> asideNanos = new ConcurrentHashMap<>();

    Standing of(IpAddress device) {
        var standing = standings.get(device);
        if (standing != null) {
            return standing;
        }
        return standings.size() >= DEVICES_MAX ? Standing.PASSED_SOLO : Standing.NEW;
    }

    void put(IpAddress device, Standing standing) {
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
        return nanos != null && nowNanos - nanos < SyslogExportTimes.MEMORY;
    }
}
