package dev.usher.membership.app;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.MeshConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration.Check;
import dev.usher.membership.protocol.proto.Release;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends a changed configuration to all sidecars of a running cluster at once, and checks that a majority
/// stays present. Each sidecar is a process with its own Hazelcast.
@Tag("soak")
@Order(1)
class ChangedClusterIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private TestMeshAuthority authority = new TestMeshAuthority();
    private final Map<Integer, MeshCredentials> identities = new HashMap<>();
    private final Map<Integer, SidecarProcess> sidecars = new HashMap<>();
    private final Map<Integer, Integer> ports = new HashMap<>();
    private final Map<String, Integer> presentMembers = new HashMap<>();
    private int fewestWithMajority;
    private HttpServer director;

    @BeforeEach
    void startDirector() throws IOException {
        director = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        director.createContext("/health", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        director.start();
    }

    @AfterEach
    void stopAll() {
        sidecars.values().parallelStream().forEach(SidecarProcess::close);
        director.stop(0);
    }

    @Test
    void withTlsNobodyLeavesWhenAPortChanges() throws Exception {
        startAll(true, 1, 2, 3);
        resetCount();
        int formerPort = port(2);
        ports.put(2, FreePorts.reserveConsecutive(2));

        configureAll(2, true, 1, 2, 3);

        Eventually.holds("director-2 listens on its new port", TIMEOUT, () -> listens(port(2)));
        assertThat(fewestWithMajority()).as("nobody leaves").isEqualTo(3);
        assertThat(listens(formerPort))
                .as("the former port stays open for a while")
                .isTrue();
        sidecar(3).close();
        start(3);
        awaitThreeMembers();
        assertThat(fewestWithMajority()).isEqualTo(2);
    }

    @Test
    void withTlsAMajorityStaysWhenADirectorIsReplaced() throws Exception {
        startAll(true, 1, 2, 3);
        resetCount();
        enrol(4);

        configureAll(2, true, 1, 2, 4);
        sidecar(3)
                .send(directive("release")
                        .setRelease(Release.newBuilder().setRevision(2))
                        .build());

        sidecar(3).awaitReport("no cluster", hello -> hello.getCluster().isEmpty());
        sidecar(3).close();
        sidecars.remove(3);
        awaitThreeMembers();
        assertThat(fewestWithMajority()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void withTlsNobodyLeavesWhenTheCertificateAuthorityChanges() throws Exception {
        startAll(true, 1, 2, 3);
        resetCount();
        authority = new TestMeshAuthority();
        identities.replaceAll((number, keys) -> authority.director("it", "director-" + number, keys));

        configureAll(2, true, 1, 2, 3);

        for (var sidecar : sidecars.values()) {
            sidecar.awaitLog("now presents the new certificate");
        }
        assertThat(fewestWithMajority()).as("nobody leaves").isEqualTo(3);
        sidecar(3).close();
        start(3);
        awaitThreeMembers();
        assertThat(fewestWithMajority()).isEqualTo(2);
    }

    /// Without TLS, Hazelcast itself listens on the port, so the sidecars have to rejoin one after the
    /// other.
    @Test
    void withoutTlsAMajorityStaysWhenAllPortsChange() throws Exception {
        startAll(false, 1, 2, 3);
        resetCount();
        for (int number = 1; number <= 3; number++) {
            ports.put(number, FreePorts.reserveConsecutive(2));
        }

        configureAll(2, false, 1, 2, 3);

        for (int number = 1; number <= 3; number++) {
            int port = port(number);
            Eventually.holds("director-" + number + " listens on its new port", TIMEOUT, () -> listens(port));
        }
        awaitThreeMembers();
        assertThat(fewestWithMajority()).isEqualTo(2);
    }

    private void awaitThreeMembers() {
        sidecars.values()
                .forEach(sidecar -> sidecar.awaitReport(
                        "3 present members", hello -> hello.getStatus().getPresent() == 3));
    }

    /// Counts anew how many sidecars see a majority.
    private synchronized void resetCount() {
        fewestWithMajority = Integer.MAX_VALUE;
    }

    private synchronized void onReport(Hello hello) {
        presentMembers.put(hello.getDirector(), hello.getStatus().getPresent());
        int sidecarsWithMajority = (int)
                presentMembers.values().stream().filter(count -> count >= 2).count();
        fewestWithMajority = Math.min(fewestWithMajority, sidecarsWithMajority);
    }

    /// The lowest number of sidecars that saw a majority at the same time.
    private synchronized int fewestWithMajority() {
        return fewestWithMajority;
    }

    private void startAll(boolean mesh, int... numbers) throws Exception {
        for (int number : numbers) {
            enrol(number);
        }
        configureAll(1, mesh, numbers);
        awaitThreeMembers();
    }

    private void enrol(int number) throws IOException {
        ports.put(number, FreePorts.reserveConsecutive(2));
        identities.put(number, authority.director("it", "director-" + number));
        start(number);
    }

    private void start(int number) throws IOException {
        sidecars.put(number, new SidecarProcess(folder, "director-" + number, identity(number), this::onReport));
    }

    /// Sends the configuration to these sidecars at the same time, and waits until all run it.
    private void configureAll(long revision, boolean mesh, int... numbers) throws Exception {
        for (int number : numbers) {
            var cluster = cluster(revision, number, mesh, numbers);
            sidecar(number)
                    .send(directive("configure-" + revision)
                            .setConfigure(Configure.newBuilder().setCluster(cluster))
                            .build());
        }
        for (int number : numbers) {
            sidecar(number)
                    .awaitReport(
                            "revision " + revision, hello -> hello.getStatus().getConfigRevision() == revision);
        }
    }

    private static Directive.Builder directive(String id) {
        return Directive.newBuilder()
                .setId(id)
                .setEstate(SidecarOverPipes.ESTATE)
                .setEpoch(7)
                .setValidForMillis(60_000);
    }

    private ClusterConfiguration cluster(long revision, int self, boolean mesh, int... numbers)
            throws CertificateEncodingException {
        var cluster = ClusterConfiguration.newBuilder()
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
                                .setPort(port(number))
                                .putServices("http", director.getAddress().getPort())
                                .build())
                        .toList());
        if (mesh) {
            cluster.setMesh(MeshConfiguration.newBuilder()
                    .setAuthority(ByteString.copyFrom(authority.certificate().getEncoded()))
                    .setCertificate(ByteString.copyFrom(
                            identity(self).chain().getFirst().getEncoded())));
        }
        return cluster.build();
    }

    private SidecarProcess sidecar(int number) {
        return requireNonNull(sidecars.get(number));
    }

    private MeshCredentials identity(int number) {
        return requireNonNull(identities.get(number));
    }

    private int port(int number) {
        return requireNonNull(ports.get(number));
    }

    private static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
