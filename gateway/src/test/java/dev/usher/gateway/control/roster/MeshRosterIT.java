package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.membership.app.SidecarCluster;
import dev.usher.membership.app.SidecarCluster.Tls;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads the rosters of clusters with TLS, each of three sidecar processes on this machine.
@Tag("full")
class MeshRosterIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    @Test
    @Tag("soak")
    void clustersWithSharedAndWithIssuedKeysWorkSideBySide() throws IOException {
        try (var shared = SidecarCluster.prepare(folder, "Shared_1.it", Tls.SHARED_KEYS);
                var issued = SidecarCluster.prepare(folder, "issued-it", Tls.OWN_KEYS);
                var sharedRoster = new LastRoster(shared, shared.gatewaySecurity());
                var issuedRoster = new LastRoster(issued, issued.gatewaySecurity())) {
            for (int number = 1; number <= 3; number++) {
                shared.start(number);
                issued.start(number);
            }

            sharedRoster.awaitMembers("three sidecars with shared keys", 3);
            issuedRoster.awaitMembers("three sidecars with their own certificates", 3);

            issued.sidecar(2).destroyForcibly();
            issuedRoster.awaitMembers("the killed sidecar is absent", 2);
            issued.start(2);
            issuedRoster.awaitMembers("it is present again", 3);

            issued.stopDirector(3);
            Eventually.holds(
                    "its Director is reported as unhealthy", LIMIT, () -> issuedRoster.hasState(3, State.UNHEALTHY));
            Eventually.holds("the other cluster is unaffected", LIMIT, () -> sharedRoster.hasState(3, State.HEALTHY));
            // On a busy machine a handshake may time out, and is repeated.
            assertThat(sharedRoster.watcher.rejectionCounts().keySet()).isSubsetOf("timeout");
        }
    }

    @Test
    void aGatewayOfAnotherAuthorityCannotConnect() throws IOException {
        var otherAuthority = new TestMeshAuthority();
        try (var issued = SidecarCluster.prepare(folder, "issued-it-2", Tls.OWN_KEYS);
                var roster = new LastRoster(
                        issued,
                        new SidecarToSidecarEncryption.MutualTls(otherAuthority.gateway("issued-it-2", "gateway-2")))) {
            issued.start(1);

            Eventually.holds(
                    "it rejects their certificates",
                    LIMIT,
                    () -> roster.watcher.rejectionCounts().containsKey("untrusted"));
            assertThat(roster.last().connected()).isFalse();
        }
    }

    /// A roster watcher and the last roster it read.
    private static final class LastRoster implements AutoCloseable {

        private final AtomicReference<@Nullable LastReadClusterRoster> last = new AtomicReference<>();
        private final ClusterName cluster;
        private final HazelcastRosterWatcher watcher;

        LastRoster(SidecarCluster cluster, SidecarToSidecarEncryption security) {
            this.cluster = new ClusterName(cluster.name());
            var target = new RosterWatchTarget(this.cluster, cluster.peers(), security);
            watcher = new HazelcastRosterWatcher(target, Ticker.system(), last::set);
            watcher.start(Timers.on(ForkJoinPool.commonPool()));
        }

        LastReadClusterRoster last() {
            var roster = last.get();
            return roster == null ? new LastReadClusterRoster(cluster, false, 0, 0, List.of(), 0) : roster;
        }

        void awaitMembers(String description, int members) {
            Eventually.holds(
                    description,
                    LIMIT,
                    () -> last().presentDirectors() == members
                            && last().entries().stream()
                                            .filter(entry -> entry.memberPresent())
                                            .count()
                                    == members);
        }

        boolean hasState(int number, State state) {
            var entry = last().entry(new DirectorName("director-" + number));
            return entry != null && entry.state() == state;
        }

        @Override
        public void close() {
            watcher.close();
        }
    }
}
