package dev.usher.gateway.control.publish;

import static dev.usher.gateway.control.cluster.ClusterFixtures.CLUSTER;
import static dev.usher.gateway.control.cluster.ClusterFixtures.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotPublisherTest {

    private static final ListenerName LISTENER = new ListenerName("agents");
    private static final ServiceName HTTP = new ServiceName("http");

    private final FakeTicker time = new FakeTicker();
    private final ClusterStateTracker clusterStates =
            new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
    private final SnapshotHolder snapshots = new SnapshotHolder();
    private final SnapshotPublisher publisher = new SnapshotPublisher(clusterStates, snapshots);

    @Test
    void publishesAnEmptyConfigurationOnce() {
        publisher.updateConfig(new ConfigurationSnapshot(0, Map.of(), Map.of(), false), () -> {});
        publisher.publish();

        assertThat(snapshots.current().version()).isOne();
    }

    @Test
    void publishesAnotherNameOfADevice() {
        var address = IpAddress.v4(1);
        for (var name : List.of("old", "new")) {
            publisher.updateConfig(
                    new ConfigurationSnapshot(0, Map.of(), Map.of(), true, Map.of(address, name)), () -> {});
            publisher.publish();

            assertThat(snapshots.current().deviceName(address)).isEqualTo(name);
        }
    }

    @Test
    void publishesADrainWithItsDeadline() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);

        drain(1);

        assertThat(publishedDirector(1).eligibility()).isEqualTo(Eligibility.DRAINING);
        assertThat(publishedDirector(1).drainUntilNanos())
                .isEqualTo(time.nanos() + Duration.ofSeconds(60).toNanos());
        assertThat(publishedDirector(2).drainUntilNanos()).isZero();
    }

    @Test
    void publishesAChangedConfigurationOnceWithTheStatesThatBelongToIt() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);
        var published = new ArrayList<ConfigurationSnapshot>();
        snapshots.onPublished(published::add);

        publisher.updateConfig(
                new ConfigurationSnapshot(0, config().listeners(), Map.of()),
                () -> clusterStates.updateClusters(List.of(ClusterFixtures.cluster(3, false))));

        assertThat(published).hasSize(1);
        assertThat(published.getFirst().clusters()).isEmpty();
    }

    @Test
    void anUndrainedDirectorIsEligibleAgain() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);
        var before = publishedDirector(1);
        drain(1);

        clusterStates.release(director(1), HoldReason.OPERATOR);

        assertThat(publishedDirector(1)).isEqualTo(before);
    }

    @Test
    void aDrainReusesAllUnchangedObjects() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);
        var before = snapshots.current();

        drain(1);

        var after = snapshots.current();
        assertThat(after.version()).isEqualTo(before.version() + 1);
        assertThat(after.listener(LISTENER)).isSameAs(before.listener(LISTENER));
        assertThat(cluster(after).tokens()).isSameAs(cluster(before).tokens());
        assertThat(cluster(after).allowList()).isSameAs(cluster(before).allowList());
        assertThat(cluster(after).director(director(2)))
                .isSameAs(cluster(before).director(director(2)));
    }

    @Test
    void publishesNothingWhenTheConfigurationIsEqual() {
        publisher.updateConfig(config(), () -> {});
        var before = snapshots.current();

        publisher.updateConfig(config(), () -> {});

        assertThat(snapshots.current()).isSameAs(before);
    }

    @Test
    void publishesNothingWhenADrainIsRepeated() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);
        drain(1);
        var before = snapshots.current();

        time.advance(Duration.ofSeconds(5));
        drain(1);

        assertThat(snapshots.current()).isSameAs(before);
    }

    @Test
    void aSidecarsReportWithdrawsItsDirectorForTenSeconds() {
        publisher.updateConfig(config(), () -> {});
        publisher.start(time);

        clusterStates.updateRoster(ClusterFixtures.roster(3, State.UPDATING, time.nanos()));
        assertThat(publishedDirector(1).eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);

        time.advance(Duration.ofSeconds(10));
        assertThat(publishedDirector(1).eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);

        time.advance(Duration.ofSeconds(1));
        assertThat(publishedDirector(1).eligibility()).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void aRosterWithOnlyNewTimesWakesNoListener() {
        var changes = new AtomicInteger();
        clusterStates.updateRoster(ClusterFixtures.roster(3, State.HEALTHY, time.nanos()));
        clusterStates.onChanged(changes::incrementAndGet);

        time.advance(Duration.ofSeconds(1));
        clusterStates.updateRoster(ClusterFixtures.roster(3, State.HEALTHY, time.nanos()));
        assertThat(changes).hasValue(0);

        clusterStates.updateRoster(ClusterFixtures.roster(3, State.UPDATING, time.nanos()));
        assertThat(changes).hasValue(1);
    }

    private void drain(int number) {
        clusterStates.hold(director(number), HoldReason.OPERATOR, Duration.ofSeconds(60), false, Set.of());
    }

    private Director publishedDirector(int number) {
        return Objects.requireNonNull(cluster(snapshots.current()).director(director(number)));
    }

    private static Cluster cluster(ConfigurationSnapshot snapshot) {
        return Objects.requireNonNull(snapshot.cluster(CLUSTER));
    }

    /// Creates a new configuration that is equal to that of the last call but shares no object with it.
    private static ConfigurationSnapshot config() {
        var route = new RoutingRule(RouteMatch.ALL, CLUSTER, HTTP);
        var listener = new ListenerPolicy(
                LISTENER,
                List.of(route),
                sources(),
                IpAllowList.of(List.of()),
                ListenerSettings.TokenRequirement.AS_CLUSTER);
        var directors = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Director(
                        CLUSTER,
                        DirectorSettings.of(director(number), "127.0.0.1", 8081, Map.of(HTTP, 9000 + number)),
                        Eligibility.ELIGIBLE,
                        0,
                        false))
                .toList();
        var health = new HealthSettings(
                HealthSettings.CheckKind.HTTP,
                HTTP,
                "/health",
                Duration.ofMillis(500),
                Duration.ofMillis(400),
                Duration.ofSeconds(10),
                2,
                2);
        var token = new Token(new TokenName("branch"), new TokenDigest(1, 2, 3, 4), Long.MAX_VALUE, Set.of(), null);
        var cluster = new Cluster(
                CLUSTER,
                true,
                directors,
                sources(),
                true,
                TokenDigestIndex.of(List.of(token)),
                List.of(),
                SampleSettings.policies(BalancingPolicy.LEAST_REQUESTS, health, RetrySettings.DEFAULT),
                Map.of());
        return new ConfigurationSnapshot(0, Map.of(LISTENER, listener), Map.of(CLUSTER, cluster), true);
    }

    private static IpAllowList sources() {
        return IpAllowList.of(List.of(IpRange.parse("127.0.0.1")));
    }
}
