package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.ExportBackoff;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import java.util.stream.Stream;

/// Sends the batches of one Device alone, and takes one step of its [RefusalSearch]. *Confined to one event loop.*
final class DeviceRequests extends RequestSequence {

    static final Duration WAIT_MAX = Duration.ofMinutes(5);

    /// Loki refuses for good what is an hour behind a message that it has, so a request spans much less.
    static final long SPAN_NANOS_MAX = Duration.ofMinutes(20).toNanos();

    private static final long OUTAGE_WAIT_NANOS = Duration.ofSeconds(10).toNanos();

    private final ShareProgress share;
    private final BacklogDevices devices;
    private final IpAddress device;
    private final Object key;
    private final ExportPart part;
    private final long firstStamp;

    /// What follows `part` in this export.
    private ExportPart later = new ExportPart();

    DeviceRequests(ExportPart all, ExportCallbacks callbacks, LogExporter.Target target) {
        super(all, callbacks, target, true);
        var first = all.items().getFirst();
        this.part = all;
        this.share = first.share();
        this.devices = share.devices;
        this.device = first.device(0);
        this.key = devices.keyOf(device);
        this.firstStamp = first.batch().stamp;
    }

    @Override
    void begin() {
        var search = devices.search(device);
        int limit = history.backoff.onTry(key)
                        && !history.hasAcceptedSince(callbacks.nowNanos() - ExportHistory.TRANSIENT_NANOS)
                ? 1
                : Integer.MAX_VALUE;
        if (search != null) {
            search.onFirstMessage(firstStamp);
            limit = Math.min(limit, search.nextMessages(history, callbacks.nowNanos()));
        }
        later = part.keep(devices.isLastTry() || devices.backlog.canSpool().getAsBoolean() ? Integer.MAX_VALUE : limit);
        boolean whole = later.items().isEmpty() && !share.isCutShort;
        var body = fit(part, rest -> {
            rest.addAll(later);
            later = rest;
        });
        send(part, body, () -> onAccepted(whole), this::onRefused);
    }

    @Override
    Stream<IpAddress> firstDevices(ShareProgress own) {
        return Stream.of(device);
    }

    private void onAccepted(boolean whole) {
        history.backoff.forget(key);
        devices.onMessagesLeft();
        var search = devices.search(device);
        if (!devices.isRetry()) {
            devices.standing(device).onRepeatAccepted(key, 1, part.messages(), callbacks.nowNanos());
        }
        if (search != null) {
            search.onAccepted(history, part.messages(), callbacks.nowNanos());
        }
        if (whole) {
            // Its refusals at other Directors are over too, and must not count as evidence in a later outage.
            directors().selectable().forEach(each -> each.exports.backoff.forget(key));
            devices.onAccepted(device);
        }
    }

    private void onRefused(Sent sent, LogExporter.Answer answer) {
        long nowNanos = callbacks.nowNanos();
        if (answer.outcome() == ExchangeOutcome.TOO_LARGE && part.messages() > 1) {
            history.onTooLarge(sent.bytes(), nowNanos);
        }
        var running = devices.search(device);
        if (running != null
                        && running.isForData()
                        && !devices.standing(device).mayBeInnocent()
                        && answer.pushesBack()
                        && history.budget.isLimited(nowNanos)
                        && history.hasAcceptedSince(nowNanos - ExportHistory.TRANSIENT_NANOS)
                        && !devices.isLastTry()
                || devices.onRefused(
                        device, new DeviceStanding.Refusal(history, answer, 1, part.messages(), nowNanos))) {
            history.backoff.delay(key, answer.waitNanos(ExportBackoff.FIRST_NANOS, WAIT_MAX), nowNanos);
            return;
        }
        long sinceNanos = devices.refusedSince(device, endpoint, nowNanos);
        var standing = devices.standing(device);
        if (!devices.isRetry()
                && standing.strikes() == 1
                && answer.pushesBack()
                && !history.budget.isPaused(nowNanos - ExportHistory.TRANSIENT_NANOS)
                && history.backoff.outageNanos(nowNanos) < 0) {
            // The others may only have been quicker, so this Device goes first once.
            history.budget.pause(ExportBackoff.FIRST_NANOS, true, nowNanos);
            history.backoff.delay(key, answer.waitNanos(ExportBackoff.FIRST_NANOS, WAIT_MAX), nowNanos);
            return;
        }
        boolean hasMore = !later.items().isEmpty() || devices.hasMore();
        var refusal = new RefusalSearch.Refusal(
                history,
                answer,
                part.messages(),
                hasMore,
                sinceNanos,
                answer.isTimeout() && history.hasAcceptedSince(sent.nanos() + 1));
        if (devices.backlog.canSpool().getAsBoolean()) {
            delay(refusal);
            return;
        }
        boolean isNew = !devices.isSuspect(device);
        var search = devices.beginSearch(device, nowNanos);
        search.onFirstMessage(firstStamp);
        if (devices.isRetry()
                && !devices.isLastTry()
                && !answer.throttles()
                && history.backoff.refusesAllWith(answer.code())) {
            // A search is futile here. It goes on at another Director, or with the next retry.
            history.backoff.delay(key, OUTAGE_WAIT_NANOS, nowNanos);
            return;
        }
        var step = search.onRefused(refusal, nowNanos);
        switch (devices.isLastTry() ? RefusalSearch.Step.SET_ASIDE : step) {
            case CONTINUE -> history.backoff.forget(key);
            case WAIT -> delay(refusal);
            case PROBE -> probe(search, refusal);
            case CHECK_LAST -> checkLast(search, refusal);
            case SET_ASIDE -> setAside(search, refusal);
        }
        if (isNew && answer.blamesDirector()) {
            fail(answer.code());
        }
    }

    private void delay(RefusalSearch.Refusal refusal) {
        long nowNanos = callbacks.nowNanos();
        var answer = refusal.answer();
        long nanos = ExportBackoff.FIRST_NANOS;
        if (refusal.messages() == 1 && answer.throttles()) {
            nanos = history.backoff.growingDelay(key, nowNanos);
        } else if (refusal.messages() > 1 && !answer.blamesDirector()) {
            nanos /= 10;
        }
        history.backoff.delay(key, answer.waitNanos(nanos, WAIT_MAX), nowNanos);
        if (!devices.isRetry()) {
            history.backoff.onRefused(answer.code(), nowNanos);
        }
    }

    private void probe(RefusalSearch search, RefusalSearch.Refusal refusal) {
        delay(refusal);
        if (later.items().isEmpty()) {
            probeWithNewest(search, refusal);
            return;
        }
        var probe = later.keep(search.nextProbe(later.messages()));
        later = probe.keep(1);
        sendProbe(probe, search, refusal);
    }

    private void sendProbe(ExportPart probe, RefusalSearch search, RefusalSearch.Refusal refusal) {
        send(probe, probe.body(callbacks.exporter()), () -> onProbeAccepted(search), (_, answer) -> {
            if (!answer.throttles()) {
                probeWithNewest(search, refusal);
            }
        });
    }

    /// Probes with the Device's newest message. If that is still on disk, it goes as a copy, and again in its turn.
    private void probeWithNewest(RefusalSearch search, RefusalSearch.Refusal refusal) {
        if (!search.probesWithNewest(history, callbacks.nowNanos())) {
            return;
        }
        var newest = devices.hasMore() && devices.replayed != null ? devices.replayed.newest() : null;
        var export = newest == null || !newest.origin().source().equals(device) ? null : newest.export();
        boolean far = export != null && export.stamp() - firstStamp > SPAN_NANOS_MAX;
        // Once Loki has a much newer message, it refuses the older ones for good. So the last message of this export
        // is tried first, and a Director that may be recovering gets no such probe.
        boolean risky = far && (refusal.answer().blamesDirector() || share.isCutShort);
        if (!later.items().isEmpty() && (export == null || far)) {
            var last = later.keep(later.messages() - 1);
            later = new ExportPart();
            sendProbe(last, search, refusal);
        } else if (newest != null && export != null && !risky) {
            var none = new ExportPart();
            var body = none.body(callbacks.exporter());
            body.add(newest, export.stamp());
            share.queue.accounting.onWritten(endpoint.director(), 1, true);
            send(none, body, () -> onProbeAccepted(search), (_, _) -> {});
        }
    }

    private void onProbeAccepted(RefusalSearch search) {
        history.backoff.forget(key);
        devices.update(device, old -> old.afterProbeAccepted(callbacks.nowNanos()));
        search.onProbeAccepted(callbacks.nowNanos());
    }

    private void checkLast(RefusalSearch search, RefusalSearch.Refusal refusal) {
        var last = part.keep(refusal.messages() - 1);
        send(last, last.body(callbacks.exporter()), search::narrow, (_, answer) -> {
            part.addAll(last);
            if (answer.code().equals(refusal.answer().code())) {
                setAside(search, refusal);
            } else {
                search.narrow();
                delay(new RefusalSearch.Refusal(history, answer, 1, true, refusal.sinceNanos(), false));
            }
        });
    }

    private void setAside(RefusalSearch search, RefusalSearch.Refusal refusal) {
        var batches = part.items().stream().map(ExportPart.Item::batch).toList();
        var answer = refusal.answer();
        if (devices.replayed == null && !history.hasAcceptedSince(batches.getFirst().arrivalNanos)) {
            // A drop is final, so it needs evidence from after the message came.
            probe(search, refusal);
        } else if (devices.trySetAside(device, batches, cause(answer.code(), answer), callbacks.nowNanos())) {
            share.openBatches -= batches.size();
            history.backoff.forget(key);
            search.onSetAside(refusal, callbacks.nowNanos());
        } else {
            delay(refusal);
        }
    }
}
