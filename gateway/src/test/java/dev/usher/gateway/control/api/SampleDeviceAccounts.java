package dev.usher.gateway.control.api;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.status.DetectedFraming;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.ListenerDevices;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Accounts of Devices as a data plane reports them.
public final class SampleDeviceAccounts {

    private static final long LAST_SEEN =
            Instant.parse("2026-12-01T02:00:00.250Z").toEpochMilli();

    private SampleDeviceAccounts() {}

    /// `192.0.2.9` sends to the listeners `tcp` and `udp`; `192.0.2.10` to `udp`, and `2001:db8::1` is silent there.
    public static List<ListenerDevices> all() {
        var tcp = new ListenerName("tcp");
        var udp = new ListenerName("udp");
        var atUdp = List.of(
                account(udp, "192.0.2.10", null, false),
                account(udp, "192.0.2.9", "d-2", false),
                account(udp, "2001:db8::1", "d-2", true));
        return List.of(
                new ListenerDevices(udp, atUdp, 7, 0),
                new ListenerDevices(tcp, List.of(account(tcp, "192.0.2.9", "d-1", false)), 0, 0));
    }

    private static DeviceStatus account(
            ListenerName listener, String source, @Nullable String director, boolean silent) {
        return new DeviceStatus(
                listener,
                IpRange.parse(source).first(),
                1536,
                12,
                1,
                StoredTestEstate.MADE,
                director == null ? null : new DirectorName(director),
                LAST_SEEN,
                silent ? Duration.ofSeconds(30) : null,
                silent,
                new DeviceStatus.Rate(silent ? 0 : 2, silent ? 0 : 256),
                DetectedFraming.LF,
                false);
    }
}
