package dev.usher.membership.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.serialization.SerializationClassNameFilter;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import com.hazelcast.spi.exception.TargetNotMemberException;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.RosterConstants;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HazelcastMemberConfigTest {

    private final SidecarConfigDirectorEntry self =
            new SidecarConfigDirectorEntry("director-1", "10.0.0.11", 8081, Map.of());
    private final SidecarClusterSettings cluster = new SidecarClusterSettings(
            "eu-west",
            1,
            new SidecarToSidecarEncryption.Plaintext(),
            List.of(
                    self,
                    new SidecarConfigDirectorEntry("director-2", "d2.example", 8081, Map.of()),
                    new SidecarConfigDirectorEntry("director-3", "fd00::13", 9081, Map.of())));

    @Test
    void membersAndClientsHaveSeparatePorts() {
        var config = HazelcastMemberConfig.build(cluster, self, InetAddress.ofLiteral("10.0.0.11"));

        var network = config.getAdvancedNetworkConfig();
        assertThat(network.isEnabled()).isTrue();
        assertThat(network.getEndpointConfigs()).containsOnlyKeys(EndpointQualifier.MEMBER, EndpointQualifier.CLIENT);
        assertThat(network.getEndpointConfigs().get(EndpointQualifier.MEMBER))
                .isInstanceOfSatisfying(
                        ServerSocketEndpointConfig.class,
                        member -> assertThat(member.getPort()).isEqualTo(8081));
        assertThat(network.getEndpointConfigs().get(EndpointQualifier.CLIENT))
                .isInstanceOfSatisfying(
                        ServerSocketEndpointConfig.class,
                        client -> assertThat(client.getPort()).isEqualTo(8082));
        assertThat(network.getJoin().getTcpIpConfig().getMembers())
                .containsExactly("10.0.0.11:8081", "d2.example:8081", "[fd00::13]:9081");
        assertThat(config.getProperty("hazelcast.local.localAddress")).isEqualTo("10.0.0.11");
        assertThat(config.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "5, 3", "7, 6", "15, 9"})
    void membersOfALargerClusterMayBeSilentForLonger(int size, String seconds) {
        var sized = new SidecarClusterSettings("eu-west", 1, cluster.security(), Collections.nCopies(size, self));

        var config = HazelcastMemberConfig.build(sized, self, InetAddress.ofLiteral("10.0.0.11"));

        assertThat(config.getProperty("hazelcast.max.no.heartbeat.seconds")).isEqualTo(seconds);
    }

    @Test
    void allOtherMembersHoldABackupOfEachRosterEntry() {
        var map = HazelcastMemberConfig.build(cluster, self, InetAddress.ofLiteral("10.0.0.11"))
                .getMapConfig(RosterConstants.MAP_NAME);

        assertThat(map.getBackupCount()).isEqualTo(2);
    }

    @Test
    void exceptionsFromMembersAreDeserialised() {
        var serialization = serialization();
        var cause = new TargetNotMemberException("gone");
        cause.addSuppressed(new IllegalStateException("too"));

        Object read = serialization.toObject(serialization.toData(new RetryableHazelcastException("later", cause)));

        assertThat(read).isInstanceOf(RetryableHazelcastException.class);
    }

    @Test
    void objectsSentDuringAMergeAreDeserialised() {
        var serialization = serialization();

        Object state = serialization.toObject(serialization.toData(ClusterState.FROZEN));
        Object exception = serialization.toObject(serialization.toData(new HazelcastSerializationException("refused")));

        assertThat(state).isEqualTo(ClusterState.FROZEN);
        assertThat(exception).isInstanceOf(HazelcastSerializationException.class);
    }

    /// All exceptions that Hazelcast's own services may throw, such as for an outdated partition table: a
    /// member that could not deserialise such an answer would wait for it forever.
    @Test
    void everyHazelcastExceptionIsAllowed() throws IOException {
        var filter = new SerializationClassNameFilter(HazelcastMemberConfig.deserialisationFilter());
        var packages = Pattern.compile(
                "com/hazelcast/(core|partition|splitbrainprotection|memory|map(/impl/operation)?|spi/(exception|impl/operationservice)"
                        + "|internal/(partition|cluster)(/.*)?)/[^/]+\\.class");
        try (var jar = new JarFile(new File(HazelcastException.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath()))) {
            var exceptions = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> packages.matcher(name).matches())
                    .map(name -> name.replace('/', '.').replaceAll("\\.class$", ""))
                    .filter(HazelcastMemberConfigTest::isThrowable)
                    .toList();

            assertThat(exceptions)
                    .contains("com.hazelcast.internal.partition.PartitionStateVersionMismatchException")
                    .hasSizeGreaterThan(30)
                    .allSatisfy(filter::filter);
        }
    }

    private static boolean isThrowable(String name) {
        try {
            return Throwable.class.isAssignableFrom(
                    Class.forName(name, false, HazelcastException.class.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    @Test
    void otherClassesAreNotDeserialised() {
        var serialization = serialization();
        var data = serialization.toData(new ForbiddenClass(new HashMap<>(Map.of("a", 1))));

        assertThatThrownBy(() -> serialization.toObject(data)).hasStackTraceContaining("is not allowed");
    }

    private static SerializationService serialization() {
        var config = new SerializationConfig()
                .setJavaSerializationFilterConfig(HazelcastMemberConfig.deserialisationFilter());
        return new DefaultSerializationServiceBuilder().setConfig(config).build();
    }

    private record ForbiddenClass(HashMap<String, Integer> payload) implements java.io.Serializable {}
}
