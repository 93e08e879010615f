package dev.usher.gateway.data.state;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Counts the messages and bytes of one TCP or UDP listener. A message is a syslog message or a datagram.
/// *Thread-safe:* adders.
public final class MessageCounters {
    /// What happened to a message of a Device. Each is received once; the other outcomes come on top of that.
    public enum Outcome {
        RECEIVED,
        /// Written to a Director for the first time.
        RELAYED,
        /// Written again, as the Director that had it may not have read it.
        POSSIBLY_DUPLICATED,
        /// Written to a Director that may not have read it, and not written again.
        POSSIBLY_LOST,
        /// Accepted, but written to no Director.
        DROPPED,
        /// Relayed without its end.
        TRUNCATED
    }

    private final Map<Outcome, LongAdder> outcomes = new EnumMap<>(Outcome.class);
    public final MessageLedger ledger = new MessageLedger();
    public final LongAdder bytesIn = new LongAdder();
    public final LongAdder bytesOut = new LongAdder();

    /// Bytes of syslog over TCP that were read and are in no message.
    public final LongAdder discardedBytes = new LongAdder();

    /// For how long the rates of their sources have held connections back, all added up.
    public final LongAdder throttledMicros = new LongAdder();

    public MessageCounters() {
        for (var outcome : Outcome.values()) {
            outcomes.put(outcome, new LongAdder());
        }
    }

    public LongAdder of(Outcome outcome) {
        return Objects.requireNonNull(outcomes.get(outcome));
    }
}
