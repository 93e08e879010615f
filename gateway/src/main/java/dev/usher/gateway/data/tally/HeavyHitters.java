package dev.usher.gateway.data.tally;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Finds the keys with the highest counts, and those with the most bytes, among any number of keys.
///
/// It is a weighted Misra-Gries summary for each of the two. When the table is full, each key pays the weight of rank
/// [#RANKS], and those with no weight left are forgotten. As that many keys pay in full each time, a key's figures are
/// too low by at most the total divided by [#RANKS], and never too high. They are exact below [#KEYS_MAX] keys.
/// *Not thread-safe.*
public final class HeavyHitters<K> {
    static final int RANKS = 512;
    static final int KEYS_MAX = 4 * RANKS;

    private final Map<K, Counts> table = new HashMap<>();

    /// The figures of one key.
    public static final class Counts {
        private long count;
        private long bytes;
        private long refused;
        private @Nullable String cause;
        private long paidCount;
        private long paidBytes;

        /// Whether [KnownSenders] has been told of it.
        boolean noted;

        void add(long moreCount, long moreBytes) {
            count += moreCount;
            bytes += moreBytes;
        }

        void addRefused(long more, @Nullable String code) {
            refused += more;
            cause = code == null ? cause : code;
        }

        public long count() {
            return count;
        }

        public long bytes() {
            return bytes;
        }

        public long refused() {
            return refused;
        }

        public @Nullable String cause() {
            return cause;
        }
    }

    /// Valid until the next call.
    Counts of(K key) {
        var counts = table.get(key);
        if (counts == null) {
            if (table.size() >= KEYS_MAX) {
                forgetLightKeys();
            }
            counts = new Counts();
            table.put(key, counts);
        }
        return counts;
    }

    private void forgetLightKeys() {
        long countPrice = price(each -> each.count - each.paidCount);
        long bytesPrice = price(each -> each.bytes - each.paidBytes);
        table.values().removeIf(each -> {
            each.paidCount = Math.min(each.count, each.paidCount + countPrice);
            each.paidBytes = Math.min(each.bytes, each.paidBytes + bytesPrice);
            return each.paidCount == each.count && each.paidBytes == each.bytes;
        });
    }

    private long price(ToLongFunction<Counts> weight) {
        var weights = table.values().stream().mapToLong(weight).toArray();
        Arrays.sort(weights);
        return weights[weights.length - RANKS];
    }

    /// The bound of the error holds for the sum too, as what keys have paid stays paid.
    void addAll(HeavyHitters<K> other) {
        other.table.forEach((key, theirs) -> {
            var counts = of(key);
            counts.add(theirs.count, theirs.bytes);
            counts.addRefused(theirs.refused, theirs.cause);
            counts.paidCount += theirs.paidCount;
            counts.paidBytes += theirs.paidBytes;
        });
    }

    public Map<K, Counts> all() {
        return Collections.unmodifiableMap(table);
    }
}
