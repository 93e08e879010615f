package dev.usher.gateway.data.pipeline.tcp;

import dev.usher.gateway.core.config.listener.DeviceRates;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.TimeoutClock;
import dev.usher.gateway.data.delivery.spool.ConnectionOrder;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.ThrottleOrder;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.observability.TapPoint;
import dev.usher.gateway.data.pipeline.syslog.SyslogCopyQueue;
import dev.usher.gateway.data.pipeline.syslog.TcpUpstream;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.socket.SocketSplicer;
import dev.usher.gateway.data.relay.syslog.SyslogRelay;
import dev.usher.gateway.data.relay.tcp.ByteRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.AttributeKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One authorised TCP connection: gives its [TcpRelay] what it needs of the gateway, authorises it again when the
/// configuration changes, and counts and logs it. *Confined to one event loop.*
final class TcpExchange extends TcpUpstream implements TcpRelayCallbacks, TrafficCounter.Origin {
    private static final System.Logger LOG = System.getLogger(TcpExchange.class.getName());

    /// The channel attribute with the connection's place among the connections of its source, which keeps their
    /// spooled messages in order. It is set only at a listener with a spool.
    static final AttributeKey<ConnectionOrder.Place> PLACE = AttributeKey.valueOf("usher.place");

    /// The channel attribute with the connection's number in the order of accepts, which keeps throttled
    /// connections of one source in order. It is set only at a listener with framing.
    static final AttributeKey<Long> NUMBER = AttributeKey.valueOf("usher.number");

    final TcpSender client;
    final TcpRelay relay;

    private final TcpExchangeRegistry registry;
    private final @Nullable SocketSplicer splicer;
    private final Authoriser authoriser;

    private final TrafficCounter counter;
    private final DeviceAccount account;
    private final long startedNanos;

    /// The connection's route and token. It is kept without allow-lists and deny lists once the connection is
    /// refused or has ended, because its messages may keep it in memory after that.
    private AuthenticatedExchange authenticated;

    private SyslogCopyQueue.@Nullable Connection copy;
    private RestingExchanges.@Nullable Rest rest;
    private boolean established;
    private boolean refused;
    private boolean ended;
    private boolean delivered;
    private boolean outlivesConnection;
    private @Nullable String refusalDetail;

    /// Ends the counting of the closed connection's place as held; null if it was not counted so.
    private @Nullable Runnable releasePlace;

    /// Why a new configuration has refused this connection; null if none has. The refusal may name another
    /// cluster than the one that the connection had.
    private StageResult.@Nullable Rejected<?> refusal;

    private long bytesIn;
    private long bytesOut;
    private long messages;

    TcpExchange(
            EventLoopState state,
            TcpExchangeRegistry registry,
            Authoriser authoriser,
            TcpSender client,
            AuthenticatedExchange authenticated) {
        super(
                client.admitted().listener(),
                client.settings(),
                state,
                new ServiceDirectorSelector(
                        state.clusters,
                        authenticated,
                        client.settings().protocol(),
                        client.admitted().listener()::mayUseDirectors),
                client.origin(authenticated.attributes()));
        this.registry = registry;
        this.splicer = state.http.loop.splicer;
        this.authoriser = authoriser;

        this.client = client;
        this.authenticated = authenticated;

        this.counter = new TrafficCounter(listener.meters.messages(), directors);
        this.account = listener.acquireAccount(source());
        this.startedNanos = ticker.nanos();
        this.relay = createRelay();
    }

    private TcpRelay createRelay() {
        if (settings.syslog() == null) {
            return new ByteRelay(client.connection(), this, listenerSettings.timeouts(), splicer);
        }
        var inserter = settings.sourceAddress() == SourceAddressMode.SYSLOG_HEADER
                ? new SyslogOriginInserter(source(), ticker::epochMillis)
                : null;
        return new SyslogRelay(client.connection(), this, listenerSettings, counter, inserter);
    }

    void start() {
        counter.onConnectionBegun(settings.syslog() != null);
        registry.add(this);
        updateCopy();
        state.tokenTraffic.count(authenticated, 1, 0, startedNanos);
        client.connection().handOverTo(relay);
        client.connection().channel().closeFuture().addListener(_ -> onConnectionClosed());
        relay.start();
    }

    /// Counts the closed connection against the listener's limits again if its messages still wait for a
    /// Director, so that they keep its place until they are delivered.
    private void onConnectionClosed() {
        if (!ended && !delivered) {
            outlivesConnection = true;
            listener.limiter.add(source());
            releasePlace = listener.limiter.hold(authenticated.routed(), token());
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
        if (!refused && !ended) {
            var token = new PresentedToken.Known(authenticated.token());
            var serverName = client.identity().serverName();
            switch (authoriser.authoriseAgain(authenticated, source(), serverName, token)) {
                case StageResult.Passed(var next) -> onAuthorisedAgain(next);
                case StageResult.Rejected<AuthenticatedExchange> rejected -> {
                    refusal = rejected;
                    refuse(rejected.cause(), authoriser.detail(rejected.cause()));
                }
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
        directors.reroute(next);
        if (relay instanceof ByteRelay bytes && !bytes.tryFollowRoute()) {
            drainOnFormerRoute();
        } else {
            boolean hasOtherAttributes = !next.attributes().equals(authenticated.attributes());
            authenticated = next;
            updateCopy();
            // The messages of a connection keep the attributes with which it began.
            if (hasOtherAttributes && settings.exportsOtlp() && relay instanceof SyslogRelay syslog) {
                syslog.askDeviceToClose(RejectionCause.ROUTE_CHANGED, "the sender's attributes have changed");
            }
        }
    }

    /// Keeps a connection without framing on its former route until it is drained, or refuses it if that
    /// cluster no longer admits it. Its bytes still go to the former cluster, so that cluster counts them and
    /// must admit them.
    private void drainOnFormerRoute() {
        var former = authoriser.authoriseOnFormerRoute(authenticated);
        authenticated = Objects.requireNonNullElse(former, authenticated);
        directors.reroute(authenticated);
        if (former == null) {
            refuse(RejectionCause.ROUTE_CHANGED, null);
        }
    }

    /// Begins, changes or ends the copying of this connection's syslog messages, according to the `copy_to` of
    /// its route.
    private void updateCopy() {
        if (relay instanceof SyslogRelay syslog) {
            var queue = ended ? null : registry.copies.of(listener, state, authenticated.routed());
            if (copy != null && !copy.belongsTo(queue)) {
                copy.finish();
                copy = null;
            }
            if (copy == null && queue != null) {
                copy = queue
                .new Connection(
                        this, authenticated, client.connection().channel().alloc());
            }
            syslog.copyTo(copy);
        }
    }

    void runPeriodicTasks(long nowNanos, long nowMillis) {
        if (client.connection().isThrottled()) {
            meterToken(0, nowNanos);
        }
        var verifier = listener.setup().clientVerifier();
        var expiry = refused ? null : authoriser.expiry(authenticated, nowMillis);
        if (expiry != null) {
            refuse(expiry, authoriser.detail(expiry));
        } else if (listener.isPastDeadline(nowNanos)) {
            relay.abort(RejectionCause.LISTENER_CHANGED);
        } else {
            var token = token();
            if (token != null && token.jwt() != null && nowMillis >= JwtRules.windDownMillis(token)) {
                relay.beforeJwtLapses();
            }
            relay.runPeriodicTasks(nowNanos);
            if (!ended && listener.isClosed()) {
                relay.finish(RejectionCause.LISTENER_CHANGED);
            } else if (!ended && !client.connection().isThrottled()) {
                long nanos = Math.min(relay.restNanos(nowNanos), authoriser.nanosUntilExpiry(authenticated, nowMillis));
                if (nanos >= TcpRelay.QUIET_NANOS) {
                    registry.awake.remove(this);
                    rest = registry.resting.add(this, nowNanos + nanos, verifier);
                }
            }
        }
    }

    @Override
    public void wake() {
        if (rest != null) {
            registry.resting.remove(rest);
            rest = null;
            if (!ended) {
                registry.awake.add(this);
                relay.onWoken(ticker.nanos());
            }
        }
    }

    @Override
    public TimeoutClock clock() {
        return registry.clock;
    }

    void tally() {
        var tally = state.tallies.of(listener.meters.counts);
        if (client.connection().isThrottled()) {
            tally.onSlowed(directors.routed(), source());
        }
        if (relay instanceof SyslogRelay syslog) {
            if (syslog.lacksSeparator()) {
                tally.pairOf(directors.routed()).withoutSeparator = source();
                account.onSeparatorMissing(ticker.nanos());
            }
            syslog.measure((backlog, fill) -> {
                backlog.addTo(tally, fill);
                if (fill >= 1 || isMemoryShort()) {
                    // A sender that the gateway does not read is not silent.
                    listener.meters.counts.senders.onSeen(source());
                }
            });
        }
    }

    /// Returns the trouble to report for the connection's end with `cause`. Returns null if the end costs the
    /// sender nothing, or only messages that are counted separately.
    private @Nullable Trouble troubleOf(RejectionCause cause) {
        var routed = authenticated.routed();
        if (relay instanceof ByteRelay bytes && established) {
            // Without framing, nothing is sent again that was on its way.
            boolean lost = bytes.hasDiscardedData() || bytesIn > 0 && cause.directorFailed();
            var blamed = cause == RejectionCause.IDLE_TIMEOUT ? RejectionCause.DIRECTOR_TIMEOUT : cause;
            return lost || !cause.isPlanned() && bytesIn > 0
                    ? Trouble.of(lost, blamed.code(), TrafficUnit.CONNECTIONS, routed)
                    : null;
        }
        if (cause == RejectionCause.BAD_REQUEST || cause.isPlanned()) {
            return null;
        }
        return refusal != null && refusal.unavailable() != null
                ? Trouble.ofRejected(false, cause.code(), TrafficUnit.CONNECTIONS, refusal)
                : Trouble.of(false, cause.code(), TrafficUnit.CONNECTIONS, routed);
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

    /// Closes the connection with `cause` because it is not allowed, and keeps `detail` for the access log.
    void refuse(RejectionCause cause, @Nullable String detail) {
        wake();
        refused = true;
        authenticated = authenticated.withoutLists();
        refusalDetail = detail;
        relay.refuse(cause);
    }

    @Override
    public @Nullable SpoolAccess spool() {
        return listener.spool == null
                ? null
                : new SpoolAccess(
                        listener.spool,
                        origin,
                        client.connection().channel().attr(PLACE).get());
    }

    @Override
    public ByteBufAllocator allocator() {
        return client.connection().channel().alloc();
    }

    @Override
    public boolean tryTakeFile() {
        return !OpenFileBudget.sharesConnections(settings) || registry.openFiles.tryTakeOne();
    }

    @Override
    public void releaseFile() {
        if (OpenFileBudget.sharesConnections(settings)) {
            registry.openFiles.releaseOne();
        }
    }

    /// Returns how full the memory for waiting messages is, from 0 to 1. It also returns 1 when Devices that
    /// share connections have no open file left, because the early confirmations that this causes free open
    /// files too.
    @Override
    public double memoryFill() {
        return OpenFileBudget.sharesConnections(settings) && !registry.openFiles.hasOne() ? 1 : super.memoryFill();
    }

    @Override
    public void onEstablished() {
        established = true;
        if (relay instanceof ByteRelay) {
            counter.onConnectionServed(this);
        }
        if (client.awaitsConnectResponse()) {
            ConnectResponse.sendEstablished(client.connection());
        }
    }

    @Override
    public void onRouted(@Nullable DirectorRuntimeState director) {
        account.routeTo(directors.routed().cluster().name(), director == null ? null : director.name());
    }

    @Override
    public void onReceived(long bytes, long completeMessages, long nowNanos) {
        bytesIn += bytes;
        messages += completeMessages;
        counter.onReceived(this, completeMessages, bytes, nowNanos);
        meterToken(bytes, nowNanos);
    }

    private void meterToken(long bytes, long nowNanos) {
        boolean aboveLimit = state.tokenTraffic.count(authenticated, 0, bytes, nowNanos);
        client.connection().setThrottled(aboveLimit && !state.process.shuttingDown());
    }

    @Override
    public DeviceRates rates() {
        return listener.settings().limits().rates().devices();
    }

    @Override
    public long chargeRead(int completeMessages, int bytes, long nowNanos) {
        long pauseNanos = listener.rates().chargeRead(source(), completeMessages, bytes, nowNanos);
        if (pauseNanos > 0) {
            listener.rateNotices.log(suppressed -> LOG.log(
                    System.Logger.Level.INFO,
                    "listener {0}: {1} exceeds its rate of messages or bytes, and is read more slowly{2}",
                    listener.name,
                    source(),
                    suppressed));
        }
        return pauseNanos;
    }

    @Override
    public ThrottleOrder.Place throttlePlace(Runnable onFirst) {
        // A reload may have added the framing since the accept.
        long number = Objects.requireNonNullElseGet(
                client.connection().channel().attr(NUMBER).get(), listener.throttleOrder::nextNumber);
        return listener.throttleOrder.new Place(source(), number, () -> state.eventLoop.execute(onFirst));
    }

    @Override
    public void onThrottled(long nanos) {
        counter.onThrottled(source(), nanos);
    }

    @Override
    public boolean isNearConnectionLimit() {
        return listener.limiter.isNearlyFull(source());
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
        counter.onSentToDevice(bytes);
    }

    @Override
    public void onDelivered() {
        if (delivered) {
            return;
        }
        delivered = true;
        if (releasePlace != null) {
            releasePlace.run();
        }
        if (outlivesConnection) {
            listener.limiter.remove(source(), 1);
        }
        if (listener.spool != null) {
            client.connection().channel().attr(PLACE).get().leave();
        }
    }

    @Override
    public void onEnded(
            @Nullable RejectionCause cause,
            @Nullable String detail,
            @Nullable DirectorRuntimeState director,
            int retries) {
        ended = true;
        authenticated = authenticated.withoutLists();
        wake();
        updateCopy();
        closeConnection(cause);
        registry.remove(this);
        account.release();
        counter.onConnectionEnded(
                this, cause, cause == null ? null : troubleOf(cause), relay instanceof ByteRelay && established);
        onDelivered();
        if (listener.recordsExchanges()) {
            var record = record(cause, detail, director, retries);
            listener.tap(record, token());
            listener.record(record, state.served);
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

    @Override
    public DeviceAccount account() {
        return account;
    }

    @Override
    public @Nullable Token token() {
        return authenticated.token();
    }

    @Override
    public @Nullable String tenantWithoutToken() {
        return authenticated.token() == null ? authenticated.tenant() : null;
    }

    @Override
    public IpAddress source() {
        return authenticated.routed().source();
    }

    @Override
    public @Nullable TapPoint tapPoint() {
        return listener.tapPoint(token());
    }
}
