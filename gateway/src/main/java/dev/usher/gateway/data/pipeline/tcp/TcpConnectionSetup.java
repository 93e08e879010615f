package dev.usher.gateway.data.pipeline.tcp;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.Bulkhead;
import dev.usher.gateway.data.access.ClientHandshake;
import dev.usher.gateway.data.access.ConnectionAdmission;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.OpeningConnections;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.ProxyHeader;
import dev.usher.gateway.data.relay.tcp.ProxyHeaderDecoder;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TokenPreambleReader;
import dev.usher.gateway.data.tls.ClientHandshakeFailure;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.gateway.data.tls.ServerNameReader;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SniCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Takes an accepted TCP connection through the steps before its first relayed byte, each only if the listener has it:
/// TLS, and the token that the [Authoriser] asks for. Then it starts a [TcpExchange]. *Confined to one event loop.*
final class TcpConnectionSetup implements TcpPeer.Listener, OpeningConnections.Opening {
    private static final Pattern SERVER_NAME = Pattern.compile("[a-z0-9._:-]{1,255}");

    private final ListenerSettings settings;
    private final @Nullable ReloadableCertificates certificates;
    private final AdmittedConnection admitted;
    private final Authoriser authoriser;
    private final Channel channel;
    private final EventLoopState state;
    private final TcpExchangeRegistry exchanges;
    private final TcpPeer connection = new TcpPeer(this);

    /// The data that has arrived before the connection is handed to its relay, such as a ClientHello that is
    /// passed through.
    private final ArrayDeque<ByteBuf> unread = new ArrayDeque<>(2);

    private final ProxyHeader.Forwarded addresses;
    private ServerName serverName = ServerName.NONE;
    private ClientIdentity.@Nullable Tls tls;
    private @Nullable TokenPreambleReader preamble;
    private Timers.@Nullable ScheduledTask timeout;
    private boolean awaitsTls;
    private boolean awaitsJwtCheck;
    private boolean outlivesConnection;
    private boolean done;

    /// Whether the connection may be a proxy's health check: its PROXY header names no other client, and no
    /// data has come yet.
    private boolean mayBeCheck;

    TcpConnectionSetup(
            ListenerContext listener,
            EventLoopState state,
            TcpExchangeRegistry exchanges,
            Channel channel,
            ProxyHeader.Forwarded addresses) {
        var client = IpAddress.of(addresses.source().getAddress());
        this.admitted = AdmittedConnection.of(listener, ConnectionAdmission.peer(channel), client);
        this.authoriser = new Authoriser(listener, state, admitted);
        this.settings = admitted.setup().settings();
        this.certificates = admitted.setup().certificates();
        this.channel = channel;
        this.state = state;
        this.exchanges = exchanges;
        this.addresses = addresses;
    }

    void startDirect() {
        var policy = admitted.listener().policy();
        if (policy != null && !policy.trustedProxies().ranges().isEmpty()) {
            channel.pipeline().addLast(new ProxyHeaderDecoder(false, _ -> rejectHeader()));
        }
        startTls();
    }

    void startProxied() {
        mayBeCheck = admitted.client().equals(admitted.peer());
        startTls();
    }

    /// Refuses a connection that has sent a PROXY header although its peer is no listed proxy. It may already
    /// have an exchange, because a connection without TLS and token is relayed before its first byte.
    private void rejectHeader() {
        var exchange = exchanges.of(connection);
        if (exchange == null) {
            reject(RejectionCause.ACL_DENIED, ProxyHeaderDecoder.UNLISTED);
        } else {
            exchange.refuse(RejectionCause.ACL_DENIED, ProxyHeaderDecoder.UNLISTED);
        }
    }

    private void startTls() {
        state.opening.add(this);
        channel.pipeline().addLast(TcpPeer.class.getName(), connection);
        var limit = settings.timeouts().handshake();
        if (certificates != null) {

            var handshake = new ClientHandshake(admitted, state, this::reject);
            awaitTls(handshake.around(certificates.serverNameReportingHandler(limit)));
        } else if (settings.tcp().passesTlsThrough()) {
            awaitTls(new ServerNameReader(limit));
        } else {
            route();
        }
    }

    private void awaitTls(ChannelHandler... handlers) {
        awaitsTls = true;
        for (var handler : handlers) {
            channel.pipeline().addBefore(TcpPeer.class.getName(), null, handler);
        }
        channel.pipeline().addBefore(TcpPeer.class.getName(), null, new TlsEvents());
    }

    private void route() {
        awaitsTls = false;
        var result = authoriser.authorise(admitted.client(), serverName, PresentedToken.Known.NONE);
        boolean directorMaySpeakFirst = settings.tcp().syslog() == null && result instanceof StageResult.Passed;
        if (mayBeCheck && unread.isEmpty() && !directorMaySpeakFirst) {
            afterHeaderTimeout(this::routeAsClient);
            return;
        }
        mayBeCheck = false;
        if (result instanceof StageResult.Rejected(var cause, var routed, var _, var _, var _)
                && cause == RejectionCause.TOKEN_MISSING) {
            awaitToken(routed);
        } else {
            acceptOrReject(result);
        }
    }

    private void acceptOrReject(StageResult<AuthenticatedExchange> result) {
        switch (result) {
            case StageResult.Passed(var authenticated) -> accept(authenticated);
            case StageResult.Rejected<AuthenticatedExchange> rejected ->
                reject(rejected, rejected.detail() == null ? detail(rejected.cause()) : rejected.detail());
        }
    }

    private @Nullable String detail(RejectionCause cause) {
        if (cause != RejectionCause.NO_ROUTE) {
            return authoriser.detail(cause);
        }
        if (RoutingRule.matchDevices(settings.routes()) && serverName.name().isEmpty()) {
            return "no Device with this address is assigned to a cluster of the routes";
        }
        return serverName.name().isEmpty() ? "the client sent no server name" : "server name: " + serverName.name();
    }

    /// Routes a proxy's own connection like that of any client, once it turns out to be no health check because
    /// it has sent data or stays open.
    private void routeAsClient() {
        mayBeCheck = false;
        cancelTimeout();
        route();
    }

    /// Starts reading the token that the client must send before its data, within the header timeout. Rejects
    /// the connection at once if only the cluster requires a token and the listener's protocol cannot carry
    /// one.
    ///
    /// @param routed the connection's route; null if the token is to choose the route
    private void awaitToken(@Nullable RoutedExchange routed) {
        var policy = routed == null ? admitted.listener().policy(state.clusters.appliedSnapshot()) : routed.listener();
        var requirement = policy == null ? settings.tokenRequirement() : policy.tokenRequirement();
        if (requirement == TokenRequirement.AS_CLUSTER && !settings.protocol().carriesTokens()) {
            reject(
                    new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING, routed),
                    "the cluster requires tokens (expected: token: not_required on this listener)");
            return;
        }
        preamble = new TokenPreambleReader(
                requirement == TokenRequirement.FIRST_LINE, settings.limits().headerBytes());
        afterHeaderTimeout(() -> reject(RejectionCause.HEADER_TIMEOUT, "the token did not arrive in time"));
        readToken();
    }

    @Override
    public void onData(ByteBuf data) {
        unread.add(data);
        if (mayBeCheck && !awaitsTls) {
            routeAsClient();
        } else {
            readToken();
        }
    }

    private void readToken() {
        while (preamble != null && !done && !awaitsJwtCheck && !unread.isEmpty()) {
            switch (preamble.read(unread.getFirst())) {
                case null -> unread.removeFirst().release();
                case TokenPreambleReader.Invalid(var cause, var problem) -> reject(cause, problem);
                // All stages run again, as the configuration may have changed while the token was on its way.
                case TokenPreambleReader.Credential token -> authoriseWith(token);
            }
        }
    }

    private void authoriseWith(TokenPreambleReader.Credential token) {
        var result = authoriser.authorise(admitted.client(), serverName, token);
        awaitsJwtCheck = result instanceof StageResult.Rejected<?> rejected
                && authoriser.tryAwaitJwtCheck(rejected, () -> afterJwtCheck(token));
        connection.setReading(!awaitsJwtCheck);
        if (!awaitsJwtCheck) {
            acceptOrReject(result);
        }
    }

    private void afterJwtCheck(TokenPreambleReader.Credential token) {
        if (outlivesConnection) {
            outlivesConnection = false;
            admitted.listener().limiter.remove(admitted.client(), 1);
        }
        try {
            if (!done) {
                authoriseWith(token);
            }
        } catch (RuntimeException | OutOfMemoryError error) {
            connection.fail(error);
        }
    }

    /// Rejects the connection if the listener's [Bulkhead] has no place for it.
    private void checkPlace(RoutedExchange routed, @Nullable Token token) {
        var noPlace = new Bulkhead(admitted.listener(), exchanges.openFiles).refusal(routed, token, true);
        if (noPlace != null) {
            reject(new StageResult.Rejected<>(RejectionCause.CONNECTION_LIMIT, routed, token), noPlace);
        }
    }

    private void accept(AuthenticatedExchange authenticated) {
        checkPlace(authenticated.routed(), authenticated.token());
        if (done) {
            return;
        }
        end();
        var identity = new ClientIdentity(serverName, tls, authenticated.tokenName());
        var client = new TcpSender(admitted, connection, addresses, identity, awaitsConnectResponse());
        new TcpExchange(state, exchanges, authoriser, client, authenticated).start();
        connection.replay(unread);
    }

    private boolean awaitsConnectResponse() {
        return preamble != null && preamble.isConnectRequest();
    }

    /// Handles the end of the client's input during the setup: rejects a connection that still owes its token,
    /// and closes any other without a log line, as for a port check. Does nothing while a JWT is being checked.
    @Override
    public void onInputEnd() {
        if (awaitsJwtCheck) {
            return;
        }
        if (preamble != null) {
            reject(RejectionCause.TOKEN_MISSING, "the connection ended before the token");
        } else {
            abandon();
            connection.close();
        }
    }

    @Override
    public void onBroken(Throwable error) {
        state.opening.remove(this);
        if (awaitsJwtCheck && NetworkErrorDetector.causedByPeer(error)) {
            // A sender that closes without reading its TLS session tickets causes a reset. Its data waits for the
            // check, and keeps the place of its connection in the listener's limits.
            connection.keepError(error);
            outlivesConnection = true;
            admitted.listener().limiter.add(admitted.client());
        } else if (NetworkErrorDetector.causedByPeer(error) || awaitsTls) {
            abandon();
        } else {
            reject(state.process.reportInternalError(error), null);
        }
    }

    @Override
    public void cut(RejectionCause cause) {
        reject(cause, null);
    }

    private void reject(RejectionCause cause, @Nullable String detail) {
        reject(new StageResult.Rejected<>(cause), detail);
    }

    private void reject(StageResult.Rejected<?> rejected, @Nullable String detail) {
        if (done) {
            return;
        }
        abandon();
        admitted.recordRejection(rejected, detail);
        if (awaitsConnectResponse()) {
            ConnectResponse.sendRefusal(connection, rejected.cause());
        } else if (rejected.cause() == RejectionCause.TLS_HANDSHAKE_FAILED) {
            // A reset could overtake the alert that says why.
            connection.close();
        } else {
            connection.reset();
        }
    }

    private void abandon() {
        end();
        unread.forEach(ByteBuf::release);
        unread.clear();
    }

    private void end() {
        done = true;
        cancelTimeout();
        state.opening.remove(this);
    }

    private void afterHeaderTimeout(Runnable task) {
        timeout = Timers.on(channel.eventLoop()).after(settings.timeouts().header(), task);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel();
        }
    }

    /// Routes the connection once the server name is known and, if the gateway terminates TLS, the handshake
    /// has succeeded.
    private final class TlsEvents extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            switch (event) {
                case SniCompletionEvent name when name.isSuccess() -> onServerName(name.hostname());
                case SniCompletionEvent name -> onNoClientHello(name.cause());
                case SslHandshakeCompletionEvent handshake
                when handshake.isSuccess() && !done -> {
                    tls = ClientIdentity.Tls.of(
                            ctx.pipeline().get(SslHandler.class).engine().getSession());
                    route();
                }
                default -> ctx.fireUserEventTriggered(event);
            }
        }

        private void onServerName(@Nullable String name) {
            if (name != null && !SERVER_NAME.matcher(name).matches()) {
                reject(RejectionCause.BAD_REQUEST, "the server name is no host name");
                return;
            }
            serverName = name == null ? ServerName.NONE : new ServerName(name);
            if (certificates == null && !done) {
                route();
            } else if (!done && admitted.listener().limiter.hasHeldPlaces()) {
                // After the handshake, the client would write its messages before it learns of the refusal.
                switch (authoriser.authorise(admitted.client(), serverName, PresentedToken.Known.NONE)) {
                    case StageResult.Passed(var authenticated) -> checkPlaceEarly(authenticated.routed());
                    case StageResult.Rejected<AuthenticatedExchange> rejected -> {
                        // The token is still to come, so the holder is known only if the cluster has one tenant.
                        var routed = rejected.routed();
                        if (routed != null && !routed.accessCluster().mayHaveSeveralTenants()) {
                            checkPlaceEarly(routed.withSenderAttributes(Map.of()));
                        }
                    }
                }
            }
        }

        /// Checks the place before the handshake, unless the certificate that is still to come names the
        /// tenant.
        private void checkPlaceEarly(RoutedExchange routed) {
            if (!routed.listener().senderAttributes().certificatesNameTenants()) {
                checkPlace(routed, null);
            }
        }

        private void onNoClientHello(Throwable error) {
            reject(
                    RejectionCause.TLS_HANDSHAKE_FAILED,
                    ClientHandshakeFailure.describe(error, new UnencryptedAlertReader()));
        }
    }
}
