package dev.usher.gateway.data.relay.http.exportsplit;

import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Remembers what Directors have accepted of the exports that their senders must repeat. The oldest exports are
/// forgotten first when memory or time runs out, and their repeats then bring duplicates. *Thread-safe:* by its
/// monitor, which no export takes while nothing is remembered.
public final class RefusedExports {
    /// The time for which a Collector repeats an export by default. Each refusal begins it anew.
    private static final long KEPT_NANOS = Duration.ofMinutes(5).toNanos();

    static final int BYTES_MAX = 4 << 20;

    /// The approximate memory of an entry without its bit sets, and of a bit set and its name without their
    /// content.
    private static final int ENTRY_BYTES = 400;

    private static final int SET_BYTES = 128;

    private final Map<Object, Entry> entries = new LinkedHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /// What Directors have accepted of one export. Nobody may change the map or its sets.
    ///
    /// @param ordinals the accepted spans or resources, by the name of the content in which they are numbered
    /// @param rejectedRecords the records that Directors have rejected by a partial success, with `message`
    record Accepted(Map<String, BitSet> ordinals, long rejectedRecords, String message) {}

    private record Entry(Accepted accepted, long nanos, long bytes) {}

    boolean isEmpty() {
        return bytes.get() == 0;
    }

    synchronized void put(Object key, Accepted accepted, long nowNanos) {
        long size = ENTRY_BYTES + 2L * accepted.message.length();
        for (var each : accepted.ordinals.entrySet()) {
            size += SET_BYTES + each.getKey().length() + each.getValue().size() / Byte.SIZE;
        }
        var _ = take(key, nowNanos);
        entries.put(key, new Entry(accepted, nowNanos, size));
        bytes.addAndGet(size);
        forgetOldest(nowNanos);
    }

    /// Returns what is remembered under `key`, or null, and forgets it. So only one of two equal exports counts as
    /// the repeat.
    synchronized @Nullable Accepted take(Object key, long nowNanos) {
        forgetOldest(nowNanos);
        var entry = entries.remove(key);
        if (entry == null) {
            return null;
        }
        bytes.addAndGet(-entry.bytes);
        return entry.accepted;
    }

    private void forgetOldest(long nowNanos) {
        for (var all = entries.values().iterator(); all.hasNext(); ) {
            var oldest = all.next();
            if (bytes.get() <= BYTES_MAX && nowNanos - oldest.nanos < KEPT_NANOS) {
                return;
            }
            all.remove();
            bytes.addAndGet(-oldest.bytes);
        }
    }
}
