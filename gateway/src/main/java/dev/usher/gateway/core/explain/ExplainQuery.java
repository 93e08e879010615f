package dev.usher.gateway.core.explain;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// Selects the exchanges to explain; null matches all.
///
/// @param live whether those in flight are included
/// @param refused whether those are included that have ended with a cause
/// @param served whether the other ended ones are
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
