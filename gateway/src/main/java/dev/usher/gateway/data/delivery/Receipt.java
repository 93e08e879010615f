package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;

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
        ///
        /// @return whether one may begin now
        abstract boolean prepare(EndpointHealth endpoint, UpstreamCallbacks callbacks);

        /// @param wake runs on the event loop of `callbacks` when the transfer has changed
        abstract Transfer begin(
                EndpointHealth endpoint,
                Company company,
                MessageQueue queue,
                UpstreamCallbacks callbacks,
                Runnable wake);

        /// Whether `endpoint` answers nothing at present, while another Director does.
        abstract boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos);

        /// Makes a drain wait for a transfer.
        InFlightSlot acquireSlot(EndpointHealth endpoint) {
            return InFlightSlot.acquireIdle(endpoint);
        }

        /// `usual`, or another endpoint that can take a transfer sooner.
        EndpointHealth orSooner(EndpointHealth usual, DirectorSelector directors) {
            return usual;
        }

        static Explicit of(SyslogSettings settings) {
            return settings.exportsOtlp() ? new ByAnswer() : new ByClose(settings);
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
        boolean prepare(EndpointHealth endpoint, UpstreamCallbacks callbacks) {
            callbacks.keepJudge(endpoint);
            return true;
        }

        @Override
        Transfer begin(
                EndpointHealth endpoint,
                Company company,
                MessageQueue queue,
                UpstreamCallbacks callbacks,
                Runnable wake) {
            return callbacks.connections().join(endpoint, settings, company, callbacks, wake);
        }

        @Override
        boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos) {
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

    /// By OTLP: the Director answers each [LogExport].
    final class ByAnswer extends Explicit {
        private ByAnswer() {}

        @Override
        boolean prepare(EndpointHealth endpoint, UpstreamCallbacks callbacks) {
            return !endpoint.exports.isPaused();
        }

        @Override
        Transfer begin(
                EndpointHealth endpoint,
                Company company,
                MessageQueue queue,
                UpstreamCallbacks callbacks,
                Runnable wake) {
            return new ExportShare(endpoint, queue, callbacks.exportLanes(), callbacks, wake);
        }

        @Override
        boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos) {
            return !endpoint.exports.hasAcceptedSince(sinceNanos)
                    && directors.selectable().stream().anyMatch(each -> each.exports.hasAcceptedSince(sinceNanos));
        }

        @Override
        InFlightSlot acquireSlot(EndpointHealth endpoint) {
            return InFlightSlot.acquireUncounted(endpoint);
        }

        @Override
        EndpointHealth orSooner(EndpointHealth usual, DirectorSelector directors) {
            if (!usual.exports.isPaused() || !hasDirector(directors)) {
                return usual;
            }
            var paused = directors.selectable().stream()
                    .filter(each -> each.exports.isPaused())
                    .map(EndpointHealth::director)
                    .collect(Collectors.toSet());
            return Objects.requireNonNullElse(directors.pick(paused), usual);
        }

        @Override
        public boolean hasDirector(DirectorSelector directors) {
            return directors.selectable().stream().anyMatch(each -> !hasFailed(each) && !each.exports.isPaused());
        }

        /// No message is taken as read without an answer.
        @Override
        public Duration doubt(HealthSettings health) {
            return Duration.ZERO;
        }

        @Override
        public boolean isGivenBy(EndpointHealth endpoint) {
            return !hasFailed(endpoint);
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
