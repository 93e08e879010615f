package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The [Transfer] for OTLP: the batches that one backlog has in one [SyslogExport]. A backlog has one share at a time,
/// which keeps its messages in order. *Confined to one event loop,* except for [#wakeLater].
final class SyslogExportShare implements Transfer {
    /// The wait for an answer below which the transfer does not count as stalled.
    private static final long PROMPT_NANOS = Duration.ofSeconds(1).toNanos();

    final ShareProgress progress;
    final SyslogExportCallbacks callbacks;
    final Executor eventLoop;

    private final SyslogExportLanes.Key key;
    private final SyslogExportLanes lanes;
    private final Runnable wake;
    private final long begunNanos;
    private @Nullable SyslogExport export;

    /// Since when a request of this share has waited although a later one was accepted; null if none does, or if
    /// the share may not be abandoned for that.
    private @Nullable Long overtakenNanos;

    SyslogExportShare(
            SyslogExportLanes.Key key,
            BacklogDevices devices,
            SyslogExportLanes lanes,
            SyslogExportCallbacks callbacks,
            Runnable wake) {
        this.progress = new ShareProgress(devices, callbacks.origin(), this::wakeLater);
        this.callbacks = callbacks;
        this.eventLoop = callbacks.eventLoop();
        this.wake = wake;
        this.key = key;
        this.lanes = lanes;
        this.begunNanos = callbacks.nowNanos();
    }

    @Override
    public EndpointHealth endpoint() {
        return key.endpoint();
    }

    @Override
    public State state() {
        return progress.state;
    }

    /// Returns why the export has failed. The cause does not blame the Director, because the request has already
    /// counted for the Director's health.
    @Override
    public Failure failure() {
        return new Failure(RejectionCause.OVERLOADED, Objects.requireNonNull(progress.failure), Blame.NONE);
    }

    @Override
    public boolean offer(MessageBatch batch, boolean risky) {
        if (export == null) {
            export = lanes.join(key, this, batch);
            return export != null;
        }
        return progress.isOpen() && export.group.add(this, batch) != null;
    }

    @Override
    public void wish(Wish wish) {
        if (wish == Wish.SOON || wish == Wish.AT_ONCE) {
            urge();
        }
    }

    @Override
    public boolean hasSent() {
        return progress.wasSent;
    }

    @Override
    public void urge() {
        if (export != null) {
            export.startSoon();
        }
    }

    @Override
    public void check(long nowNanos) {
        long stalledNanos = progress.isOpen() ? stalledNanos() : 0;
        if (stalledNanos == 0) {
            overtakenNanos = null;
            return;
        }
        reportWait(stalledNanos);
        if (progress.devices.mayAbandonEarly()
                && progress.sequences.stream().anyMatch(each -> each.isOvertakenAt(each.histories()))) {
            overtakenNanos = Objects.requireNonNullElse(overtakenNanos, nowNanos);
            progress.devices.onOvertaken(nowNanos);
        } else {
            overtakenNanos = null;
        }
    }

    /// Tells the status who holds the share up: a Device, or else the Director, unless that accepts later requests
    /// and so does not hang.
    private void reportWait(long stalledNanos) {
        var accounting = progress.queue.accounting;
        for (var sequence : progress.sequences) {
            var device = sequence.ignoredDevice();
            if (device != null) {
                accounting.onAwaitingAnswer(endpoint().director(), device, sequence.stalledNanos());
                return;
            }
        }
        if (progress.sequences.stream().noneMatch(each -> each.isOvertakenAt(List.of(each.history)))) {
            accounting.onAwaitingAnswer(endpoint().director(), null, stalledNanos);
        }
    }

    @Override
    public boolean blocksReplay() {
        return overtakenNanos != null && callbacks.nowNanos() - overtakenNanos >= SyslogExportTimes.OVERTAKEN;
    }

    @Override
    public void endIfUnanswered(boolean urgent) {}

    @Override
    public long openNanos() {
        return callbacks.nowNanos() - begunNanos;
    }

    @Override
    public long stalledNanos() {
        long nanos =
                export == null ? lanes.stalledNanos(key, callbacks.nowNanos()) : longest(RequestSequence::stalledNanos);
        return nanos < PROMPT_NANOS ? 0 : nanos;
    }

    @Override
    public long unsentNanos() {
        return longest(RequestSequence::unsentNanos);
    }

    private long longest(ToLongFunction<RequestSequence> nanos) {
        long longest = 0;
        for (var sequence : progress.sequences) {
            longest = Math.max(longest, nanos.applyAsLong(sequence));
        }
        return longest;
    }

    /// Withdraws the requests that carry this share's batches, for all their backlogs, unless they have left the
    /// process. A backlog that only left would spool messages which the request still delivers for the others.
    @Override
    public void withdraw() {
        progress.sequences.forEach(RequestSequence::withdraw);
    }

    @Override
    public void onTimeout() {
        List.copyOf(progress.sequences).forEach(RequestSequence::onTimeout);
    }

    @Override
    public void leave() {
        progress.sequences.forEach(sequence -> sequence.onLeaving(progress));
        progress.sequences.clear();
        progress.left = true;
        if (export == null) {
            lanes.stopWaiting(key, this);
        } else {
            export.onLeft(progress);
        }
    }

    void wakeLater() {
        eventLoop.execute(() -> {
            if (!progress.left) {
                wake.run();
            }
        });
    }
}
