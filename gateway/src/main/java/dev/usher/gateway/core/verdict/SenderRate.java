package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ListenerName;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// What one sender sends to one listener in a second, at present. *Immutable.*
///
/// @param name an address, the name of a token, or a tenant
/// @param count with what is refused
/// @param refused or lost
/// @param cause the code of its last [Trouble]
/// @param lost the part of `refused` that nobody will send again
/// @param slowed whether its rate holds it back
public record SenderRate(
        By by,
        String name,
        ListenerName listener,
        TrafficUnit unit,
        double count,
        double bytes,
        double refused,
        @Nullable String cause,
        double lost,
        boolean slowed) {
    /// So many senders of each listener are reported for each [Ranking].
    public static final int LISTED_MAX = 50;

    public enum By {
        ADDRESS,
        TOKEN,
        TENANT
    }

    public enum Ranking {
        COUNT,
        BYTES,
        REFUSED;

        public Comparator<SenderRate> highestFirst() {
            return Comparator.comparingDouble(this::figureOf)
                    .thenComparingDouble(SenderRate::bytes)
                    .reversed()
                    .thenComparing(SenderRate::name);
        }

        private double figureOf(SenderRate rate) {
            return switch (this) {
                case COUNT -> rate.count;
                case BYTES -> rate.bytes;
                case REFUSED -> rate.refused;
            };
        }
    }
}
