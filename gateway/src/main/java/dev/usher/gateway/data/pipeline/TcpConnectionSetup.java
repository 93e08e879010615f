package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.ClientIdentity;
import dev.usher.gateway.data.relay.tcp.ProxyHeader;
import dev.usher.gateway.data.relay.tcp.ProxyHeaderDecoder;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TokenPreambleReader;
import dev.usher.gateway.data.tls.ClientHandshakeFailure;
import dev.usher.gateway.data.tls.PresentedCertificate;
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
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Takes an accepted TCP connection through the steps before its first relayed byte, each only if the listener has it:
/// PROXY header, allow-list for the address in it, TLS, route, the cluster's allow-list, token. Then it starts a
/// [TcpExchange]. *Confined to one event loop.*
final class TcpConnectionSetup implements TcpPeer.Listener {
    private static final Pattern SERVER_NAME = Pattern.compile("[a-z0-9._:-]{1,255}");

    private final ListenerContext listener;
    private final ListenerSettings settings;
    private final @Nullable ReloadableCertificates certificates;
    private final PresentedCertificate clientCertificate;
    private final Channel channel;
    private final EventLoopState state;
    private final IpAddress peer;
    private final TcpPeer connection = new TcpPeer(this);

    /// Data that came before it is known what to do with it: a ClientHello that is passed through.
    private final ArrayDeque<ByteBuf> unread = new ArrayDeque<>(2);

    private final InetSocketAddress source;
    private final InetSocketAddress destination;
    private ServerName serverName = ServerName.NONE;
    private ClientIdentity.@Nullable Tls tls;
    private @Nullable TokenPreambleReader preamble;
    private Timers.@Nullable ScheduledTask timeout;
    private boolean tlsStarted;
    private boolean awaitsTls;
    private boolean done;

    /// Whether a proxy speaks for itself and has sent no data yet, as in its health checks.
    private boolean mayBeCheck;

    private TcpConnectionSetup(ListenerContext listener, Channel channel, ProxyHeader.Forwarded addresses) {
        var setup = listener.setup();
        this.listener = listener;
        this.settings = setup.settings();
        this.certificates = setup.certificates();
        this.clientCertificate = new PresentedCertificate(setup.clientVerifier());
        this.channel = channel;
        this.state = listener.dataPlane.stateOf(channel.eventLoop());
        this.peer = ConnectionAdmission.peer(channel);
        this.source = addresses.source();
        this.destination = addresses.destination();
    }

    static void start(ListenerContext listener, Channel channel) {
        if (!listener.sendsProxyHeaders(ConnectionAdmission.peer(channel))) {
            new TcpConnectionSetup(listener, channel, ProxyHeaderHandler.socketAddresses(channel)).startDirect();
            return;
        }
        var settings = listener.setup().settings();
        boolean clientSpeaksAtOnce = settings.tls() != null || settings.tcp().passesTlsThrough();
        var silenceMax = clientSpeaksAtOnce
                ? settings.timeouts().header()
                : settings.timeouts().idle();
        ProxyHeaderHandler.start(
                listener,
                channel,
                silenceMax,
                addresses -> new TcpConnectionSetup(listener, channel, addresses).startProxied());
    }

    private void startDirect() {
        var policy = listener.policy(state.currentSnapshot());
        if (policy != null && !policy.trustedProxies().ranges().isEmpty()) {
            channel.pipeline()
                    .addLast(new ProxyHeaderDecoder(
                            false, _ -> rejectHeader(RejectionCause.ACL_DENIED, ProxyHeaderDecoder.UNLISTED)));
        }
        startTls();
    }

    private void startProxied() {
        mayBeCheck = sourceAddress().equals(peer);
        startTls();
    }

    /// A connection without TLS and token is relayed before its first byte, which may be a false header.
    private void rejectHeader(RejectionCause cause, String problem) {
        var exchange = state.tcpExchanges.of(connection);
        if (exchange == null) {
            reject(new StageResult.Rejected<>(cause), problem);
        } else {
            exchange.refuse(cause, problem);
        }
    }

    private void startTls() {
        channel.pipeline().addLast(TcpPeer.class.getName(), connection);
        var limit = settings.timeouts().handshake();
        if (certificates != null) {
            tlsStarted = true;
            var alerts = new UnencryptedAlertReader();
            BiConsumer<RejectionCause, String> onFailure =
                    (cause, detail) -> reject(new StageResult.Rejected<>(cause), detail);
            addHandlers(
                    new HandshakeLimitHandler(listener, state, onFailure),
                    alerts,
                    certificates.serverNameReportingHandler(limit),
                    new HandshakeResultHandler(listener, alerts, clientCertificate, onFailure),
                    new TlsEvents());
        } else if (settings.tcp().passesTlsThrough()) {
            addHandlers(new ServerNameReader(limit), new TlsEvents());
        } else {
            route();
        }
    }

    private void addHandlers(ChannelHandler... handlers) {
        awaitsTls = true;
        for (var handler : handlers) {
            channel.pipeline().addBefore(TcpPeer.class.getName(), null, handler);
        }
    }

    private void route() {
        awaitsTls = false;
        var routing = DeviceAuthoriser.route(state, listener, peer, sourceAddress(), serverName);
        if (mayBeCheck && unread.isEmpty() && !directorMaySpeakFirst(routing)) {
            timeout = Timers.on(channel.eventLoop()).after(settings.timeouts().header(), this::routeAsClient);
            return;
        }
        mayBeCheck = false;
        switch (routing) {
            case StageResult.Rejected<RoutedExchange> rejected -> reject(rejected, routeDetail(rejected.cause()));
            case StageResult.Passed(var routed)
            when !TokenAuthenticationStage.tokenRequired(routed) -> accept(new AuthenticatedExchange(routed, null));
            case StageResult.Passed(var routed) -> awaitToken(routed);
        }
    }

    private boolean directorMaySpeakFirst(StageResult<RoutedExchange> routing) {
        return settings.tcp().syslog() == null
                && routing instanceof StageResult.Passed(var routed)
                && !TokenAuthenticationStage.tokenRequired(routed);
    }

    /// Called when a proxy's own connection turns out to be no check: it has sent data, or stays open.
    private void routeAsClient() {
        mayBeCheck = false;
        cancelTimeout();
        route();
    }

    private @Nullable String routeDetail(RejectionCause cause) {
        if (cause != RejectionCause.NO_ROUTE) {
            return null;
        }
        return serverName.name().isEmpty() ? "the client sent no server name" : "server name: " + serverName.name();
    }

    private void awaitToken(RoutedExchange routed) {
        var requirement = routed.listener().tokenRequirement();
        if (requirement == TokenRequirement.AS_CLUSTER && !settings.protocol().carriesTokens()) {
            reject(
                    new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING, routed),
                    "the cluster requires tokens (expected: token: not_required on this listener)");
            return;
        }
        preamble = new TokenPreambleReader(
                requirement == TokenRequirement.FIRST_LINE, settings.limits().headerBytes());
        startTokenTimeout();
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
        while (preamble != null && !done && !unread.isEmpty()) {
            switch (preamble.read(unread.getFirst())) {
                case null -> unread.removeFirst().release();
                case TokenPreambleReader.Invalid(var cause, var problem) ->
                    reject(new StageResult.Rejected<>(cause), problem);
                case TokenPreambleReader.Credential(var value) -> authenticate(value);
            }
        }
    }

    /// Routes again, as the configuration may have changed while the token was on its way.
    private void authenticate(byte[] credential) {
        long nowMillis = listener.shared.ticker().epochMillis();
        switch (DeviceAuthoriser.route(state, listener, peer, sourceAddress(), serverName)) {
            case StageResult.Rejected<RoutedExchange> rejected -> reject(rejected, null);
            case StageResult.Passed(var routed) -> {
                switch (state.tokenStage.authenticate(routed, credential, 0, credential.length, nowMillis)) {
                    case StageResult.Rejected<AuthenticatedExchange> rejected -> reject(rejected, null);
                    case StageResult.Passed(var authenticated) -> accept(authenticated);
                }
            }
        }
    }

    private void accept(AuthenticatedExchange authenticated) {
        var problem = listener.certificateProblem(
                clientCertificate,
                authenticated.routed().listener(),
                listener.shared.ticker().epochMillis());
        if (problem != null) {
            reject(new StageResult.Rejected<>(RejectionCause.CLIENT_CERTIFICATE_INVALID), problem);
            return;
        }
        done = true;
        cancelTimeout();
        var token = authenticated.token();
        var identity = new ClientIdentity(serverName, tls, token == null ? null : token.name());
        var client = new AuthorisedTcpConnection(
                connection, source, destination, identity, clientCertificate, awaitsConnectResponse());
        new TcpExchange(listener, settings, state, client, authenticated).start();
        while (!unread.isEmpty()) {
            connection.deliver(unread.removeFirst());
        }
    }

    private boolean awaitsConnectResponse() {
        return preamble != null && preamble.isConnectRequest();
    }

    /// A connection that ends without a byte, as a port check does, is not logged.
    @Override
    public void onInputEnd() {
        if (preamble != null) {
            reject(new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING), "the connection ended before the token");
        } else {
            abandon();
            connection.close();
        }
    }

    @Override
    public void onBroken(Throwable error) {
        if (NetworkErrorDetector.causedByPeer(error) || awaitsTls) {
            abandon();
        } else {
            reject(new StageResult.Rejected<>(listener.dataPlane.reportInternalError(error)), null);
        }
    }

    private void reject(StageResult.Rejected<?> rejected, @Nullable String detail) {
        if (done) {
            return;
        }
        abandon();
        listener.recordRejection(peer, sourceAddress(), rejected, tlsStarted, detail);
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
        done = true;
        cancelTimeout();
        unread.forEach(ByteBuf::release);
        unread.clear();
    }

    private void startTokenTimeout() {
        timeout = Timers.on(channel.eventLoop())
                .after(
                        settings.timeouts().header(),
                        () -> reject(
                                new StageResult.Rejected<>(RejectionCause.HEADER_TIMEOUT),
                                "the token did not arrive in time"));
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel();
        }
    }

    private IpAddress sourceAddress() {
        return IpAddress.of(source.getAddress());
    }

    /// Goes on when the server name is known and, if the gateway terminates TLS, the handshake has succeeded.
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
                reject(new StageResult.Rejected<>(RejectionCause.BAD_REQUEST), "the server name is no host name");
                return;
            }
            serverName = name == null ? ServerName.NONE : new ServerName(name);
            if (certificates == null && !done) {
                route();
            }
        }

        private void onNoClientHello(Throwable error) {
            reject(
                    new StageResult.Rejected<>(RejectionCause.TLS_HANDSHAKE_FAILED),
                    ClientHandshakeFailure.describe(error, new UnencryptedAlertReader()));
        }
    }
}
