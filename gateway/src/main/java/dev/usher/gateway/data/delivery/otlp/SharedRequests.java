package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.data.director.ExportBackoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.stream.IntStream;

/// Sends the batches of several Devices together. After a refusal, each of them gets a request of its own. *Confined to
/// one event loop.*
final class SharedRequests extends RequestSequence {

    /// The Director's time to wait may be meant for only one of the Devices.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final ArrayDeque<ExportPart> parts = new ArrayDeque<>(2);

    SharedRequests(ExportPart all, ExportCallbacks callbacks, LogExporter.Target target) {
        super(all, callbacks, target);
        parts.add(all);
    }

    @Override
    void begin() {
        parts.removeIf(part -> part.items().isEmpty());
        var part = parts.poll();
        if (part != null) {
            send(part, fit(part, parts::addFirst), this::begin, this::onRefused);
        }
    }

    private void onRefused(Sent sent, LogExporter.Answer answer) {
        long nowNanos = callbacks.nowNanos();
        int bytes = merged == null ? sent.bytes() : merged.bytes();
        if (answer.outcome() == ExchangeOutcome.TOO_LARGE
                && history.onTooLarge(bytes, nowNanos)
                && sent.part().messages() > 1) {
            merged = null;
            parts.addFirst(sent.part());
            begin();
            return;
        }
        if (merged == null || merged.reports(this)) {
            history.onSharedRefusal(sent.nanos());
            history.backoff.onRefused(answer.code(), nowNanos);
        }
        long waitNanos = answer.waitNanos(
                answer.blamesDirector() ? ExportBackoff.FIRST_NANOS : 0,
                sent.onlyDevice() == null ? WAIT_MAX : DeviceRequests.WAIT_MAX);
        for (var item : sent.part().items()) {
            var devices = item.share().devices;
            IntStream.range(0, item.batch().messages)
                    .mapToObj(item::device)
                    .distinct()
                    .forEach(device -> {
                        if (devices.mayShare(device, nowNanos)) {
                            history.backoff.forget(devices.keyOf(device));
                        }
                        devices.onRefused(device, nowNanos);
                        devices.onRefusedWithOthers(device, endpoint, sent.nanos());
                        history.backoff.delay(devices.keyOf(device), waitNanos, nowNanos);
                    });
        }
        if (answer.blamesDirector()) {
            fail(answer.code());
        }
    }
}
