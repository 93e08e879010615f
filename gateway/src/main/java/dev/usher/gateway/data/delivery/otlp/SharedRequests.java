package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.director.ExportBackoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the batches of several Devices together. After a refusal, each of them gets a request of its own, unless the
/// Director is overloaded. *Confined to one event loop.*
final class SharedRequests extends RequestSequence {

    /// The Director's time to wait may be meant for only one of the Devices.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final ArrayDeque<ExportPart> parts = new ArrayDeque<>(2);
    private @Nullable ExportPart current;

    private record Device(BacklogDevices backlog, IpAddress address) {
        Object key() {
            return backlog.keyOf(address);
        }
    }

    SharedRequests(ExportPart all, ExportCallbacks callbacks, LogExporter.Target target) {
        super(all, callbacks, target);
        parts.add(all);
    }

    @Override
    void begin() {
        parts.removeIf(part -> part.items().isEmpty());
        var part = parts.poll();
        current = part;
        if (part != null) {
            var body = fit(part, parts::addFirst);
            var repeated = needsSharing() ? devicesOf(part, MessageBatch::wasTried) : List.<Device>of();
            send(part, body, () -> onAccepted(repeated), this::onRefused);
        }
    }

    /// Its backlogs are of one listener, and all live or all replayed.
    private boolean needsSharing() {
        return shares.iterator().next().devices.needsSharing(endpoint, callbacks.nowNanos());
    }

    private static List<Device> devicesOf(ExportPart part, Predicate<MessageBatch> batches) {
        return part.items().stream()
                .filter(item -> batches.test(item.batch()))
                .flatMap(item -> IntStream.range(0, item.batch().messages)
                        .mapToObj(index -> new Device(item.share().devices, item.device(index))))
                .distinct()
                .toList();
    }

    private void onAccepted(List<Device> repeated) {
        long nowNanos = callbacks.nowNanos();
        for (var device : repeated) {
            history.onRepeatAccepted(ExchangeOutcome.UNAVAILABLE, nowNanos);
            history.onRepeatAccepted(ExchangeOutcome.FAILED, nowNanos);
            history.overload.beginOrExtend(nowNanos);
            history.backoff.forget(device.key());
            device.backlog.onAcceptedUnderOverload(device.address, nowNanos);
        }
        begin();
    }

    @Override
    Stream<IpAddress> firstDevices(ShareProgress share) {
        return Stream.concat(Stream.ofNullable(current), parts.stream())
                .flatMap(part -> part.items().stream())
                .filter(item -> item.share().equals(share))
                .map(item -> item.device(0));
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
        if (answer.isUnavailable() && needsSharing()) {
            history.overload.pause(nowNanos);
        }
        for (var device : devicesOf(sent.part(), _ -> true)) {
            if (device.backlog.mayShare(device.address, nowNanos)) {
                history.backoff.forget(device.key());
            }
            device.backlog.onRefused(device.address, history, answer, nowNanos);
            device.backlog.onRefusedWithOthers(device.address, endpoint, sent.nanos());
            history.backoff.delay(device.key(), waitNanos, nowNanos);
        }
        if (answer.blamesDirector()) {
            fail(answer.code());
        }
    }
}
