package dev.usher.membership.app;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import dev.usher.membership.config.DirectorVersionSettings;
import dev.usher.membership.config.ProgramLocator;
import dev.usher.membership.config.SidecarSettings;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.ProbeConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration.Check;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.Undrain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Managed sidecars in the test process, with real Hazelcast members, a Director, and fake gateways without
/// a network.
@Isolated("asserts that closed ports are free at once, which the start of a process delays")
@Tag("full")
class ManagedSidecarIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private final List<SidecarRuntime> sidecars = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private HttpServer director;

    @BeforeEach
    void startDirector() throws IOException {
        director = serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.reserveConsecutive(1)));
        for (int n = 0; n < 6; n++) {
            ports.add(FreePorts.reserveConsecutive(2));
        }
    }

    private static HttpServer serve(InetSocketAddress address) throws IOException {
        var server = HttpServer.create(address, 16);
        server.createContext("/health", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    @AfterEach
    void stop() {
        sidecars.forEach(each -> each.stop(SHUTDOWN_TIMEOUT));
        director.stop(0);
    }

    @Test
    void appliesConfigurationsAndRemembersThemAfterARestart() throws Exception {
        var gateway = new InProcessGateway("estate-a");
        var sidecar = start("director-1", gateway);
        assertThat(gateway.hello().getCluster()).isEmpty();

        var first = configure("c1", cluster(1, 1, 2, 3));
        assertThat(gateway.outcomeOf(first.clone())).isEqualTo(Outcome.DONE);
        awaitHello(
                gateway,
                "healthy, without peers",
                hello -> hello.getStatus().getState() == DirectorState.HEALTHY
                        && hello.getStatus().getPresent() == 1
                        && hello.getStatus().getConfigured() == 3
                        && hello.getStatus().getConfigRevision() == 1);
        assertThat(gateway.outcomeOf(directive("d1").setDrain(Drain.getDefaultInstance())))
                .isEqualTo(Outcome.NO_QUORUM);

        var services = cluster(2, 1, 2, 3);
        services.getDirectorsBuilderList().forEach(each -> each.putServices("syslog", 514));
        assertThat(gateway.outcomeOf(configure("c2", services))).isEqualTo(Outcome.DONE);
        assertThat(gateway.hello().getStatus().getServicesMap()).containsEntry("syslog", 514);
        assertThat(gateway.hello().getStatus().getPresent())
                .as("without a rejoin")
                .isEqualTo(1);

        var moved = cluster(3, 1, 2, 3);
        moved.getDirectorsBuilder(0).setPort(ports.get(5));
        assertThat(gateway.outcomeOf(configure("c3", moved))).isEqualTo(Outcome.DONE);
        Eventually.holds("it listens on its new port", TIMEOUT, () -> listens(ports.get(5)));
        assertThat(listens(ports.get(0))).isFalse();
        var rejected = gateway.send(configure("c4", cluster(4, 1, 2)));
        assertThat(rejected.getOutcome()).isEqualTo(Outcome.NOT_POSSIBLE);
        assertThat(rejected.getReason()).isEqualTo("cluster.directors: 2 (expected: an odd number, 3..15)");

        sidecar.stop(SHUTDOWN_TIMEOUT);
        sidecars.clear();
        assertThat(gateway.shutdownNotices()).containsExactly(false);
        assertThat(gateway.closed()).isTrue();
        assertThat(listens(ports.get(5))).isFalse();

        var next = new InProcessGateway("estate-a");
        start("director-1", next);
        awaitHello(
                next,
                "the remembered state",
                hello -> hello.getEstate().equals("estate-a")
                        && hello.getHighestEpoch() == 7
                        && hello.getStatus().getConfigRevision() == 3
                        && hello.getStatus().getPresent() == 1);
        assertThat(next.outcomeOf(first.clone())).isEqualTo(Outcome.ALREADY_DONE);
        assertThat(next.outcomeOf(directive("r1").setRelease(Release.getDefaultInstance())))
                .isEqualTo(Outcome.DONE);
        Eventually.holds("the sidecar has left the cluster", TIMEOUT, () -> !listens(ports.get(5)));
        assertThat(next.hello().getCluster()).isEmpty();
    }

    /// Two of three Directors are lost for good: there is no majority until a configuration names other
    /// ones.
    @Test
    void aClusterWithoutMajorityIsRepairedByANewConfiguration() throws Exception {
        var survivor = new InProcessGateway("estate-a");
        start("director-1", survivor);
        assertThat(survivor.outcomeOf(configure("c1", cluster(1, 1, 2, 3)))).isEqualTo(Outcome.DONE);
        awaitHello(survivor, "no peers", hello -> hello.getStatus().getPresent() == 1);
        assertThat(survivor.outcomeOf(directive("d1").setDrain(Drain.getDefaultInstance())))
                .isEqualTo(Outcome.NO_QUORUM);

        for (var each : List.of("director-4", "director-5")) {
            var gateway = new InProcessGateway("estate-a");
            start(each, gateway);
            assertThat(gateway.outcomeOf(configure("c2-" + each, cluster(2, 1, 4, 5))))
                    .isEqualTo(Outcome.DONE);
        }
        assertThat(survivor.outcomeOf(configure("c2", cluster(2, 1, 4, 5)))).isEqualTo(Outcome.DONE);

        awaitHello(survivor, "three members", hello -> hello.getStatus().getPresent() == 3);
        assertThat(survivor.outcomeOf(directive("d2").setDrain(Drain.getDefaultInstance())))
                .isEqualTo(Outcome.DONE);
        assertThat(survivor.hello().getStatus().getState()).isEqualTo(DirectorState.DRAINING);
        assertThat(survivor.outcomeOf(directive("u2").setUndrain(Undrain.getDefaultInstance())))
                .isEqualTo(Outcome.DONE);
        awaitHello(survivor, "healthy", hello -> hello.getStatus().getState() == DirectorState.HEALTHY);
    }

    /// Director, Hazelcast and gateway fail together, and return one by one.
    @Test
    void recoversOnceDirectorHazelcastAndGatewayReturn() throws Exception {
        var gateway = new InProcessGateway("estate-a");
        start("director-1", gateway);
        assertThat(gateway.outcomeOf(configure("c1", cluster(1, 1, 2, 3)))).isEqualTo(Outcome.DONE);
        awaitHello(
                gateway,
                "healthy, without peers",
                hello -> hello.getStatus().getState() == DirectorState.HEALTHY
                        && hello.getStatus().getPresent() == 1);

        var address = director.getAddress();
        director.stop(0);
        FreePorts.awaitTcpClosed(address.getPort());
        gateway.disconnect();
        requireNonNull(Hazelcast.getHazelcastInstanceByName("director-1"))
                .getLifecycleService()
                .terminate();
        awaitHello(gateway, "in no cluster", hello -> hello.getStatus().getPresent() == 0);
        awaitHello(gateway, "unhealthy", hello -> hello.getStatus().getState() == DirectorState.UNHEALTHY);

        awaitHello(gateway, "in the cluster again", hello -> hello.getStatus().getPresent() == 1);
        director = serve(address);
        awaitHello(gateway, "healthy again", hello -> hello.getStatus().getState() == DirectorState.HEALTHY);
        gateway.enrolAndConnect();
        assertThat(gateway.outcomeOf(directive("u1").setUndrain(Undrain.getDefaultInstance())))
                .isEqualTo(Outcome.DONE);
    }

    private SidecarRuntime start(String name, InProcessGateway gateway) throws Exception {
        var settings = new SidecarSettings(
                name,
                null,
                null,
                new DirectorVersionSettings("2.5.0", List.of()),
                List.of(new GatewayAddress("gateway-1", 8482, folder.resolve("ca.crt"))),
                null,
                folder,
                Duration.ZERO,
                null);
        var sidecar = new SidecarRuntime(
                settings,
                ProgramLocator.beside(folder.resolve("sidecar.yaml")),
                name,
                gateway,
                SidecarDataFolder.open(folder, name));
        sidecars.add(sidecar);
        sidecar.start();
        gateway.enrolAndConnect();
        return sidecar;
    }

    private static void awaitHello(InProcessGateway gateway, String description, Predicate<Hello> condition) {
        Eventually.holds(description, TIMEOUT, () -> condition.test(gateway.hello()));
    }

    private static Directive.Builder configure(String id, ClusterConfiguration.Builder cluster) {
        return directive(id).setConfigure(Configure.newBuilder().setCluster(cluster));
    }

    private static Directive.Builder directive(String id) {
        return Directive.newBuilder().setId(id).setEpoch(7);
    }

    private ClusterConfiguration.Builder cluster(long revision, int... numbers) {
        return ClusterConfiguration.newBuilder()
                .setName("it")
                .setRevision(revision)
                .setProbe(ProbeConfiguration.newBuilder()
                        .setCheck(Check.HTTP)
                        .setService("http")
                        .setIntervalMillis(200))
                .addAllDirectors(IntStream.of(numbers)
                        .mapToObj(number -> DirectorConfiguration.newBuilder()
                                .setName("director-" + number)
                                .setAddress("127.0.0.1")
                                .setPort(ports.get(number - 1))
                                .putServices("http", director.getAddress().getPort())
                                .build())
                        .toList());
    }

    private static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
