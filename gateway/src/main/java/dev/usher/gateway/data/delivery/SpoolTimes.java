package dev.usher.gateway.data.delivery;

/// Gives the batches of one [MessageQueue] the times of arrival that the spool stores.
///
/// The batches of a failed Director can enter the spool after later ones, and only their times tell a [SyslogReplay]
/// so. A millisecond holds many batches, and the clock can be set back. So each batch gets its time once, as it first
/// leaves the queue: none is older than the one before it, and one that goes to the spool is newer than those that a
/// Director has. *Confined to one event loop.*
final class SpoolTimes {
    /// Times follow a clock that was set back by more, or a long connection would keep a wrong time for good.
    private static final long AHEAD_MILLIS_MAX = 1000;

    private long lastMillis;

    /// Whether the last batch went to a Director.
    private boolean lastWasWritten;

    /// To be called before `batch` is marked as written.
    ///
    /// @param followsUnconfirmed whether the current transfer has earlier batches
    void onWritten(MessageBatch batch, boolean followsUnconfirmed) {
        assign(batch, lastMillis, followsUnconfirmed);
        lastWasWritten = true;
    }

    void onSpooled(MessageBatch batch, boolean followsUnconfirmed) {
        assign(batch, lastWasWritten ? lastMillis + 1 : lastMillis, followsUnconfirmed);
        lastWasWritten = false;
    }

    private void assign(MessageBatch batch, long earliestMillis, boolean followsUnconfirmed) {
        if (batch.written) {
            return;
        }
        if (followsUnconfirmed || earliestMillis - batch.arrivalMillis <= AHEAD_MILLIS_MAX) {
            batch.arrivalMillis = Math.max(batch.arrivalMillis, earliestMillis);
        }
        lastMillis = batch.arrivalMillis;
    }
}
