package dev.usher.gateway.data.pipeline.udp;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.udp.DatagramBacklogs;
import dev.usher.gateway.data.delivery.udp.DatagramPolicy;
import dev.usher.gateway.data.delivery.udp.DeliveryLoop;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.RelayGroup;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.observability.TapPoint;
import dev.usher.gateway.data.pipeline.copy.CopyQueues;
import dev.usher.gateway.data.pipeline.syslog.SpoolReplays;
import dev.usher.gateway.data.pipeline.syslog.SyslogReplayEnvironment;
import dev.usher.gateway.data.pipeline.syslog.TcpUpstream;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks.SessionSummary;
import dev.usher.gateway.data.relay.datagram.DatagramCopy;
import dev.usher.gateway.data.relay.datagram.DatagramDrop;
import dev.usher.gateway.data.relay.datagram.DatagramRelay;
import dev.usher.gateway.data.relay.datagram.DatagramRelayContext;
import dev.usher.gateway.data.relay.datagram.ReplayFiles;
import dev.usher.gateway.data.relay.datagram.UdpSocket;
import dev.usher.gateway.data.relay.datagram.UdpSocketGroup;
import dev.usher.gateway.data.upstream.RouteSelectors;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Joins one socket of a UDP listener to the data plane: decides who may send and to which Directors, and writes the
/// access log. *Confined to one event loop,* except the constructor and the methods that wait for it.
public final class UdpSocketPipeline implements RelayGroup, DatagramCallbacks {
    /// The address, 0.0.0.0, that the access log shows for datagrams dropped from a queue that several sources
    /// share.
    private static final IpAddress SEVERAL_SOURCES = IpAddress.v4(0);

    /// The causes for which the record of a dropped datagram says that it was not authorised.
    private static final Set<RejectionCause> REFUSALS = Set.of(
            RejectionCause.ACL_DENIED,
            RejectionCause.TOKEN_MISSING,
            RejectionCause.BAD_REQUEST,
            RejectionCause.CONNECTION_LIMIT,
            RejectionCause.SOURCE_LIMIT,
            RejectionCause.NO_ROUTE,
            RejectionCause.UNKNOWN_CLUSTER);

    private final ListenerContext listener;
    private final Authoriser authoriser;
    private final EventLoopState state;
    private final OpenFileBudget openFiles;
    private final int filesPerSession;
    private final UdpSocket socket;
    private final DatagramRelay relay;
    private final RouteSelectors selectors;
    private final CopyQueues<UdpCopyQueue> copies;
    /// The route of the source that was authorised or refused last, without its allow-lists and deny lists.
    private @Nullable RoutedExchange route;

    /// The cluster of the source that was checked last, even if that cluster is disabled or missing; null if
    /// the source has none.
    private @Nullable ClusterName cluster;

    private @Nullable ServiceDirectorSelector selector;
    private @Nullable String tenant;
    private @Nullable SpoolReplays replays;
    private boolean finishing;

    public UdpSocketPipeline(
            ListenerContext listener,
            EventLoopState state,
            OpenFileBudget openFiles,
            UdpSocket socket,
            UdpSocketGroup group)
            throws IOException {
        this.listener = listener;
        this.authoriser = new Authoriser(listener, state, null);
        this.state = state;
        this.openFiles = openFiles;
        this.filesPerSession = openFiles.filesOf(listener);
        this.socket = socket;
        this.selectors = new RouteSelectors(state.clusters, listener.settings().protocol(), listener::mayUseDirectors);
        var meters = listener.meters;
        var settings = (UdpListenerSettings) listener.settings().protocol();
        var backlogs = new DatagramBacklogs(
                DatagramPolicy.ofListener(settings, listener.spool, listener.ticker, group.pace, group.inDoubt),
                settings.queueBytes(),
                meters.messages(),
                new DeliveryLoop(listener.ticker, Timers.on(state.eventLoop), this::onInternalError));
        var binding = new DatagramRelayContext.Binding(listener.settings(), socket, state.eventLoop, group);
        var context = new DatagramRelayContext(binding, settings, backlogs, this, meters.datagrams());
        this.relay = new DatagramRelay(context);
        this.copies = new CopyQueues<>(
                key -> new UdpCopyQueue(key, openFiles, context, directors().routed()));
    }

    /// Starts reading the socket on its event loop, and waits until that has begun. Do not call it on an event
    /// loop.
    public void startListening() {
        state.eventLoop.submit(this::start).syncUninterruptibly();
    }

    /// Closes the socket, and waits until its port is free. Datagrams that were already read are still
    /// delivered. Do not call it on an event loop.
    public void closeSocket() {
        state.eventLoop.submit(socket::close).awaitUninterruptibly();
        // A channel of the JDK keeps its port until the next round of the event loop.
        state.eventLoop.schedule(() -> {}, 0, TimeUnit.NANOSECONDS).awaitUninterruptibly();
    }

    private void start() {
        if (finishing) {
            return;
        }
        try {
            relay.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        state.register(this);
        var files = new ReplayFiles(openFiles::tryTakeFromFirstHalf, openFiles::take, openFiles::release);
        replays = SpoolReplays.start(
                listener,
                state,
                listener.settings().protocol().syslog() == null
                        ? reader -> relay.newReplay(reader, files)
                        : new SyslogReplayEnvironment(listener, state)::newReplay);
    }

    /// Stops reading the socket, and waits until that is so. Datagrams that were already read are still
    /// delivered. Do not call it on an event loop.
    public void stopListening() {
        if (!state.eventLoop.isShuttingDown()) {
            state.eventLoop.submit(this::finish).awaitUninterruptibly();
        }
    }

    @Override
    public @Nullable RejectionCause authorise(IpAddress source) {
        return switch (authoriser.authorise(source, ServerName.NONE, PresentedToken.Known.NONE)) {
            case StageResult.Rejected<AuthenticatedExchange> rejected -> {
                boolean sameForAll =
                        route != null && route.listener().routes().getFirst().matchesEverything();
                var routed = rejected.routed();
                route = routed != null ? routed.withoutLists() : sameForAll ? route : null;
                cluster = route == null || rejected.unavailable() != null
                        ? rejected.unavailable()
                        : route.accessCluster().name();
                yield rejected.cause();
            }
            case StageResult.Passed(var authenticated) -> {
                cluster = authenticated.routed().accessCluster().name();
                selector = selectors.of(authenticated);
                tenant = authenticated.tenant();
                route = selector.routed();
                yield null;
            }
        };
    }

    @Override
    public DirectorSelector directors() {
        return Objects.requireNonNull(selector);
    }

    @Override
    public @Nullable String tenant() {
        return tenant;
    }

    @Override
    public void countForTenant(DirectorSelector directors, String tenant, long bytes, long nowNanos) {
        state.tokenTraffic.countBytes(directors.routed().cluster().name(), tenant, bytes, nowNanos);
    }

    @Override
    public @Nullable DatagramCopy copy() {
        return copies.of(listener, state, directors().routed());
    }

    @Override
    public @Nullable Spool spool() {
        return listener.spool;
    }

    @Override
    public @Nullable Integer replayRate() {
        return Objects.requireNonNull(listener.settings().protocol().spool()).replayRate();
    }

    @Override
    public @Nullable RejectionCause tryAddSession(IpAddress source) {
        var limit = listener.limiter.reachedLimit(source);
        if (limit != null) {
            return limit;
        }
        if (!openFiles.hasRoom(filesPerSession)) {
            openFiles.warnOfShortage(listener);
            return RejectionCause.CONNECTION_LIMIT;
        }
        // Several sockets may have seen the last place. Datagrams beyond the limits never get to this lock.
        synchronized (listener.limiter) {
            limit = listener.limiter.tryAdd(source);
        }
        openFiles.take(limit == null ? filesPerSession : 0);
        return limit;
    }

    @Override
    public boolean isNearlyFull(IpAddress source) {
        return listener.limiter.isNearlyFull(source) || !openFiles.hasRoom(filesPerSession);
    }

    @Override
    public @Nullable String checkRate(IpAddress source, int bytes, long nowNanos) {
        return listener.settings().limits().rates().devices().isLimited()
                ? listener.rates().countDatagram(source, bytes, nowNanos)
                : null;
    }

    @Override
    public void removeSession(IpAddress source) {
        listener.limiter.remove(source, 1);
        openFiles.release(filesPerSession);
    }

    @Override
    public DeviceAccount acquireAccount(IpAddress source) {
        return listener.acquireAccount(source);
    }

    @Override
    public void onUnreachable(EndpointHealth endpoint, String reason) {
        state.clusters.recordClosedUdpPort(endpoint, reason);
    }

    @Override
    public void onRefused(IpAddress source, RejectionCause cause, int bytes) {
        state.tallies.onDatagramRefused(listener.meters.counts, source, cluster, cause, bytes);
    }

    @Override
    public @Nullable TapPoint tapPoint() {
        return listener.tapPoint(null);
    }

    @Override
    public void tally() {
        relay.measure((backlog, fill) -> backlog.addTo(state.tallies.of(listener.meters.counts), fill));
    }

    @Override
    public void onDropped(DatagramDrop drop) {

        var source = Objects.requireNonNullElse(drop.source(), SEVERAL_SOURCES);
        logEvent(drop.routed() == null ? route : drop.routed(), source, null, drop.cause(), drop.text());
    }

    @Override
    public void onReplayAbandoned(IpAddress source, DirectorName director) {
        var detail = "two Directors failed soon after getting the exporter's templates, so these were forgotten";
        logEvent(routeOf(source), source, director, RejectionCause.DIRECTOR_RESET, detail);
    }

    private @Nullable RoutedExchange routeOf(IpAddress source) {
        var result = authoriser.authorise(source, ServerName.NONE, PresentedToken.Known.NONE);
        return result instanceof StageResult.Passed(var passed) ? passed.routed() : null;
    }

    private void logEvent(
            @Nullable RoutedExchange routed,
            IpAddress source,
            @Nullable DirectorName director,
            RejectionCause cause,
            @Nullable String detail) {
        if (listener.recordsExchanges()) {
            boolean refused = REFUSALS.contains(cause)
                    || cause == RejectionCause.CLUSTER_DISABLED
                            && !listener.settings().protocol().keepsMessages();
            var record = listener.newRecord(source, source, "UDP")
                    .routed(routed, !refused, null)
                    .director(director, null, 0)
                    .build(cause, detail);
            listener.tap(record, null);
            listener.record(record, state.served);
        }
    }

    @Override
    public void onSessionEnded(SessionSummary summary) {
        if (listener.recordsExchanges()) {
            listener.record(record(summary), state.served);
        }
    }

    @Override
    public Stream<DecisionRecord> liveRecords() {
        return relay.sessionSummaries().map(this::record);
    }

    private DecisionRecord record(SessionSummary summary) {
        var cause = summary.cause();
        // Sessions that give way to new ones come in floods, so their lines are limited like those of
        // refusals.
        boolean gaveWay = cause == RejectionCause.CONNECTION_LIMIT || cause == RejectionCause.SOURCE_LIMIT;
        var session = gaveWay ? null : new DeviceConnection(summary.datagrams(), summary.lostDatagrams(), null);
        return listener.newRecord(summary.source(), summary.source(), "UDP")
                .routed(summary.routed(), !gaveWay, null)
                .director(summary.director(), null, summary.moves())
                .relayed(summary.bytesIn(), summary.bytesOut(), Timings.total(summary.durationNanos()), session)
                .build(cause, gaveWay ? "a provisional session gave way to a new one" : null);
    }

    @Override
    public UpstreamCallbacks upstream(DirectorSelector directors) {
        return new TcpUpstream(
                listener, listener.settings(), state, (ServiceDirectorSelector) directors, SpoolOrigin.NONE);
    }

    private void onInternalError(Throwable error) {
        listener.meters.rejected(state.process.reportInternalError(error));
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
        // A connection can fail and be opened again for ever. Datagrams for UDP expire at a listener that ends.
        if (listener.isPastDeadline(nowNanos) && listener.settings().protocol().syslog() != null) {
            relay.cutAll(RejectionCause.LISTENER_CHANGED);
        }
        relay.check();
    }

    @Override
    public void reauthorise() {
        relay.reauthorise();
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        return relay.cut(director, cause);
    }

    @Override
    public void finish() {
        finishing = true;
        relay.finish();
        copies.finish();
        if (replays != null) {
            // A replay cannot begin once the socket is closed.
            replays.finish();
        }
    }

    @Override
    public boolean hasEnded() {
        return finishing && relay.hasEnded();
    }

    @Override
    public int cutAll(RejectionCause cause) {
        return relay.cutAll(cause);
    }

    @Override
    public int inFlight() {
        return relay.inFlight();
    }
}
