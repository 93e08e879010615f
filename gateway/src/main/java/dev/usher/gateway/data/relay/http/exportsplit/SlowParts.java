package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import java.time.Duration;
import java.util.List;

/// Moves the overdue parts of one export away from a Director that has lately accepted no parts at all. A health check
/// that only connects does not notice a hung Director, for which every export would wait until its sender repeats it.
/// *Confined to one event loop.*
///
/// @param byResource whether the export is split by resource instead of by trace
record SlowParts(HttpExchange exchange, PartDirectors directors, boolean byResource) {

    /// The upper bound of the wait for a Director's answer before a part may move to a faster Director. It is
    /// half of the 10 s after which exporters give up, so that another Director has time to answer.
    private static final long PATIENCE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    private static final long PATIENCE_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    /// Checks a `request` that is in flight.
    void check(PartRequest request, long now) {
        var owner = request.owner;
        long waited = now - request.startedNanos;
        if (owner != null && waited >= PATIENCE_NANOS_MIN && request.content.broken() == 0) {
            long patience = patienceNanos();
            if (waited >= patience && !owner.hasTakenSpansSince(now - patience)) {
                moveToFasterDirectors(request, owner, patience);
            }
        }
    }

    /// Times out a request that waits for the slow `owner`, so that its content moves, if another Director does
    /// better; otherwise marks the request as overdue. All Directors can be slow together, and a move would
    /// then only repeat the part.
    ///
    /// A Director does better if it has accepted a part in less than `patienceNanos` since the request began.
    /// Once a sender has given up waiting for `owner`, any Director for which that has not happened does
    /// better, even an idle one.
    private void moveToFasterDirectors(PartRequest request, DirectorRuntimeState owner, long patienceNanos) {
        var failed = request.content.without(List.of(owner), true).failed();
        var ranking = directors.rank(exchange.authenticated().routed(), failed, byResource);
        var others = ranking == null ? List.<DirectorRuntimeState>of() : ranking.directors();
        var slow = others.stream()
                .filter(other -> owner.leavesSpansUnanswered()
                        ? other.leavesSpansUnanswered()
                        : !other.hasTakenSpansSince(request.startedNanos, patienceNanos))
                .toList();
        request.overdue = slow.size() == others.size();
        if (!request.overdue) {
            request.alsoSlow = slow;
            request.exchange().onTimeout(RejectionCause.DIRECTOR_TIMEOUT, false);
        }
    }

    private long patienceNanos() {
        return Math.clamp(deadlineNanos() / 2, PATIENCE_NANOS_MIN, PATIENCE_NANOS_MAX);
    }

    /// Returns how long the export may take.
    long deadlineNanos() {
        return Math.min(
                GrpcFields.timeoutNanos(exchange.requestHead()),
                directors.timeouts().response().toNanos());
    }
}
