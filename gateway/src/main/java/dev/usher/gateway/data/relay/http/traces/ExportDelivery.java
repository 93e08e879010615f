package dev.usher.gateway.data.relay.http.traces;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.ResponseFailure;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.otlp.BodyEncoding;
import dev.usher.gateway.data.relay.otlp.ExportFormat;
import dev.usher.gateway.data.relay.otlp.ExportRefused;
import dev.usher.gateway.data.relay.otlp.SplitLimits;
import dev.usher.gateway.data.relay.otlp.TracePart;
import dev.usher.gateway.data.relay.otlp.TraceSplit;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Splits one trace export, sends its parts, and moves the spans of a failed Director to the next in their rankings.
/// *Confined to one event loop.*
///
/// Each trace has a ranking of its own, so a failed part is split again. Its spans then go where all gateways send the
/// rest of their traces once that Director is out. All work is done in tasks of the event loop, and never within the
/// event of a connection.
final class ExportDelivery {

    /// When so many Directors fail with the same spans, the spans themselves are taken for the cause.
    private static final int BROKEN_MAX = 2;

    /// Half of the 10 s after which exporters give up, so that another Director has time to answer.
    private static final long PATIENCE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    private static final long PATIENCE_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    private static final int SMALL_PART_BYTES = 256 << 10;

    private final HttpExchange exchange;
    private final ExportHeaders headers;
    private final ExportFormat format;
    private final TraceDirectors directors;
    private final SplitQueue queue;
    private final ExportOutcome outcome;
    private final PendingFailures failures = new PendingFailures();

    /// Whatever has a buffer is in one of these two, until [#release].
    private final List<Split> splits = new ArrayList<>(1);

    private final List<PartRequest> requests = new ArrayList<>();
    private boolean released;

    /// Spans that are being divided among the Directors of `ranking`.
    ///
    /// @param erred the request whose internal error they follow; null if there was none
    private record Split(
            Spans spans,
            TraceDirectors.Ranking ranking,
            SplitLimits limits,
            TraceSplit work,
            @Nullable PartRequest erred) {}

    ExportDelivery(HttpExchange exchange, ExportHeaders headers, TraceDirectors directors, SplitQueue queue) {
        this.exchange = exchange;
        this.headers = headers;
        this.format = headers.format();
        this.directors = directors;
        this.queue = queue;
        this.outcome = new ExportOutcome(exchange, format);
    }

    /// Takes over the sender's complete body, with its memory.
    void start(ByteBuf body) {
        var whole = Spans.ofSender(body, headers.encoding(), routed().fallbackFrom() != null);
        if (!trySplit(whole, null)) {
            whole.release(queue.memory);
            refuse(RejectionCause.NO_HEALTHY_DIRECTOR, "the last Director left while the export arrived");
        }
    }

    /// Ends an export of which nothing was sent.
    void refuse(RejectionCause cause, String detail) {
        queue.afterEvent(task(() -> outcome.onUndelivered(cause, detail, null)));
    }

    private RoutedExchange routed() {
        return exchange.authenticated().routed();
    }

    /// Answers the sender if nothing is left after `work`.
    private Runnable task(Runnable work) {
        return () -> {
            try {
                if (!released) {
                    work.run();
                }
                if (!released && splits.isEmpty() && requests.isEmpty()) {
                    outcome.answerSender();
                }
            } catch (RuntimeException | OutOfMemoryError error) {
                exchange.onInternalError(error);
            }
        };
    }

    /// Takes over `given`, unless neither the service nor its fallback has a Director left for them.
    private boolean trySplit(Spans given, @Nullable PartRequest erred) {
        var spans = given.at(routed());
        var ranking = directors.rank(routed(), spans.failed());
        if (ranking == null) {
            return exchange.tryFallBack() && trySplit(spans, null);
        }
        var settings = routed().cluster().traces(routed().service());
        var limits = new SplitLimits(settings.exportBytesMax(), settings.partBytesMax(), settings.gzip());
        var allocator = exchange.client().allocator();
        var work = new TraceSplit(
                format, spans.encoding(), spans.body().retain(), limits, ranking, allocator, queue.memory);
        var split = new Split(spans, ranking, limits, work, erred);
        splits.add(split);
        queue.firstStep(task(() -> advance(split)));
        return true;
    }

    private void advance(Split split) {
        try {
            if (headers.unsupported() != null) {
                outcome.onUnreadable(RejectionCause.EXPORT_UNSUPPORTED, headers.unsupported());
                sendWhole(split);
            } else if (split.work.step()) {
                sendParts(split, split.work.takeParts());
            } else {
                queue.inTurn(task(() -> advance(split)));
            }
        } catch (ExportRefused refused) {
            // Only the sender's own body can be at fault.
            var kind = split.spans.isSendersBody() ? refused.kind() : ExportRefused.Kind.NO_MEMORY;
            var detail = String.valueOf(refused.getMessage());
            if (kind == ExportRefused.Kind.MALFORMED) {
                outcome.onUnreadable(RejectionCause.EXPORT_MALFORMED, detail);
                sendWhole(split);
            } else {
                outcome.onUndelivered(
                        kind == ExportRefused.Kind.TOO_LARGE
                                ? RejectionCause.EXPORT_TOO_LARGE
                                : RejectionCause.OVERLOADED,
                        detail,
                        null);
                end(split).release(queue.memory);
            }
        }
    }

    /// One bad span makes a Collector answer a whole part with an internal error. So the smaller parts go to that
    /// Director again, and only a part that it has refused as it is moves on.
    private void sendParts(Split split, List<TracePart> parts) {
        if (parts.isEmpty()) {
            sendWhole(split);
            return;
        }
        if (split.spans.isSendersBody()) {
            outcome.onSplit(parts);
        }
        var encoding = split.limits.gzipParts() ? BodyEncoding.GZIP : BodyEncoding.IDENTITY;
        var erred = parts.size() > 1 ? split.erred : null;
        int first = requests.size();
        for (var part : parts) {
            var spans = (erred == null ? split.spans : erred.spans).part(part, encoding);
            var owner = erred == null ? split.ranking.director(part.director()) : erred.owner;
            requests.add(new PartRequest(exchange, format, spans, owner));
        }
        end(split).release(queue.memory);
        requests.subList(first, requests.size()).forEach(this::send);
    }

    /// Only a Director knows whether it takes a body in which the splitter finds no spans. It is the Director of the
    /// spans without a trace id, so that a trace in several such exports stays whole.
    private void sendWhole(Split split) {
        var owner = split.ranking.director(split.ranking.directorOf(0, 0));
        requests.add(new PartRequest(exchange, format, end(split), owner));
        send(requests.getLast());
    }

    /// Passes the spans of `split` to the caller.
    private Spans end(Split split) {
        splits.removeIf(each -> each.work.equals(split.work));
        split.work.release();
        return split.spans;
    }

    /// Writing a large part takes as long as a step of a split.
    private void send(PartRequest request) {
        if (request.spans.body().readableBytes() > SMALL_PART_BYTES) {
            queue.inTurn(task(() -> sendNow(request)));
        } else {
            sendNow(request);
        }
    }

    private void sendNow(PartRequest request) {
        request.send(
                directors.dispatcherFor(request.owner, count -> failures.add(request.owner, count)),
                outcome.mayHaveSpans(),
                ended -> queue.afterEvent(task(() -> onEnded(ended))));
    }

    private void onEnded(PartRequest request) {
        var answer = request.answer();
        var director = request.exchange().summary().director();
        int count = request.spans.count();
        boolean goesOn = false;
        switch (answer == null ? DirectorAnswer.Meaning.FAILED : answer.meaning()) {
            case ACCEPTED -> {
                request.spans.failed().forEach(failures::countAgainst);
                outcome.onAccepted(count, Objects.requireNonNull(answer), director);
            }
            case THROTTLED -> outcome.onThrottled(Objects.requireNonNull(answer), director);
            case REFUSED -> outcome.onRefused(count, Objects.requireNonNull(answer), director);
            case FAILED, ERROR -> goesOn = onFailed(request);
        }
        requests.remove(request);
        if (!goesOn) {
            request.spans.release(queue.memory);
        }
    }

    /// Returns whether the spans are sent again.
    private boolean onFailed(PartRequest request) {
        var summary = request.exchange().summary();
        var answer = request.answer();
        boolean goesOn = tryAgain(request);
        if (!goesOn && answer != null && answer.meaning() == DirectorAnswer.Meaning.ERROR) {
            outcome.onRefused(request.spans.count(), answer, summary.director());
            return false;
        }
        if (request.wasSent()) {
            outcome.onPossiblyDuplicated(request.spans.count());
        }
        var cause = Objects.requireNonNullElse(summary.cause(), RejectionCause.DIRECTOR_RESET);
        var detail =
                answer == null ? Objects.requireNonNullElse(summary.detail(), cause.code()) : outcome.describe(answer);
        if (goesOn) {
            outcome.onSentAgain(Objects.requireNonNull(request.owner), detail);
        } else {
            outcome.onUndelivered(cause, detail, summary.director());
        }
        return goesOn;
    }

    private boolean tryAgain(PartRequest request) {
        var summary = request.exchange().summary();
        var failure = summary.failure();
        var owner = request.owner;
        if (owner == null || failure == ResponseFailure.DEADLINE_PASSED || !concernsDirector(summary.cause())) {
            return false;
        }
        // A Director that has only closed a connection keeps its traces.
        if (failure != null
                && (failure.isUnprocessed() || failure == ResponseFailure.STALE_CONNECTION)
                && !request.spans.repeated()
                && request.spans.at(routed()).atFallback() == request.spans.atFallback()) {
            var again = new PartRequest(exchange, format, request.spans.again(), owner);
            requests.add(again);
            send(again);
            return true;
        }
        var spans = request.spans.without(List.of(owner), request.wasSent()).without(request.alsoSlow, false);
        var answer = request.answer();
        boolean erred = answer != null && answer.meaning() == DirectorAnswer.Meaning.ERROR;
        return spans.broken() < BROKEN_MAX && trySplit(spans, erred ? request : null);
    }

    /// A limit of the gateway or of the Director moves no trace.
    private static boolean concernsDirector(@Nullable RejectionCause cause) {
        return cause == null
                || cause.directorFailed()
                || switch (cause) {
                    case DIRECTOR_DRAINED, DIRECTOR_WITHOUT_HTTP2, NO_HEALTHY_DIRECTOR, NOT_READY -> true;
                    default -> false;
                };
    }

    List<HttpExchange> exchangesInFlight() {
        return requests.stream()
                .filter(PartRequest::isInFlight)
                .map(PartRequest::exchange)
                .toList();
    }

    /// Gives up on a Director that takes no spans at all. A check that only connects does not notice a hung one, for
    /// which every export would wait until its sender repeats it to all Directors.
    void checkDeadlines(long now) {
        for (var request : requests) {
            var owner = request.owner;
            if (owner == null || !request.isInFlight()) {
                continue;
            }
            exchange.summary().setDirector(request.exchange().director());
            long waited = now - request.startedNanos;
            if (waited >= PATIENCE_NANOS_MIN && request.spans.broken() == 0) {
                long patience = patienceNanos();
                if (waited >= patience && !owner.hasTakenSpansSince(now - patience)) {
                    moveToFasterDirectors(request, owner, patience);
                }
            }
        }
    }

    /// All Directors can be slow together, and a move would then only repeat the spans. Once waiting for `owner` has
    /// been in vain, an idle Director is better too.
    private void moveToFasterDirectors(PartRequest request, DirectorRuntimeState owner, long patienceNanos) {
        var ranking = directors.rank(
                routed(), request.spans.without(List.of(owner), true).failed());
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
        long deadline = Math.min(
                GrpcFields.timeoutNanos(exchange.requestHead()),
                directors.timeouts().response().toNanos());
        return Math.clamp(deadline / 2, PATIENCE_NANOS_MIN, PATIENCE_NANOS_MAX);
    }

    int responseBytes() {
        return outcome.responseBytes();
    }

    /// Ends what is left, and notes in the exchange what has become of its spans.
    void release() {
        released = true;
        List.copyOf(splits).forEach(split -> end(split).release(queue.memory));
        boolean timedOut = exchange.summary().cause() == RejectionCause.DIRECTOR_TIMEOUT;
        for (var request : requests) {
            if (request.abandon(timedOut)) {
                outcome.onPossiblyDuplicated(request.spans.count());
            }
            if (timedOut) {
                failures.countAgainst(request.owner);
            }
            request.spans.release(queue.memory);
        }
        requests.clear();
        exchange.summary().setSpans(outcome.counts());
    }
}
