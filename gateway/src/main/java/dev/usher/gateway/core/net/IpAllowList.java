package dev.usher.gateway.core.net;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A set of allowed IP ranges with fast look-up by address: sorted, disjoint segments in primitive arrays,
/// found by binary search.
///
/// Ranges may overlap; which of them an address belongs to is decided once, when the list is built
/// ([DisjointIpRanges]), in O(n log n). A look-up allocates nothing. IPv4 and IPv6 have separate arrays:
/// most lists are IPv4, and four bytes a segment stay in the CPU cache where sixteen would not. (A trie was
/// measured: 1.8 µs a look-up over 100,000 blocks against 0.1 µs.)
///
/// An empty list allows no address. *Immutable.*
public final class IpAllowList {

    private final List<IpRange> ranges;
    private final @Nullable SourceFile file;
    private final Ipv4RangeLookup v4;
    private final Ipv6RangeLookup v6;

    private IpAllowList(List<IpRange> ranges, @Nullable SourceFile file) {
        this.file = file;
        this.ranges = ranges;
        this.v4 = new Ipv4RangeLookup(new DisjointIpRanges(ranges, true));
        this.v6 = new Ipv6RangeLookup(new DisjointIpRanges(ranges, false));
    }

    /// @param ranges may overlap; [#find] returns the first one that covers an address
    public static IpAllowList of(List<IpRange> ranges) {
        return new IpAllowList(ranges instanceof SourceList ? ranges : List.copyOf(ranges), null);
    }

    /// These ranges, and then those of the file if there is one.
    public static IpAllowList of(List<IpRange> ranges, @Nullable SourceFile file) {
        if (file == null) {
            return of(ranges);
        }
        return new IpAllowList(
                ranges.isEmpty()
                        ? file.sources()
                        : new SourceList.Builder()
                                .addAll(ranges)
                                .addAll(file.sources())
                                .build(),
                file);
    }

    /// The list of all ranges of `lists`, without duplicates except among those of files.
    public static IpAllowList union(List<IpAllowList> lists) {
        if (lists.size() == 1) {
            return lists.getFirst();
        }
        var all = new SourceList.Builder()
                .addAll(lists.stream()
                        .filter(list -> list.file == null)
                        .flatMap(list -> list.ranges.stream())
                        .distinct()
                        .toList());
        lists.stream().filter(list -> list.file != null).forEach(list -> all.addAll(list.ranges));
        return of(all.build());
    }

    /// The index in [#ranges()] of the range that covers `address`, or -1 when none does.
    public int find(IpAddress address) {
        return address.v4() ? v4.find((int) address.low()) : v6.find(address.high(), address.low());
    }

    public boolean contains(IpAddress address) {
        return find(address) >= 0;
    }

    /// The range that covers `address`, with its file and line if it has one; null when none does.
    public @Nullable String describeEntry(IpAddress address) {
        int index = find(address);
        if (index < 0) {
            return null;
        }
        int line = ranges instanceof SourceList read ? read.line(index) : SourceList.NO_LINE;
        return ranges.get(index).text()
                + (file == null || line == SourceList.NO_LINE ? "" : " (" + file + ", line " + line + ")");
    }

    public boolean hasSameEntriesAs(IpAllowList other) {
        if (!Objects.equals(file, other.file)) {
            return false;
        }
        return ranges instanceof SourceList own && other.ranges instanceof SourceList others
                ? own.isSameAs(others)
                : ranges.equals(other.ranges);
    }

    /// The ranges in the order given.
    public List<IpRange> ranges() {
        return ranges;
    }
}
