package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.http.message.HealthRequests;
import org.jspecify.annotations.Nullable;

/// Tells the health checks of other load balancers from data that was not delivered. *Stateless.*
final class FailedHealthChecks {
    /// The prefix of a gRPC message.
    private static final int EMPTY_CALL_BYTES = 5;

    private FailedHealthChecks() {}

    /// @param proxy the trusted proxy that has sent the request; null if none has
    static boolean include(ExchangeSummary summary, RelayedRequest request, @Nullable IpAddress proxy) {
        var head = request.head();
        if (summary.fate() == ExchangeOutcome.Fate.DELIVERED || head.methodEnd == 0) {
            return false;
        }
        if (head.isGrpc) {
            // The gateway refuses a call at its head, which does not say whether data follows.
            boolean answered = summary.completed && request.complete();
            return head.isHealthCall() || (answered && summary.token() == null && summary.bytesIn <= EMPTY_CALL_BYTES);
        }
        boolean ofProxy = summary.source.equals(proxy) && summary.cause != RejectionCause.BAD_REQUEST;
        return !summary.announcesData() && (ofProxy || HealthRequests.namesHealth(head, head.pathStart, head.pathEnd));
    }
}
