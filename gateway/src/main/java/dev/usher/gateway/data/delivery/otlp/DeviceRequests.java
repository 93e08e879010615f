package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Sends the batches of one Device alone, and does what its [RefusalPolicy] says. *Confined to one event loop.*
final class DeviceRequests extends RequestSequence {
    private final ShareProgress share;
    private final IpAddress device;
    private final SyslogExportPart part;
    private final RefusalPolicy.Attempt attempt;

    /// The Device's messages in this export that follow those of the current request, `part`.
    private SyslogExportPart later = new SyslogExportPart();

    DeviceRequests(SyslogExportPart all, SyslogExportCallbacks callbacks, LogExporter.Target target) {
        super(all, callbacks, target, true);
        var first = all.items().getFirst();
        this.part = all;
        this.share = first.share();
        this.device = first.device(0);
        this.attempt = share.devices.policy.new Attempt(device, history, first.batch().stamp);
    }

    @Override
    void begin() {
        later = part.keep(attempt.begin(callbacks.nowNanos()));
        boolean whole = later.items().isEmpty() && !share.isCutShort;
        var body = fit(part, rest -> {
            rest.addAll(later);
            later = rest;
        });
        send(
                part,
                body,
                _ -> attempt.onAccepted(part.messages(), whole, histories(), callbacks.nowNanos()),
                this::onRefused);
    }

    @Override
    Stream<IpAddress> firstDevices(ShareProgress own) {
        return Stream.of(device);
    }

    private void onRefused(Sent sent, LogExporter.Answer answer) {
        var request = new RefusalPolicy.OwnRequest(
                part.messages(), sent.bytes(), part.items().getFirst().batch().arrivalNanos, sent.nanos());
        follow(rest -> attempt.onRefused(request, answer, rest, callbacks.nowNanos()));
        if (attempt.leavesDirector()) {
            fail(answer.code());
        }
    }

    private void follow(Function<RefusalPolicy.Later, RefusalPolicy.Action> policy) {
        var newest = share.devices.newestOf(device, share.origin);
        var rest = new RefusalPolicy.Later(
                later.messages(), share.devices.hasMore(), share.isCutShort, newest == null ? null : stampOf(newest));
        switch (policy.apply(rest)) {
            case SEND_TEST_MESSAGE -> sendTestMessage(attempt.nextTestMessage(later.messages()));
            case TEST_WITH_LAST -> sendTestMessage(later.messages() - 1);
            case TEST_WITH_NEWEST -> sendCopyAsTestMessage(Objects.requireNonNull(newest));
            case SEND_LAST_ALONE -> sendLastAlone();
            case SET_ASIDE -> setAside();
            case CONTINUE, WAIT, LEAVE_DIRECTOR, SEND_SMALLER -> {}
        }
    }

    private void sendTestMessage(int index) {
        var testMessage = later.keep(index);
        later = testMessage.keep(1);
        send(
                testMessage,
                testMessage.body(callbacks.exporter()),
                _ -> attempt.onTestMessageAccepted(callbacks.nowNanos()),
                (_, answer) -> follow(rest -> attempt.onTestMessageRefused(answer, rest, callbacks.nowNanos())));
    }

    /// Sends a copy of the Device's newest spooled message as a test message. The original stays on disk, and is
    /// sent again in its turn.
    private void sendCopyAsTestMessage(SpoolBatch newest) {
        var none = new SyslogExportPart();
        var body = none.body(callbacks.exporter());
        body.add(newest, stampOf(newest));
        share.queue.accounting.onWritten(endpoint.director(), 1, true);
        send(none, body, _ -> attempt.onTestMessageAccepted(callbacks.nowNanos()), (_, _) -> {});
    }

    private static long stampOf(SpoolBatch batch) {
        return Objects.requireNonNull(batch.export()).stamp();
    }

    private void sendLastAlone() {
        var last = part.keep(part.messages() - 1);
        send(last, last.body(callbacks.exporter()), _ -> attempt.onLastAccepted(), (_, answer) -> {
            part.addAll(last);
            follow(_ -> attempt.onLastRefused(answer, callbacks.nowNanos()));
        });
    }

    private void setAside() {
        var batches = part.items().stream().map(SyslogExportPart.Item::batch).toList();
        if (share.devices.trySetAside(device, batches, cause(attempt.cause().code(), attempt.cause()))) {
            share.openBatches -= batches.size();
            attempt.onSetAside(callbacks.nowNanos());
        } else {
            attempt.onNotSetAside(callbacks.nowNanos());
        }
    }
}
