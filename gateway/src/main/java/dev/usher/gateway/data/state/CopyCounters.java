package dev.usher.gateway.data.state;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.status.ListenerStatus;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counts the copies from one listener to one service. *Thread-safe:* adders.
public final class CopyCounters {

    /// Each message, datagram or request is `RECEIVED` when it is offered, and later `RELAYED` or `DROPPED`.
    public final MessageCounters messages = new MessageCounters();

    /// Copied requests that were answered with an error.
    public final LongAdder refused = new LongAdder();

    /// Not exported; it keeps the size of the copy's template cache.
    public final DatagramCounters datagrams = new DatagramCounters();

    /// Counts one that is dropped as it is offered.
    public void dropOffered() {
        dropOffered(1);
    }

    public void dropOffered(long count) {
        messages.of(MessageCounters.Outcome.RECEIVED).add(count);
        messages.of(MessageCounters.Outcome.DROPPED).add(count);
    }

    public ListenerStatus.Copies status(ServiceTarget target) {
        // The later outcomes are read first, so that they do not exceed the offers.
        long refusals = refused.sum();
        long possiblyLost = messages.of(MessageCounters.Outcome.POSSIBLY_LOST).sum();
        long copied = messages.of(MessageCounters.Outcome.RELAYED).sum();
        long dropped = messages.of(MessageCounters.Outcome.DROPPED).sum();
        long offered = Math.max(
                copied + dropped, messages.of(MessageCounters.Outcome.RECEIVED).sum());
        return new ListenerStatus.Copies(
                target.cluster(),
                target.service(),
                offered,
                copied,
                offered - copied - dropped,
                dropped,
                refusals,
                possiblyLost);
    }

    public Map<String, LongAdder> byOutcome() {
        return Map.of(
                "offered",
                messages.of(MessageCounters.Outcome.RECEIVED),
                "copied",
                messages.of(MessageCounters.Outcome.RELAYED),
                "dropped",
                messages.of(MessageCounters.Outcome.DROPPED),
                "possibly_lost",
                messages.of(MessageCounters.Outcome.POSSIBLY_LOST),
                "possibly_duplicated",
                messages.of(MessageCounters.Outcome.POSSIBLY_DUPLICATED),
                "refused",
                refused);
    }
}
