package dev.usher.gateway.data.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.testkit.SeededRuns;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class RebalancePlannerTest {
    @Test
    void aReturnEvensTheLoadAtThePaceWithoutNeedlessMoves() {
        SeededRuns.forAll(500, random -> {
            int each = random.nextInt(random.nextBoolean() ? 4 : 500);
            int count = 2 + random.nextInt(14);
            int total = each * (count - 1);
            int percent = 1 + random.nextInt(30);
            var service = new SimulatedService(
                    IntStream.range(0, count).map(i -> i == 0 ? 0 : each).toArray());
            service.settings = new RebalanceSettings(true, percent, Duration.ZERO, Duration.ofSeconds(1));

            for (int second = 1; second <= 100 / count / percent + 2; second++) {
                assertThat(service.run(1)).isLessThanOrEqualTo(total * percent / 100 + 1);
            }

            assertThat(service.moves).isEqualTo(total / count);
            assertThat(IntStream.of(service.streams))
                    .allMatch(load -> load == total / count || load == total / count + 1);
            service.planner.request();
            assertThat(service.run(60)).isZero();
        });
    }

    @Test
    void aRoundEndsWhateverDirectorsAndAgentsDid() {
        SeededRuns.forAll(300, random -> {
            var service = new SimulatedService(
                    random.ints(2 + random.nextInt(6), 0, 200).toArray());
            service.reconnect = _ -> random.nextInt(2);
            for (int i = 0; i < 20; i++) {
                service.inRotation.put(random.nextInt(service.streams.length), random.nextBoolean());
                service.draining = random.nextInt(4) == 0;
                service.movable = random.nextInt(4) > 0;
                service.run(random.nextInt(30));
            }
            service.draining = false;
            service.planner.request();

            assertThat(service.run(300))
                    .isLessThanOrEqualTo(RebalancePlanner.PASSES_MAX
                            * IntStream.of(service.streams).sum());
            assertThat(service.planner.observe(service.inRotation, false, service.settings, service.time.nanos()))
                    .isFalse();
        });
    }

    @Test
    void aFlappingDirectorSoonGetsNoMoreStreams() {
        var service = new SimulatedService(0, 150, 150);
        for (int flap = 0; flap < 100; flap++) {
            service.inRotation.put(0, true);
            assertThat(service.run(30) > 0).isEqualTo(flap < 3);
            service.inRotation.put(0, false);
            service.streams = new int[] {0, 150, 150};
            service.run(5);
        }

        service.inRotation.put(0, true);
        assertThat(service.run(700)).isEqualTo(100);
    }

    @Test
    void aRequestOutlastsADrainAlsoWhenNotAutomatic() {
        var service = new SimulatedService(0, 150, 150);
        service.settings = new RebalanceSettings(false, 10, Duration.ofSeconds(10), Duration.ZERO);
        assertThat(service.run(60)).isZero();

        service.draining = true;
        service.planner.request();
        assertThat(service.run(600)).isZero();

        service.draining = false;
        assertThat(service.run(5)).isEqualTo(100);
    }

    @Test
    void streamsFollowAChangeOfTheWeights() {
        var service = new SimulatedService(100, 100, 100);
        assertThat(service.run(60)).isZero();

        service.weights.putAll(Map.of(0, 200, 2, 0));
        service.planner.onWeightsChanged(service.settings, service.time.nanos());

        assertThat(service.run(60)).isEqualTo(100);
        assertThat(service.streams).containsExactly(200, 100, 0);
    }

    private static final class SimulatedService {
        final RebalancePlanner<Integer> planner = new RebalancePlanner<>();
        final FakeTicker time = new FakeTicker();
        final Map<Integer, Boolean> inRotation = new HashMap<>();
        final Map<Integer, Integer> weights = new HashMap<>();
        RebalanceSettings settings = RebalanceSettings.DEFAULT;
        UnaryOperator<Integer> reconnect = target -> target;
        int[] streams;
        boolean draining;
        boolean movable = true;
        int moves;

        SimulatedService(int... streams) {
            this.streams = streams;
            IntStream.range(0, streams.length).forEach(i -> inRotation.put(i, true));
        }

        /// Returns how many streams moved.
        int run(int seconds) {
            int before = moves;
            for (int i = 0; i < 4 * seconds; i++) {
                time.advance(Duration.ofMillis(250));
                if (planner.observe(inRotation, draining, settings, time.nanos())) {
                    planner.step(
                                    one -> new RebalancePlanner.StreamLoad(
                                            streams[one], movable ? streams[one] : 0, weights.getOrDefault(one, 100)),
                                    settings,
                                    time.nanos())
                            .forEach(this::apply);
                }
            }
            return moves - before;
        }

        private void apply(RebalancePlanner.Move<Integer> move) {
            assertThat(movable && !draining).isTrue();
            assertThat(inRotation).containsEntry(move.from(), true).containsEntry(move.to(), true);
            streams[move.from()]--;
            streams[reconnect.apply(move.to())]++;
            moves++;
        }
    }
}
