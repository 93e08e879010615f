package dev.usher.gateway.data.policy;

import static dev.usher.gateway.data.policy.SimulatedFlood.BODY_BYTES;
import static dev.usher.gateway.data.policy.SimulatedFlood.CAPACITY;
import static dev.usher.gateway.data.policy.SimulatedFlood.refusedPercent;
import static dev.usher.gateway.data.policy.SimulatedFlood.sender;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.policy.SimulatedFlood.Agent;
import dev.usher.gateway.data.policy.SimulatedFlood.Limit;
import dev.usher.gateway.testkit.SeededRuns;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that fair shares protect quiet tenants from a flood, and that they do no harm around other faults.
@Tag("full")
class FairShareSim {
    private static final int SEEDS = 2;

    /// The percentage of the quiet tenants' requests that a flood of three minutes may cost, on average and in the
    /// worst case, and the percentage of the capacity that it must use.
    private static final String FLOODS = """
            # limit                | gateways | flooders | repeats | mean | worst | used
            STEADY                 | 1        | 1        | false   | 2    | 2     | 97
            STEADY                 | 2        | 2        | true    | 2    | 2     | 97
            TIGHT                  | 1        | 1        | true    | 2    | 2     | 97
            WHOLE_SECONDS          | 2        | 1        | false   | 4    | 4     | 92
            WHOLE_SECONDS          | 1        | 2        | true    | 4    | 10    | 92
            WHOLE_SECONDS_TOGETHER | 1        | 1        | false   | 4    | 4     | 92
            WHOLE_SECONDS_TOGETHER | 2        | 1        | true    | 8    | 15    | 92
            """;

    /// Runs a scenario in which two quiet tenants each send a tenth of the Directors' capacity.
    private static void simulate(BiConsumer<SimulatedFlood, List<Agent>> scenario) {
        SeededRuns.forAll(SEEDS, random -> {
            var flood = new SimulatedFlood(random.nextLong(), Limit.STEADY, 1, 2);
            scenario.accept(flood, List.of(flood.add(CAPACITY / 10.0), flood.add(CAPACITY / 10.0)));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = FLOODS)
    void quietTenantsAreServedAndTheCapacityIsUsed(ArgumentsAccessor row) {
        SeededRuns.forAll(1, random -> checkFlood(row, random));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = FLOODS)
    @Tag("soak")
    @Tag("simulations")
    void theBoundsOfFloodsHoldForManySeeds(ArgumentsAccessor row) {
        double[] sum = {0};
        SeededRuns.forAll(40, random -> sum[0] += checkFlood(row, random));

        assertThat(sum[0] / 40).isLessThan(row.getInteger(4));
    }

    /// Returns the percentage of the quiet tenants' requests that were refused.
    private static double checkFlood(ArgumentsAccessor row, Random random) {
        var flood = new SimulatedFlood(random.nextLong(), row.get(0, Limit.class), row.getInteger(1), 2);
        var quiet = List.of(flood.add(CAPACITY / 10.0), flood.add(CAPACITY / 10.0));
        flood.run(5);
        int flooders = row.getInteger(2);
        IntStream.range(0, flooders).forEach(_ -> flood.add(4.0 * CAPACITY / flooders));
        for (var agent : flood.agents) {
            agent.repeats = row.getBoolean(3);
            agent.unequal = true;
        }

        flood.run(180);

        double percent = refusedPercent(quiet);
        assertThat(percent).isLessThan(row.getInteger(5));
        assertThat(flood.usedPercent()).isGreaterThanOrEqualTo(row.getInteger(6));

        flood.agents.forEach(each -> each.perSecond = CAPACITY / 10.0);
        flood.run(60);

        assertThat(flood.lastHeld - flood.lastRefusedByDirector).isLessThan(8);
        assertThat(flood.measures()).isFalse();
        return percent;
    }

    @Test
    void nobodyIsHarmedAmongRandomTenantsAndFaults() {
        SeededRuns.forAll(10, random -> compareWithTheSettingOff(random.nextLong()));
    }

    @Test
    @Tag("soak")
    @Tag("simulations")
    void nobodyIsHarmedForManySeeds() {
        SeededRuns.forAll(300, random -> compareWithTheSettingOff(random.nextLong()));
    }

    private static void compareWithTheSettingOff(long seed) {
        var off = drawAndRun(seed, false);
        var on = drawAndRun(seed, true);

        assertThat(on.lastHeld - on.lastRefusedByDirector).isLessThan(8);
        // Further offers use up a limit that counts refusals; decision 0092 says what that costs.
        int factor = on.limit == Limit.COUNTS_REFUSALS ? 2 : 1;
        assertThat(failed(on.agents))
                .as("refusals of all before %s", on.limit)
                .isLessThanOrEqualTo(factor * tolerated(failed(off.agents)));
        for (int i = 0; i < on.agents.size(); i++) {
            var agent = on.agents.get(i);
            if (agent.refusedOffers == 0) {
                assertThat(agent.failed()).as("refusals of a spared sender").isZero();
            }
            if (on.limit != Limit.COUNTS_REFUSALS
                    && agent.failed() > tolerated(off.agents.get(i).failed())) {
                assertThat(failed(lighterThan(agent, on)))
                        .as("refusals of the senders that are lighter than one that has lost")
                        .isLessThan(failed(lighterThan(agent, off)));
            }
        }
    }

    /// Returns 1.2 times `refusals`, with three standard deviations for the chance in two runs.
    private static long tolerated(long refusals) {
        return (long) (1.2 * refusals + 3 * Math.sqrt(2.0 * (refusals + 1)));
    }

    private static long failed(List<Agent> agents) {
        return agents.stream().mapToLong(Agent::failed).sum();
    }

    private static List<Agent> lighterThan(Agent agent, SimulatedFlood flood) {
        return flood.agents.stream()
                .filter(each -> each.perSecond * each.bodyBytes < agent.perSecond * agent.bodyBytes)
                .toList();
    }

    /// Draws Directors, gateways, senders that mostly fit into the capacity, and one fault, and runs them.
    private static SimulatedFlood drawAndRun(long seed, boolean enabled) {
        var random = new Random(seed);
        var limit = List.of(Limit.values()).get(random.nextInt(Limit.values().length));
        var flood = new SimulatedFlood(random.nextLong(), limit, random.nextInt(1, 3), random.nextInt(1, 5));
        flood.enabled = enabled;
        double[] weights = random.doubles(random.nextInt(1, 9))
                .map(each -> Math.exp(4 * each))
                .toArray();
        double sum =
                IntStream.range(0, weights.length).mapToDouble(i -> weights[i]).sum();
        double load = CAPACITY * random.nextDouble(0.2, 0.7);
        for (int i = 0; i < weights.length; i++) {
            double size = random.nextDouble(0.5, 2);
            var agent = flood.add(load * weights[i] / sum / size);
            agent.bodyBytes = (int) (size * BODY_BYTES);
            agent.unequal = random.nextBoolean();
            agent.sender = sender("t" + random.nextInt(5), random.nextInt(2), i);
        }
        flood.run(5);
        double seconds = random.nextDouble(1, 20);
        switch (random.nextInt(6)) {
            case 0 -> flood.disturb(flood.directors, random.nextDouble(), seconds / 4);
            case 1 -> flood.disturb(flood.directors, 1, seconds);
            case 2 -> flood.disturb(flood.directors.subList(0, 1), random.nextDouble(), seconds);
            case 3 ->
                flood.agents.stream()
                        .filter(each -> List.of("t0", "t1")
                                .contains(each.sender.tenant().name()))
                        .forEach(each -> each.quota = each.perSecond * random.nextDouble(0.1, 0.9));
            case 4 -> flood.agents.forEach(each -> each.quota = each.sender.signal() == 0 ? 0 : each.quota);
            default -> flood.add(CAPACITY * random.nextDouble(0.5, 5));
        }
        flood.run(40);
        return flood;
    }

    @ParameterizedTest
    @CsvSource({"0.9, 3", "0.5, 2", "1, 3", "1, 20", "1, 60", "0.2, 120", "0.5, 120"})
    void aBlipOrAnOutageCostsAtMostAFifthMore(double refusedPart, int seconds) {
        long[] failed = new long[2];
        SeededRuns.forAll(5, random -> {
            long seed = random.nextLong();
            for (int on = 0; on < 2; on++) {
                var flood = new SimulatedFlood(seed, Limit.STEADY, 1, 2);
                flood.enabled = on == 1;
                IntStream.of(50, 12, 3).forEach(flood::add);
                flood.disturb(flood.directors, refusedPart, seconds);
                flood.run(seconds + 20);
                failed[on] += failed(flood.agents);
            }
        });

        assertThat((double) failed[1]).isLessThanOrEqualTo(1.2 * failed[0]);
    }

    @Test
    void twoTenantsAboveTheirQuotasCostAThirdOneNothing() {
        simulate((flood, quiet) -> {
            flood.add(50).quota = 10;
            quiet.getFirst().quota = 3;
            var innocent = flood.add(40);

            flood.run(60);

            assertThat(innocent.failed()).isZero();
        });
    }

    @Test
    void blockedTracesCostNoLogs() {
        simulate((flood, quiet) -> {
            var logs = flood.add(40);
            var traces = flood.add(40);
            traces.sender = new FairShare.Sender(logs.sender.tenant(), 1, logs.sender.address());
            traces.quota = 0;
            quiet.getFirst().quota = 0;

            flood.run(60);

            assertThat(logs.failed()).isZero();
        });
    }

    @ParameterizedTest
    @CsvSource({"shop", "other"})
    void aSenderIsServedBesideAFlooderWithTheSameToken(String secondTenant) {
        simulate((flood, quiet) -> {
            flood.add(4 * CAPACITY).sender = sender("shop", 0, 1);
            quiet.getFirst().sender = sender("shop", 0, 2);
            quiet.getLast().sender = sender(secondTenant, 0, 3);

            flood.run(120);

            assertThat(refusedPercent(quiet)).isLessThan(2);
        });
    }

    @Test
    void aTenantThatFloodsFromManyAddressesIsHeldBack() {
        simulate((flood, quiet) -> {
            IntStream.range(0, 200).forEach(i -> flood.add(2).sender = sender("fleet", 0, i));

            flood.run(120);

            assertThat(refusedPercent(quiet)).isLessThan(2);
        });
    }

    @Test
    void aTenantWithRareLargeBatchesIsNotHeldBack() {
        simulate((flood, _) -> {
            var flooder = flood.add(4 * CAPACITY);
            var rare = flood.add(0);
            rare.bodyBytes = 2 * CAPACITY * BODY_BYTES;
            flood.every(10, rare::send);

            flood.run(120);

            assertThat(rare.sent).isEqualTo(12);
            assertThat(rare.held).isZero();
            assertThat(flooder.held).isPositive();
        });
    }

    @Test
    void aFlooderIsFoundAmongMoreTenantsThanTheTableHolds() {
        simulate((flood, _) -> {
            var many = IntStream.range(0, 8 * FairShare.FLOWS_MAX)
                    .mapToObj(_ -> flood.add(0.01))
                    .toList();
            many.forEach(each -> each.bodyBytes = BODY_BYTES / 10);
            var flooder = flood.add(4 * CAPACITY);

            flood.run(40);

            assertThat(flooder.held).isGreaterThan(flooder.sent / 3);
            assertThat(many).allMatch(each -> each.held == 0);
        });
    }

    @Test
    void aSingleSenderIsNeitherHeldBackNorOfferedAgain() {
        var flood = new SimulatedFlood(1, Limit.STEADY, 1, 2);
        var only = flood.add(4 * CAPACITY);

        flood.run(30);

        assertThat(only.held).isZero();
        assertThat(only.refusedOffers).isEqualTo(only.refused).isPositive();
    }
}
