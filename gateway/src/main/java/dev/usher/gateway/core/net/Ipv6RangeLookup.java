package dev.usher.gateway.core.net;

import java.util.Arrays;
/// Finds the range that covers an IPv6 address, by binary search in plain arrays.
///
/// It searches the upper halves of the addresses first: they differ for most starts, and each step needs
/// one comparison only. The lower halves are compared only where several starts share the address's upper
/// half. *Immutable.*

final class Ipv6RangeLookup {

    /// XOR with it turns unsigned order into signed order, which `<=` uses.
    private static final long SIGN_BIT = Long.MIN_VALUE;

    private final long[] highs;
    private final long[] lows;
    private final int[] rangeIndexes;

    Ipv6RangeLookup(DisjointIpRanges segments) {
        this.highs = Arrays.stream(segments.highs).map(high -> high ^ SIGN_BIT).toArray();
        this.lows = Arrays.stream(segments.lows).map(low -> low ^ SIGN_BIT).toArray();
        this.rangeIndexes = segments.rangeIndexes;
    }

    /// The index of the range that covers the address, or -1 when none does.
    int find(long high, long low) {
        long keyHigh = high ^ SIGN_BIT;
        long keyLow = low ^ SIGN_BIT;
        int slot = 0;
        int remaining = highs.length;
        while (remaining > 1) {
            int half = remaining >>> 1;
            slot = highs[slot + half] <= keyHigh ? slot + half : slot;
            remaining -= half;
        }
        boolean found = highs[slot] < keyHigh || lows[slot] <= keyLow;
        return rangeIndexes[found ? slot : findBelow(slot, keyHigh, keyLow)];
    }

    /// The slot of the last start at or below the key, which is known to lie below `slot`.
    private int findBelow(int slot, long keyHigh, long keyLow) {
        int from = 0;
        int to = slot - 1;
        while (from < to) {
            int middle = (from + to + 1) >>> 1;
            boolean below = highs[middle] < keyHigh || lows[middle] <= keyLow;
            from = below ? middle : from;
            to = below ? to : middle - 1;
        }
        return from;
    }
}
