package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The ranges of one IP version, turned into sorted, disjoint segments: where each starts, and which range
/// covers it (-1: none).
///
/// A segment ends where the next one starts, so a look-up searches for the last start at or below an
/// address. Built by a sweep over all points where a range starts or has ended: a heap orders the ranges
/// open at a point by their place in the list, so the first declared one wins.
///
/// @param starts in ascending order; the first one is the lowest address, so that every look-up finds one
/// @param rangeIndexes for each segment the index of its range in the list
record DisjointIpRanges(List<IpAddress> starts, List<Integer> rangeIndexes) {

    static DisjointIpRanges of(List<IpRange> ranges, boolean v4) {
        var byStart = new ArrayList<Integer>();
        var points = new TreeSet<>(List.of(v4 ? IpAddress.v4(0) : new IpAddress(0, 0)));
        for (int i = 0; i < ranges.size(); i++) {
            var range = ranges.get(i);
            if (range.v4() == v4) {
                byStart.add(i);
                points.add(range.first());
                var end = successor(range.last(), v4);
                if (end != null) {
                    points.add(end);
                }
            }
        }
        byStart.sort(Comparator.comparing(i -> ranges.get(i).first()));
        return sweep(ranges, byStart, points);
    }

    private static DisjointIpRanges sweep(List<IpRange> ranges, List<Integer> byStart, TreeSet<IpAddress> points) {
        var starts = new ArrayList<IpAddress>();
        var rangeIndexes = new ArrayList<Integer>();
        var openRanges = new PriorityQueue<Integer>();
        int next = 0;
        int previous = Integer.MIN_VALUE;
        for (var point : points) {
            while (next < byStart.size()
                    && ranges.get(byStart.get(next)).first().equals(point)) {
                openRanges.add(byStart.get(next++));
            }
            while (!openRanges.isEmpty() && ranges.get(openRanges.peek()).last().compareTo(point) < 0) {
                openRanges.remove();
            }
            int covering = openRanges.isEmpty() ? -1 : openRanges.peek();
            if (covering != previous) {
                rangeIndexes.add(covering);
                starts.add(point);
                previous = covering;
            }
        }
        return new DisjointIpRanges(starts, rangeIndexes);
    }

    /// The next address, or null when `address` is the last of its version.
    static @Nullable IpAddress successor(IpAddress address, boolean v4) {
        long low = address.low() + 1;
        var next = new IpAddress(low == 0 ? address.high() + 1 : address.high(), low);
        boolean overflow = v4 ? !next.v4() : next.high() == 0 && low == 0;
        return overflow ? null : next;
    }
}
