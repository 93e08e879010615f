package dev.usher.gateway.data.state;

import dev.usher.gateway.core.status.LedgerBalance;

/// Counts where the messages of one listener are. Each message is in one [Place], and whoever moves it reports that.
///
/// *Thread-safe:* by a lock, as adders cannot be read at one instant. It is taken once for a batch, for two additions.
public final class MessageLedger {

    public enum Place {
        MEMORY,
        SPOOL,
        /// Left to a Director, with or without a confirmation.
        DIRECTOR,
        DROPPED
    }

    private final long[] counts = new long[Place.values().length];
    private long received;
    private long adopted;
    private long possiblyLost;

    /// Enters messages of Devices, before anything else is reported of them.
    public synchronized void receive(long messages) {
        received += messages;
        counts[index(Place.MEMORY)] += messages;
    }

    /// Enters messages that an earlier process has left in the spool.
    public synchronized void adopt(long messages) {
        received += messages;
        adopted += messages;
        counts[index(Place.SPOOL)] += messages;
    }

    public void move(Place from, Place to, long messages) {
        if (messages != 0) {
            synchronized (this) {
                counts[index(from)] -= messages;
                counts[index(to)] += messages;
            }
        }
    }

    /// Notes that a Director may not have read messages that were left to it.
    ///
    /// @param messages negative for such messages that will be sent again after all
    public synchronized void addPossiblyLost(long messages) {
        possiblyLost += messages;
    }

    public synchronized LedgerBalance balance() {
        long atDirectors = counts[index(Place.DIRECTOR)];
        // A replay reports its losses a moment before the spool lets the messages go.
        long lost = Math.min(possiblyLost, atDirectors);
        return new LedgerBalance(
                received,
                atDirectors - lost,
                counts[index(Place.MEMORY)],
                counts[index(Place.SPOOL)],
                counts[index(Place.DROPPED)] + lost,
                adopted,
                lost);
    }

    @SuppressWarnings("EnumOrdinal") // It never leaves this object.
    private static int index(Place place) {
        return place.ordinal();
    }
}
