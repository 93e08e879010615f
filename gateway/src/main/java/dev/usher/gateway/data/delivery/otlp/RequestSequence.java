package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends some batches of a [SyslogExport], one request at a time, and counts what becomes of them. A subclass says what
/// follows an answer. *Confined to one event loop.*
abstract class RequestSequence {

    final SyslogExportCallbacks callbacks;
    final EndpointHealth endpoint;
    final SyslogExportHistory history;
    final Set<ShareProgress> shares = new LinkedHashSet<>();

    /// The request of several event loops to which this sequence's next or current request belongs; null if there
    /// is none.
    @Nullable
    MergedRequest merged;

    /// Whether the sequence's requests go beside the full batch, and so count against the `SyslogExportBudget`.
    final boolean extra;

    private final LogExporter.Target target;
    private Runnable onEnded = () -> {};
    private @Nullable Sent inFlight;
    private Consumer<LogExporter.Answer> done = _ -> {};
    private boolean timedOut;
    private boolean ended;

    /// The request that is in flight.
    ///
    /// @param onlyDevice the Device of all its messages; null if there may be several
    record Sent(
            SyslogExportPart part,
            LogExporter.Request request,
            long nanos,
            int bytes,
            @Nullable IpAddress onlyDevice) {}

    RequestSequence(SyslogExportPart all, SyslogExportCallbacks callbacks, LogExporter.Target target, boolean extra) {
        this.extra = extra;
        this.callbacks = callbacks;
        this.target = target;
        this.endpoint = target.endpoint();
        this.history = SyslogExportHistory.of(endpoint);
        all.items().forEach(item -> shares.add(item.share()));
        shares.forEach(share -> share.sequences.add(this));
    }

    /// Sends the first request.
    abstract void begin();

    /// Returns the first Device of each batch of `share` that this sequence still needs. No Device of a share is in
    /// two sequences.
    abstract Stream<IpAddress> firstDevices(ShareProgress share);

    final void start(Runnable whenEnded) {
        onEnded = whenEnded;
        step(this::begin);
    }

    /// Runs one step of the sequence, and ends the sequence if no request is in flight afterwards. An exception in
    /// the step fails the backlogs' transfers.
    private void step(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError error) {
            fail(callbacks.onInternalError(error).code());
        }
        if (inFlight == null) {
            end();
        }
    }

    /// Halves `part` until it fits the Director's size limits or has only one message, and returns its request
    /// body.
    ///
    /// @param rest gets each piece that is cut off, the last piece first
    final LogRequestBody fit(SyslogExportPart part, Consumer<SyslogExportPart> rest) {
        var body = part.body(callbacks.exporter());
        while (!history.takes(body.size(), part.messages(), part.resourceBytes(), callbacks.nowNanos())
                && part.messages() > 1) {
            rest.accept(part.halve());
            body = part.body(callbacks.exporter());
        }
        return body;
    }

    /// Sends `body`, which has the messages of `part`, and later calls `onAccepted` or `onRefused` with the
    /// outcome. Neither runs if the request does not reach the Director, or the gateway ends it.
    final void send(
            SyslogExportPart part,
            LogRequestBody body,
            Consumer<Sent> onAccepted,
            BiConsumer<Sent, LogExporter.Answer> onRefused) {
        if (timedOut) {
            return;
        }
        var bytes = body.write(callbacks.allocator());
        int size = bytes.readableBytes();
        for (var item : part.items()) {
            item.share().queue.countRepeat(item.batch(), endpoint.director());
            item.share().wasSent = true;
        }
        done = answer -> step(() -> onAnswer(answer, onAccepted, onRefused));
        var request = merged == null ? null : merged.add(callbacks, bytes, part.messages(), done);
        if (request == null) {
            merged = null;
            request = callbacks.exporter().send(target, bytes, done);
        }
        inFlight = new Sent(part, request, callbacks.nowNanos(), size, merged == null ? body.onlySource() : null);
        callbacks.addBufferedBytes(size);
    }

    private void onAnswer(
            LogExporter.Answer answer, Consumer<Sent> onAccepted, BiConsumer<Sent, LogExporter.Answer> onRefused) {
        var sent = takeInFlight();
        int bytes = merged == null ? sent.bytes : merged.bytes();
        var meaning = answer.meaningAt(history, callbacks.nowNanos());
        if (extra) {
            history.budget.onExtraAnswered(meaning.pushesBack(), callbacks.nowNanos());
        } else if (answer.accepts() && (merged == null || merged.reports(this))) {
            history.onFullBatchAccepted(bytes, callbacks.nowNanos());
        }
        if (answer.accepts()) {
            history.onAccepted(sent.nanos, bytes, answer.mayHideRejections(), callbacks.nowNanos());
            confirm(sent, answer);
            onAccepted.accept(sent);
            return;
        }
        for (var item : sent.request.wasSent() ? sent.part.items() : List.<SyslogExportPart.Item>of()) {
            if (answer.isInconclusive()) {
                item.share().queue.onReached(item.batch(), endpoint.director());
            } else {
                item.share().queue.onRefused(item.batch());
            }
        }
        if (answer.equals(LogExporter.Answer.WITHDRAWN)) {
            return;
        }
        var any = shares.iterator().next();
        if (!any.devices.policy.kind.isAsideReplay() && (merged == null || merged.reports(this))) {
            boolean blamed = answer.isTimeout() && isIgnored(sent)
                    || target.suspect()
                            && sent.onlyDevice != null
                            && any.devices.policy.blames(
                                    sent.onlyDevice, meaning, sent.part.messages(), history, callbacks.nowNanos());
            var tenant = callbacks.directors().attributes().get(Token.TENANT);
            any.queue.accounting.onExportRefused(cause(answer.code(), answer), tenant, blamed ? sent.onlyDevice : null);
        }
        if (sent.request.wasSent() && answer.outcome().fault != ExchangeOutcome.Fault.NONE) {
            // The refusal of suspect messages is expected, and is no sign of a limit that is not known yet.
            boolean mayBeLimit = target.suspect() ? meaning.pushesBack() : answer.mayComeFromLimit();
            history.onRefused(answer.code(), mayBeLimit, answer.throttles());
            onRefused.accept(sent, meaning);
        } else {
            fail(answer.code());
        }
    }

    /// Removes the batches of an accepted request from their queues, and counts them. A partial success does not
    /// say which records it has rejected, so those are counted for the first batches.
    private void confirm(Sent sent, LogExporter.Answer answer) {
        long rejected = answer.rejectedRecords();
        for (var item : sent.part.items()) {
            var queue = item.share().queue;
            int own = (int) Math.min(rejected, item.batch().messages);
            rejected -= own;
            queue.accounting.onRejected(cause(Trouble.RECORDS_REJECTED, answer), own, sent.onlyDevice, false);
            queue.onAccepted(item.batch(), own, endpoint.director());
            item.share().openBatches--;
        }
        for (var share : shares) {
            if (share.devices.replayed != null) {
                share.devices.replayed.onAccepted();
            }
        }
    }

    /// Returns the export histories of all Directors in rotation.
    final List<SyslogExportHistory> histories() {
        return target.directors().selectable().stream()
                .map(SyslogExportHistory::of)
                .toList();
    }

    /// Marks the shares of all backlogs in this sequence as failed with `code`, which makes those backlogs leave
    /// the Director.
    final void fail(String code) {
        shares.forEach(share -> share.failure = "its export ended with " + code);
    }

    /// Detaches `share` from the request in flight, and cancels the request if no other share is left. Call it
    /// before a backlog takes its batches back.
    final void onLeaving(ShareProgress share) {
        var sent = Objects.requireNonNull(inFlight);
        if (stalledNanos() >= Transfer.STALL_NANOS_MAX) {
            var devices = sent.part.devices(item -> item.share().equals(share));
            int count = Math.max(devices.size(), shares.size());
            int messages = sent.part.messages();
            devices.forEach(device ->
                    device.policy().onUnanswered(device.address(), history, count, messages, callbacks.nowNanos()));
        }
        shares.remove(share);
        if (shares.isEmpty()) {
            sent.request.cancel();
        }
        // A request that goes on for other backlogs may still be sent.
        if (!shares.isEmpty() || sent.request.wasSent()) {
            sent.part.items().stream()
                    .filter(item -> item.share().equals(share))
                    .forEach(item -> share.queue.onReached(item.batch(), endpoint.director()));
        }
        if (shares.isEmpty()) {
            takeInFlight();
            end();
        }
    }

    final void withdraw() {
        Objects.requireNonNull(inFlight).request.withdraw();
    }

    /// Cancels the request in flight, which has had no answer for too long, and treats it as refused, since a
    /// message can be the cause. The sequence sends no further request.
    final void onTimeout() {
        var sent = Objects.requireNonNull(inFlight);
        sent.request.cancel();
        timedOut = true;
        done.accept(LogExporter.Answer.TIMEOUT);
    }

    private void end() {
        if (!ended) {
            ended = true;
            onEnded.run();
            for (var share : shares) {
                share.sequences.remove(this);
                share.returnUnused();
            }
        }
    }

    private Sent takeInFlight() {
        var sent = Objects.requireNonNull(inFlight);
        inFlight = null;
        callbacks.addBufferedBytes(-sent.bytes);
        return sent;
    }

    final TrafficCounter.Answered cause(String code, LogExporter.Answer answer) {
        return new TrafficCounter.Answered(code, endpoint.director().name(), answer.quote());
    }

    final long stalledNanos() {
        return inFlight == null ? 0 : callbacks.nowNanos() - inFlight.nanos;
    }

    /// Whether one of `directors` has accepted a request that was sent no earlier than the one in flight.
    final boolean isOvertakenAt(List<SyslogExportHistory> directors) {
        var sent = inFlight;
        return sent != null && directors.stream().anyMatch(each -> each.hasAcceptedSince(sent.nanos));
    }

    /// Returns the Device that is the likely reason why the request in flight has no answer; null if there is none.
    final @Nullable IpAddress ignoredDevice() {
        return inFlight != null && isIgnored(inFlight) ? inFlight.onlyDevice : null;
    }

    /// Whether `sent` has only one Device, which is [ignored][BacklogDevices#isIgnored]. An acceptance by any
    /// Director counts, because the other Devices may all have left this one.
    private boolean isIgnored(Sent sent) {
        var device = sent.onlyDevice;
        if (device == null) {
            return false;
        }
        boolean overtaken = histories().stream().anyMatch(each -> each.hasAcceptedSince(sent.nanos));
        return shares.stream().anyMatch(share -> share.devices.isIgnored(device, overtaken));
    }

    final long unsentNanos() {
        return inFlight != null && inFlight.request.isInProcess() ? stalledNanos() : 0;
    }
}
