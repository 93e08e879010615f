package dev.usher.gateway.core.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class SourceListTest {

    @Test
    void givesBackEachSourceWithItsLine() {
        for (long seed = 0; seed < 1_000; seed++) {
            var random = new Random(seed);
            var ranges = randomRanges(random, random.nextInt(40));
            var lines = random.ints(ranges.size(), 0, 1 << random.nextInt(31)).toArray();
            var builder = new SourceList.Builder();
            IntStream.range(0, lines.length).forEach(i -> builder.add(ranges.get(i), lines[i]));

            var list = builder.build();

            assertThat(list).as("seed %d", seed).isEqualTo(ranges);
            assertThat(IntStream.range(0, lines.length).map(list::line).toArray())
                    .isEqualTo(lines);
        }
    }

    @Test
    void aLongListDerivesTextsThatMeanTheSameAddresses() {
        var usual = List.of("192.0.2.1", "10.0.0.0/8", "0.0.0.0/0", "10.0.0.1-10.0.0.2", "::/0", "2001:db8::/64");
        var ranges = Stream.concat(
                        usual.stream().map(IpRange::parse),
                        randomRanges(new Random(1), PackedSources.SPELLED_MAX).stream())
                .toList();

        var list = listOf(ranges);

        assertThat(list.subList(0, usual.size())).map(IpRange::text).isEqualTo(usual);
        assertThat(list.stream().map(range -> IpRange.parse(range.text()).bounds()))
                .isEqualTo(ranges.stream().map(IpRange::bounds).toList());
    }

    @Test
    void listsThatShareTheirPartsAllowWhatAPlainListAllows() {
        for (long seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var own = randomRanges(random, random.nextInt(3));
            var next = randomRanges(random, 1 + random.nextInt(4));
            var earlier = randomRanges(random, random.nextInt(4));
            var plain = IpAllowList.of(Stream.of(own, next.subList(0, next.size() - 1), earlier)
                    .flatMap(List::stream)
                    .toList());

            var joined = allowList(own, listOf(next).withoutLastLine().withRestOf(listOf(earlier)));

            for (var range : randomRanges(random, 50)) {
                assertThat(joined.contains(range.first())).as("seed %d", seed).isEqualTo(plain.contains(range.first()));
            }
        }
    }

    @Test
    void longListsAreJoinedWithoutLosingASourceOrItsLine() {
        var next = listOf(addresses(1, 60_000));
        var earlier = listOf(addresses(2, 60_000));
        var both = allowList(addresses(3, 1), next.withRestOf(earlier));

        var union = IpAllowList.union(List.of(both, allowList(addresses(4, 1), next), IpAllowList.of(addresses(5, 1))));

        assertThat(both.describeEntry(IpAddress.v4(2 << 24 | 20))).isEqualTo("2.0.0.20 (list, line 11)");
        assertThat(both.describeEntry(IpAddress.v4(3 << 24))).isEqualTo("3.0.0.0");
        assertThat(union.ranges()).hasSize(120_003);
        assertThat(IntStream.rangeClosed(1, 6).filter(octet -> union.contains(IpAddress.v4(octet << 24))))
                .containsExactly(1, 2, 3, 4, 5);
    }

    /// Ranges that touch no other take the most, and lines far apart stand for labels and comments.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLongestListKeepsAtMostTenMibInTwentyFiveClusters(boolean v4) throws IllegalAccessException {
        var file = longestList(v4);
        var lists = IntStream.range(0, 25)
                .mapToObj(cluster -> allowList(addresses(cluster, 1), file))
                .toList();
        var union = IpAllowList.union(lists);

        var seen = Collections.newSetFromMap(new IdentityHashMap<>());
        assertThat(reachableBytes(union, seen) + reachableBytes(lists.toArray(), seen))
                .isBetween(4L << 20, v4 ? 5L << 20 : 10L << 20);
    }

    private static SourceList longestList(boolean v4) {
        var builder = new SourceList.Builder();
        for (int i = 0; i < SourceFile.SOURCES_MAX; i++) {
            var first = v4 ? IpAddress.v4(i << 8) : new IpAddress(-i - 1L, -1000);
            var last = new IpAddress(first.high(), first.low() + 100);
            builder.add(new IpRange(first + "-" + last, first, last), 300 * i);
        }
        return builder.build();
    }

    /// Adds up the objects that `root` reaches, each with a generous size for its header and fields.
    private static long reachableBytes(@Nullable Object root, Set<Object> seen) throws IllegalAccessException {
        if (root == null || !seen.add(root)) {
            return 0;
        }
        long bytes = 64;
        switch (root) {
            case long[] values -> bytes += (long) Long.BYTES * values.length;
            case int[] values -> bytes += (long) Integer.BYTES * values.length;
            case String text -> bytes += text.length();
            case BitSet bits -> bytes += bits.size() / Byte.SIZE;
            case Path _, TableNotes _ -> {}
            case Object[] items -> {
                for (var item : items) {
                    bytes += Long.BYTES + reachableBytes(item, seen);
                }
            }
            default -> {
                // This fails for any other class of the JDK, so that nothing goes uncounted.
                for (var field : root.getClass().getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive()) {
                        field.setAccessible(true);
                        bytes += reachableBytes(field.get(root), seen);
                    }
                }
            }
        }
        return bytes;
    }

    private static IpAllowList allowList(List<IpRange> own, SourceList file) {
        return IpAllowList.of(own, new SourceFile(Path.of("list"), file));
    }

    private static SourceList listOf(List<IpRange> ranges) {
        var builder = new SourceList.Builder();
        IntStream.range(0, ranges.size()).forEach(i -> builder.add(ranges.get(i), i + 1));
        return builder.build();
    }

    private static List<IpRange> addresses(int firstOctet, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> IpAddress.v4(firstOctet << 24 | 2 * i))
                .map(address -> new IpRange(address.toString(), address, address))
                .toList();
    }

    /// The addresses lie at the ends of the address space and of its halves, so that ranges touch, nest and repeat.
    private static List<IpRange> randomRanges(Random random, int count) {
        return Stream.generate(() -> {
                    boolean v4 = random.nextBoolean();
                    var ends = Stream.generate(() -> v4
                                    ? IpAddress.v4(random.nextInt(-8, 8))
                                    : new IpAddress(random.nextInt(-1, 2), random.nextInt(-4, 4)))
                            .limit(2)
                            .sorted()
                            .toList();
                    return new IpRange(ends.getFirst() + "-" + ends.getLast(), ends.getFirst(), ends.getLast());
                })
                .limit(count)
                .toList();
    }
}
