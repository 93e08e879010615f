package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.ingress.ConnectionLimiter;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks.SessionSummary;
import dev.usher.gateway.data.relay.datagram.DatagramRelay;
import dev.usher.gateway.data.relay.datagram.DatagramRelayContext;
import dev.usher.gateway.data.relay.datagram.UdpSocket;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.state.DeviceAccount;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import io.netty.resolver.AddressResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Joins one socket of a UDP listener to the data plane: decides who may send and to which Directors, and writes the
/// access log. *Confined to one event loop,* except the constructor and [#stopListening].
final class UdpSocketPipeline implements RelayGroup, DatagramCallbacks {
    /// Stands in the access log for the sources of a shared queue.
    private static final IpAddress SEVERAL_SOURCES = IpAddress.v4(0);

    private final UdpListenerBinder listener;
    private final ListenerSettings settings;
    private final DataPlaneDependencies shared;
    private final EventLoopState state;
    private final ConnectionLimiter limiter;
    private final ListenerMeters meters;
    private final DatagramRelay relay;
    /// The latest route. Datagrams have nothing to be routed by, so it holds for all sources.
    private @Nullable RoutedExchange route;
    private @Nullable ServiceDirectorSelector selector;

    /// @param limiter counts the sessions of all sockets of the listener
    UdpSocketPipeline(UdpListenerBinder listener, EventLoopState state, ConnectionLimiter limiter, UdpSocket socket)
            throws IOException {
        this.listener = listener;
        this.settings = listener.settings();
        this.shared = listener.shared();
        this.state = state;
        this.limiter = limiter;
        this.meters = shared.meters().listener(settings.name());
        this.relay = new DatagramRelay(
                new DatagramRelayContext(
                        settings, state.eventLoop, shared.ticker(), this, meters.messages(), meters.datagrams()),
                socket);
    }

    void start() {
        try {
            relay.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        state.register(this);
    }

    /// Waits until the socket is no longer read. Not for an event loop.
    void stopListening() {
        if (!state.eventLoop.isShuttingDown()) {
            state.eventLoop.submit(this::finish).awaitUninterruptibly();
        }
    }

    @Override
    public @Nullable RejectionCause authorise(IpAddress source) {
        var routing = DeviceAuthoriser.route(state, settings.name(), source, source, ServerName.NONE);
        return switch (DeviceAuthoriser.authenticate(
                routing, null, shared.ticker().epochMillis())) {
            case StageResult.Rejected<AuthenticatedExchange> rejected -> rejected.cause();
            case StageResult.Passed(var authenticated) -> {
                route = authenticated.routed();
                if (selector == null) {
                    selector = new ServiceDirectorSelector(state, route);
                }
                selector.reroute(route);
                yield null;
            }
        };
    }

    @Override
    public DirectorSelector directors() {
        return Objects.requireNonNull(selector);
    }

    @Override
    public boolean rebalances() {
        return route != null && route.cluster().rebalance().automatic();
    }

    @Override
    public @Nullable RejectionCause tryAddSession(IpAddress source) {
        return limiter.tryAdd(source);
    }

    @Override
    public boolean isNearlyFull(IpAddress source) {
        return limiter.isNearlyFull(source);
    }

    @Override
    public void removeSession(IpAddress source) {
        limiter.remove(source, 1);
    }

    @Override
    public DeviceAccount acquireAccount(IpAddress source) {
        return shared.meters().deviceAccounts().acquire(settings.name(), source);
    }

    @Override
    public void routeAccount(DeviceAccount account, @Nullable DirectorName director) {
        account.routeTo(Objects.requireNonNull(route).cluster().name(), director);
    }

    @Override
    @SuppressWarnings("unchecked") // A resolver of host names gives IP addresses.
    public Future<InetSocketAddress> resolve(EndpointHealth.Address address) {
        var literal = NetUtil.createInetAddressFromIpAddressString(address.host());
        if (literal != null) {
            return state.eventLoop.newSucceededFuture(new InetSocketAddress(literal, address.port()));
        }
        var resolver = (AddressResolver<InetSocketAddress>)
                listener.netty().addressResolver().getResolver(state.eventLoop);
        return resolver.resolve(InetSocketAddress.createUnresolved(address.host(), address.port()));
    }

    @Override
    public void onUnreachable(EndpointHealth endpoint, String reason) {
        if (endpoint.ejectUdpPort(reason, shared.ticker().nanos())) {
            shared.endpointObserver().onEjected(endpoint);
        }
    }

    @Override
    public void onDropped(@Nullable IpAddress source, RejectionCause cause, int datagrams, @Nullable String detail) {
        meters.rejected(cause, datagrams);
        var text = datagrams == 1 ? detail : datagrams + " datagrams" + (detail == null ? "" : ": " + detail);
        log(
                new SessionSummary(
                        source == null ? SEVERAL_SOURCES : source, -1, null, datagrams, datagrams, 0, 0, 0, cause),
                text,
                null);
    }

    @Override
    public void onReplayAbandoned(IpAddress source, DirectorName director) {
        log(
                new SessionSummary(source, -1, director, 0, 0, 0, 0, 0, RejectionCause.DIRECTOR_RESET),
                "two Directors failed soon after getting the exporter's templates, so these were forgotten",
                null);
    }

    @Override
    public void onSessionEnded(SessionSummary summary) {
        if (summary.cause() == RejectionCause.CONNECTION_LIMIT || summary.cause() == RejectionCause.SOURCE_LIMIT) {
            // These come in floods, so their lines are limited like those of refusals.
            log(summary, "a provisional session gave way to a new one", null);
        } else {
            log(summary, null, new DeviceConnection(summary.datagrams(), summary.lostDatagrams(), null));
        }
    }

    private void log(SessionSummary summary, @Nullable String detail, @Nullable DeviceConnection session) {
        if (!shared.accessLogEnabled()) {
            return;
        }
        var entry = new AccessLogEntry(
                shared.ticker().epochMillis() - TimeUnit.NANOSECONDS.toMillis(summary.durationNanos()),
                settings.name(),
                summary.source(),
                summary.source(),
                route == null ? null : route.cluster().name(),
                route == null ? null : route.service(),
                summary.director(),
                null,
                null,
                null,
                null,
                "UDP",
                0,
                null,
                summary.cause(),
                detail,
                summary.bytesIn(),
                summary.bytesOut(),
                summary.moves(),
                new AccessLogEntry.Timings(-1, -1, -1, summary.durationNanos()),
                session);
        shared.accessLog().write(entry);
    }

    @Override
    public void onInternalError(Throwable error) {
        meters.rejected(listener.dataPlane().reportInternalError(error));
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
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
        relay.finish();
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
