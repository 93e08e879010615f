package dev.usher.gateway.data.director;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlownessAndLoadTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # health             | threshold | requests | messages
            UP UP SLOW           | 50        | 0, 1     | 0, 1
            UP SLOW SLOW         | 50        | 0, 1, 2  | 0, 1, 2
            UP SLOW DOWN         | 50        | 0        | 0
            UP SLOW SLOW         | 0         | 0        | 0
            UP UP SLOW           | 100       | 0, 1, 2  | 0, 1, 2
            SLOW SLOW DOWN       | 0         | 0, 1     | 0, 1
            UP SILENT SILENT     | 50        | 0        | 0
            SLOW SILENT DOWN     | 50        | 0        | 0
            SILENT SILENT DOWN   | 50        | 0, 1     | ''
            DOWN DOWN UNKNOWN    | 100       | ''       | ''
            """)
    void slowDirectorsServeWhileTooFewAreWell(String health, int threshold, String requests, String messages) {
        var service = service("panic_threshold: " + threshold, health);
        var forRequest = service.startChoice(0);
        var forMessage = service.startChoice(0);

        service.applyPreferences(forRequest);
        service.applyPreferencesForMessages(forMessage);

        assertThat(BitSet.valueOf(new long[] {forRequest.remaining()})).hasToString("{" + requests + "}");
        assertThat(BitSet.valueOf(new long[] {forMessage.remaining()})).hasToString("{" + messages + "}");
        assertThat(service.inRotation()).isEqualTo(forMessage.remaining());
    }

    @ParameterizedTest
    @EnumSource(ExclusionReason.class)
    void aChoiceRemembersEveryReason(ExclusionReason reason) {
        var choice = service("policy: weighted", "UP ".repeat(15).strip()).startChoice(0);

        choice.exclude(1L << 13, reason);

        assertThat(Arrays.asList(choice.reason(12), choice.reason(13), choice.reason(14)))
                .containsExactly(null, reason, null);
    }

    @Test
    void anUncheckedAddressOwnsChannelsOnlyIfNobodyElseCan() {
        assertThat(service("policy: weighted", "MOVED UP").channelOwners()).isEqualTo(0b10);
        assertThat(service("policy: weighted", "MOVED DOWN").channelOwners()).isEqualTo(0b01);
    }

    @Test
    void idleSessionsAndOtherServicesAreNoLoad() {
        var service = service("policy: least_requests", "UP UP UP");
        InFlightSlot.acquireIdle(service.endpoints().endpoint(0));
        InFlightSlot.acquire(service.cluster()
                .directorState(0)
                .endpoint(new EndpointHealth.Address(new ServiceName("syslog"), "127.0.0.1", 514)));
        var picker = new DirectorPicker(service, new Random(1));

        var picks = IntStream.range(0, 3_000)
                .map(_ -> picker.choose(picker.query(Traffic.REQUEST, 0)).picked());

        assertThat(picks.filter(index -> index == 0).count()).isBetween(900L, 1_100L);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 100})
    void aDirectorThatRefusesGetsLessAlthoughOnlyTheOthersAreBusy(int refusedPercent) {
        var service = service("policy: least_requests", "UP UP UP");
        InFlightSlot.acquire(service.endpoints().endpoint(1));
        InFlightSlot.acquire(service.endpoints().endpoint(2));
        var random = new Random(1);
        var picker = new DirectorPicker(service, random);
        var picks = new int[3];

        for (int i = 0; i < 1_200; i++) {
            int index = picker.choose(picker.query(Traffic.REQUEST, 0)).picked();
            picks[index]++;
            service.endpoints().endpoint(index).recordResponse(index == 0 && random.nextInt(100) < refusedPercent);
        }

        assertThat(picks[0]).isBetween(1, 250);
    }

    @Test
    void aChannelStaysWithADirectorThatIsSlowBusyOrRefusing() {
        var well = service("policy: least_requests", "UP UP UP");
        var troubled = service("policy: least_requests", "SILENT SLOW UP");
        for (int i = 0; i < 100; i++) {
            InFlightSlot.acquire(troubled.endpoints().endpoint(2));
            troubled.endpoints().endpoint(2).recordResponse(true);
        }

        for (long channel = 1; channel < 50; channel++) {
            assertThat(directorOf(channel, troubled)).isEqualTo(directorOf(channel, well));
        }
    }

    @Test
    void aChannelWaitsForASilentDirectorWhoseConnectTimedOut() {
        var service = service("policy: least_requests", "SILENT SLOW SLOW");
        int owner = directorOf(1, service);

        service.endpoints().endpoint(owner).ejectFailing("timed out", 0);

        assertThat(directorOf(1, service)).isEqualTo(-1);
    }

    @Test
    void anEjectedDirectorThatAnswersIsBetterThanASilentOne() {
        var service = service("policy: least_requests", "SILENT UP");

        service.endpoints().endpoint(1).ejectFailing("timed out", 0);

        assertThat(service.inRotation()).isEqualTo(0b10);
    }

    @ParameterizedTest
    @CsvSource({"REQUEST, 0", "WEBSOCKET, 0", "MESSAGES, 0", "BYTES, 1"})
    void onlyAByteStreamPrefersASlowDirectorToOneThatItHasTried(Traffic traffic, int expected) {
        var picker = new DirectorPicker(service("policy: round_robin", "UP SLOW"), new Random(1));

        assertThat(picker.choose(picker.query(traffic, 0).tried(0, 0b01)).picked())
                .isEqualTo(expected);
    }

    @Test
    void aHypotheticalChoiceLeavesNothingBehind() {
        var picker = new DirectorPicker(service("policy: round_robin", "UP UP UP"), new Random(1));

        var asked =
                picker.choose(picker.query(Traffic.REQUEST, 0).http(0, 0b001).hypothetical());

        assertThat(asked.remaining()).isEqualTo(0b110);
        assertThat(asked.picked()).isEqualTo(-1);
        assertThat(picker.choose(picker.query(Traffic.REQUEST, 0)).picked()).isZero();
    }

    private static int directorOf(long channel, ServiceRotation service) {
        var picker = new DirectorPicker(service, new Random(1));
        return picker.choose(picker.query(Traffic.REQUEST, 0).http(channel, 0)).picked();
    }

    private static ServiceRotation service(String balancing, String health) {
        var states = health.split(" ", -1);
        var cluster =
                SampleClusters.cluster(SampleClusters.balancing(balancing), SampleClusters.directors(states.length));
        var state = new ClusterBalancingState(cluster, new DirectorStateRegistry());
        for (int i = 0; i < states.length; i++) {
            state.directorState(i)
                    .updateHealthCheckStatus(
                            new DirectorRuntimeState.HealthStatus(DirectorHealth.valueOf(states[i]), "", 0));
        }
        return new ServiceRotation(state, SampleClusters.HTTP, 0);
    }
}
