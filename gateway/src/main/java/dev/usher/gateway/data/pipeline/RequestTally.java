package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.tally.ListenerTally;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Counts an HTTP exchange as delivered, refused or lost. A Director's error is a loss unless OTLP tells Agents to send
/// again after it. *Stateless.*
final class RequestTally {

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
                tally.blame(trouble, director.name(), summary.quote());
            }
        }
    }

    private static @Nullable Trouble troubleOf(ExchangeSummary summary) {
        if (summary.fate() == ExchangeOutcome.Fate.DELIVERED) {
            return null;
        }
        var cause = summary.cause();
        var grpc = summary.grpcStatus();
        var code = cause != null
                ? cause.code()
                : switch (summary.outcome()) {
                    case ABANDONED -> Trouble.ABANDONED;
                    case PARTLY_REJECTED -> Trouble.SPANS_REJECTED;
                    default -> Trouble.STATUS + (grpc == null || grpc == 0 ? summary.status() : GrpcStatus.of(grpc));
                };
        return trouble(summary.fate() == ExchangeOutcome.Fate.LOST, code, summary);
    }

    private static Trouble trouble(boolean lost, String code, ExchangeSummary summary) {
        return Trouble.of(lost, code, TrafficUnit.REQUESTS, summary.routed());
    }
}
