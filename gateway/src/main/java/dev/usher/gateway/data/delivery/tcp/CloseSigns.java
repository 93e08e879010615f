package dev.usher.gateway.data.delivery.tcp;

import java.util.EnumMap;
import java.util.Map;

/// When a [CloseMachine] last saw each sign that casts doubt on closes. *Guarded by the owner of that machine.*
final class CloseSigns {

    private final Map<Sign, Long> lastNanos = new EnumMap<>(Sign.class);

    enum Sign {
        /// No monitor was left.
        GAP,
        /// A question had waited longer than usual.
        DELAY,
        /// A question had waited for the time of silence.
        SILENCE,
        /// The endpoint closed a new connection unasked.
        REJECTION,
        /// It did so before the first message, and kept the monitors.
        CROWD,
        /// A connection with messages waited for its close longer than usual.
        LAG,
        /// The endpoint closed a young connection late. A prompt confirmation clears this.
        GIVING_UP,
        /// A monitor was replaced, to see at which age the endpoint ends new connections.
        RENEWAL
    }

    void put(Sign sign, long nanos) {
        lastNanos.merge(sign, nanos, (old, next) -> next - old > 0 ? next : old);
    }

    void remove(Sign sign) {
        lastNanos.remove(sign);
    }

    boolean has(Sign sign) {
        return lastNanos.containsKey(sign);
    }

    boolean since(Sign sign, long nanos) {
        var last = lastNanos.get(sign);
        return last != null && last - nanos >= 0;
    }
}
