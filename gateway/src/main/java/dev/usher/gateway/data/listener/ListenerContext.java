package dev.usher.gateway.data.listener;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.director.ThrottleOrder;
import dev.usher.gateway.data.observability.DecisionHistory;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.observability.DecisionRecordBuilder;
import dev.usher.gateway.data.observability.TapPoint;
import dev.usher.gateway.data.policy.ListenerRateLimiters;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.LoopMarks;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import dev.usher.gateway.data.tls.PresentedCertificate;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// What all connections of one listener share: settings, limits, meters and logs. It outlasts the listener's
/// socket, until the last connection has ended. *Thread-safe.*
public final class ListenerContext {
    public final ListenerName name;
    public final Ticker ticker;
    public final ListenerMeters meters;
    public final ConnectionLimiter limiter;
    public final ThrottleOrder throttleOrder = new ThrottleOrder();

    public final LoopMarks loopMarks = new LoopMarks(new SecureRandom().nextLong());
    public final LogThrottle loopWarnings;
    public final LogThrottle lossWarnings;
    public final LogThrottle stallWarnings;
    public final LogThrottle rejectionWarnings;
    public final LogThrottle rateNotices;
    public final LogThrottle truncationWarnings;
    public final @Nullable Spool spool;

    /// The number of requests or connections that the listener's copies have open at each target service, on
    /// all event loops together.
    public final Map<ServiceTarget, AtomicInteger> openCopies = new ConcurrentHashMap<>();

    private final DataPlaneDependencies shared;
    private final DecisionHistory refusals;
    private final Map<ListenerName, ListenerContext> listening;
    private volatile AppliedListenerSettings setup;

    /// The addresses that send PROXY headers to an HTTP listener. A TCP listener uses the trusted proxies of
    /// its policy instead.
    private volatile IpAllowList httpProxyHeaderSenders;

    /// The routes and access rules for the last connections of a listener that ends, since later snapshots no
    /// longer have them; otherwise null.
    private volatile @Nullable ListenerPolicy lastPolicy;

    /// The Director ports that an ending listener used before the reload. Null unless new ports of its services
    /// may be meant for another transport, such as TCP instead of UDP.
    private volatile @Nullable FormerTargets formerTargets;

    /// The routes and access rules from before the reload, which apply for as long as the ports in
    /// `formerTargets` are unchanged.
    private volatile @Nullable ListenerPolicy formerPolicy;

    /// Whether the ended listener has dropped `lastPolicy` or `formerPolicy`, and so has no routes any more.
    private volatile boolean policyDropped;

    /// Detects Director ports that are now meant for another protocol. Null unless the listener is ending and
    /// sends syslog by TCP or OTLP.
    private volatile @Nullable ReassignedPorts reassignedPorts;

    /// The time, by the monotonic clock, at which the closed listener's last connections are cut; null while it
    /// listens.
    private volatile @Nullable Long closeDeadlineNanos;

    public ListenerContext(
            ListenerSettings settings,
            @Nullable ReloadableCertificates certificates,
            DataPlaneDependencies shared,
            DecisionHistory refusals,
            Map<ListenerName, ListenerContext> listening,
            @Nullable Spool spool) {
        this.spool = spool;
        this.ticker = shared.ticker();
        this.name = settings.name();
        this.setup = new AppliedListenerSettings(settings, certificates);
        this.httpProxyHeaderSenders = httpProxyHeaderSenders(settings);
        this.refusals = refusals;
        this.listening = listening;
        this.shared = shared;
        this.meters = shared.meters().listener(settings.name());
        this.loopWarnings = new LogThrottle(ticker, Duration.ofMinutes(1));
        this.lossWarnings = new LogThrottle(ticker);
        this.rateNotices = new LogThrottle(ticker);
        this.stallWarnings = new LogThrottle(ticker);
        this.rejectionWarnings = new LogThrottle(ticker, Duration.ofMinutes(1));
        this.truncationWarnings = new LogThrottle(ticker);
        this.limiter = new ConnectionLimiter(settings.limits(), this::sendsProxyHeaders);
    }

    public AppliedListenerSettings setup() {
        return setup;
    }

    public ListenerSettings settings() {
        return setup.settings();
    }

    public ListenerRateLimiters rates() {
        return setup.rates();
    }

    public boolean isHttp() {
        return settings().protocol() instanceof HttpListenerSettings;
    }

    public TrafficUnit unit() {
        return switch (settings().protocol()) {
            case HttpListenerSettings _ -> TrafficUnit.REQUESTS;
            case TcpListenerSettings tcp -> tcp.syslog() == null ? TrafficUnit.CONNECTIONS : TrafficUnit.MESSAGES;
            case UdpListenerSettings _ -> TrafficUnit.MESSAGES;
        };
    }

    public void update(ListenerSettings settings, @Nullable ReloadableCertificates certificates) {
        setup = setup.replacedBy(settings, certificates);
        httpProxyHeaderSenders = httpProxyHeaderSenders(settings);
        limiter.setLimits(settings.limits());
        resizeSpool();
    }

    private void resizeSpool() {
        var settings = settings().protocol().spool();
        if (spool != null && settings != null) {
            spool.resize(settings.sizeBytes());
        }
    }

    private static IpAllowList httpProxyHeaderSenders(ListenerSettings settings) {
        return IpAllowList.of(
                settings.protocol() instanceof HttpListenerSettings http ? http.proxyHeaderSenders() : List.of());
    }

    /// Returns the listener's routes and access rules: those in `snapshot`, or those that it has kept because
    /// it is ending. Returns null until a snapshot has the listener, and after [#dropOwnPolicy] has dropped the
    /// kept ones.
    public @Nullable ListenerPolicy policy(ConfigurationSnapshot snapshot) {
        var last = lastPolicy;
        if (last != null) {
            return last;
        }
        var former = formerTargets;
        if (policyDropped) {
            return null;
        }
        return former != null && former.areUnchangedIn(snapshot) ? formerPolicy : snapshot.listener(name);
    }

    public @Nullable ListenerPolicy policy() {
        return policy(shared.snapshots().current());
    }

    /// Whether the listener may send to the Director ports in `snapshot`. It is false for an ending listener
    /// whose ports are now meant for another protocol, and which then has no Director.
    public boolean mayUseDirectors(ConfigurationSnapshot snapshot) {
        var former = formerTargets;
        if (former != null && !former.areUnchangedIn(snapshot)) {
            return false;
        }
        var reassigned = reassignedPorts;
        if (reassigned == null) {
            return true;
        }
        var policy = policy(snapshot);
        return policy == null ? !policyDropped : !reassigned.includeAnyOf(policy, snapshot);
    }

    /// Prepares the listener for a reload that removes or replaces it, by keeping the routes, access rules and
    /// ports that the next snapshot will no longer have. If a successor has the same protocols, the successor's
    /// routes and access rules apply to this listener's last connections.
    ///
    /// @param next the listeners after the reload; the one with this listener's name is its successor
    public void prepareEnd(List<ListenerSettings> next) {
        var successor = next.stream()
                .filter(listener -> listener.name().equals(name))
                .map(ListenerSettings::protocol)
                .findFirst()
                .orElse(null);
        var own = settings().protocol();
        var snapshot = shared.snapshots().current();
        var policy = policy(snapshot);
        if (successor == null || successor.name() != own.name()) {
            lastPolicy = policy;
        }
        boolean changesTransport = successor == null
                ? FormerTargets.mayChangeTransport(
                        settings(), next, snapshot.clusters().keySet())
                : successor.directorProtocol() != own.directorProtocol();
        if (policy != null && changesTransport) {
            formerPolicy = policy;
            formerTargets = new FormerTargets(policy, snapshot);
        }
        reassignedPorts = own.syslog() == null ? null : new ReassignedPorts(own.directorProtocol());
    }

    /// Undoes [#prepareEnd], so that the listener follows the current snapshot again.
    public void cancelEnd() {
        lastPolicy = null;
        formerTargets = null;
        formerPolicy = null;
        reassignedPorts = null;
    }

    public void open() {
        resizeSpool();
        listening.put(name, this);
    }

    /// Marks the listener as closed, and sets the deadline for its remaining connections.
    ///
    /// @param limit the time from now after which its last connections are cut
    public void close(Duration limit) {
        listening.remove(name, this);
        closeDeadlineNanos = ticker.nanos() + limit.toNanos();
    }

    /// Drops the routes and access rules that [#prepareEnd] has kept, to free their lists of sources. Call it
    /// after the last connections were cut. It is needed because the judge of an endpoint's closes may refer to
    /// this listener for as long as its Director lives.
    public void dropOwnPolicy() {
        if (lastPolicy != null || formerPolicy != null) {
            policyDropped = true;
            lastPolicy = null;
            formerPolicy = null;
        }
    }

    public boolean isClosed() {
        return closeDeadlineNanos != null;
    }

    public boolean isPastDeadline(long nowNanos) {
        var deadline = closeDeadlineNanos;
        return deadline != null && nowNanos - deadline >= 0;
    }

    /// Returns why the client certificate of a connection is not accepted now, or null if it is accepted.
    public @Nullable String certificateProblem(
            PresentedCertificate certificate, ListenerPolicy policy, long nowMillis) {
        boolean required = policy.tokenRequirement() == TokenRequirement.CLIENT_CERTIFICATE;
        // A listener that was replaced follows its successor's access rules, and so its authorities too.
        var owner = isClosed() && lastPolicy == null ? listening.getOrDefault(name, this) : this;
        return certificate.check(owner.setup.clientVerifier(), required, nowMillis);
    }

    /// Whether `peer` must begin each connection with a PROXY header.
    public boolean sendsProxyHeaders(IpAddress peer) {
        if (!(setup.settings().protocol() instanceof TcpListenerSettings)) {
            return httpProxyHeaderSenders.contains(peer);
        }
        var policy = policy();
        return policy != null && policy.trustedProxies().contains(peer);
    }

    public DeviceAccount acquireAccount(IpAddress source) {
        return shared.meters().deviceAccounts().acquire(name, source);
    }

    public DecisionRecordBuilder newRecord(IpAddress peer, IpAddress source, String protocol) {
        return new DecisionRecordBuilder(name, peer, source, protocol, ticker.epochMillis());
    }

    public boolean recordsExchanges() {
        return shared.recordsExchanges() || isTapped();
    }

    public boolean isTapped() {
        return !shared.taps().running().isEmpty();
    }

    /// Returns the point at which traffic with `token` on this listener is shown to the running taps, or null
    /// if no tap runs.
    public @Nullable TapPoint tapPoint(@Nullable Token token) {
        var taps = shared.taps().running();
        return taps.isEmpty() ? null : new TapPoint(taps, name, token == null ? null : token.name(), ticker);
    }

    /// Shows the record of a connection or a UDP session to the running taps.
    ///
    /// @param token the token that the sender has presented, valid or not
    public void tap(DecisionRecord record, @Nullable Token token) {
        var point = tapPoint(token);
        // The taps have already seen a refused datagram, together with its bytes.
        if (point != null && !record.isOfRefusedDatagram()) {
            point.onRecord(record, null, null);
        }
    }

    public boolean checksEmptyConnections() {
        return shared.options().checksEmptyConnections();
    }

    /// Logs an ended exchange, and remembers it for `explain`.
    ///
    /// @param served the history that gets the record if the exchange ended without a rejection cause;
    ///     otherwise the history of refusals gets it
    public void record(DecisionRecord record, DecisionHistory served) {
        shared.accessLog().write(record.entry());
        (record.isRefused() ? refusals : served).add(record);
    }

    /// Counts and logs a connection that the gateway closed, except during a request.
    ///
    /// @param detail explains the cause to people; null if there is nothing to add
    public void recordRejection(IpAddress peer, RejectionCause cause, @Nullable String detail) {
        recordRejection(peer, peer, new StageResult.Rejected<>(cause), protocol(false), detail);
    }

    /// The cluster to which a target of the spool leads at present; null if the target leads nowhere.
    public @Nullable ClusterName clusterOfSpooled(String target) {
        return RouteQueue.clusterOf(policy(), target);
    }

    /// Returns what holds up the spool's queues whose target is gone, by the cluster for which each queue is
    /// counted.
    public Map<Optional<ClusterName>, BlockedReplay> blockedReplays() {
        if (spool == null) {
            return Map.of();
        }
        var found = new HashMap<Optional<ClusterName>, BlockedReplay>();
        for (var queue : spool.queues()) {
            var blocked = queue.blocked;
            if (blocked != null) {
                found.putIfAbsent(Optional.ofNullable(clusterOfSpooled(queue.id.target())), blocked);
            }
        }
        return found;
    }

    /// Counts and logs a connection that the gateway closed, except during a request, and shows it to the taps.
    /// Unlike [#recordRejection(IpAddress, RejectionCause, String)], it also records the client's address, the
    /// protocol, the route and the token.
    public void recordRejection(
            IpAddress peer,
            IpAddress source,
            StageResult.Rejected<?> rejected,
            String protocol,
            @Nullable String detail) {
        var cause = rejected.cause();
        meters.counts.onConnectionRefused(source, rejected, CloseDetails.troubleCode(cause, detail, isHttp()));
        var record = newRecord(peer, source, protocol)
                .routed(rejected.routed(), false, Token.nameIfJwt(rejected.token()))
                .response(cause == RejectionCause.PLAIN_HTTP_ON_TLS ? ErrorResponse.status(cause) : 0, null)
                .build(cause, detail);
        tap(record, rejected.token());
        record(record, refusals);
    }

    /// Returns the name of the listener's protocol as the access log writes it, such as `syslog TLS`.
    public String protocol(boolean usesTls) {
        var text = switch (setup.settings().protocol()) {
            case HttpListenerSettings _ -> "HTTP/1.1";
            case TcpListenerSettings tcp -> tcp.syslog() == null ? "TCP" : "syslog";
            case UdpListenerSettings _ -> "UDP";
        };
        return usesTls ? text + " TLS" : text;
    }
}
