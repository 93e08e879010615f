package dev.usher.gateway.core.explain;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// A filter that selects the exchanges to explain. A component that is null matches every exchange.
///
/// @param live whether exchanges in flight are included
/// @param refused whether exchanges that have ended with a rejection cause, or were not accepted in full, are
///     included
/// @param served whether the other exchanges that have ended are included
public record ExplainQuery(
        boolean live,
        boolean refused,
        boolean served,
        @Nullable String requestId,
        @Nullable ListenerName listener,
        @Nullable IpAddress source,
        @Nullable String token) {

    public boolean matches(AccessLogEntry entry) {
        var used = entry.token();
        return (listener == null || listener.equals(entry.listener()))
                && (source == null || source.equals(entry.source()))
                && (requestId == null || requestId.equals(entry.requestId()))
                && (token == null || used != null && token.equals(used.value()));
    }
}
