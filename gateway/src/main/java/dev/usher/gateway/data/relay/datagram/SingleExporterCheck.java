package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// Notices the second exporter at a flow listener whose `source_address: none` suits only one. Its flows are relayed
/// all the same, because a refusal would lose them. *Thread-safe:* synchronized.
final class SingleExporterCheck {
    private @Nullable IpAddress first;
    private boolean reported;

    /// Notes an exporter that uses templates. Returns a warning if it is the first to differ from an earlier one, and
    /// otherwise null.
    synchronized @Nullable String add(IpAddress exporter) {
        if (first == null) {
            first = exporter;
        }
        if (reported || first.equals(exporter)) {
            return null;
        }
        reported = true;
        return "both " + first + " and " + exporter + " send flows, so collectors can mix up their templates and report"
                + " wrong figures; source_address: none (expected: transparent or proxy_v2 with several exporters)";
    }
}
