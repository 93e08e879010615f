package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.core.verdict.TroubleWords;
import dev.usher.gateway.data.observability.ExchangeMeters;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.tally.ListenerTally;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts an HTTP exchange as delivered, refused or lost. A Director's error is a loss unless OTLP tells Agents to send
/// again after it. *Stateless.*
final class RequestTally {
    private static final Set<Integer> REPEATED_STATUSES = Set.of(429, 502, 503, 504);
    private static final Set<String> REPEATED_GRPC_STATUSES =
            Set.of("CANCELLED", "DEADLINE_EXCEEDED", "ABORTED", "OUT_OF_RANGE", "UNAVAILABLE", "DATA_LOSS");

    private RequestTally() {}

    static void onOpen(ListenerTally tally, ExchangeSummary summary, long bytesIn) {
        if (summary.director() != null) {
            tally.onServed(summary.source(), summary.token(), 0, summary.takeNewBytes(bytesIn));
        }
        if (summary.status() == 0) {
            tally.onRequestWaiting();
        }
    }

    static void onEnded(ListenerTally tally, ExchangeSummary summary) {
        var trouble = troubleOf(summary);
        long bytes = summary.takeNewBytes(summary.bytesIn());
        if (trouble == null) {
            tally.onServed(summary.source(), summary.token(), 1, bytes);
        } else {
            tally.onFailed(trouble, summary.source(), summary.token(), bytes);
        }
    }

    private static @Nullable Trouble troubleOf(ExchangeSummary summary) {
        var cause = summary.cause();
        int status = summary.status();
        if (cause != null) {
            boolean closedInOrder =
                    summary.isCompleted() && TroubleWords.of(cause).nature() == TroubleWords.Nature.PLANNED;
            // What a WebSocket's Director had not read is not sent again.
            return closedInOrder ? null : trouble(status == 101 && cause.directorFailed(), cause.code(), summary);
        }
        if (status == 0) {
            return trouble(false, Trouble.ABANDONED, summary);
        }
        var grpc = summary.grpcStatus();
        if (grpc != null && grpc != 0) {
            var name = grpc > 0 && grpc < ExchangeMeters.GRPC_STATUSES.size()
                    ? ExchangeMeters.GRPC_STATUSES.get(grpc)
                    : "UNKNOWN";
            return trouble(
                    !REPEATED_GRPC_STATUSES.contains(name) && !summary.namesTimeToWait(),
                    Trouble.STATUS + name,
                    summary);
        }
        // A request without a body, as for a browser's icon, has nothing to lose.
        return status < 400 || !summary.hasBody()
                ? null
                : trouble(!REPEATED_STATUSES.contains(status), Trouble.STATUS + status, summary);
    }

    private static Trouble trouble(boolean lost, String code, ExchangeSummary summary) {
        return Trouble.of(lost, code, TrafficUnit.REQUESTS, summary.routed());
    }
}
