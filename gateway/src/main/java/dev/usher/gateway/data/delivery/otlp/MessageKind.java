package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.director.ExportTimes;
import org.jspecify.annotations.Nullable;

/// What differs between live, replayed and retried messages when they are refused. *Immutable.*
///
/// @param isOnDisk whether what stays refused is set aside, and not dropped
/// @param isRetry whether they were set aside before, so that a refusal says nothing of a Device or a Director
/// @param extraRefusals how often a message that is known to be refused is tried once more
/// @param singlesMax after so many messages in a row, whole requests are set aside
/// @param rowEvidenceNanos an outage that begins within a row of refused messages takes more of them for this long
record MessageKind(boolean isOnDisk, boolean isRetry, int extraRefusals, int singlesMax, long rowEvidenceNanos) {
    /// A drop is final, so it needs more evidence.
    static final MessageKind LIVE = new MessageKind(false, false, 3, Integer.MAX_VALUE, ExportTimes.WAIT);

    static final MessageKind REPLAYED = new MessageKind(true, false, 0, 16, ExportTimes.EVIDENCE);

    /// Each level tries four times as many messages singly.
    static MessageKind retried(int asideLevel) {
        return new MessageKind(
                true, true, 0, REPLAYED.singlesMax << (2 * Math.min(asideLevel, 4)), ExportTimes.EVIDENCE);
    }

    static MessageKind of(@Nullable ReplayedQueue replayed) {
        if (replayed == null) {
            return LIVE;
        }
        return replayed.asideLevel() == 0 ? REPLAYED : retried(replayed.asideLevel());
    }
}
