package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;

/// How Directors show that they have read messages. It has the only test for "the Director has failed", and the only
/// formula for how long a message is in doubt. *Immutable.*
public sealed interface Receipt {

    /// The shortest time for which a datagram is in doubt.
    Duration DOUBT_MIN = Duration.ofSeconds(3);

    /// A Director that hangs passes the checks `tcp` and `none`, so nothing shows when it stopped reading.
    Duration DOUBT_MIN_WITH_TCP_CHECK = Duration.ofMinutes(1);

    /// How long a healthy Director gets to read its last messages when it leaves the rotation.
    Duration LAST_READ = Duration.ofMillis(200);

    /// By TCP: the Director closes the connection after its end; see [DirectorConnection].
    record ByClose(Duration confirmTimeout) implements Receipt {}

    /// By UDP: the Director stays healthy for as long as its checks may need to notice a hang.
    record ByHealthyTime() implements Receipt {
        public static final Receipt INSTANCE = new ByHealthyTime();
    }

    static Receipt of(ListenerProtocol protocol) {
        var syslog = protocol.syslog();
        return syslog == null ? ByHealthyTime.INSTANCE : new ByClose(syslog.confirmTimeout());
    }

    /// Whether `endpoint` may lose what it has not read. TCP outlasts a silence; datagrams overflow a buffer.
    default boolean hasFailed(EndpointHealth endpoint) {
        var ejection = endpoint.ejection();
        var health = endpoint.director().checkedHealth();
        return switch (this) {
            case ByClose _ -> !endpoint.director().passesHealthChecks() || ejection != null && ejection.unreachable();
            case ByHealthyTime _ ->
                health == DirectorHealth.DOWN || health == DirectorHealth.SILENT || ejection != null && ejection.udp();
        };
    }

    /// Changes with each failure of `endpoint` that any event loop has seen, however soon that was over.
    default int failures(EndpointHealth endpoint) {
        return this instanceof ByHealthyTime ? endpoint.refusedDatagrams() : 0;
    }

    /// For how long a Director must stay healthy until a message that no close confirms is taken as read.
    default Duration doubt(HealthSettings health) {
        return switch (this) {
            case ByClose(var confirmTimeout) -> confirmTimeout;
            case ByHealthyTime _ -> {
                var byChecks = health.interval().plus(health.timeout()).multipliedBy(health.unhealthyAfter() + 1L);
                var least = switch (health.check()) {
                    case HTTP, GRPC -> DOUBT_MIN;
                    case TCP, NONE -> DOUBT_MIN_WITH_TCP_CHECK;
                };
                yield byChecks.compareTo(least) > 0 ? byChecks : least;
            }
        };
    }

    /// Whether `endpoint` has shown that it can give this receipt.
    default boolean isGivenBy(EndpointHealth endpoint) {
        return switch (this) {
            case ByClose _ -> endpoint.hold().holds();
            case ByHealthyTime _ -> !hasFailed(endpoint);
        };
    }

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
