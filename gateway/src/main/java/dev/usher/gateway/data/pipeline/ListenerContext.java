package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.ingress.ConnectionLimiter;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.gateway.data.tls.PresentedCertificate;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What all connections of one listener share: settings, limits, meters and logs. It outlasts its socket, until the
/// last of them has ended. *Thread-safe.*
final class ListenerContext {
    final ListenerName name;
    final DataPlane dataPlane;
    final DataPlaneDependencies shared;
    final ListenerMeters meters;
    final ConnectionLimiter limiter;
    final LogThrottle lossWarnings;
    final LogThrottle stallWarnings;
    final LogThrottle truncationWarnings;

    private volatile AppliedListenerSettings setup;

    /// Who sends PROXY headers to an HTTP listener. For a TCP listener these are the trusted proxies of its policy.
    private volatile IpAllowList httpProxyHeaderSenders;

    /// Routes and access rules for its last connections, once snapshots no longer have them.
    private volatile @Nullable ListenerPolicy lastPolicy;

    /// When its last connections are cut; null while it listens.
    private volatile @Nullable Long closeDeadlineNanos;

    ListenerContext(
            ListenerSettings settings,
            @Nullable ReloadableCertificates certificates,
            DataPlane dataPlane,
            DataPlaneDependencies shared) {
        this.name = settings.name();
        this.setup = new AppliedListenerSettings(
                settings, certificates, shared.ticker().nanos());
        this.httpProxyHeaderSenders = httpProxyHeaderSenders(settings);
        this.dataPlane = dataPlane;
        this.shared = shared;
        this.meters = shared.meters().listener(settings.name());
        this.lossWarnings = new LogThrottle(shared.ticker());
        this.stallWarnings = new LogThrottle(shared.ticker());
        this.truncationWarnings = new LogThrottle(shared.ticker());
        this.limiter = new ConnectionLimiter(settings.limits(), this::sendsProxyHeaders);
    }

    AppliedListenerSettings setup() {
        return setup;
    }

    void update(ListenerSettings settings, @Nullable ReloadableCertificates certificates) {
        setup = setup.replacedBy(settings, certificates, shared.ticker().nanos());
        httpProxyHeaderSenders = httpProxyHeaderSenders(settings);
        limiter.setLimits(settings.limits());
    }

    private static IpAllowList httpProxyHeaderSenders(ListenerSettings settings) {
        return IpAllowList.of(
                settings.protocol() instanceof HttpListenerSettings http ? http.proxyHeaderSenders() : List.of());
    }

    /// Null until a snapshot has the listener.
    @Nullable
    ListenerPolicy policy(ConfigurationSnapshot snapshot) {
        var last = lastPolicy;
        return last == null ? snapshot.listener(name) : last;
    }

    void keepPolicy(boolean keep) {
        lastPolicy = keep ? policy(shared.snapshots().current()) : null;
    }

    void close(long deadlineNanos) {
        closeDeadlineNanos = deadlineNanos;
    }

    boolean isClosed() {
        return closeDeadlineNanos != null;
    }

    boolean isPastDeadline(long nowNanos) {
        var deadline = closeDeadlineNanos;
        return deadline != null && nowNanos - deadline >= 0;
    }

    /// Why the certificate of a connection is not accepted now; null if it is.
    @Nullable
    String certificateProblem(PresentedCertificate certificate, ListenerPolicy policy, long nowMillis) {
        boolean required = policy.tokenRequirement() == TokenRequirement.CLIENT_CERTIFICATE;
        // A listener that was replaced follows its successor's access rules, and so its authorities too.
        var owner = isClosed() && lastPolicy == null ? dataPlane.listeners.getOrDefault(name, this) : this;
        return certificate.check(owner.setup.clientVerifier(), required, nowMillis);
    }

    /// Whether `peer` must begin each connection with a PROXY header.
    boolean sendsProxyHeaders(IpAddress peer) {
        if (!(setup.settings().protocol() instanceof TcpListenerSettings)) {
            return httpProxyHeaderSenders.contains(peer);
        }
        var policy = policy(shared.snapshots().current());
        return policy != null && policy.trustedProxies().contains(peer);
    }

    /// Logs an ended exchange, and remembers it for `explain`.
    void record(DecisionRecord record, EventLoopState state) {
        shared.accessLog().write(record.entry());
        (record.entry().cause() == null ? state.served : dataPlane.refusals).add(record);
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
        var entry = new AccessLogEntry(
                shared.ticker().epochMillis(),
                name,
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
                null);
        shared.accessLog().write(entry);
        dataPlane.refusals.add(DecisionRecord.of(entry, routed, false, null));
    }

    /// The protocol as the access log names it.
    String protocol(boolean usesTls) {
        var text = switch (setup.settings().protocol()) {
            case HttpListenerSettings _ -> "HTTP/1.1";
            case TcpListenerSettings tcp -> tcp.syslog() == null ? "TCP" : "syslog";
            case UdpListenerSettings _ -> "UDP";
        };
        return usesTls ? text + " TLS" : text;
    }
}
