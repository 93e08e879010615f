package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredDenyListTest {
    private static final List<IpRange> RANGES = Stream.of(
                    "0.0.0.0/0",
                    "::/0",
                    "0.0.0.0",
                    "255.255.255.255",
                    "10.0.0.0/8",
                    "10.1.2.3",
                    "10.1.2.0-10.1.2.3",
                    "::ffff:10.2.0.0/112",
                    "::fffe:0:0/95",
                    "::",
                    "2001:db8::/32",
                    "2001:db8::/64",
                    "ffff::/16")
            .map(IpRange::parse)
            .toList();

    @Test
    void bothListsAreReadBack() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var row = row(random.nextBoolean(), someRanges(random), someRanges(random));

            var read = ClusterColumns.read(ClusterColumns.write(row)::get);

            assertThat(read.settings().access())
                    .as("seed %d", seed)
                    .isEqualTo(row.settings().access());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listsThatAreNotUnderstoodAdmitNobody(boolean restricted) {
        var columns = ClusterColumns.write(
                row(restricted, List.of(IpRange.parse("10.0.0.0/8")), List.of(IpRange.parse("10.1.2.3"))));
        columns.put("settings", String.valueOf(columns.get("settings")).replace("10.1.2.3", "country:xx"));

        var row = ClusterColumns.read(columns::get);

        assertThat(row.unreadable()).isNotNull();
        assertThat(row.settings().access().restriction().admitsNobody()).isTrue();
    }

    @Test
    void twoListsOfTheLargestSizeAreReadBack() {
        var ranges = IntStream.range(0, 20_000)
                .mapToObj(i -> IpRange.parse("2001:db8:aaaa:bbbb:cccc:dddd:%x:1".formatted(i)))
                .toList();
        var row = row(true, ranges.subList(0, 10_000), ranges.subList(10_000, 20_000));

        var read = ClusterColumns.read(ClusterColumns.write(row)::get);

        assertThat(read.unreadable()).isNull();
        assertThat(read.settings().access().deny()).hasSize(10_000);
    }

    @Test
    void theListsOfARowAreHeldOnceHoweverOftenItIsRead() {
        for (var denied : List.of(RANGES.subList(4, 8), List.<IpRange>of())) {
            RowFormat.Columns columns = ClusterColumns.write(row(true, RANGES.subList(0, 4), denied))::get;

            var first = ClusterColumns.read(columns).settings().access();
            var second = ClusterColumns.read(columns).settings().access();

            assertThat(second.restriction().sources())
                    .isSameAs(first.restriction().sources());
            assertThat(second.deny()).isSameAs(first.deny()).isEqualTo(denied);
        }
    }

    private static List<IpRange> someRanges(Random random) {
        return RANGES.stream().filter(_ -> random.nextInt(4) == 0).toList();
    }

    private static ClusterRow row(boolean enabled, List<IpRange> allowed, List<IpRange> denied) {
        var access = new ClusterAccessSettings(
                new ClusterAccessSettings.Restriction(enabled, allowed), denied, ClusterAccessSettings.OPEN.tokens());
        var settings = ClusterFixtures.settings(new ClusterName("eu-west"), ManagementMode.MANAGED, List.of());
        return new ClusterRow(settings.withAccess(access), 1, 0);
    }
}
