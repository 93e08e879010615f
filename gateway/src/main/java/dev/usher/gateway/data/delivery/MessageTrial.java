package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;

/// Decides whether the messages with which connections of a [SyslogBacklog] break are harmful.
///
/// Connections also break because a Director fails, or refuses everything. So messages are given up only when
/// their last attempt has gone to a Director that took other messages since the attempt before. Later messages may
/// pass them for that purpose. *Confined to one event loop.*
final class MessageTrial {
    private final MessageQueue queue;
    private final UpstreamCallbacks callbacks;
    private final long retryNanos;

    /// When a connection last broke with messages.
    private long brokenNanos;

    /// @param retry the time between attempts while no Director takes other messages
    MessageTrial(MessageQueue queue, UpstreamCallbacks callbacks, Duration retry) {
        this.queue = queue;
        this.callbacks = callbacks;
        this.retryNanos = retry.toNanos();
        this.brokenNanos = callbacks.nowNanos();
    }

    /// Where the next messages go: to `usual`, unless their last attempt needs another Director.
    EndpointHealth target(EndpointHealth usual) {
        if (!awaitsOthers(usual)) {
            return usual;
        }
        return callbacks.directors().selectable().stream()
                .filter(this::hasTakenOthers)
                .findFirst()
                .orElse(usual);
    }

    /// Whether the next messages are before their last attempt, for which `target` has yet to take others.
    boolean awaitsOthers(EndpointHealth target) {
        return queue.isLastAttempt() && !hasTakenOthers(target);
    }

    /// Lets other messages pass those that [await them][#awaitsOthers], and returns whether there is anything to send.
    boolean makeWay(long nowNanos) {
        return queue.letAnotherPass() || nowNanos - brokenNanos >= retryNanos;
    }

    boolean hasTakenOthers(EndpointHealth target) {
        return target.hold().hasTakenSince(brokenNanos);
    }

    /// Removes the messages that are given up from `written`.
    void onBrokenConnection(EndpointHealth failed, MessageQueue.Batches written) {
        if (written.bytes() > 0) {
            brokenNanos = callbacks.nowNanos();
        }
        callbacks.onMessagesLost(
                queue.recordBrokenConnection(written),
                "connections broke with them four times, while their Director took other messages; check that "
                        + "Directors expect this framing, size and source_address");
        if (written.hasLastAttempt()) {
            callbacks.onMessagesSuspect(failed);
        }
    }
}
