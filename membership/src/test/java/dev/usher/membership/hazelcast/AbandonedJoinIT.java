package dev.usher.membership.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
class AbandonedJoinIT {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /// Of two parts of one size, that with the higher address has to merge.
    @Test
    void aMasterStillMergesAfterANewcomerHasAskedOnceAndThenStartedAlone() {
        int port = FreePorts.reserveConsecutive(4);
        var first = new SidecarConfigDirectorEntry("abandoned-1", "127.0.0.1", port, Map.of());
        var second = new SidecarConfigDirectorEntry("abandoned-2", "127.0.0.1", port + 2, Map.of());
        var newcomer = startAlone(first);
        var master = startAlone(second);
        try {
            var joins = ((HazelcastInstanceProxy) newcomer)
                    .getOriginal()
                    .node
                    .getClusterService()
                    .getClusterJoinManager();
            var asked = joins.sendJoinRequest(new Address(LOOPBACK, second.port()));
            master.getConfig()
                    .getAdvancedNetworkConfig()
                    .getJoin()
                    .getTcpIpConfig()
                    .addMember("127.0.0.1:" + first.port());

            Eventually.holds("both are in one cluster", LIMIT, () -> asked && size(master) + size(newcomer) == 4);
        } finally {
            newcomer.getLifecycleService().terminate();
            master.getLifecycleService().terminate();
        }
    }

    @Test
    void aMemberWhoseJoinSucceededAsItsRoundEndedGetsItsMasterBack() {
        int port = FreePorts.reserveConsecutive(4);
        var first = new SidecarConfigDirectorEntry("late-1", "127.0.0.1", port, Map.of());
        var second = new SidecarConfigDirectorEntry("late-2", "127.0.0.1", port + 2, Map.of());
        var master = startAlone(first);
        var member = start(second, List.of(first, second));
        try {
            Eventually.holds("both are in one cluster", LIMIT, () -> size(member) == 2);
            var cluster = (ClusterServiceImpl) member.getCluster();
            cluster.setMasterAddressToJoin(null);
            assertThat(cluster.getMasterAddress()).as("the fault of Hazelcast").isNull();

            LostMasterRepair.apply(member);

            assertThat(cluster.getMasterAddress()).isEqualTo(new Address(LOOPBACK, port));
        } finally {
            member.getLifecycleService().terminate();
            master.getLifecycleService().terminate();
        }
    }

    private static int size(HazelcastInstance member) {
        return member.getCluster().getMembers().size();
    }

    private static HazelcastInstance startAlone(SidecarConfigDirectorEntry self) {
        return start(self, List.of(self));
    }

    private static HazelcastInstance start(
            SidecarConfigDirectorEntry self, List<SidecarConfigDirectorEntry> directors) {
        var cluster = new SidecarClusterSettings("abandoned", 1, new SidecarToSidecarEncryption.Plaintext(), directors);
        return Hazelcast.newHazelcastInstance(HazelcastMemberConfig.build(cluster, self, LOOPBACK));
    }
}
