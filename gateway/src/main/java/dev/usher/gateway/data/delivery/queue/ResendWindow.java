package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.delivery.queue.MessageQueue.History;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// Says how much a [SyslogBacklog] gives one [Transfer], and when it wants the receipt.
///
/// Messages that are sent again have small transfers, so that one which breaks Directors takes few others with it.
/// With long events ([OpenEvent]), no event begins in the second half of a transfer's time or size. The transfer then
/// ends between two events.
/// *Confined to one event loop.*
final class ResendWindow {

    /// The window for messages that are sent again, and while memory is short.
    private static final int SMALL_BYTES = 128 << 10;

    /// The age at which messages are confirmed while memory is short.
    private static final long AGE_NANOS_MIN = Duration.ofMillis(500).toNanos();

    private static final int PENDING_WINDOWS_MAX = 4;

    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final MessageQueue queue;
    private final ConfirmationSchedule schedule;

    /// Those of the transfer's first batch.
    private History history = History.NEW;

    private boolean byteStream;
    private long part;
    private long firstWriteNanos;
    private long firstArrivalNanos;
    private boolean empty = true;

    ResendWindow(SyslogSettings settings, UpstreamCallbacks callbacks, MessageQueue queue) {
        this.settings = settings;
        this.callbacks = callbacks;
        this.queue = queue;
        this.schedule = new ConfirmationSchedule(
                settings.confirmInterval(), callbacks.nextScheduleNumber(), callbacks.nowNanos());
    }

    /// Begins the window of a new transfer; a batch must wait.
    void open(SyslogTransport transport) {
        byteStream = transport.isByteStream();
        history = nextHistory();
        part = queue.next().part;
    }

    /// Only on a stream of bytes does a message take others with it.
    private History nextHistory() {
        return byteStream ? queue.nextHistory() : History.NEW;
    }

    boolean isEmpty() {
        return empty;
    }

    /// Whether the first waiting batch may follow those of this transfer. New messages need not wait for a resend.
    boolean fitsNext(Transfer transfer) {
        if (isBetweenLongEvents() && transfer.openNanos() >= lifeNanos(transfer.endpoint()) / 2) {
            return false;
        }
        var next = nextHistory();
        return queue.next().part == part && (next == history || history == History.RESENT && next == History.NEW);
    }

    private boolean isBetweenLongEvents() {
        return queue.hasLongEvents && settings.resend() && queue.waitingBytes() > 0 && !queue.next().continuesEvent;
    }

    /// The age at which a [DirectorConnection] that is not shared ends by itself.
    private long lifeNanos(EndpointHealth target) {
        return Math.min(
                settings.confirmInterval().toNanos(), target.judge().status().askByNanos());
    }

    void onWritten(MessageBatch batch, long nowNanos) {
        firstWriteNanos = isEmpty() ? nowNanos : firstWriteNanos;
        firstArrivalNanos = empty ? batch.arrivalNanos : firstArrivalNanos;
        empty = false;
    }

    /// The earlier of `nanos` and the arrival of its first batch, which the queue does not keep with `resend: off`.
    long earliestArrival(long nanos) {
        return empty || nanos - firstArrivalNanos < 0 ? nanos : firstArrivalNanos;
    }

    /// Ends the window with its transfer.
    void close() {
        empty = true;
    }

    boolean isFull() {
        long bytes = history == History.NEW ? fullBytes() : smallBytes();
        return queue.unconfirmedBytes() >= (isBetweenLongEvents() ? bytes / 2 : bytes);
    }

    /// @param alone whether the backlog has its connection to itself; a shared one has a schedule of its own
    boolean isConfirmationDue(boolean alone, long nowNanos) {
        if (history != History.NEW && queue.nextHistory() == History.NEW) {
            return true;
        }
        long ageNanos = nowNanos - firstWriteNanos;
        boolean scheduled = alone && !queue.hasLongEvents;
        return settings.resend() && (scheduled && schedule.isDue(ageNanos, nowNanos) || isTooOldForMemory(ageNanos));
    }

    /// From half of the way to short memory on, the allowed age shrinks, so the oldest messages are confirmed first.
    private boolean isTooOldForMemory(long ageNanos) {
        return ageNanos >= AGE_NANOS_MIN
                && ageNanos
                        >= 2
                                * (1 - callbacks.memoryFill())
                                * settings.confirmInterval().toNanos();
    }

    /// The size of a window of new messages.
    long fullBytes() {
        return callbacks.isMemoryShort() ? smallBytes() : settings.windowBytes();
    }

    /// How much may be among the [PendingReceipts] before the next messages wait.
    long pendingBytesMax() {
        return callbacks.isMemoryExhausted() ? 1 : PENDING_WINDOWS_MAX * fullBytes();
    }

    private long smallBytes() {
        return Math.min(SMALL_BYTES, settings.windowBytes());
    }
}
