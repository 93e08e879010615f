package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// The transport for syslog by OTLP, in which the Director's answer to each [SyslogExport] confirms its messages.
/// *Immutable.*
public record OtlpTransport() implements SyslogTransport {

    @Override
    public boolean isByteStream() {
        return false;
    }

    /// Returns twice what the concurrent requests to all `directors` can carry, up to `heldBytesMax`: enough for
    /// the requests in flight and for the next ones.
    @Override
    public long replayWindowBytes(int directors, long heldBytesMax) {
        return Math.min(heldBytesMax, 2L * directors * SyslogExportLanes.GROUPS_MAX * SyslogExportHistory.BYTES_MAX);
    }

    @Override
    public boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos) {
        return !SyslogExportHistory.of(endpoint).hasAcceptedSince(sinceNanos)
                && directors.selectable().stream()
                        .anyMatch(each -> SyslogExportHistory.of(each).hasAcceptedSince(sinceNanos));
    }

    @Override
    public InFlightSlot acquireSlot(EndpointHealth endpoint) {
        return InFlightSlot.acquireUncounted(endpoint);
    }

    /// Returns zero, which is never applied: with OTLP no message is taken as read without an answer.
    @Override
    public Duration doubt(HealthSettings health) {
        return Duration.ZERO;
    }

    @Override
    public boolean isGivenBy(EndpointHealth endpoint) {
        return !hasFailed(endpoint);
    }
}
