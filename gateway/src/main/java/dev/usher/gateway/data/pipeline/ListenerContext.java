package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.config.TcpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.ingress.ConnectionLimiter;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.membership.log.LogThrottle;
import org.jspecify.annotations.Nullable;

/// What all connections of one HTTP or TCP listener share: settings, limits, meters and logs. *Thread-safe.*
final class ListenerContext {
    final ListenerSettings settings;
    final DataPlane dataPlane;
    final DataPlaneDependencies shared;
    final ListenerMeters meters;
    final ConnectionLimiter limiter;
    final LogThrottle lossWarnings;
    final LogThrottle stallWarnings;
    final LogThrottle truncationWarnings;

    ListenerContext(ListenerSettings settings, DataPlane dataPlane, DataPlaneDependencies shared) {
        this.settings = settings;
        this.dataPlane = dataPlane;
        this.shared = shared;
        this.meters = shared.meters().listener(settings.name());
        this.lossWarnings = new LogThrottle(shared.ticker());
        this.stallWarnings = new LogThrottle(shared.ticker());
        this.truncationWarnings = new LogThrottle(shared.ticker());
        this.limiter = new ConnectionLimiter(settings.limits(), this::sendsProxyHeaders);
    }

    /// Whether `peer` must begin each connection with a PROXY header.
    boolean sendsProxyHeaders(IpAddress peer) {
        if (!(settings.protocol() instanceof TcpListenerSettings)) {
            return false;
        }
        var policy = shared.snapshots().current().listener(settings.name());
        return policy != null && policy.trustedProxies().contains(peer);
    }

    /// Counts and logs a connection that the gateway closed, except during a request.
    ///
    /// @param detail explains the cause to people; null if there is nothing to add
    void recordRejection(IpAddress peer, RejectionCause cause, boolean usesTls, @Nullable String detail) {
        recordRejection(peer, peer, new StageResult.Rejected<>(cause), usesTls, detail);
    }

    /// The same for a connection of which more is known.
    void recordRejection(
            IpAddress peer,
            IpAddress source,
            StageResult.Rejected<?> rejected,
            boolean usesTls,
            @Nullable String detail) {
        var cause = rejected.cause();
        var routed = rejected.routed();
        meters.rejected(cause);
        shared.accessLog()
                .write(new AccessLogEntry(
                        shared.ticker().epochMillis(),
                        settings.name(),
                        source,
                        peer,
                        routed == null ? null : routed.cluster().name(),
                        routed == null ? null : routed.service(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        protocol(usesTls),
                        cause == RejectionCause.PLAIN_HTTP_ON_TLS ? ErrorResponse.status(cause) : 0,
                        null,
                        cause,
                        detail,
                        0,
                        0,
                        0,
                        AccessLogEntry.Timings.NONE,
                        null));
    }

    /// The protocol as the access log names it.
    String protocol(boolean usesTls) {
        var name = settings.protocol() instanceof TcpListenerSettings tcp
                ? (tcp.syslog() == null ? "TCP" : "syslog")
                : "HTTP/1.1";
        return usesTls ? name + " TLS" : name;
    }
}
