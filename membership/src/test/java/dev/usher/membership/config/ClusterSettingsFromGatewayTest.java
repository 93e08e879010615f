package dev.usher.membership.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.MeshConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration.Check;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ClusterSettingsFromGatewayTest {

    @Test
    void parsesAValidConfiguration() {
        var result = ClusterSettingsFromGateway.parse(validCluster().build(), "director-2", null, null);

        assertThat(result)
                .isEqualTo(new ClusterSettingsFromGateway(
                        new SidecarClusterSettings(
                                "eu-west",
                                7,
                                new SidecarToSidecarEncryption.Plaintext(),
                                List.of(director(1), director(2), director(3))),
                        director(2),
                        new ProbeSettings(
                                ProbeSettings.Protocol.GRPC,
                                false,
                                "otlp",
                                null,
                                "/health",
                                Duration.ofSeconds(1),
                                Duration.ofMillis(500),
                                2,
                                3)));
    }

    @Test
    void theFilesProbeIsUsedIfTheGatewaySendsNone() {
        var own = new ProbeSettings(
                ProbeSettings.Protocol.TCP,
                false,
                null,
                9,
                "/health",
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                1,
                1);

        assertThat(ClusterSettingsFromGateway.parse(validCluster().clearProbe().build(), "director-1", own, null)
                        .probe())
                .isEqualTo(own);
    }

    @Test
    void theProbeUsesTlsIfTheGatewaySaysSo() {
        var cluster = validCluster();
        cluster.getProbeBuilder().setTls(true);

        assertThat(ClusterSettingsFromGateway.parse(cluster.build(), "director-1", null, null)
                        .probe())
                .returns(true, ProbeSettings::tls);
    }

    @Test
    void aStoredTlsCheckReplacesTheCheck() {
        var cluster = validCluster();
        cluster.getProbeBuilder().setTls(true).setCheck(Check.TCP).setTlsCheck(Check.HTTP);

        assertThat(ClusterSettingsFromGateway.parse(cluster.build(), "director-1", null, null)
                        .probe())
                .returns(ProbeSettings.Protocol.HTTP, ProbeSettings::protocol);
    }

    @Test
    void rejectsEachMistakeWithItsField() {
        assertRejected(cluster -> cluster.setName("-"), "cluster.name: - (expected: 1 to 64 letters");
        assertRejected(cluster -> cluster.addJoining(cluster.getDirectors(0)), "cluster.joining: 1 (expected: 2 new");
        assertRejected(
                cluster -> cluster.addJoining(cluster.getDirectors(0)).addJoining(cluster.getDirectors(1)),
                "director-1: twice");
        assertRejected(cluster -> cluster.setRevision(0), "cluster.revision: 0 (expected: 1..");
        assertRejected(cluster -> cluster.setRevision(-1), "cluster.revision: 18446744073709551615");
        assertRejected(cluster -> cluster.removeDirectors(0), "cluster.directors: 2 (expected: an odd number, 3..15)");
        assertRejected(
                cluster -> cluster.getDirectorsBuilder(0).setName("director-9"),
                "cluster.directors: director-1 is missing");
        assertRejected(cluster -> cluster.getDirectorsBuilder(1).setName("director-1"), "director-1: twice");
        assertRejected(
                cluster -> cluster.getDirectorsBuilder(1).setPort(65_535),
                "director-2: port: 65535 (expected: 1..65534)");
        assertRejected(
                cluster -> cluster.getDirectorsBuilder(1).setPort(8083), "port 8083 of 127.0.0.1: used by director-1");
        assertRejected(
                cluster -> cluster.getDirectorsBuilder(1).setAddress("a b"),
                "director-2: address: a b (expected: an IP");
        assertRejected(
                cluster -> cluster.getDirectorsBuilder(1).setAddress("10.0.0.1"), "cluster.plaintext_accepted: false");
        assertRejected(cluster -> cluster.getDirectorsBuilder(1).putServices("x", 0), "director-2: port of x: 0");
        assertRejected(cluster -> cluster.setMesh(MeshConfiguration.getDefaultInstance()), "cluster.mesh");
        assertRejected(
                cluster -> cluster.getProbeBuilder().setCheckValue(9), "probe.check: 9 (expected: HTTP, TCP or GRPC)");
        assertRejected(
                cluster -> cluster.getProbeBuilder().setService("none"), "probe.service: none (expected: a service");
        assertRejected(cluster -> cluster.getProbeBuilder().setPath("x"), "probe.path: x");
        assertRejected(cluster -> cluster.getProbeBuilder().setIntervalMillis(99), "probe.interval_millis: 99");
        assertRejected(cluster -> cluster.getProbeBuilder().setTimeoutMillis(60_001), "probe.timeout_millis: 60001");
        assertRejected(cluster -> cluster.getProbeBuilder().setHealthyAfter(-1), "probe.healthy_after: 4294967295");
    }

    private static void assertRejected(Consumer<ClusterConfiguration.Builder> change, String problem) {
        var cluster = validCluster();
        change.accept(cluster);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterSettingsFromGateway.parse(cluster.build(), "director-1", null, null))
                .withMessageStartingWith(problem);
    }

    private static ClusterConfiguration.Builder validCluster() {
        var cluster = ClusterConfiguration.newBuilder()
                .setName("eu-west")
                .setRevision(7)
                .setProbe(ProbeConfiguration.newBuilder()
                        .setCheck(Check.GRPC)
                        .setService("otlp")
                        .setTimeoutMillis(500)
                        .setUnhealthyAfter(3));
        for (int number = 1; number <= 3; number++) {
            var director = director(number);
            cluster.addDirectors(DirectorConfiguration.newBuilder()
                    .setName(director.name())
                    .setAddress(director.address())
                    .setPort(director.port())
                    .putAllServices(director.services()));
        }
        return cluster;
    }

    private static SidecarConfigDirectorEntry director(int number) {
        return new SidecarConfigDirectorEntry(
                "director-" + number, "127.0.0.1", 8080 + 2 * number, Map.of("otlp", 4317));
    }
}
