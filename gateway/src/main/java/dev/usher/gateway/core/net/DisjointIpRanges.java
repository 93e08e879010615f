package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The ranges of one IP version, turned into sorted, disjoint segments: where each starts, and which range
/// covers it (-1: none).
///
/// A segment ends where the next one starts, so a look-up searches for the last start at or below an
/// address. Built by a sweep over all points where a range starts or has ended: a heap orders the ranges
/// open at a point by their place in the list, so the first declared one wins.
///
/// The starts ascend from the lowest address, so that every look-up finds one.
final class DisjointIpRanges {
    private record Start(long high, long low, int index) {
        IpAddress address() {
            return new IpAddress(high, low);
        }
    }

    /// The upper and the lower half of each segment's start.
    final long[] highs;

    final long[] lows;

    /// For each segment the index of its range in the list.
    final int[] rangeIndexes;

    DisjointIpRanges(List<IpRange> ranges, boolean v4) {
        var startHighs = LongStream.builder();
        var startLows = LongStream.builder();
        var indexes = IntStream.builder();
        var starts = sortedStarts(ranges, v4);
        var openRanges = new PriorityQueue<Integer>();
        int next = 0;
        int previous = Integer.MIN_VALUE;
        var point = v4 ? IpAddress.v4(0) : new IpAddress(0, 0);
        while (point != null) {
            while (next < starts.size() && starts.get(next).address().equals(point)) {
                openRanges.add(starts.get(next++).index);
            }
            while (!openRanges.isEmpty()
                    && ranges.get(openRanges.element()).last().compareTo(point) < 0) {
                openRanges.remove();
            }
            int covering = openRanges.isEmpty() ? -1 : openRanges.element();
            if (covering != previous) {
                startHighs.add(point.high());
                startLows.add(point.low());
                indexes.add(covering);
                previous = covering;
            }
            var end = covering < 0 ? null : successor(ranges.get(covering).last(), v4);
            var start = next < starts.size() ? starts.get(next).address() : null;
            point = end == null || (start != null && start.compareTo(end) < 0) ? start : end;
        }
        highs = startHighs.build().toArray();
        lows = startLows.build().toArray();
        rangeIndexes = indexes.build().toArray();
    }

    private static List<Start> sortedStarts(List<IpRange> ranges, boolean v4) {
        var starts = new ArrayList<Start>();
        for (int i = 0; i < ranges.size(); i++) {
            var range = ranges.get(i);
            if (range.v4() == v4) {
                starts.add(new Start(range.first().high(), range.first().low(), i));
            }
        }
        starts.sort((one, other) -> one.address().compareTo(other.address()));
        return starts;
    }

    /// The next address, or null when `address` is the last of its version.
    static @Nullable IpAddress successor(IpAddress address, boolean v4) {
        long low = address.low() + 1;
        var next = new IpAddress(low == 0 ? address.high() + 1 : address.high(), low);
        boolean overflow = v4 ? !next.v4() : next.high() == 0 && low == 0;
        return overflow ? null : next;
    }
}
