package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StrayResources;
import dev.usher.gateway.core.exchange.WholeExportCounts;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.ExportRefused;
import dev.usher.gateway.data.relay.exportsplit.SplitPart;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.ResponseFailure;
import dev.usher.gateway.data.relay.http.exportsplit.ExportSplitter.Split;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Splits one export, sends its parts, and moves the spans or resources of a failed Director to the next
/// Director in their rankings. *Confined to one event loop.*
///
/// Each trace or resource has its own ranking of the Directors, so a failed part is split again. Its content
/// then goes where all gateways send the same traces or resources once the failed Director is out. Splitting
/// and sending are done in tasks of the event loop, and never within the event of a connection.
final class ExportDelivery {

    /// The number of Directors that may receive the same content and fail. The content itself is then taken for
    /// the cause, and goes to no further Director.
    private static final int BROKEN_MAX = 2;

    private static final int SMALL_PART_BYTES = 256 << 10;

    /// The most parts of one export that are halved, which bounds the requests to a Director that answers 413 to
    /// all.
    private static final int HALVINGS_MAX = 256;

    /// The time from the end of its body for which an export goes on without its sender. Some senders close their
    /// connection at once, while one that has waited for so long has given up, and will repeat the export.
    private static final long ORPHAN_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// The approximate heap memory of a part without its ordinals.
    private static final int PART_HEAP_BYTES = 512;

    private final HttpExchange exchange;
    private final ExportHeaders headers;
    private final boolean byResource;
    private final long startNanos;
    private final PartDirectors directors;
    private final SplitQueue queue;
    private final ExportAccount memory;
    private final ExportSplitter splitter;
    private final ExportOutcome outcome;
    private final AcceptedItems accepted;
    private final SlowParts slow;
    private final PendingFailures failures = new PendingFailures();
    private final PartWindow window = new PartWindow();

    /// The splits in progress. Until [#release], every buffer of the export belongs to an element of this set,
    /// `requests`, `throttled` or `refusedParts`.
    private final Set<Split> splits = Collections.newSetFromMap(new IdentityHashMap<>(2));

    private final Set<PartRequest> requests = new LinkedHashSet<>();
    private final ThrottledParts throttled = new ThrottledParts();
    private final List<RefusedPart> refusedParts = new ArrayList<>(0);
    private long completeNanos;
    private int heapBytes;
    private int halvings;
    private boolean senderLeft;
    private boolean orphaned;
    private boolean released;

    ExportDelivery(
            HttpExchange exchange,
            ExportHeaders headers,
            PartDirectors directors,
            SplitQueue queue,
            ExportAccount memory) {
        this.exchange = exchange;
        this.headers = headers;
        this.directors = directors;
        this.queue = queue;
        this.memory = memory;
        this.splitter = new ExportSplitter(exchange, headers, memory);
        this.byResource = splitter.byResource();
        this.startNanos = exchange.eventNanos();
        this.completeNanos = startNanos;
        this.outcome = new ExportOutcome(exchange, headers, byResource);
        this.accepted = new AcceptedItems(exchange, splitter.routing, queue.refused);
        this.slow = new SlowParts(exchange, directors, byResource);
    }

    /// Begins to split the sender's complete body, or refuses the export if no Director is left. Takes over
    /// `body` and its share of the memory allowance.
    void start(ByteBuf body, long bodyHash) {
        completeNanos = exchange.eventNanos();
        splitter.onBody(body);
        var earlier = accepted.recall(bodyHash);
        if (earlier != null) {
            outcome.onRepeat(earlier);
        }
        splitOrGiveUp(PartContent.ofSender(body, headers.encoding(), routed().fallbackFrom() != null));
    }

    private void splitOrGiveUp(PartContent content) {
        if (!trySplit(content, null)) {
            content.release(memory);
            refuse(RejectionCause.NO_HEALTHY_DIRECTOR, "the last Director left while the export arrived");
        }
    }

    /// Rejects the export with `cause`, after the current event and once no part is left.
    void refuse(RejectionCause cause, String detail) {
        outcome.onUndelivered(cause, detail, null);
        queue.afterEvent(task(() -> {}));
    }

    private RoutedExchange routed() {
        return exchange.authenticated().routed();
    }

    /// Returns a task that runs `work`, and then answers the sender if no part is left. The task does nothing
    /// once the delivery is released, and reports an unexpected exception as an internal error.
    private Runnable task(Runnable work) {
        return () -> {
            try {
                if (!released) {
                    work.run();
                }
                if (!released) {
                    answerIfSettled();
                }
            } catch (RuntimeException | OutOfMemoryError error) {
                exchange.onInternalError(error);
            }
        };
    }

    /// Answers the sender if no part is left. Throttled parts stop waiting if the sender must repeat the export
    /// anyway, or if only they are left and no part was accepted: waiting only serves to spare the other
    /// Directors a repeated export.
    private void answerIfSettled() {
        boolean working = !splits.isEmpty() || !requests.isEmpty() || !refusedParts.isEmpty();
        if (outcome.willBeRepeated() || (!working && !outcome.hasAcceptedParts())) {
            throttled.takeAll().forEach(this::settle);
        }
        if (!working && throttled.isEmpty()) {
            if (outcome.willBeRepeated()) {
                accepted.remember();
            } else {
                accepted.forget();
            }
            outcome.answerSender();
        }
    }

    /// Takes over `given` and begins to split it, moving the export to its fallback if necessary. Returns
    /// false, and leaves `given` to the caller, if neither the service nor its fallback has a Director left for
    /// it.
    private boolean trySplit(PartContent given, @Nullable PartRequest erred) {
        var content = given.at(routed());
        var ranking = directors.rank(routed(), content.failed(), byResource);
        if (ranking == null) {
            return exchange.tryFallBack() && trySplit(content, null);
        }
        begin(splitter.divide(content, ranking, erred));
        return true;
    }

    private void begin(Split split) {
        if (split.content().count() == 0 && !isBeforeRouting(split)) {
            split.work().leaveOut(accepted.of(split.content()));
        }
        splits.add(split);
        queue.firstStep(task(() -> advance(split)));
    }

    /// Whether `split` divides by tenant, and its parts are then split among Directors.
    private boolean isBeforeRouting(Split split) {
        return split.tenants() != null && splitter.routing != ExportRouting.NONE;
    }

    private void advance(Split split) {
        try {
            if (headers.unsupported() != null) {
                onUnreadable(split, RejectionCause.EXPORT_UNSUPPORTED, headers.unsupported());
            } else if (split.work().step()) {
                onSplit(split, split.work().takeParts());
            } else {
                queue.inTurn(task(() -> advance(split)));
            }
        } catch (ExportRefused refused) {
            // Only content that was never read to its end can be malformed or too large. Any failure to split a
            // part again counts as a lack of memory.
            var content = split.content();
            var detail = String.valueOf(refused.getMessage());
            switch (content.isSendersBody() || content.count() == 0 ? refused.kind() : ExportRefused.Kind.NO_MEMORY) {
                case MALFORMED -> onUnreadable(split, RejectionCause.EXPORT_MALFORMED, detail);
                case TOO_LARGE -> giveUp(split, RejectionCause.EXPORT_TOO_LARGE, detail);
                case NO_MEMORY -> giveUp(split, RejectionCause.OVERLOADED, detail);
            }
        }
    }

    private void giveUp(Split split, RejectionCause cause, String detail) {
        outcome.onUndelivered(cause, detail, null);
        end(split).release(memory);
    }

    private void onUnreadable(Split split, RejectionCause cause, String detail) {
        if (split.tenants() != null && splitter.ownTenant() == null) {
            giveUp(split, cause, detail);
        } else {
            outcome.onUnreadable(cause, detail);
            sendUnsplit(split);
        }
    }

    /// Ends a finished split and sends its parts, or its whole content if there are no parts.
    ///
    /// One bad record makes a Collector answer a whole part with an internal error. So if such a part was split
    /// into several, these go to the same Director again, and only a part that is not divided further moves to
    /// another Director.
    private void onSplit(Split split, List<SplitPart> parts) {
        var whole = split.work().whole();
        if (whole == null && parts.isEmpty() && !split.work().hasLeftOut()) {
            sendUnsplit(split);
            return;
        }
        var erred = parts.size() > 1 ? split.erred() : null;
        var source = erred == null ? split.content() : erred.content;
        var contents = whole == null
                ? parts.stream()
                        .map(part -> source.part(part, split.encoding()))
                        .toList()
                : List.of(source.counted(whole.resources()));
        if (source.count() == 0 && !tryTakeHeap(contents)) {
            parts.forEach(part -> source.part(part, split.encoding()).release(memory));
            giveUp(split, RejectionCause.OVERLOADED, "the memory for OTLP exports is used up");
            return;
        }
        var original = end(split);
        if (whole == null) {
            original.release(memory);
        }
        onTenantsKnown(split);
        for (int i = 0; i < contents.size(); i++) {
            passOn(split, contents.get(i), whole == null ? parts.get(i).director() : whole.director(), erred);
        }
    }

    private boolean tryTakeHeap(List<PartContent> contents) {
        int bytes = contents.stream()
                .mapToInt(content -> PART_HEAP_BYTES + Integer.BYTES * content.count())
                .sum();
        boolean granted = memory.heap().tryTake(bytes);
        heapBytes += granted ? bytes : 0;
        return granted;
    }

    private void onTenantsKnown(Split split) {
        var tenants = split.tenants();
        if (tenants != null) {
            int strays = tenants.strays();
            outcome.onSplitByTenant(
                    splitter.ownTenant() == null ? new StrayResources(0, strays) : new StrayResources(strays, 0));
        }
    }

    /// Takes over one result of `split`, and sends it, splits it further or rejects it.
    ///
    /// @param index the index of its Director or tenant
    /// @param erred the request whose Director gets the result whatever `index` says; null for none
    private void passOn(Split split, PartContent result, int index, @Nullable PartRequest erred) {
        var tenants = split.tenants();
        var content = tenants == null ? result : result.of(tenants.tenant(index));
        if (tenants != null && content.tenant() == null) {
            countRecords(content, records -> outcome.onWithoutTenant(content.count(), records, tenants.attributeName));
        } else if (isBeforeRouting(split)) {
            splitOrGiveUp(content.uncounted());
        } else {
            if (split.content().count() == 0) {
                outcome.onSplit(content.count(), 1);
            }
            // Without routing, even a fallback that has a hash gets each tenant's part at any Director.
            sendTo(
                    erred != null
                            ? erred.owner
                            : tenants == null ? split.ranking().director(index) : null,
                    content);
        }
    }

    /// Ends a split and sends its content whole, since only a Director knows whether it takes a body in which
    /// the splitter finds nothing to route. The body goes to the Director of the spans without a trace id and
    /// of the resources without attributes, so that a trace or a resource in several such exports stays whole.
    /// A relay's body has the relay's own tenant, and an empty one needs no Director if there is no such tenant.
    private void sendUnsplit(Split split) {
        var content = split.tenants() == null ? end(split) : end(split).of(splitter.ownTenant());
        if (split.tenants() != null) {
            outcome.onSplitByTenant(StrayResources.NONE);
        }
        if ((splitter.relay != null && content.tenant() == null)
                || accepted.of(content).get(0)) {
            content.release(memory);
        } else {
            sendTo(split.ranking().director(split.ranking().directorOf(0, 0)), content);
        }
    }

    private void sendTo(@Nullable DirectorRuntimeState owner, PartContent content) {
        send(new PartRequest(exchange, headers, content, owner));
    }

    /// Removes `split` and releases its work, and returns its content, which the caller then owns.
    private PartContent end(Split split) {
        splits.remove(split);
        split.work().release();
        if (splits.isEmpty()) {
            memory.endReservation();
        }
        return split.content();
    }

    private void send(PartRequest request) {
        requests.add(request);
        if (window.tryEnter(request)) {
            write(request);
        }
    }

    /// Sends a small part at once, and queues a large one for a turn, since writing a large part takes as long
    /// as a step of a split.
    private void write(PartRequest request) {
        if (request.content.body().readableBytes() > SMALL_PART_BYTES) {
            queue.inTurn(task(() -> sendNow(request)));
        } else {
            sendNow(request);
        }
    }

    private void sendNow(PartRequest request) {
        request.send(
                splitter.senderOf(request.content),
                directors.dispatcherFor(
                        request.owner, splitter.relay != null, count -> failures.add(request.owner, count)),
                outcome.mayHaveRecords(),
                ended -> queue.afterEvent(task(() -> onEnded(ended))));
    }

    private void onEnded(PartRequest request) {
        var next = window.leave(request);
        if (next != null) {
            write(next);
        }
        var pause = request.takePause();
        if (pause != null) {
            queue.after(pause, task(() -> offerAgain(request, true)));
        } else if (byResource && throttled.tryAdd(request, startNanos, slow::deadlineNanos)) {
            requests.remove(request);
        } else {
            settle(request);
        }
    }

    /// Sends a refused or throttled part again.
    ///
    /// @param light whether this is a further offer of fair shares, whose part has waited in `requests`
    private void offerAgain(PartRequest request, boolean light) {
        if (request.content.at(routed()).atFallback() != request.content.atFallback()) {
            // The export has moved to its fallback meanwhile, so it can no longer use the Director that
            // throttled the part.
            settle(request);
            return;
        }
        if (light) {
            requests.remove(request);
            outcome.onPossiblyDuplicated(request.content.count());
        }
        outcome.onOfferedAgain(request);
        send(request.next(request.content, request.offers + 1));
    }

    /// Handles the result of a request that has ended: records it in the outcome or tries again, and releases
    /// the content unless it is still needed.
    private void settle(PartRequest request) {
        var answer = request.answer();
        var director = request.exchange().summary().director();
        boolean goesOn = false;
        switch (answer == null ? DirectorAnswer.Meaning.FAILED : answer.meaning()) {
            case ACCEPTED -> onAccepted(request, Objects.requireNonNull(answer));
            case THROTTLED -> outcome.onThrottled(Objects.requireNonNull(answer), director);
            case REFUSED -> goesOn = tryHalve(request) || onRefused(request);
            case FAILED, ERROR -> goesOn = onFailed(request);
        }
        requests.remove(request);
        if (!goesOn) {
            countForTenant(request);
            request.content.release(memory);
        }
    }

    private void onAccepted(PartRequest request, DirectorAnswer answer) {
        var summary = request.exchange().summary();
        request.content.failed().forEach(failures::countAgainst);
        accepted.add(request.content);
        long rejected = outcome.onAccepted(request.content, answer, summary.director());
        if (rejected > 0) {
            accepted.addRejected(rejected, outcome.reasons());
            summary.setExportCounts(new WholeExportCounts(rejected));
        }
    }

    /// Counts the last request for a part of a relay's export as a request of the part's tenant.
    private void countForTenant(PartRequest request) {
        if (splitter.relay != null && request.isStarted()) {
            exchange.stages().recorder().onTenantPart(request.exchange().summary(), exchange.summary());
        }
    }

    /// Begins to split a part that its Director has found too large into pieces for that Director, and returns
    /// true. Returns false after any other refusal, and if the part cannot become smaller.
    private boolean tryHalve(PartRequest request) {
        var answer = Objects.requireNonNull(request.answer());
        if (!answer.isTooLarge() || !request.content.canShrink() || halvings == HALVINGS_MAX) {
            return false;
        }
        halvings++;
        outcome.onOfferedAgain(request);
        begin(splitter.halve(request));
        return true;
    }

    /// Records that a Director has refused a part for good. For a part with resources, it first begins to count
    /// their records, and returns true because the count still needs the content; otherwise it returns false.
    private boolean onRefused(PartRequest request) {
        if (!byResource || request.content.count() == 0) {
            outcome.onRefused(request, request.content.count());
            return false;
        }
        countForTenant(request);
        countRecords(request.content, records -> outcome.onRefused(request, records));
        return true;
    }

    /// Takes over `content`, and passes the number of its records to `done` in a later task.
    private void countRecords(PartContent content, IntConsumer done) {
        var part = new RefusedPart(content, headers, exchange.client().allocator(), memory);
        refusedParts.add(part);
        queue.firstStep(task(() -> count(part, done)));
    }

    private void count(RefusedPart part, IntConsumer done) {
        if (part.step()) {
            done.accept(part.records());
            refusedParts.remove(part);
            part.release();
            memory.endReservation();
        } else {
            queue.inTurn(task(() -> count(part, done)));
        }
    }

    /// Tries a failed part again if possible, and otherwise records it as undelivered, or as refused after an
    /// internal error. Returns whether the content is still needed.
    private boolean onFailed(PartRequest request) {
        var summary = request.exchange().summary();
        var answer = request.answer();
        boolean goesOn = tryAgain(request);
        if (!goesOn && answer != null && answer.meaning() == DirectorAnswer.Meaning.ERROR) {
            return onRefused(request);
        }
        if (request.wasSent()) {
            outcome.onPossiblyDuplicated(request.content.count());
        }
        var cause = Objects.requireNonNullElse(summary.cause(), RejectionCause.DIRECTOR_RESET);
        var detail =
                answer == null ? Objects.requireNonNullElse(summary.detail(), cause.code()) : outcome.describe(answer);
        if (goesOn) {
            outcome.onSentAgain(request.owner == null ? summary.director() : request.owner, detail);
        } else {
            outcome.onUndelivered(cause, detail, summary.director());
        }
        return goesOn;
    }

    private boolean tryAgain(PartRequest request) {
        var summary = request.exchange().summary();
        var failure = summary.failure();
        var owner = request.owner;
        if (failure == ResponseFailure.DEADLINE_PASSED || !request.concernsDirector()) {
            return false;
        }
        // A Director that has only closed a connection or left the request unprocessed gets a second
        // attempt, so that it keeps its traces and resources.
        if (failure != null
                && (failure.isUnprocessed() || failure == ResponseFailure.STALE_CONNECTION)
                && !request.content.repeated()
                && request.content.at(routed()).atFallback() == request.content.atFallback()) {
            send(request.next(request.content.again(), request.offers));
            return true;
        }
        if (owner == null) {
            // Like any other request, the part has tried the other Directors, and moves on only if none has got it.
            return !request.wasSent()
                    && !request.content.atFallback()
                    && (routed().fallbackFrom() != null || exchange.tryFallBack())
                    && trySplit(request.content, null);
        }
        var content = request.content.without(List.of(owner), request.wasSent()).without(request.alsoSlow, false);
        var answer = request.answer();
        boolean erred = answer != null && answer.meaning() == DirectorAnswer.Meaning.ERROR;
        return content.broken() < BROKEN_MAX && trySplit(content, erred ? request : null);
    }

    List<HttpExchange> exchangesInFlight() {
        return requests.stream()
                .filter(PartRequest::isInFlight)
                .map(PartRequest::exchange)
                .toList();
    }

    /// Notes that the sender may have left, and so may repeat the export while this attempt goes on.
    void onSenderLeft() {
        senderLeft = true;
        accepted.remember();
    }

    /// Ends the export if its sender has given up. Otherwise offers the throttled parts again whose wait is over,
    /// and moves overdue parts.
    void checkDeadlines(long now) {
        if (senderLeft && now - completeNanos >= ORPHAN_NANOS_MAX) {
            queue.afterEvent(task(() -> {
                orphaned = true;
                exchange.reject(RejectionCause.DIRECTOR_TIMEOUT, "no response, and the sender has left");
            }));
            return;
        }
        if (throttled.hasDue(now)) {
            queue.afterEvent(task(() -> throttled.takeDue(now).forEach(due -> offerAgain(due, false))));
        }
        for (var request : requests) {
            if (request.isInFlight()) {
                exchange.summary().setDirector(request.exchange().director());
                slow.check(request, now);
            }
        }
    }

    int responseBytes() {
        return outcome.responseBytes();
    }

    /// Abandons the remaining splits and requests, releases their buffers, and writes the export's counts to
    /// the summary of the exchange.
    void release() {
        released = true;
        accepted.remember();
        List.copyOf(splits).forEach(split -> end(split).release(memory));
        for (var request : requests) {
            // A sender's impatience counts only against a Director from which parts cannot move, and only if other
            // parts were answered in time.
            boolean timedOut = exchange.summary().cause() == RejectionCause.DIRECTOR_TIMEOUT
                    && (!orphaned || (request.owner == null && outcome.hasAcceptedParts()));
            if (request.abandon(timedOut)) {
                outcome.onPossiblyDuplicated(request.content.count());
            }
            if (timedOut) {
                failures.countAgainst(request.owner);
            }
            countForTenant(request);
            request.content.release(memory);
        }
        requests.clear();
        throttled.takeAll().forEach(request -> request.content.release(memory));
        refusedParts.forEach(RefusedPart::release);
        refusedParts.clear();
        memory.endReservation();
        memory.heap().release(heapBytes);
        heapBytes = 0;
        exchange.summary().setExportCounts(outcome.counts());
    }
}
