package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// How Directors show that they have read messages. It has the only test for "the Director has failed", and the only
/// formula for how long a message is in doubt. *Immutable.*
public interface Receipt {

    /// The shortest time for which a datagram is in doubt.
    Duration DOUBT_MIN = Duration.ofSeconds(3);

    /// A Director that hangs passes the checks `tcp` and `none`, so nothing shows when it stopped reading.
    Duration DOUBT_MIN_WITH_TCP_CHECK = Duration.ofMinutes(1);

    /// How long a healthy Director gets to read its last messages when it leaves the rotation.
    Duration LAST_READ = Duration.ofMillis(200);

    /// By UDP: the Director stays healthy for as long as its checks may need to notice a hang.
    record ByHealthyTime() implements Receipt {
        public static final Receipt INSTANCE = new ByHealthyTime();

        /// Datagrams overflow a buffer during a silence.
        @Override
        public boolean hasFailed(EndpointHealth endpoint) {
            var ejection = endpoint.ejection();
            var health = endpoint.director().checkedHealth();
            return health == DirectorHealth.DOWN
                    || health == DirectorHealth.SILENT
                    || ejection != null && ejection.udp();
        }

        @Override
        public int failures(EndpointHealth endpoint) {
            return endpoint.refusedDatagrams();
        }

        @Override
        public Duration doubt(HealthSettings health) {
            var byChecks = health.interval().plus(health.timeout()).multipliedBy(health.unhealthyAfter() + 1L);
            var least = switch (health.check()) {
                case HTTP, GRPC -> DOUBT_MIN;
                case TCP, NONE -> DOUBT_MIN_WITH_TCP_CHECK;
            };
            return byChecks.compareTo(least) > 0 ? byChecks : least;
        }

        @Override
        public boolean isGivenBy(EndpointHealth endpoint) {
            return !hasFailed(endpoint);
        }
    }

    /// Whether `endpoint` may lose what it has not read.
    boolean hasFailed(EndpointHealth endpoint);

    /// Changes with each failure of `endpoint` that any event loop has seen, however soon that was over.
    default int failures(EndpointHealth endpoint) {
        return 0;
    }

    /// For how long a Director must stay healthy until a message that no close confirms is taken as read.
    Duration doubt(HealthSettings health);

    /// Whether `endpoint` has shown that it can give this receipt.
    boolean isGivenBy(EndpointHealth endpoint);

    /// Whether a Director is in rotation that has not failed.
    default boolean hasDirector(DirectorSelector directors) {
        for (var endpoint : directors.selectable()) {
            if (!hasFailed(endpoint)) {
                return true;
            }
        }
        return false;
    }
}
