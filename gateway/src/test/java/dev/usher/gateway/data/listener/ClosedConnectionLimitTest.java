package dev.usher.gateway.data.listener;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import org.junit.jupiter.api.Test;

/// How closed connections whose messages wait for a cluster count against the limit of a shared listener.
class ClosedConnectionLimitTest {
    private static final int LIMIT = 10;
    private static final IpAddress SOURCE = IpAddress.v4(1);
    private static final ClusterName FIRST = new ClusterName("first");
    private static final ClusterName SECOND = new ClusterName("second");
    private static final ClusterName HEALTHY = new ClusterName("healthy");

    private final ConnectionLimiter limiter =
            new ConnectionLimiter(new ListenerLimits(LIMIT, 1_000, 1_024, Long.MAX_VALUE), _ -> false);

    /// Opens and closes connections for a cluster that is down until one is refused, and returns how many it kept.
    private int fill(ClusterName cluster) {
        for (int kept = 0; kept <= LIMIT; kept++) {
            assertThat(limiter.tryAdd(SOURCE)).isNull();
            boolean full = limiter.isFullFor(cluster, true);
            assertThat(limiter.mayBeFullForACluster() || !full).isTrue();
            limiter.remove(SOURCE, 1);
            if (full) {
                return kept;
            }
            limiter.addClosed(SOURCE, cluster);
        }
        throw new AssertionError("The cluster has kept more places than the listener has.");
    }

    @Test
    void aSecondClusterThatGoesDownGetsHalfOfThePlaces() {
        assertThat(fill(FIRST)).isEqualTo(LIMIT);
        assertThat(fill(SECOND)).isEqualTo(LIMIT / 2);

        assertThat(limiter.isFullFor(FIRST, false)).isTrue();
        assertThat(limiter.isFullFor(HEALTHY, false)).isFalse();
    }

    @Test
    void aClusterGetsThePlacesThatAnotherHasFreed() {
        fill(FIRST);
        fill(SECOND);
        for (int i = 0; i < LIMIT; i++) {
            limiter.removeClosed(SOURCE, FIRST);
        }

        assertThat(fill(SECOND)).isEqualTo(LIMIT / 2);
    }

    @Test
    void noClusterNeedsAnEarlyCheckWhilePlacesAreFree() {
        limiter.addClosed(SOURCE, FIRST);
        limiter.add(SOURCE);

        assertThat(limiter.mayBeFullForACluster()).isFalse();
    }
}
