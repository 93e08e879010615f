package dev.usher.gateway.data.count;

import dev.usher.gateway.core.model.DirectorName;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/// Remembers which Director last served each channel of Splunk's HTTP Event Collector at one listener, so that the
/// moves of channels can be counted. It takes 128 KiB from the first channel on. Beyond some thousands of channels,
/// new ones replace others, whose next move is then missed. *Thread-safe:* each entry is one atomic number.
final class HecChannelTable {
    private static final int ENTRIES = 1 << 14;

    /// The number of adjacent entries in which one channel may be.
    private static final int PLACES = 8;

    /// Each entry has 32 bits of a channel's hash above the hash of a Director's name, or is 0.
    private volatile @Nullable AtomicLongArray entries;

    /// Records that `director` has served `channel`, and returns whether another Director served it last.
    ///
    /// @param channel a hash of the channel
    boolean recordAt(long channel, DirectorName director) {
        var table = table();
        long tag = channel >>> Integer.SIZE | 1;
        long entry =
                tag << Integer.SIZE | Integer.toUnsignedLong(director.value().hashCode());
        int first = (int) channel & (ENTRIES - PLACES);
        for (int i = first; i < first + PLACES; i++) {
            long found = table.get(i);
            found = found == 0 ? table.compareAndExchange(i, 0, entry) : found;
            if (found == 0 || found == entry) {
                return false;
            }
            if (found >>> Integer.SIZE == tag) {
                return table.compareAndSet(i, found, entry);
            }
        }
        table.set((int) channel & (ENTRIES - 1), entry);
        return false;
    }

    private AtomicLongArray table() {
        var table = entries;
        return table == null ? createTable() : table;
    }

    private synchronized AtomicLongArray createTable() {
        var table = entries;
        if (table == null) {
            table = new AtomicLongArray(ENTRIES);
            entries = table;
        }
        return table;
    }
}
