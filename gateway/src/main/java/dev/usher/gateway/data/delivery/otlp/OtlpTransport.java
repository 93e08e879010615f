package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.data.count.InFlightSlot;
/// By OTLP: the Director answers each [LogExport]. *Immutable.*
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;

public record OtlpTransport() implements SyslogTransport {

    @Override
    public boolean isByteStream() {
        return false;
    }

    @Override
    public long replayWindowBytes() {
        return 2L * ExportHistory.BYTES_MAX;
    }

    @Override
    public boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos) {
        return !endpoint.exports.hasAcceptedSince(sinceNanos)
                && directors.selectable().stream().anyMatch(each -> each.exports.hasAcceptedSince(sinceNanos));
    }

    @Override
    public InFlightSlot acquireSlot(EndpointHealth endpoint) {
        return InFlightSlot.acquireUncounted(endpoint);
    }

    @Override
    public boolean hasDirector(DirectorSelector directors) {
        return directors.selectable().stream().anyMatch(each -> !hasFailed(each) && !each.exports.isPaused());
    }

    /// No message is taken as read without an answer.
    @Override
    public Duration doubt(HealthSettings health) {
        return Duration.ZERO;
    }

    @Override
    public boolean isGivenBy(EndpointHealth endpoint) {
        return !hasFailed(endpoint);
    }
}
