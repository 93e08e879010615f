package dev.usher.gateway.data.policy;

import static dev.usher.gateway.data.policy.SimulatedFlood.BODY_BYTES;
import static dev.usher.gateway.data.policy.SimulatedFlood.CAPACITY;
import static dev.usher.gateway.data.policy.SimulatedFlood.refusedPercent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.usher.gateway.data.policy.SimulatedFlood.Agent;
import dev.usher.gateway.data.policy.SimulatedFlood.Limit;
import dev.usher.gateway.testkit.SeededRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/// Two quiet tenants each send a tenth of the Directors' capacity, and others flood them.
@Tag("full")
class FairShareSim {
    private static final int SEEDS = 5;

    private static void simulate(BiConsumer<SimulatedFlood, List<Agent>> scenario) {
        simulate(Limit.STEADY, 1, scenario);
    }

    private static void simulate(Limit limit, int gateways, BiConsumer<SimulatedFlood, List<Agent>> scenario) {
        SeededRuns.forAll(SEEDS, random -> {
            var flood = new SimulatedFlood(random, limit, gateways);
            scenario.accept(flood, addQuietTenants(flood));
        });
    }

    private static List<Agent> addQuietTenants(SimulatedFlood flood) {
        return List.of(flood.add(CAPACITY / 10.0), flood.add(CAPACITY / 10.0));
    }

    /// The bounds of each kind of flood, with some room above the worst of 300 seeds. Quiet tenants lose less than
    /// `usual` percent of their requests in all but `unusual` percent of the floods, and never `worst` percent.
    ///
    /// The refusals count from the flood's first moment, so they include those from which the gateway learns. That
    /// sometimes takes long if Agents repeat and Directors refuse for whole seconds; decision 0075 says why.
    private static final String FLOODS = """
            # limit                | gateways | flooders | repeats | unequal bodies | usual | unusual | worst
            STEADY                 | 1        | 1        | false   | false          | 2     | 0       | 2
            STEADY                 | 1        | 1        | true    | false          | 2     | 0       | 2
            STEADY                 | 1        | 2        | false   | true           | 2     | 0       | 2
            STEADY                 | 2        | 1        | false   | false          | 2     | 1       | 10
            STEADY                 | 2        | 2        | true    | true           | 2     | 1       | 10
            TIGHT                  | 1        | 1        | false   | false          | 2     | 0       | 2
            TIGHT                  | 2        | 1        | true    | false          | 2     | 1       | 10
            WHOLE_SECONDS          | 1        | 1        | false   | false          | 8     | 1       | 10
            WHOLE_SECONDS          | 1        | 2        | true    | true           | 8     | 15      | 25
            WHOLE_SECONDS          | 2        | 1        | true    | true           | 8     | 15      | 25
            WHOLE_SECONDS_TOGETHER | 1        | 1        | false   | false          | 8     | 1       | 10
            WHOLE_SECONDS_TOGETHER | 2        | 2        | false   | true           | 8     | 1       | 10
            WHOLE_SECONDS_TOGETHER | 1        | 1        | true    | false          | 10    | 10      | 25
            """;

    /// One row of [#FLOODS].
    private record FloodKind(
            Limit limit,
            int gateways,
            int flooders,
            boolean repeats,
            boolean unequal,
            int usualPercent,
            int unusualFloodsPercent,
            int worstPercent) {

        static FloodKind of(ArgumentsAccessor row) {
            return new FloodKind(
                    row.get(0, Limit.class),
                    row.getInteger(1),
                    row.getInteger(2),
                    row.getBoolean(3),
                    row.getBoolean(4),
                    row.getInteger(5),
                    row.getInteger(6),
                    row.getInteger(7));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = FLOODS)
    void quietTenantsAreServedAndTheCapacityIsUsed(ArgumentsAccessor row) {
        assertBounds(FloodKind.of(row), SEEDS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = FLOODS)
    @Tag("soak")
    @Tag("simulations")
    void theBoundsHoldForManySeeds(ArgumentsAccessor row) {
        assertBounds(FloodKind.of(row), 300);
    }

    private static void assertBounds(FloodKind kind, int seeds) {
        var refusedPercents = new ArrayList<Double>();
        SeededRuns.forAll(seeds, random -> {
            var flood = new SimulatedFlood(random, kind.limit(), kind.gateways());
            var quiet = addQuietTenants(flood);
            flood.run(5);
            IntStream.range(0, kind.flooders()).forEach(_ -> flood.add(4.0 * CAPACITY / kind.flooders()));
            for (var agent : flood.agents) {
                agent.repeats = kind.repeats();
                agent.bodyBytes = () -> kind.unequal() ? (int) (random.nextExponential() * BODY_BYTES) : BODY_BYTES;
            }

            flood.run(180);

            assertThat(refusedPercent(quiet)).isLessThan(kind.worstPercent());
            assertThat(flood.usedPercent()).isGreaterThanOrEqualTo(90);
            refusedPercents.add(refusedPercent(quiet));
        });
        // Three standard deviations allow for the luck of the seeds, so that the bound does not depend on them.
        double expected = seeds * kind.unusualFloodsPercent() / 100.0;
        assertThat(refusedPercents)
                .filteredOn(percent -> percent >= kind.usualPercent())
                .hasSizeLessThanOrEqualTo((int) Math.round(expected + 3 * Math.sqrt(expected)));
    }

    /// The first estimate rests on few requests, so it needs many seeds to show a limit that is cut too far.
    @Test
    void quietTenantsAreServedAndTheCapacityIsUsedInTheFirstMinute() {
        SeededRuns.forAll(100, random -> {
            var flood = new SimulatedFlood(random, Limit.ONE_SECOND, 1);
            var quiet = flood.add(CAPACITY / 5.0);
            flood.add(4 * CAPACITY);
            flood.run(2);

            flood.run(50);

            assertThat(refusedPercent(List.of(quiet))).isLessThan(2);
            assertThat(flood.usedPercent()).isGreaterThanOrEqualTo(90);
        });
    }

    @ParameterizedTest
    @CsvSource({"WHOLE_SECONDS, 1", "WHOLE_SECONDS_TOGETHER, 1", "WHOLE_SECONDS_TOGETHER, 2"})
    void repeatingAgentsAreServedOnceTheCapacityIsKnown(Limit limit, int gateways) {
        simulate(limit, gateways, (flood, quiet) -> {
            flood.run(5);
            flood.add(4 * CAPACITY);
            flood.agents.forEach(each -> each.repeats = true);
            flood.run(20);

            flood.run(100);

            assertThat(refusedPercent(quiet)).isLessThan(6);
            assertThat(flood.usedPercent()).isGreaterThanOrEqualTo(90);
        });
    }

    @Test
    void anOutageAfterOneOfATenantsRegularBurstsHoldsBackNobody() {
        simulate((flood, _) -> {
            var bursty = flood.add(0.5 * CAPACITY);
            for (int burst = 0; burst < 6; burst++) {
                flood.run(10);
                IntStream.range(0, 2 * CAPACITY).forEach(_ -> bursty.send());
            }
            flood.run(0.1);
            flood.down = true;
            flood.run(5);
            flood.down = false;

            flood.run(30);

            assertThat(flood.lastHeld).isNegative();
        });
    }

    @Test
    void withoutTheSettingQuietTenantsAreRefusedAndTheFlooderIsKnown() {
        simulate((flood, quiet) -> {
            flood.enforced = false;
            var flooder = flood.add(4 * CAPACITY);

            flood.run(30);

            assertThat(flood.lastHeld).isNegative();
            assertThat(refusedPercent(quiet)).isGreaterThan(65);
            assertThat(Objects.requireNonNull(flood.share()).dominant()).isEqualTo(flooder.tenant);
        });
    }

    @Test
    void floodersGetEqualBytesWhateverTheSizeOfTheirRequests() {
        simulate((flood, quiet) -> {
            var small = flood.add(10 * CAPACITY);
            small.bodyBytes = () -> BODY_BYTES / 4;
            var large = flood.add(CAPACITY / 2.0);
            large.bodyBytes = () -> BODY_BYTES * 4;
            flood.run(10);

            flood.run(60);

            assertThat(small.takenBytes).isCloseTo(large.takenBytes, withinPercentage(15));
            assertThat(quiet).allMatch(each -> each.held == 0);
        });
    }

    @Test
    void aTenantWithRareLargeBatchesIsNotHeldBack() {
        simulate((flood, _) -> {
            flood.add(4 * CAPACITY);
            var rare = flood.add(0);
            rare.bodyBytes = () -> 2 * CAPACITY * BODY_BYTES;
            flood.every(10, rare::send);

            flood.run(120);

            assertThat(rare.sent).isEqualTo(12);
            assertThat(rare.held).isZero();
            assertThat(flood.lastHeld).isGreaterThan(119);
        });
    }

    @Test
    void aFlooderIsFoundAmongMoreTenantsThanTheTableHolds() {
        simulate((flood, _) -> {
            var many = IntStream.range(0, 3 * TenantShares.TENANTS_MAX)
                    .mapToObj(_ -> flood.add(0.01))
                    .toList();
            flood.run(5);
            flood.add(4 * CAPACITY);

            flood.run(200);

            assertThat(refusedPercent(many)).isLessThan(2);
            assertThat(flood.usedPercent()).isGreaterThanOrEqualTo(90);
        });
    }

    @Test
    void aSingleTenantIsNotHeldBack() {
        SeededRuns.forAll(SEEDS, random -> {
            var flood = new SimulatedFlood(random, Limit.STEADY, 1);
            flood.add(4 * CAPACITY);

            flood.run(30);

            assertThat(flood.lastHeld).isNegative();
        });
    }

    @Test
    void aFlooderThatIsLeftAloneIsReleased() {
        simulate((flood, quiet) -> {
            var flooder = flood.add(4 * CAPACITY);
            flood.run(10);
            quiet.forEach(each -> each.perSecond = 1e-9);
            flood.run(65);

            flood.run(10);

            assertThat(flood.lastHeld).isPositive();
            assertThat(flooder.held).isZero();
        });
    }

    @Test
    void oneTenantsQuotaHoldsBackNobody() {
        simulate((flood, quiet) -> {
            flood.add(4 * CAPACITY).overQuota = true;
            quiet.getFirst().overQuota = true;

            flood.run(30);

            assertThat(flood.lastHeld).isNegative();
        });
    }

    @ParameterizedTest
    @CsvSource({"1", "3", "10", "40"})
    void anOutageAndItsEndHoldBackNobody(int seconds) {
        simulate((flood, _) -> {
            flood.add(0.6 * CAPACITY);
            flood.run(5);
            flood.down = true;
            flood.run(seconds);
            flood.down = false;

            flood.run(30);

            assertThat(flood.lastHeld).isNegative();
        });
    }

    @Test
    void anOutageDuringAFloodSuspendsTheLimit() {
        simulate((flood, quiet) -> {
            var flooder = flood.add(4 * CAPACITY);
            flood.run(20);
            flood.down = true;
            flood.run(2.1);

            flood.run(6);
            assertThat(flooder.held).isZero();

            flood.down = false;
            flood.run(60);
            assertThat(refusedPercent(quiet)).isLessThan(2);
            assertThat(flood.usedPercent()).isGreaterThan(75);
        });
    }

    /// A limit that never gave up would fall until nearly everything is held back. With most seeds, no quiet tenant is
    /// held back at all; in the worst of 300, one is for 2.4 % of its requests.
    @Test
    void refusalsThatDoNotDependOnTheLoadHoldBackLittle() {
        simulate((flood, quiet) -> {
            flood.flakiness = 0.2;
            var heavy = flood.add(0.6 * CAPACITY);

            flood.run(300);

            assertThat(heavy.held).isLessThan(heavy.sent / 5);
            assertThat(quiet).allMatch(each -> each.held < each.sent * 3 / 100);
        });
    }

    @ParameterizedTest
    @CsvSource({"STEADY, 1", "STEADY, 2", "WHOLE_SECONDS, 1", "WHOLE_SECONDS_TOGETHER, 1"})
    void nobodyIsHeldBackSoonAfterAFlood(Limit limit, int gateways) {
        simulate(limit, gateways, (flood, _) -> {
            var flooder = flood.add(4 * CAPACITY);
            flood.run(40);
            assertThat(flooder.held).isPositive();
            flooder.perSecond = CAPACITY / 5.0;

            flood.run(10);
            var share = flood.share();
            assertThat(share == null ? List.<Tenant>of() : share.held(flood.nanos()))
                    .isEmpty();

            flood.run(20);
            assertThat(flood.lastHeld).isLessThan(45);
            assertThat(flood.share()).isNull();
        });
    }
}
