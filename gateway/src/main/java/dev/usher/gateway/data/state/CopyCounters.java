package dev.usher.gateway.data.state;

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
        messages.of(MessageCounters.Outcome.RECEIVED).increment();
        messages.of(MessageCounters.Outcome.DROPPED).increment();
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
