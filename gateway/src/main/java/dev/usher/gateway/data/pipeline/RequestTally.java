package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.core.verdict.TroubleWords;
import dev.usher.gateway.data.observability.ExchangeMeters;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.tally.ListenerTally;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts an HTTP exchange as delivered, refused or lost. A Director's error is a loss unless OTLP tells Agents to send
/// again after it. *Stateless.*
final class RequestTally {
    private static final Set<Integer> REPEATED_STATUSES = Set.of(429, 502, 503, 504);
    private static final Set<String> REPEATED_GRPC_STATUSES =
            Set.of("CANCELLED", "DEADLINE_EXCEEDED", "ABORTED", "OUT_OF_RANGE", "UNAVAILABLE", "DATA_LOSS");

    /// A request that has no answer after this time, and one step later, is held up.
    private static final long LATE_NANOS = Duration.ofSeconds(3).toNanos();

    private RequestTally() {}

    static void onOpen(ListenerTally tally, ExchangeSummary summary, long bytesIn, long completeNanos) {
        var director = summary.director();
        var routed = summary.routed();
        if (director == null || routed == null) {
            return;
        }
        tally.onServed(summary.source(), summary.token(), 0, summary.takeNewBytes(bytesIn));
        if (summary.status() == 0) {
            tally.onRequestWaiting();
            if (bytesIn > 0 && completeNanos >= LATE_NANOS) {
                tally.onQueued(routed.cluster().name(), completeNanos, 0);
                tally.obstacle = new ListenerFigures.Obstacle(director.name(), false);
            }
        }
    }

    static void onEnded(ListenerTally tally, ExchangeSummary summary) {
        var trouble = troubleOf(summary);
        long bytes = summary.takeNewBytes(summary.bytesIn());
        if (trouble == null) {
            tally.onServed(summary.source(), summary.token(), 1, bytes);
            var spans = summary.spans();
            if (spans != null && spans.takenUnsplit()) {
                tally.onImpaired(trouble(true, Trouble.NOT_SPLIT, summary), summary.source());
            }
        } else if (summary.cause() == RejectionCause.NO_ROUTE && !summary.announcesData()) {
            tally.onStray(trouble, summary.source());
        } else {
            tally.onFailed(trouble, summary.source(), summary.token(), bytes);
            var director = summary.director();
            var cause = summary.cause();
            if (director != null && (cause == null || cause.directorFailed())) {
                tally.blame(trouble, director.name());
            }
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
        var spans = summary.spans();
        if (spans != null && spans.rejected() > 0 && status < 300) {
            return trouble(true, Trouble.SPANS_REJECTED, summary);
        }
        // A request without a body, as for a browser's icon, has nothing to lose.
        boolean failed = status >= 400 || status >= 301 && status <= 303;
        return failed && (summary.hasBody() || summary.isUpgrade())
                ? trouble(
                        summary.hasBody() && status >= 400 && !REPEATED_STATUSES.contains(status),
                        Trouble.STATUS + status,
                        summary)
                : null;
    }

    private static Trouble trouble(boolean lost, String code, ExchangeSummary summary) {
        return Trouble.of(lost, code, TrafficUnit.REQUESTS, summary.routed());
    }
}
