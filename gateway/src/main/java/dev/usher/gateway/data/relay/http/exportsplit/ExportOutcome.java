package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.ExportCounts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.ResourceCounts;
import dev.usher.gateway.core.exchange.SpanCounts;
import dev.usher.gateway.core.exchange.StrayResources;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.ExportResponses;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds up what has become of the parts of one export, and gives its sender one answer. *Confined to one event loop.*
///
/// OTLP cannot ask for some records again. So the sender repeats everything if one part is undelivered, and otherwise
/// learns from `partial_success` how many records were refused. The items of an export are its spans in a split by
/// trace, and its resources in a split by resource.
final class ExportOutcome {
    private final HttpExchange exchange;
    private final ExportFormat format;
    private final boolean byResource;
    private final ExportResponses responses;
    private long items;
    private int parts;
    private long delivered;
    private long rejected;
    private int deliveredParts;
    private long recordsWithoutTenant;
    /// The number of spans that a Director may have received although their request failed or was abandoned. A
    /// split by resource counts parts instead.
    private long possiblyDuplicated;

    private String lastRetry = "";
    private int responseBytes;
    private boolean answeredFinally;
    private boolean isRepeat;
    /// The stray resources of a relay's export; null unless the export was split by tenant.
    private @Nullable StrayResources strays;

    /// Whether a Director has accepted the sender's unchanged body, so that the Director's answer can be
    /// relayed to the sender as it is.
    private boolean acceptedWhole;

    private @Nullable DirectorAnswer accepted;
    private @Nullable Problem refusal;
    private @Nullable Problem undelivered;

    /// Why the splitter could not read the export, which therefore goes whole to a Director; null if it could.
    /// The gateway answers with this cause if that Director refuses the export.
    private @Nullable Problem unreadable;

    /// A reason why some of an export was not split or not accepted.
    ///
    /// @param answer the Director's answer; null if the gateway answers by itself, with `cause`
    private record Problem(
            @Nullable DirectorRuntimeState director,
            @Nullable DirectorAnswer answer,
            RejectionCause cause,
            String detail) {}

    ExportOutcome(HttpExchange exchange, ExportHeaders headers, boolean byResource) {
        this.exchange = exchange;
        this.format = headers.format();
        this.byResource = byResource;
        this.responses = new ExportResponses(format, headers.signal());
    }

    void onSplit(int itemCount, int partCount) {
        items += itemCount;
        parts += partCount;
    }

    /// Records that Directors have accepted some of the export before its sender repeated it.
    void onRepeat(RefusedExports.Accepted earlier) {
        isRepeat = true;
        responses.addRejected(earlier.rejectedRecords(), earlier.message());
    }

    /// Records the end of a split by tenant, from which on the parts count for the tenants in place of the export.
    void onSplitByTenant(StrayResources found) {
        strays = found;
        exchange.summary().setStrayResources(StrayResources.NONE);
    }

    /// Records that the gateway rejects so many `resources` with so many `records`, as they have no tenant.
    void onWithoutTenant(int resources, int records, String attribute) {
        items += byResource ? resources : records;
        rejected += byResource ? resources : records;
        recordsWithoutTenant += records;
        responses.addRejected(records, attribute + ": missing or not allowed (expected: one of the token's tenants)");
    }

    void onUnreadable(RejectionCause cause, String detail) {
        unreadable = new Problem(null, null, cause, detail);
    }

    boolean mayHaveRecords() {
        return items > 0 || unreadable != null;
    }

    /// Whether a Director has accepted a part, so that a repeated export could bring it the same records again.
    boolean hasAcceptedParts() {
        return accepted != null;
    }

    /// Whether the sender must repeat the export, whatever becomes of the remaining parts.
    boolean willBeRepeated() {
        return undelivered != null;
    }

    /// Records that a Director has accepted `content`, and returns how many records it has rejected in its answer.
    long onAccepted(PartContent content, DirectorAnswer answer, @Nullable DirectorRuntimeState director) {
        int count = content.count();
        acceptedWhole = content.isSendersBody();
        long before = responses.rejectedSpans();
        responses.addSuccess(Unpooled.wrappedBuffer(answer.body()));
        long stated = responses.rejectedSpans() - before;
        long refused = unreadable == null && !byResource ? Math.min(count, stated) : stated;
        // Rejected records do not tell how many resources they belong to.
        long refusedItems = byResource ? 0 : refused;
        delivered += Math.max(0, count - refusedItems);
        rejected += refusedItems;
        deliveredParts++;
        accepted = answer;
        if (refused > 0 && refusal == null) {
            refusal = new Problem(
                    director,
                    answer,
                    RejectionCause.DIRECTOR_RESET,
                    "answered with partial_success" + quote(responses.message()));
        }
        return refused;
    }

    /// Returns the reasons for the records that are rejected so far.
    String reasons() {
        return responses.message();
    }

    /// Records that a Director has refused the part of `request` for good.
    ///
    /// @param records the number of spans, log records or data points in the part
    void onRefused(PartRequest request, int records) {
        var answer = Objects.requireNonNull(request.answer());
        var director = request.exchange().summary().director();
        rejected += request.content.count();
        var detail = describe(answer);
        responses.addRejected(records, "a Director " + detail);
        refusal = unreadable == null
                ? new Problem(director, answer, RejectionCause.DIRECTOR_RESET, detail)
                : new Problem(director, null, unreadable.cause, unreadable.detail + "; a Director " + detail);
    }

    /// Records that a part stays undelivered because its Director has throttled it. That answer takes
    /// precedence over other problems, as it may say how long the sender should wait. Of several such answers,
    /// the one with the longest wait is kept, which suits all Directors.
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

    /// Returns a Director's `words` without secrets and behind a colon, or an empty string if there are none.
    private String quote(String words) {
        var line = exchange.clean(words);
        return line.isEmpty() ? "" : ": " + line;
    }

    void onUndelivered(RejectionCause cause, String detail, @Nullable DirectorRuntimeState director) {
        if (undelivered == null) {
            undelivered = new Problem(director, null, cause, detail);
        }
    }

    void onSentAgain(@Nullable DirectorRuntimeState failed, String reason) {
        exchange.summary().countRetry();
        lastRetry = "; sent again after " + (failed == null ? "a Director" : failed.name()) + ": " + reason;
    }

    void onOfferedAgain(PartRequest throttled) {
        var answer = throttled.answer();
        exchange.summary().countRetry();
        lastRetry = "; offered again to " + (throttled.owner == null ? "a Director" : throttled.owner.name()) + ": "
                + (answer == null ? RejectionCause.OVERLOADED.code() : describe(answer));
    }

    /// Counts a part of `count` items that a Director may have received, although the part will be sent again
    /// by the gateway or the sender.
    void onPossiblyDuplicated(int count) {
        possiblyDuplicated += byResource ? 1 : count;
    }

    /// Describes the outcome in the exchange's summary, and ends the exchange with a response or a rejection.
    /// Call it when no part is left.
    void answerSender() {
        var summary = exchange.summary();
        var problem = undelivered == null ? refusal : undelivered;
        var unit = !byResource ? " spans in " : items == 1 ? " resource in " : " resources in ";
        var split = items + unit + parts + (parts == 1 ? " part" : " parts");
        if (problem == null) {
            var reasons = responses.rejectedSpans() == 0
                    ? ""
                    : ", " + responses.rejectedSpans() + " records rejected" + quote(responses.message());
            var repeat = isRepeat ? "; the rest was accepted before" : "";
            summary.setDetail(
                    (unreadable == null ? split : "not split: " + unreadable.detail) + reasons + repeat + lastRetry);
        } else {
            summary.setDirector(problem.director);
            if (problem.answer != null) {
                var words = problem.answer.meaning() == DirectorAnswer.Meaning.ACCEPTED
                        ? responses.message()
                        : problem.answer.words();
                summary.setQuote(exchange.clean(words));
            }
            long strayRecords = undelivered == null ? recordsWithoutTenant : 0;
            var missing = byResource && undelivered == null
                    ? (responses.rejectedSpans() - strayRecords) + " records rejected: "
                    : (items - delivered - strayRecords) + " not taken: ";
            var own = strayRecords == 0
                    ? ""
                    : "the gateway rejected " + strayRecords + " records without an allowed tenant, and ";
            summary.setDetail(parts == 0 ? problem.detail : split + ", " + own + missing + problem.detail);
        }
        if (strays != null && undelivered == null) {
            summary.setStrayResources(strays);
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

    /// Returns the response for the sender, which is a Director's answer or a success that sums up all parts.
    /// Returns null if the gateway must reject the export by itself.
    private @Nullable DirectorAnswer answer() {
        if (undelivered != null) {
            return undelivered.answer;
        }
        if (accepted == null && refusal != null && !isRepeat) {
            // The sender learns the real reason, such as a wrong path or credential.
            return refusal.answer;
        }
        return accepted != null && (acceptedWhole || responses.isFullSuccess() && !accepted.isCompressed())
                ? accepted
                : DirectorAnswer.success(format, responses.body(), accepted);
    }

    int responseBytes() {
        return responseBytes;
    }

    /// Returns how many items of the export were delivered, rejected or not delivered, and how many duplicates
    /// are possible. A sender without a final answer repeats the whole export, perhaps at another gateway, so
    /// the delivered parts then count as possible duplicates too.
    ExportCounts counts() {
        if (byResource) {
            return answeredFinally
                    ? new ResourceCounts(
                            delivered, rejected, 0, responses.rejectedSpans(), possiblyDuplicated, unreadable != null)
                    : new ResourceCounts(
                            delivered, 0, items - delivered, 0, possiblyDuplicated + deliveredParts, false);
        }
        return answeredFinally
                ? new SpanCounts(delivered, rejected, 0, possiblyDuplicated, unreadable != null)
                : new SpanCounts(delivered, 0, items - delivered, possiblyDuplicated + delivered, false);
    }
}
