package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.ExportBackoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the batches of several Devices together. That is a full batch, or a part of one that was refused.
/// *Confined to one event loop.*
final class SharedRequests extends RequestSequence {

    /// The Director's time to wait may be meant for only one of the Devices.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final ArrayDeque<ExportPart> parts = new ArrayDeque<>(2);
    private @Nullable ExportPart current;

    SharedRequests(ExportPart all, ExportCallbacks callbacks, LogExporter.Target target, boolean extra) {
        super(all, callbacks, target, extra);
        parts.add(all);
    }

    @Override
    void begin() {
        parts.removeIf(part -> part.items().isEmpty());
        var part = parts.poll();
        current = part;
        if (part != null) {
            var body = fit(part, parts::addFirst);
            var repeated = part.devices(item -> extra || item.batch().wasTried());
            if (extra) {
                history.backoff.onTry(repeated.getFirst().key());
            }
            var whole = merged;
            send(part, body, () -> onAccepted(repeated, part.messages(), whole), this::onRefused);
        }
    }

    private void onAccepted(List<ExportPart.Device> repeated, int messages, @Nullable MergedRequest sent) {
        long nowNanos = callbacks.nowNanos();
        for (var device : repeated) {
            if (!extra) {
                device.backlog()
                        .standing(device.address())
                        .onRepeatAccepted(
                                device.key(),
                                repeated.size() * (sent == null ? 1 : sent.eventLoops()),
                                messages,
                                nowNanos);
            }
            directors().selectable().forEach(each -> each.exports.backoff.forget(device.key()));
            device.backlog().onAcceptedWithOthers(device.address());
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
        var devices = sent.part().devices(_ -> true);
        var refusal = new DeviceStanding.Refusal(
                history,
                answer,
                devices.size() * (merged == null ? 1 : merged.eventLoops()),
                sent.part().messages(),
                nowNanos);
        long waitNanos = answer.waitNanos(
                answer.blamesDirector() ? ExportBackoff.FIRST_NANOS : 0,
                sent.onlyDevice() == null ? WAIT_MAX : DeviceRequests.WAIT_MAX);
        boolean repeats = false;
        for (var device : devices) {
            var before = device.backlog().standing(device.address());
            if (before.state() == DeviceStanding.State.CLEAR) {
                history.backoff.forget(device.key());
            }
            if (device.backlog().onRefused(device.address(), refusal)) {
                repeats = true;
            } else {
                if (before.state() == DeviceStanding.State.REPEATING
                        && answer.throttles()
                        && history.budget.isLimited(nowNanos)) {
                    history.onThrottledForGood(bytes, nowNanos);
                }
                device.backlog().onRefusedWithOthers(device.address(), endpoint, sent.nanos());
                long nanos = before.state() == DeviceStanding.State.REPEATING && sent.onlyDevice() == null
                        ? Math.min(
                                waitNanos,
                                Math.max(
                                        ExportBackoff.FIRST_NANOS,
                                        WAIT_MAX.toNanos() - (nowNanos - before.sinceNanos())))
                        : waitNanos;
                history.backoff.delay(device.key(), nanos, nowNanos);
            }
        }
        if (repeats) {
            boolean hasRoom = answer.waitMillis() < 0 && history.hasAcceptedSince(sent.nanos());
            history.budget.pause(
                    hasRoom ? 0 : Math.min(waitNanos, WAIT_MAX.toNanos()), answer.waitMillis() >= 0, nowNanos);
        }
        if (merged == null || merged.reports(this)) {
            if (!extra) {
                history.onSharedRefusal(sent.nanos());
            }
            if (!repeats) {
                history.backoff.onRefused(answer.code(), nowNanos);
            }
        }
        if (answer.blamesDirector() && !repeats) {
            fail(answer.code());
        }
    }
}
