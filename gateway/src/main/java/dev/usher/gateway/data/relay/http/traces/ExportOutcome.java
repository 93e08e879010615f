package dev.usher.gateway.data.relay.http.traces;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.SpanCounts;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import dev.usher.gateway.data.relay.otlp.ExportFormat;
import dev.usher.gateway.data.relay.otlp.ExportResponses;
import dev.usher.gateway.data.relay.otlp.TracePart;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds up what has become of the parts of one export, and gives its sender one answer. *Confined to one event loop.*
///
/// OTLP cannot ask for some spans again. So the sender repeats everything if one part is undelivered, and otherwise
/// learns from `partial_success` how many spans were refused.
final class ExportOutcome {
    private final HttpExchange exchange;
    private final ExportFormat format;
    private final ExportResponses responses;
    private long spans;
    private int parts;
    private long delivered;
    private long rejected;
    private long possiblyDuplicated;
    private String lastRetry = "";
    private int responseBytes;
    private boolean answeredFinally;
    private @Nullable DirectorAnswer accepted;
    private @Nullable Problem refusal;
    private @Nullable Problem undelivered;

    /// Why the export goes whole to a Director, which is also the answer if that Director refuses it.
    private @Nullable Problem unreadable;

    /// @param answer null if the gateway answers with `cause`
    private record Problem(
            @Nullable DirectorRuntimeState director,
            @Nullable DirectorAnswer answer,
            RejectionCause cause,
            String detail) {}

    ExportOutcome(HttpExchange exchange, ExportFormat format) {
        this.exchange = exchange;
        this.format = format;
        this.responses = new ExportResponses(format);
    }

    void onSplit(List<TracePart> first) {
        parts = first.size();
        first.forEach(part -> spans += part.spans());
    }

    void onUnreadable(RejectionCause cause, String detail) {
        unreadable = new Problem(null, null, cause, detail);
    }

    boolean mayHaveSpans() {
        return spans > 0 || unreadable != null;
    }

    void onAccepted(int count, DirectorAnswer answer, @Nullable DirectorRuntimeState director) {
        long before = responses.rejectedSpans();
        responses.addSuccess(Unpooled.wrappedBuffer(answer.body()));
        long stated = responses.rejectedSpans() - before;
        long refused = unreadable == null ? Math.min(count, stated) : stated;
        delivered += Math.max(0, count - refused);
        rejected += refused;
        accepted = answer;
        if (refused > 0 && refusal == null) {
            refusal = new Problem(
                    director,
                    answer,
                    RejectionCause.DIRECTOR_RESET,
                    "answered with partial_success" + quote(responses.message()));
        }
    }

    void onRefused(int count, DirectorAnswer answer, @Nullable DirectorRuntimeState director) {
        rejected += count;
        var detail = describe(answer);
        responses.addRejected(count, "a Director " + detail);
        refusal = unreadable == null
                ? new Problem(director, answer, RejectionCause.DIRECTOR_RESET, detail)
                : new Problem(director, null, unreadable.cause, unreadable.detail + "; a Director " + detail);
    }

    /// The Director's own answer says for how long the sender should wait, so it comes before other problems. The
    /// longest wait suits all Directors.
    void onThrottled(DirectorAnswer answer, @Nullable DirectorRuntimeState director) {
        var earlier = undelivered == null ? null : undelivered.answer;
        long now = exchange.epochMillis();
        if (earlier == null || answer.waitMillis(now) > earlier.waitMillis(now)) {
            undelivered = new Problem(director, answer, RejectionCause.OVERLOADED, describe(answer));
        }
    }

    String describe(DirectorAnswer answer) {
        return answer.describe() + quote(answer.words());
    }

    /// Behind a colon; empty for no words.
    private String quote(String words) {
        var line = exchange.clean(words);
        return line.isEmpty() ? "" : ": " + line;
    }

    void onUndelivered(RejectionCause cause, String detail, @Nullable DirectorRuntimeState director) {
        if (undelivered == null) {
            undelivered = new Problem(director, null, cause, detail);
        }
    }

    void onSentAgain(DirectorRuntimeState failed, String reason) {
        exchange.summary().countRetry();
        lastRetry = "; sent again after " + failed.name() + ": " + reason;
    }

    /// Counts spans that will be sent again although a Director may have them.
    void onPossiblyDuplicated(int count) {
        possiblyDuplicated += count;
    }

    /// Ends the exchange; called when no part is left.
    void answerSender() {
        var summary = exchange.summary();
        var problem = undelivered == null ? refusal : undelivered;
        var split = spans + " spans in " + parts + (parts == 1 ? " part" : " parts");
        if (problem == null) {
            summary.setDetail((unreadable == null ? split : "not split: " + unreadable.detail) + lastRetry);
        } else {
            summary.setDirector(problem.director);
            if (problem.answer != null) {
                var words = problem.answer.meaning() == DirectorAnswer.Meaning.ACCEPTED
                        ? responses.message()
                        : problem.answer.words();
                summary.setQuote(exchange.clean(words));
            }
            summary.setDetail(
                    parts == 0 ? problem.detail : split + ", " + (spans - delivered) + " not taken: " + problem.detail);
        }
        var answer = answer();
        if (answer == null) {
            exchange.reject(Objects.requireNonNull(problem).cause);
        } else {
            answeredFinally = undelivered == null;
            responseBytes = answer.body().length;
            answer.relayTo(exchange);
        }
    }

    /// Null if the gateway must answer by itself.
    private @Nullable DirectorAnswer answer() {
        if (undelivered != null) {
            var throttled = undelivered.answer;
            return throttled != null
                            && throttled.head().status == 429
                            && RefusalStyle.of(exchange.requestHead()).dropsOn429()
                    ? throttled.with(503, throttled.body())
                    : throttled;
        }
        if (accepted == null && refusal != null) {
            // The sender learns the real reason, such as a wrong path or credential.
            return refusal.answer;
        }
        return accepted != null && (parts == 0 || responses.isFullSuccess() && !accepted.isCompressed())
                ? accepted
                : DirectorAnswer.success(format, responses.body(), accepted);
    }

    int responseBytes() {
        return responseBytes;
    }

    /// A sender without a final answer repeats the delivered spans too.
    SpanCounts counts() {
        return answeredFinally
                ? new SpanCounts(delivered, rejected, 0, possiblyDuplicated, unreadable != null)
                : new SpanCounts(delivered, 0, spans - delivered, possiblyDuplicated + delivered, false);
    }
}
