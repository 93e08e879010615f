package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.EndpointHealth;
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

    /// A receipt that the Director gives for particular messages. A [SyslogBacklog] knows no more of its transport.
    abstract sealed class Explicit implements Receipt {

        /// Prepares for transfers to `endpoint`. To be called for as long as messages wait for that.
        abstract void prepare(EndpointHealth endpoint, UpstreamCallbacks callbacks);

        /// @param wake runs on the event loop of `callbacks` when the transfer has changed
        abstract Transfer begin(EndpointHealth endpoint, Company company, UpstreamCallbacks callbacks, Runnable wake);

        /// Whether `endpoint` answers nothing at present, while another Director does.
        abstract boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors);

        static Explicit of(SyslogSettings settings) {
            return new ByClose(settings);
        }

        /// TCP outlasts a silence.
        @Override
        public boolean hasFailed(EndpointHealth endpoint) {
            var ejection = endpoint.ejection();
            return !endpoint.director().passesHealthChecks() || ejection != null && ejection.unreachable();
        }
    }

    /// By TCP: the Director closes the connection after its end, and the [CloseJudge] believes that.
    final class ByClose extends Explicit {
        private final SyslogSettings settings;

        private ByClose(SyslogSettings settings) {
            this.settings = settings;
        }

        @Override
        void prepare(EndpointHealth endpoint, UpstreamCallbacks callbacks) {
            callbacks.keepJudge(endpoint);
        }

        @Override
        Transfer begin(EndpointHealth endpoint, Company company, UpstreamCallbacks callbacks, Runnable wake) {
            return callbacks.connections().join(endpoint, settings, company, callbacks, wake);
        }

        @Override
        boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors) {
            return endpoint.judge().standing().silent() && directors.hasAnsweringPeer(endpoint);
        }

        @Override
        public Duration doubt(HealthSettings health) {
            return settings.confirmTimeout();
        }

        @Override
        public boolean isGivenBy(EndpointHealth endpoint) {
            return endpoint.judge().standing().phase() == CloseJudge.Phase.PROVEN;
        }
    }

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

    static Receipt of(ListenerProtocol protocol) {
        var syslog = protocol.syslog();
        return syslog == null ? ByHealthyTime.INSTANCE : Explicit.of(syslog);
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
