package dev.usher.membership.app;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.Hazelcast;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.statemachine.SidecarEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two of three sidecars start while the third is in a state from which Hazelcast does not recover by itself.
@Tag("soak")
class StuckClusterIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final String name = "it-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<SidecarConfigDirectorEntry> directors = IntStream.range(0, 3)
            .mapToObj(index -> new SidecarConfigDirectorEntry(
                    name + "-" + index, "127.0.0.1", FreePorts.reserveConsecutive(2), Map.of()))
            .toList();
    private final List<Sidecar> sidecars = new ArrayList<>();

    @AfterEach
    void leave() {
        sidecars.forEach(sidecar -> sidecar.loop.post(() -> sidecar.joiner.setTarget(null)));
        Eventually.holds("all have left", LIMIT, () -> sidecars.stream().allMatch(sidecar -> sidecar.left));
        sidecars.forEach(sidecar -> sidecar.loop.close());
    }

    /// A member stays frozen when its master has begun a merge, and the order to follow does not reach it.
    @Test
    void aMemberThatAMergeLeftFrozenJoinsTheOthers() {
        start(0);
        awaitPresent(1);
        Hazelcast.getHazelcastInstanceByName(directors.getFirst().name())
                .getCluster()
                .changeClusterState(ClusterState.FROZEN);

        start(1);
        start(2);

        awaitPresent(3);
    }

    /// The ports of a paused process accept connections and never answer.
    @Test
    void twoFormAClusterWhileTheThirdHangs() throws IOException {
        var hung = directors.getFirst();
        try (var _ = new ServerSocket(hung.port(), 1000, InetAddress.getLoopbackAddress());
                var _ = new ServerSocket(hung.clientPort(), 1000, InetAddress.getLoopbackAddress())) {
            start(1);
            start(2);

            awaitPresent(2);
        }
    }

    private void start(int index) {
        var sidecar = new Sidecar();
        sidecars.add(sidecar);
        var target = new HazelcastClusterJoiner.JoinTarget(
                new SidecarClusterSettings(name, 1, new SidecarToSidecarEncryption.Plaintext(), directors),
                directors.get(index));
        sidecar.loop.post(() -> sidecar.joiner.setTarget(target));
    }

    private void awaitPresent(int count) {
        Eventually.holds(
                "each sees " + count, LIMIT, () -> sidecars.stream().allMatch(sidecar -> sidecar.present == count));
    }

    private static final class Sidecar {

        private final SidecarTaskExecutor loop = new SidecarTaskExecutor();
        private final HazelcastClusterJoiner joiner =
                new HazelcastClusterJoiner(loop, 1, () -> EnrolledKeys.UNKNOWN, this::on);
        private volatile int present;
        private volatile boolean left;

        private void on(SidecarEvent event) {
            if (event instanceof SidecarEvent.MembersChanged(var members)) {
                present = members.size();
            }
            left = event instanceof SidecarEvent.ClusterLeft;
        }
    }
}
