package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import java.time.Duration;

/// Makes a [SyslogBacklog] leave a Director that takes too long to read or confirm its messages. *Confined to one event
/// loop.*
record StallTimeout(
        SyslogBacklog backlog,
        SyslogSettings settings,
        UpstreamCallbacks callbacks,
        BacklogOwner owner,
        FailedAttempts failures) {

    /// How long written messages may stay in the process before they are taken back for the spool. By the third
    /// periodic run, the kernel has been urged to take them and has not done so.
    private static final long UNSENT_NANOS_MAX = Duration.ofMillis(250).toNanos();

    /// Checks whether `transfer` has stalled, and if so urges it, withdraws it, or makes the backlog leave its
    /// Director. Call it with each periodic run.
    void watch(Transfer transfer) {
        if (!settings.resend()) {
            transfer.endIfUnanswered(owner.feed() != BacklogOwner.Feed.CONNECTION);
        }
        long stalledNanos = transfer.stalledNanos();
        long unsentNanos = transfer.unsentNanos();
        if (transfer.state() != Transfer.State.UNDER_WAY || stalledNanos + unsentNanos == 0) {
            return;
        }
        boolean spools = settings.resend() && backlog.hasWritten() && backlog.overflow.protects(backlog);
        boolean stuck = spools && unsentNanos >= UNSENT_NANOS_MAX;
        if (stalledNanos >= failures.timeoutNanos()) {
            failures.onTimeout();
            transfer.onTimeout();
            callbacks.onDirectorStalled(transfer.endpoint());
            backlog.leave(true, "it did not read its messages within messages.confirm_timeout");
        } else if (transfer.blocksReplay()) {
            backlog.leave(false, "it did not answer, while later messages were accepted");
        } else if (spools && stalledNanos >= Transfer.STALL_NANOS_MAX
                || stuck && backlog.receipt().isByteStream()) {
            backlog.leave(false, "it was too slow, so its messages were spooled");
            if (unsentNanos > 0
                    || backlog.directors().selectable().stream()
                            .allMatch(each -> failures.directors.contains(each.director()))) {
                backlog.overflow.evict(backlog);
            }
        } else if (stuck) {
            transfer.withdraw();
        } else if (unsentNanos > 0 && backlog.overflow.protects(backlog)) {
            transfer.urge();
        } else if (settings.resend()
                && backlog.isCritical()
                && backlog.receipt()
                        .isSilentAlone(transfer.endpoint(), backlog.directors(), callbacks.nowNanos() - stalledNanos)) {
            backlog.leave(true, "it hung");
        }
    }
}
