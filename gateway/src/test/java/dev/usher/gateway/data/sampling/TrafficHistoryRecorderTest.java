package dev.usher.gateway.data.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.ClusterDays;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.status.TrafficSeries;
import dev.usher.gateway.core.status.TrafficStep;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.count.TrafficSample;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrafficHistoryRecorderTest {
    private final FakeTicker time = new FakeTicker();
    private final SnapshotHolder snapshots = new SnapshotHolder();
    private final DirectorStateRegistry states = new DirectorStateRegistry();
    private final DirectorRuntimeState director = states.of(SampleClusters.director("director-2", 2));
    private final ArrayDeque<CompletableFuture<TrafficSample>> samples = new ArrayDeque<>();
    private final TrafficHistoryRecorder recorder = new TrafficHistoryRecorder(snapshots, states, time);
    private int verdictSteps;

    @BeforeEach
    void start() {
        publish(2);
        new TrafficSampler(
                        (_, sample) -> !sample || samples.isEmpty()
                                ? CompletableFuture.completedFuture(new TrafficSample())
                                : samples.remove(),
                        () -> verdictSteps++,
                        recorder,
                        time,
                        time)
                .start();
    }

    @Test
    void theSameSamplerEndsAStepOfTheVerdictEveryTwoSeconds() {
        time.advance(Duration.ofSeconds(21));

        assertThat(verdictSteps).isEqualTo(10);
    }

    @Test
    void aStepIsKeptForFifteenMinutes() {
        acquire().release(true);
        acquire().release(true);
        var open = acquire();
        time.advance(TrafficSeries.STEP);
        open.release(false);
        assertThat(step(178)).isNull();

        time.advance(Duration.ofMinutes(15).minusNanos(1));
        assertThat(step(0)).isEqualTo(new TrafficStep(3, 2, 0, 0, 0, 1, 0));

        time.advance(Duration.ofNanos(1));
        assertThat(step(0)).isSameAs(TrafficStep.IDLE);
    }

    @Test
    void connectionsThatCarryMessagesAreNoRequests() {
        InFlightSlot.acquireIdle(SampleClusters.endpoint(director)).release(false);
        acquire().release(false);

        time.advance(TrafficSeries.STEP);

        assertThat(Objects.requireNonNull(step(179)).requests()).isEqualTo(1);
    }

    @Test
    void aLateSampleLeavesAGapAndShiftsNoStep() {
        long start = time.epochMillis();
        var late = new CompletableFuture<TrafficSample>();
        time.advance(TrafficSeries.STEP);
        samples.add(late);
        time.advance(Duration.ofSeconds(12));

        late.complete(new TrafficSample());
        time.advance(Duration.ofSeconds(3));

        assertThat(recorder.history().endEpochMillis()).isEqualTo(start + 20_000);
        assertThat(Arrays.asList(step(176), step(177), step(178), step(179)))
                .containsExactly(TrafficStep.IDLE, null, TrafficStep.IDLE, TrafficStep.IDLE);
    }

    @Test
    void historyLastsAsLongAsItsObject() {
        time.advance(TrafficSeries.STEP);

        publish(3);
        assertThat(step(179)).isNotNull();

        publish(1);
        publish(2);
        assertThat(step(179)).isNull();
        assertThat(recorder.history().cluster("eu-west").step(179)).isNotNull();

        snapshots.publish(before -> SampleClusters.snapshot(before.version() + 1));
        var noDays = new ClusterDays(ClusterDays.stepAt(time.epochMillis()), Map.of());
        assertThat(recorder.history()).isEqualTo(new TrafficHistory(time.epochMillis(), Map.of(), Map.of(), noDays));
    }

    private InFlightSlot acquire() {
        return InFlightSlot.acquire(SampleClusters.endpoint(director));
    }

    private @Nullable TrafficStep step(int index) {
        return recorder.history().director("director-2").step(index);
    }

    private void publish(int directors) {
        var cluster = SampleClusters.cluster(BalancingPolicy.ROUND_ROBIN, SampleClusters.directors(directors));
        snapshots.publish(before -> SampleClusters.snapshot(before.version() + 1, cluster));
    }
}
