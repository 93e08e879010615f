package dev.usher.gateway.data.delivery.otlp;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.Suspicion;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the batches that one event loop has in an [ExportGroup] to one Director by OTLP, and acts on the answer. As a
/// rule the group makes one request; after a rejection an [ExportSearch] follows, one request at a time.
///
/// Batches stay in their queues, and leave them here when they are accepted or given up. Whatever is left at the end
/// waits again in its backlog. *Confined to one event loop.*
final class LogExport {
    /// How long a message waits for others.
    private static final long LINGER_NANOS = Duration.ofMillis(100).toNanos();

    private static final long PAUSE_MILLIS = 1000;
    private static final long PAUSE_MILLIS_MAX = Duration.ofMinutes(5).toMillis();

    final ExportGroup group;

    private final EndpointHealth endpoint;
    private final ExportHistory history;
    private final ExportCallbacks callbacks;
    private final DirectorSelector directors;
    private final ExportSearch search;

    /// The open ones, with the batches that they have brought.
    private final Map<ExportShare, List<ExportPart.Item>> shares = new LinkedHashMap<>();

    /// The request of the group, until this export sends one of its own; null if it is alone.
    private @Nullable MergedRequest merged;

    private long dueNanos;
    private Timers.@Nullable ScheduledTask timer;
    private boolean started;
    private boolean ended;
    private @Nullable InFlight inFlight;
    private LogExporter.@Nullable Answer refusal;

    /// @param witnessed whether it is a suspect message, and its Director had accepted others before it was sent
    private record InFlight(
            ExportPart part,
            LogExporter.Request request,
            long sentNanos,
            int bytes,
            @Nullable IpAddress onlySource,
            boolean witnessed) {}

    LogExport(EndpointHealth endpoint, ExportCallbacks callbacks, ExportGroup group) {
        this.endpoint = endpoint;
        this.history = endpoint.exports;
        this.callbacks = callbacks;
        this.directors = callbacks.directors().copy();
        this.group = group;
        this.search = new ExportSearch(endpoint);
    }

    /// @param lingers whether the batch waits for others
    void add(ExportShare share, MessageBatch batch, boolean lingers) {
        shares.computeIfAbsent(share, _ -> new ArrayList<>()).add(new ExportPart.Item(share, batch));
        share.openBatches++;
        startAt(batch.arrivalNanos + (lingers ? LINGER_NANOS : 0));
    }

    void startSoon() {
        startAt(callbacks.nowNanos());
    }

    private void startAt(long nanos) {
        if (started || timer != null && nanos - dueNanos >= 0) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        dueNanos = nanos;
        timer = callbacks.timers().after(Duration.ofNanos(Math.max(0, nanos - callbacks.nowNanos())), group::onDue);
    }

    /// @param request null if no other event loop has batches in the group
    void start(@Nullable MergedRequest request) {
        started = true;
        guard(() -> {
            search.begin(shares.values().stream().flatMap(List::stream).toList());
            sendNext(request);
        });
        if (request != null) {
            request.onReady(callbacks, directors);
        }
    }

    private void sendNext(@Nullable MergedRequest into) {
        while (!ended && inFlight == null) {
            var part = history.isPaused() ? null : search.next();
            if (part == null) {
                if (search.isFruitless()) {
                    pause(-1);
                }
                end();
                return;
            }
            var body = part.body(callbacks.exporter());
            if (!history.takes(body.size(), part.messages(), callbacks.nowNanos()) && part.messages() > 1) {
                search.divide(part);
            } else {
                send(part, body, into);
            }
        }
    }

    private void send(ExportPart part, LogRequestBody body, @Nullable MergedRequest into) {
        var bytes = body.write(callbacks.allocator());
        int size = bytes.readableBytes();
        var suspicion = part.suspicion();
        boolean witnessed = suspicion != null && suspicion.hasWitness(endpoint);
        part.items().forEach(each -> each.share().queue.countRepeat(each.batch(), endpoint.director()));
        Consumer<LogExporter.Answer> done = answer -> guard(() -> onAnswer(answer));
        var request = into == null || witnessed || suspicion != null && suspicion.isAccused()
                ? null
                : into.add(callbacks, bytes, part.messages(), done);
        merged = request == null ? null : into;
        if (request == null) {
            request = callbacks.exporter().send(directors, endpoint, group.place, bytes, done);
        }
        inFlight = new InFlight(
                part, request, callbacks.nowNanos(), size, merged == null ? body.onlySource() : null, witnessed);
        group.onSent(inFlight.sentNanos);
        callbacks.addBufferedBytes(size);
    }

    private void onAnswer(LogExporter.Answer answer) {
        var sent = takeInFlight();
        if (answer.outcome() != ExchangeOutcome.ACCEPTED) {
            refusal = answer;
            if (!sent.witnessed) {
                history.onFailed();
            }
        }
        switch (answer.outcome()) {
            case ACCEPTED, PARTLY_REJECTED -> onAccepted(sent, answer);
            case INVALID -> onRejected(sent, answer);
            case TOO_LARGE -> {
                history.onTooLarge(merged == null ? sent.bytes : merged.bytes(), callbacks.nowNanos());
                onRejected(sent, answer);
            }
            case INTERNAL_ERROR -> onInternalError(sent, answer);
            // The Director has taken nothing: it is busy, or the set-up is wrong.
            case THROTTLED, EXHAUSTED, BUSY, UNAVAILABLE, REDIRECTED, REJECTED, UNSUPPORTED, REQUEST_TIMEOUT ->
                pause(answer.waitMillis());
            case FAILED_FOR_NOW, BUSY_ERROR -> {
                doubt(sent);
                pause(answer.waitMillis());
            }
            case FAILED, DEADLINE_EXCEEDED, INTERRUPTED, UNANSWERED, BROKEN_STREAM, ENDED_BY_GATEWAY, ABANDONED -> {
                doubt(sent);
                end();
            }
        }
        sendNext(null);
    }

    /// A partial success does not say which records it has rejected.
    private void onAccepted(InFlight sent, LogExporter.Answer answer) {
        history.onAccepted(sent.sentNanos);
        search.onAccepted(sent.part);
        long rejected = answer.rejectedRecords();
        for (var item : List.copyOf(sent.part.items())) {
            var queue = item.share().queue;
            int own = (int) Math.min(rejected, item.batch().messages);
            rejected -= own;
            queue.accounting.onRejected(cause(Trouble.RECORDS_REJECTED, answer), own, sent.onlySource, false);
            queue.onAccepted(item.batch(), own, endpoint.director());
            onSettled(item.share());
        }
    }

    private void onRejected(InFlight sent, LogExporter.Answer answer) {
        if (sent.part.items().isEmpty()) {
            return;
        }
        if (merged != null) {
            search.onRejectedWithOthers(sent.part, merged.answeredNanos());
            return;
        }
        if (!sent.witnessed) {
            search.onRejected(sent.part, callbacks.nowNanos());
            return;
        }
        search.onWitnessed();
        if (answer.outcome() != ExchangeOutcome.INTERNAL_ERROR
                || Objects.requireNonNull(sent.part.suspicion()).onErrorAfterWitness(endpoint, callbacks.nowNanos())) {
            var item = sent.part.items().getFirst();
            item.share().queue.onRejected(item.batch(), cause(answer.code(), answer));
            onSettled(item.share());
        }
    }

    /// Most such errors pass, and each request of a search may leave duplicates.
    private void onInternalError(InFlight sent, LogExporter.Answer answer) {
        doubt(sent);
        long nowNanos = callbacks.nowNanos();
        boolean lasts = search.hasBegun();
        for (var item : sent.part.items()) {
            lasts |= item.batch().onInternalError(nowNanos) >= Suspicion.LASTING_NANOS;
        }
        if (lasts || sent.witnessed) {
            onRejected(sent, answer);
        } else {
            end();
        }
    }

    private void doubt(InFlight sent) {
        if (sent.request.wasSent()) {
            sent.part.items().forEach(each -> each.share().queue.onReached(each.batch(), endpoint.director()));
        }
    }

    /// @param millis negative if the Director has named no time
    private void pause(long millis) {
        history.pause(
                Duration.ofMillis(millis < 0 ? PAUSE_MILLIS : Math.min(millis, PAUSE_MILLIS_MAX)), callbacks.timers());
    }

    private void onSettled(ExportShare share) {
        if (--share.openBatches == 0) {
            shares.remove(share);
            share.end(null);
        }
    }

    /// Called when a backlog takes its batches back.
    void onLeft(ExportShare share) {
        shares.remove(share);
        if (inFlight != null && shares.isEmpty()) {
            inFlight.request.cancel();
        }
        // A request that goes on for other backlogs may still be sent.
        if (inFlight != null && (!shares.isEmpty() || inFlight.request.wasSent())) {
            inFlight.part.batchesOf(share).forEach(batch -> share.queue.onReached(batch, endpoint.director()));
        }
        if (shares.isEmpty()) {
            end();
        }
    }

    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        started = true;
        Objects.requireNonNull(timer).cancel();
        if (inFlight != null) {
            takeInFlight().request.cancel();
        }
        group.onEnded(callbacks.eventLoop());
        if (refusal != null && !shares.isEmpty() && (merged == null || merged.tryReport())) {
            shares.keySet().iterator().next().queue.accounting.onExportRefused(cause(refusal.code(), refusal));
        }
        var reason = refusal == null ? "it had asked for a pause" : "its export ended with " + refusal.code();
        shares.keySet().forEach(share -> share.end(reason));
        shares.clear();
    }

    private InFlight takeInFlight() {
        var sent = Objects.requireNonNull(inFlight);
        inFlight = null;
        callbacks.addBufferedBytes(-sent.bytes);
        return sent;
    }

    private TrafficCounter.Answered cause(String code, LogExporter.Answer answer) {
        return new TrafficCounter.Answered(code, endpoint.director().name(), answer.quote());
    }

    private void guard(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError error) {
            refusal = LogExporter.Answer.ofGateway(callbacks.onInternalError(error));
            end();
        }
    }

    long stalledNanos() {
        return inFlight == null ? 0 : callbacks.nowNanos() - inFlight.sentNanos;
    }

    long unsentNanos() {
        return inFlight != null && inFlight.request.isInProcess() ? stalledNanos() : 0;
    }
}
