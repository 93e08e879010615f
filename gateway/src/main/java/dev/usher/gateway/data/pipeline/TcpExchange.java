package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.syslog.SyslogRelay;
import dev.usher.gateway.data.relay.tcp.ByteRelay;
import dev.usher.gateway.data.relay.tcp.SocketSplicer;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.relay.tcp.TcpRelayResult;
import dev.usher.gateway.data.state.DeviceAccount;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.TrafficCounters.Count;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One authorised TCP connection: gives its [TcpRelay] what it needs of the gateway, authorises it again when the
/// configuration changes, and counts and logs it. *Confined to one event loop.*
final class TcpExchange implements TcpRelayCallbacks {
    private static final System.Logger LOG = System.getLogger(TcpExchange.class.getName());

    /// A timeout that is noticed this much too late shows that the gateway itself was not running.
    private static final long STALLED_NANOS = Duration.ofMillis(200).toNanos();

    final AuthorisedTcpConnection client;
    final TcpRelay relay;

    private final ListenerContext listener;

    /// As they were when the connection was accepted.
    private final ListenerSettings listenerSettings;

    private final TcpListenerSettings settings;
    private final EventLoopState state;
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

    TcpExchange(
            ListenerContext listener,
            ListenerSettings listenerSettings,
            EventLoopState state,
            AuthorisedTcpConnection client,
            AuthenticatedExchange authenticated) {
        this.listener = listener;
        this.listenerSettings = listenerSettings;
        this.settings = listenerSettings.tcp();
        this.state = state;
        this.client = client;
        this.authenticated = authenticated;
        this.ticker = listener.shared.ticker();
        this.directors = new ServiceDirectorSelector(state, authenticated, settings.syslog() != null);
        this.counters = listener.meters.messages();
        this.account = listener.shared.meters().deviceAccounts().acquire(listener.name, source());
        this.startedNanos = ticker.nanos();
        this.relay = createRelay();
    }

    private TcpRelay createRelay() {
        if (settings.syslog() == null) {
            return new ByteRelay(client.connection(), this, listenerSettings.timeouts());
        }
        var origin = settings.sourceAddress() == SourceAddressMode.SYSLOG_HEADER
                ? new SyslogOriginInserter(source(), ticker::epochMillis)
                : null;
        return new SyslogRelay(
                client.connection(), this, listenerSettings, new MessageAccounting(counters, directors), origin);
    }

    void start() {
        var token = authenticated.token();
        if (token != null) {
            state.tokenUsage.recordUse(token);
        }
        directors.count(Count.STREAMS_IN, 1);
        state.tcpExchanges.add(this);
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
            var before = authenticated.routed();
            var routing = DeviceAuthoriser.route(
                    state,
                    listener,
                    before.peer(),
                    before.source(),
                    client.identity().serverName());
            switch (DeviceAuthoriser.authenticate(routing, authenticated.token(), ticker.epochMillis())) {
                case StageResult.Passed(var next) -> onAuthorisedAgain(next);
                case StageResult.Rejected(var cause, var routed) ->
                    refuse(isRevoked(cause, routed) ? revoked() : cause, null);
            }
        }
        if (!ended) {
            relay.onDirectorsChanged();
        }
    }

    private void onAuthorisedAgain(AuthenticatedExchange next) {
        var routed = next.routed();
        if (!routed.peer().equals(routed.source())
                && !routed.listener().trustedProxies().contains(routed.peer())) {
            refuse(RejectionCause.ACL_DENIED, "its proxy is no longer in proxy_protocol.accept_from");
            return;
        }
        authenticated = next;
        directors.reroute(next);
    }

    private boolean isRevoked(RejectionCause cause, @Nullable RoutedExchange routed) {
        return (cause == RejectionCause.TOKEN_UNKNOWN || cause == RejectionCause.TOKEN_REVOKED)
                && routed != null
                && routed.cluster()
                        .name()
                        .equals(authenticated.routed().cluster().name());
    }

    private RejectionCause revoked() {
        state.tokenUsage.recordCutExchange(Objects.requireNonNull(authenticated.token()));
        return RejectionCause.TOKEN_REVOKED;
    }

    void runPeriodicTasks(long nowNanos, long nowMillis) {
        var certificateProblem = listener.certificateProblem(
                client.certificate(), authenticated.routed().listener(), nowMillis);
        if (!refused && TokenAuthenticationStage.expired(authenticated, nowMillis)) {
            refuse(RejectionCause.TOKEN_EXPIRED, null);
        } else if (!refused && certificateProblem != null) {
            refuse(RejectionCause.CLIENT_CERTIFICATE_INVALID, certificateProblem);
        } else if (listener.isPastDeadline(nowNanos)) {
            relay.abort(RejectionCause.LISTENER_CHANGED);
        } else {
            relay.runPeriodicTasks(nowNanos);
            if (!ended && listener.isClosed()) {
                relay.finish(RejectionCause.LISTENER_CHANGED);
            }
        }
    }

    /// The key by which `consistent_hash` places it.
    long hashKey() {
        return directors.hashKey();
    }

    DecisionRecord liveRecord() {
        return record(new TcpRelayResult(null, null, relay.director(), 0));
    }

    private DecisionRecord record(TcpRelayResult result) {
        return DecisionRecord.of(accessLogEntry(result), authenticated.routed(), true, directors.lastChoice());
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
    public @Nullable SocketSplicer splicer() {
        return state.splicer();
    }

    @Override
    public void connect(EndpointHealth endpoint, TcpPeer peer, Consumer<@Nullable ConnectFailure> done) {
        var connector = directors.connector(endpoint);
        if (connector == null) {
            done.accept(new ConnectFailure(RejectionCause.ROUTE_CHANGED, "the Director was removed"));
            return;
        }
        var foreignSource = settings.sourceAddress() == SourceAddressMode.TRANSPARENT
                ? client.source().getAddress()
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
                state.recordConnectFailure(endpoint, failure);
            }
            done.accept(
                    overdueNanos < 0 ? failure : new ConnectFailure(RejectionCause.DIRECTOR_TIMEOUT, failure.reason()));
        });
    }

    private byte[] proxyHeader() {
        return switch (settings.sourceAddress()) {
            case PROXY_V1 -> ProxyHeaderWriter.version1(client.source(), client.destination());
            case PROXY_V2 ->
                ProxyHeaderWriter.forStream(
                        client.source(), client.destination(), client.identity().proxyTlvs());
            case NONE, SYSLOG_HEADER, TRANSPARENT -> new byte[0];
        };
    }

    @Override
    public long nextScheduleNumber() {
        return state.tcpExchanges.nextScheduleNumber();
    }

    @Override
    public UnreadLedger unreadMessages() {
        return state.tcpExchanges.unreadMessages;
    }

    @Override
    public void onDirectorFailure(EndpointHealth endpoint, String reason) {
        state.recordRequestFailure(endpoint, reason);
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
            listener.dataPlane.memory().addPendingBytes(change);
        }
    }

    @Override
    public boolean isMemoryShort() {
        return !listener.dataPlane.memory().plentiful();
    }

    @Override
    public boolean isMemoryExhausted() {
        return listener.dataPlane.memory().nearlyScarce();
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        return listener.dataPlane.reportInternalError(error);
    }

    @Override
    public void onEnded(TcpRelayResult result) {
        ended = true;
        var cause = result.cause();
        closeConnection(cause);
        state.tcpExchanges.remove(this);
        account.release();
        if (outlivesConnection) {
            listener.limiter.remove(source(), 1);
        }
        if (cause != null) {
            listener.meters.rejected(cause);
        }
        directors.count(cause == null ? Count.HANDED_OVER : Count.FAILED, 1);
        if (listener.shared.recordsExchanges()) {
            listener.record(record(result), state);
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

    private AccessLogEntry accessLogEntry(TcpRelayResult result) {
        var routed = authenticated.routed();
        var director = result.director();
        var tls = client.identity().tls();
        var subject = tls == null ? null : tls.subject();
        long totalNanos = ticker.nanos() - startedNanos;
        return new AccessLogEntry(
                ticker.epochMillis() - totalNanos / 1_000_000,
                listener.name,
                routed.source(),
                routed.peer(),
                routed.cluster().name(),
                routed.service(),
                director == null ? null : director.name(),
                client.identity().token(),
                null,
                null,
                null,
                listener.protocol(tls != null),
                0,
                null,
                result.cause(),
                result.detail() == null ? refusalDetail : result.detail(),
                bytesIn,
                bytesOut,
                result.retries(),
                new AccessLogEntry.Timings(-1, -1, -1, totalNanos),
                new AccessLogEntry.DeviceConnection(
                        settings.syslog() == null ? null : messages,
                        lostMessages,
                        subject == null ? null : subject.getName()));
    }

    private IpAddress source() {
        return authenticated.routed().source();
    }
}
