package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import org.jspecify.annotations.Nullable;

/// The rules for refusals that differ between live messages, replayed messages, and aside replays. *Immutable.*
///
/// @param isOnDisk whether the messages are in a spool, so that what stays refused is set aside and not dropped
/// @param isAsideReplay whether they were set aside before, so that a refusal says nothing of a Device or a Director
/// @param extraRefusals how many more times a message is tried after it is known to be refused
/// @param singlesMax how many refused messages in a row are set aside singly, before whole requests are set aside
/// @param rowEvidenceNanos how long an acceptance counts as evidence within a row of refused messages; an outage that
///     begins within the row takes more messages with it for this long
record MessageKind(boolean isOnDisk, boolean isAsideReplay, int extraRefusals, int singlesMax, long rowEvidenceNanos) {
    /// The rules for messages that are only in memory. Dropping them is final, so it needs more evidence.
    static final MessageKind LIVE = new MessageKind(false, false, 3, Integer.MAX_VALUE, SyslogExportTimes.WAIT);

    static final MessageKind REPLAYED = new MessageKind(true, false, 0, 16, SyslogExportTimes.EVIDENCE);

    /// Returns the rules for the aside replay at `asideLevel`. Each level up to the fourth
    /// tries four times as many messages singly.
    static MessageKind ofAside(int asideLevel) {
        return new MessageKind(
                true, true, 0, REPLAYED.singlesMax << (2 * Math.min(asideLevel, 4)), SyslogExportTimes.EVIDENCE);
    }

    static MessageKind of(@Nullable ReplayedQueue replayed) {
        if (replayed == null) {
            return LIVE;
        }
        return replayed.asideLevel() == 0 ? REPLAYED : ofAside(replayed.asideLevel());
    }
}
