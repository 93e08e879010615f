package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.admit.Authoriser;
import dev.usher.gateway.data.decision.DecisionRecord;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.BufferMemoryMonitor;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.syslog.SyslogRelay;
import dev.usher.gateway.data.relay.tcp.ByteRelay;
import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.ProxyHeader;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.state.DeviceAccount;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.TrafficCounters.Count;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One authorised TCP connection: gives its [TcpRelay] what it needs of the gateway, authorises it again when the
/// configuration changes, and counts and logs it. *Confined to one event loop.*
final class TcpExchange implements TcpRelayCallbacks {
    private static final System.Logger LOG = System.getLogger(TcpExchange.class.getName());

    /// A timeout that is noticed this much too late shows that the gateway itself was not running.
    private static final long STALLED_NANOS = Duration.ofMillis(200).toNanos();

    final Client client;
    final TcpRelay relay;

    private final ListenerContext listener;

    /// As they were when the connection was accepted.
    private final ListenerSettings listenerSettings;

    private final TcpListenerSettings settings;
    private final EventLoopState state;
    private final TcpExchangeRegistry registry;
    private final Authoriser authoriser;
    private final BufferMemoryMonitor memory;
    private final Ticker ticker;
    private final ServiceDirectorSelector directors;
    private final MessageCounters counters;
    private final DeviceAccount account;
    private final long startedNanos;
    private AuthenticatedExchange authenticated;
    private boolean established;
    private boolean refused;
    private boolean ended;
    private boolean outlivesConnection;
    private @Nullable String refusalDetail;
    private long bytesIn;
    private long bytesOut;
    private long messages;
    private long lostMessages;

    /// @param addresses those of the socket; behind a trusted proxy those in the PROXY header
    /// @param awaitsConnectResponse whether it has sent an HTTP `CONNECT` request
    record Client(
            AdmittedConnection admitted,
            TcpPeer connection,
            ProxyHeader.Forwarded addresses,
            ClientIdentity identity,
            boolean awaitsConnectResponse) {}

    TcpExchange(
            EventLoopState state,
            TcpExchangeRegistry registry,
            Authoriser authoriser,
            Client client,
            AuthenticatedExchange authenticated) {
        this.listener = client.admitted().listener();
        this.listenerSettings = client.admitted().setup().settings();
        this.settings = listenerSettings.tcp();
        this.state = state;
        this.registry = registry;
        this.authoriser = authoriser;
        this.memory = state.condition.memory;
        this.client = client;
        this.authenticated = authenticated;
        this.ticker = listener.ticker;
        this.directors = new ServiceDirectorSelector(state.clusters, authenticated, settings);
        this.counters = listener.meters.messages();
        this.account = listener.acquireAccount(source());
        this.startedNanos = ticker.nanos();
        this.relay = createRelay();
    }

    private TcpRelay createRelay() {
        if (settings.syslog() == null) {
            return new ByteRelay(client.connection(), this, listenerSettings.timeouts(), registry.splicer());
        }
        var origin = settings.sourceAddress() == SourceAddressMode.SYSLOG_HEADER
                ? new SyslogOriginInserter(source(), ticker::epochMillis)
                : null;
        return new SyslogRelay(
                client.connection(), this, listenerSettings, new MessageAccounting(counters, directors), origin);
    }

    void start() {
        directors.count(Count.STREAMS_IN, 1);
        registry.add(this);
        state.tokenTraffic.count(authenticated, 1, 0, startedNanos);
        client.connection().handOverTo(relay);
        client.connection().channel().closeFuture().addListener(_ -> onConnectionClosed());
        relay.start();
    }

    /// Messages that wait for a Director keep the place of their connection in the listener's limits.
    private void onConnectionClosed() {
        if (!ended) {
            outlivesConnection = true;
            listener.limiter.add(source());
        }
    }

    AuthenticatedExchange authenticated() {
        return authenticated;
    }

    boolean hasEnded() {
        return ended;
    }

    /// Runs the stages again with the current snapshot, and closes the connection if they reject it now.
    void reauthorise() {
        if (!refused) {
            var token = new PresentedToken.Known(authenticated.token());
            var serverName = client.identity().serverName();
            switch (authoriser.authoriseAgain(authenticated, source(), serverName, token)) {
                case StageResult.Passed(var next) -> onAuthorisedAgain(next);
                case StageResult.Rejected(var cause, var _) -> refuse(cause, authoriser.detail(cause));
            }
        }
        if (!ended) {
            relay.onDirectorsChanged();
        }
    }

    private void onAuthorisedAgain(AuthenticatedExchange next) {
        if (client.admitted().hasUnlistedProxy()) {
            refuse(RejectionCause.ACL_DENIED, "its proxy is no longer in proxy_protocol.accept_from");
            return;
        }
        authenticated = next;
        directors.reroute(next);
    }

    void runPeriodicTasks(long nowNanos, long nowMillis) {
        if (client.connection().isThrottled()) {
            meterToken(0, nowNanos);
        }
        var expiry = refused ? null : authoriser.expiry(authenticated, nowMillis);
        if (expiry != null) {
            refuse(expiry, authoriser.detail(expiry));
        } else if (listener.isPastDeadline(nowNanos)) {
            relay.abort(RejectionCause.LISTENER_CHANGED);
        } else {
            relay.runPeriodicTasks(nowNanos);
            if (!ended && listener.isClosed()) {
                relay.finish(RejectionCause.LISTENER_CHANGED);
            }
        }
    }

    DecisionRecord liveRecord() {
        return record(null, null, relay.director(), 0);
    }

    private DecisionRecord record(
            @Nullable RejectionCause cause,
            @Nullable String detail,
            @Nullable DirectorRuntimeState director,
            int retries) {
        var tls = client.identity().tls();
        var subject = tls == null ? null : tls.subject();
        var connection = new DeviceConnection(
                settings.syslog() == null ? null : messages, lostMessages, subject == null ? null : subject.getName());
        return listener.newRecord(client.admitted().peer(), source(), listener.protocol(tls != null))
                .routed(authenticated.routed(), true, client.identity().token())
                .director(director == null ? null : director.name(), directors.lastChoice(), retries)
                .relayed(bytesIn, bytesOut, Timings.total(ticker.nanos() - startedNanos), connection)
                .build(cause, detail == null ? refusalDetail : detail);
    }

    /// Closes the connection, as it is not allowed.
    void refuse(RejectionCause cause, @Nullable String detail) {
        refused = true;
        refusalDetail = detail;
        relay.refuse(cause);
    }

    @Override
    public long nowNanos() {
        return ticker.nanos();
    }

    @Override
    public DirectorSelector directors() {
        return directors;
    }

    @Override
    public void connect(EndpointHealth endpoint, TcpPeer peer, Consumer<@Nullable ConnectFailure> done) {
        var connector = directors.connector(endpoint);
        if (connector == null) {
            done.accept(new ConnectFailure(RejectionCause.ROUTE_CHANGED, "the Director was removed"));
            return;
        }
        var foreignSource = settings.sourceAddress() == SourceAddressMode.TRANSPARENT
                ? client.addresses.source().getAddress()
                : null;
        var timeout = listenerSettings.timeouts().connect();
        long deadlineNanos = ticker.nanos() + timeout.toNanos();
        connector.openForRelay(peer, proxyHeader(), foreignSource, timeout, failure -> {
            if (failure == null || !failure.cause().directorFailed()) {
                done.accept(failure);
                return;
            }
            long overdueNanos = settings.syslog() == null ? -1 : ticker.nanos() - deadlineNanos;
            // From a Device's address, a failure may be that of the route back to it: no reason to eject a Director.
            if (foreignSource == null && !peer.isAbandoned() && overdueNanos < STALLED_NANOS) {
                state.clusters.recordConnectFailure(endpoint, failure);
            }
            done.accept(
                    overdueNanos < 0 ? failure : new ConnectFailure(RejectionCause.DIRECTOR_TIMEOUT, failure.reason()));
        });
    }

    private byte[] proxyHeader() {
        var from = client.addresses.source();
        var to = client.addresses.destination();
        return switch (settings.sourceAddress()) {
            case PROXY_V1 -> ProxyHeaderWriter.version1(from, to);
            case PROXY_V2 -> ProxyHeaderWriter.forStream(from, to, client.identity.proxyTlvs());
            case NONE, SYSLOG_HEADER, TRANSPARENT -> new byte[0];
        };
    }

    @Override
    public long nextScheduleNumber() {
        return registry.nextScheduleNumber();
    }

    @Override
    public UnreadLedger unreadMessages() {
        return registry.unreadMessages;
    }

    @Override
    public void onDirectorFailure(EndpointHealth endpoint, String reason) {
        state.clusters.recordRequestFailure(endpoint, reason);
    }

    @Override
    public void onDirectorStalled(EndpointHealth endpoint) {
        listener.stallWarnings.log(suppressed -> LOG.log(
                System.Logger.Level.WARNING,
                "listener {0}: director {1} has not confirmed the messages from {2} within messages.confirm_timeout "
                        + "(expected: that it reads them and closes the connection; if it never closes, set "
                        + "resend: off){3}",
                listener.name,
                endpoint.director(),
                source(),
                suppressed));
    }

    @Override
    public void onEstablished() {
        established = true;
        if (client.awaitsConnectResponse()) {
            ConnectResponse.sendEstablished(client.connection());
        }
    }

    @Override
    public void onRouted(@Nullable DirectorRuntimeState director) {
        account.routeTo(authenticated.routed().cluster().name(), director == null ? null : director.name());
    }

    @Override
    public void onReceived(long bytes, long completeMessages, long nowNanos) {
        bytesIn += bytes;
        messages += completeMessages;
        counters.bytesIn.add(bytes);
        account.add(bytes, completeMessages, nowNanos);
        meterToken(bytes, nowNanos);
    }

    private void meterToken(long bytes, long nowNanos) {
        boolean aboveLimit = state.tokenTraffic.count(authenticated, 0, bytes, nowNanos);
        client.connection().setThrottled(aboveLimit && !state.condition.shuttingDown());
    }

    @Override
    public void onMessagesLost(long count, String reason) {
        if (count > 0) {
            lostMessages += count;
            listener.lossWarnings.log(suppressed -> LOG.log(
                    System.Logger.Level.WARNING,
                    "listener {0}: messages from {2} may be lost ({1}): {3}{4}",
                    listener.name,
                    Long.toString(count),
                    source(),
                    reason,
                    suppressed));
        }
    }

    @Override
    public void onMessageTruncated() {
        listener.truncationWarnings.log(suppressed -> LOG.log(
                System.Logger.Level.WARNING,
                "listener {0}: a message from {1} was truncated (expected: the end that framing names, within "
                        + "messages.max_size and before the connection breaks){2}",
                listener.name,
                source(),
                suppressed));
    }

    @Override
    public void onSent(long bytes) {
        bytesOut += bytes;
        counters.bytesOut.add(bytes);
    }

    @Override
    public void addBufferedBytes(long change) {
        if (change != 0) {
            memory.addPendingBytes(change);
        }
    }

    @Override
    public boolean isMemoryShort() {
        return !memory.plentiful();
    }

    @Override
    public boolean isMemoryExhausted() {
        return memory.nearlyScarce();
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        return state.condition.reportInternalError(error);
    }

    @Override
    public void onEnded(
            @Nullable RejectionCause cause,
            @Nullable String detail,
            @Nullable DirectorRuntimeState director,
            int retries) {
        ended = true;
        closeConnection(cause);
        registry.remove(this);
        account.release();
        if (outlivesConnection) {
            listener.limiter.remove(source(), 1);
        }
        if (cause != null) {
            listener.meters.rejected(cause);
        }
        directors.count(cause == null ? Count.HANDED_OVER : Count.FAILED, 1);
        if (listener.recordsExchanges()) {
            listener.record(record(cause, detail, director, retries), state.served);
        }
    }

    private void closeConnection(@Nullable RejectionCause cause) {
        if (cause == null) {
            client.connection().close();
        } else if (client.awaitsConnectResponse() && !established) {
            ConnectResponse.sendRefusal(client.connection(), cause);
        } else {
            client.connection().cut();
        }
    }

    private IpAddress source() {
        return authenticated.routed().source();
    }
}
