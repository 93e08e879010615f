package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import dev.usher.foundation.time.Eventually;
import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.RosterEntryCodec;
import dev.usher.membership.protocol.RosterProtocol;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Three sidecar processes, three Directors, and a Hazelcast client configured like a gateway's.
@Isolated("checks time limits")
@Tag("full")
class SidecarClusterIT {

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private SidecarCluster cluster;
    private HazelcastInstance client;

    @BeforeEach
    void start() throws IOException {
        cluster = SidecarCluster.prepare(folder);
        cluster.start(1);
        cluster.start(2);
        cluster.start(3);
        client = HazelcastClient.newHazelcastClient(gatewayClientConfig());
    }

    @AfterEach
    void stop() {
        client.shutdown();
        cluster.close();
    }

    @Test
    void theRosterShowsEachChangeOfDirectorsAndSidecars() throws Exception {
        Eventually.holds("three members", JOIN_TIMEOUT, () -> presentDirectors().size() == 3);
        Eventually.holds(
                "three healthy entries",
                TIMEOUT,
                () -> states().equals(Map.of(
                        "director-1", DirectorState.HEALTHY,
                        "director-2", DirectorState.HEALTHY,
                        "director-3", DirectorState.HEALTHY)));
        assertThat(report("director-2"))
                .returns("2.5.0", DirectorReport::getVersion)
                .returns("it", DirectorReport::getCluster)
                .returns(Map.of("http", cluster.directorPort(2)), DirectorReport::getServicesMap)
                .returns(memberId("director-2"), DirectorReport::getMember);

        var first = report("director-1").getSequence();
        Eventually.holds(
                "entries are refreshed while nothing changes",
                TIMEOUT,
                () -> report("director-1").getSequence() > first);

        cluster.stopDirector(3);
        Eventually.holds("its entry is unhealthy", TIMEOUT, () -> state("director-3") == DirectorState.UNHEALTHY);
        cluster.startDirector(3);
        Eventually.holds("its entry is healthy again", TIMEOUT, () -> state("director-3") == DirectorState.HEALTHY);

        cluster.sidecar(2).destroyForcibly();
        Eventually.holds(
                "the killed sidecar is gone",
                Duration.ofSeconds(3),
                () -> presentDirectors().size() == 2);
        assertThat(presentDirectors()).containsExactly("director-1", "director-3");

        cluster.start(2);
        Eventually.holds(
                "the sidecar is back", JOIN_TIMEOUT, () -> presentDirectors().size() == 3);
        Eventually.holds(
                "its entry too",
                TIMEOUT,
                () -> memberId("director-2").equals(report("director-2").getMember()));

        cluster.sidecar(1).destroy();
        assertThat(cluster.sidecar(1).waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(cluster.sidecar(1).exitValue()).isZero();
        Eventually.holds("its entry is removed", TIMEOUT, () -> state("director-1") == null);
        Eventually.holds(
                "the sidecar is gone", TIMEOUT, () -> presentDirectors().equals(Set.of("director-2", "director-3")));
        Eventually.holds("the other one is healthy", TIMEOUT, () -> state("director-2") == DirectorState.HEALTHY);
    }

    private ClientConfig gatewayClientConfig() {
        var config = new ClientConfig();
        config.setClusterName(RosterProtocol.hazelcastClusterName("it"));
        config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.ALL_MEMBERS);
        config.getNetworkConfig().setAddresses(cluster.clientAddresses());
        config.getConnectionStrategyConfig().setReconnectMode(ReconnectMode.ASYNC);
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(60_000);
        config.getMetricsConfig().setEnabled(false);
        return config;
    }

    private Set<String> presentDirectors() {
        var directors = new TreeSet<String>();
        client.getCluster()
                .getMembers()
                .forEach(each -> directors.add(each.getAttribute(RosterConstants.ATTRIBUTE_DIRECTOR)));
        return directors;
    }

    private String memberId(String director) {
        return client.getCluster().getMembers().stream()
                .filter(each -> director.equals(each.getAttribute(RosterConstants.ATTRIBUTE_DIRECTOR)))
                .map(each -> each.getUuid().toString())
                .findFirst()
                .orElse("absent");
    }

    private @Nullable DirectorReport readEntry(String director) {
        return new RosterEntryCodec("it")
                .parseOrNull(
                        director,
                        client.<String, byte[]>getMap(RosterConstants.MAP_NAME).get(director));
    }

    private DirectorReport report(String director) {
        var report = readEntry(director);
        return report == null ? DirectorReport.getDefaultInstance() : report;
    }

    private @Nullable DirectorState state(String director) {
        var report = readEntry(director);
        return report == null ? null : report.getState();
    }

    private Map<String, DirectorState> states() {
        var states = new TreeMap<String, DirectorState>();
        for (var director : List.of("director-1", "director-2", "director-3")) {
            states.put(director, report(director).getState());
        }
        return states;
    }
}
