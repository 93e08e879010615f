package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.RejectionCause;
import org.jspecify.annotations.Nullable;

/// The response field `Proxy-Status` (RFC 9209), by which a refusal tells the gateways on its way back what its 503
/// or UNAVAILABLE means. *Stateless.*
public final class ProxyStatusField {
    public static final String NAME = "proxy-status";

    private static final String LOOP = "usher; error=proxy_loop_detected";
    private static final String LIMIT = "usher; error=http_request_denied";

    private ProxyStatusField() {}

    /// Returns the field's value in a refusal for `cause`; null if that refusal has no such field.
    public static @Nullable String valueFor(RejectionCause cause) {
        return switch (cause) {
            case LOOP_DETECTED -> LOOP;
            case RATE_LIMITED, OVER_FAIR_SHARE, SOURCE_LIMIT, CONNECTION_LIMIT -> LIMIT;
            default -> null;
        };
    }

    /// Whether the Director that has sent `response` leads to a loop.
    public static boolean reportsLoop(HeaderFields response) {
        return response.hasField(NAME, LOOP);
    }

    /// Whether a limit of another gateway has held the sender back, which says nothing about the room that its
    /// Directors have for other senders. A proxy on the way may have added its own entry to the field.
    public static boolean reportsLimit(HeaderFields response) {
        for (int i = response.indexOf(NAME, 0); i >= 0; i = response.indexOf(NAME, i + 1)) {
            if (reportsLimit(response.value(i))) {
                return true;
            }
        }
        return false;
    }

    /// Does the same for the text of header or trailer fields.
    public static boolean reportsLimit(String fields) {
        return fields.contains(LIMIT);
    }
}
