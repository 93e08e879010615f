package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.listener.SyslogSettings;

/// Says how much a [SyslogBacklog] writes to one connection before its Director has to confirm.
///
/// Messages that are sent again have small connections of their own, so that one which breaks Directors takes few
/// others with it. *Confined to one event loop.*
final class ResendWindow {
    /// The window for messages that are sent again, and while memory is short.
    private static final int SMALL_BYTES = 128 << 10;

    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final MessageQueue queue;
    private final ConfirmationSchedule schedule;

    /// That of all messages on the connection.
    private MessageQueue.History history = MessageQueue.History.NEW;

    ResendWindow(SyslogSettings settings, UpstreamCallbacks callbacks, MessageQueue queue) {
        this.settings = settings;
        this.callbacks = callbacks;
        this.queue = queue;
        this.schedule = new ConfirmationSchedule(
                settings.confirmInterval(), callbacks.nextScheduleNumber(), callbacks.nowNanos());
    }

    /// Begins the window of a new connection.
    void open() {
        history = queue.nextHistory();
    }

    MessageQueue.History history() {
        return history;
    }

    boolean takesNext() {
        return hasNext() && !isFull();
    }

    boolean isHalfFull() {
        return queue.unconfirmedBytes() >= bytes() / 2;
    }

    boolean isFull() {
        return queue.unconfirmedBytes() >= bytes();
    }

    /// @param finishing whether no more messages will be added
    /// @param ageNanos the time since the first write to the connection
    boolean isConfirmationDue(boolean finishing, long ageNanos, long nowNanos) {
        if ((finishing || history != MessageQueue.History.NEW || queue.nextHistory() != MessageQueue.History.NEW)
                && !hasNext()) {
            return true;
        }
        return settings.resend() && (isFull() || schedule.isDue(ageNanos, nowNanos));
    }

    /// The size of a window of new messages.
    long fullBytes() {
        return callbacks.isMemoryShort() ? Math.min(SMALL_BYTES, settings.windowBytes()) : settings.windowBytes();
    }

    private long bytes() {
        return history == MessageQueue.History.NEW ? fullBytes() : Math.min(SMALL_BYTES, settings.windowBytes());
    }

    private boolean hasNext() {
        return queue.waitingBytes() > 0 && queue.nextHistory() == history;
    }
}
