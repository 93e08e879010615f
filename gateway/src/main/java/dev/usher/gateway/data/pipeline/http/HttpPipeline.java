package dev.usher.gateway.data.pipeline.http;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.Bulkhead;
import dev.usher.gateway.data.access.ClientHandshake;
import dev.usher.gateway.data.access.ConnectionAdmission;
import dev.usher.gateway.data.access.ProxyHeaderHandler;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.RequestOutcome;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.EventLoops;
import dev.usher.gateway.data.observability.RequestTracer;
import dev.usher.gateway.data.pipeline.copy.CopyQueues;
import dev.usher.gateway.data.relay.http.exchange.ClientConnection;
import dev.usher.gateway.data.relay.http.exchange.ClientReads;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.exchange.RequestStages;
import dev.usher.gateway.data.relay.http.exportsplit.HeldExport;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.TraceContextFields;
import dev.usher.gateway.data.relay.tcp.ProxyHeaderDecoder;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import dev.usher.gateway.data.upstream.DirectorSessions;
import dev.usher.gateway.data.upstream.UpstreamConnector;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sets up the steps through which each request at an HTTP listener passes. Begin to read at [#serve].
/// *Thread-safe.*
public final class HttpPipeline {

    private final ConnectionAdmission admission;
    private final EventLoops loops;
    private final DataPlaneDependencies shared;
    private final CopyQueues<HttpCopyQueue> copies;

    public HttpPipeline(ConnectionAdmission admission, EventLoops loops, DataPlaneDependencies shared) {
        this.admission = admission;
        this.loops = loops;
        this.shared = shared;
        this.copies = new CopyQueues<>(key -> new HttpCopyQueue(key, admission.openFiles()));
    }

    /// Serves a newly accepted connection: admits it, handles its PROXY header and TLS, and installs the stages
    /// that take each of its requests to a Director and into the access log.
    ///
    /// @param eventLoop registers `channel` with an event loop, on which it stays
    public void serve(ListenerContext listener, Channel channel, Executor eventLoop) {
        // 1. The listener's allow-list and limits are checked on the accepting thread, before a byte is read.
        if (!admission.admit(listener, channel)) {
            return;
        }
        // 2. A listed proxy names the client.
        eventLoop.execute(() -> readProxyHeader(listener, channel, connection -> {
            var state = loops.stateOf(channel.eventLoop());
            var settings = connection.setup().settings();
            // 3. TLS ends here, with the client's certificate if one is asked for.
            terminateTls(connection, channel, state);
            // 4. Each request passes route, the cluster's allow-list and token.
            var authoriser = new Authoriser(listener, state, connection);
            // 5. Within the bulkhead, its rate limits and its fair share it goes to a Director, or else to another.
            var sessions = new DirectorSessions(() -> state.tasks.execute(() -> askToReconnect(channel)));
            var dispatcher = new Dispatcher(
                    new Bulkhead(listener, admission.budget()),
                    authoriser,
                    state,
                    settings.timeouts(),
                    shared.options().tracer(),
                    exchange -> copy(listener, state, exchange),
                    sessions);
            // 6. However it ends, it is counted and written to the access log.
            var recorder = new HttpExchangeRecorder(connection, authoriser, state, shared.accessLogEnabled());
            // The relay parses HTTP/1 or HTTP/2, takes each request through steps 4 to 6, and moves the bodies.
            var stages = new RequestStages(
                    new ListenerHttpConnection(connection, state, sessions::anyOpen, admission.budget()),
                    authoriser,
                    dispatcher,
                    recorder);
            channel.pipeline().addLast(state.http.newClientHandler(stages, settings, connection.client()));
        }));
    }

    private static void askToReconnect(Channel channel) {
        if (channel.isActive() && channel.pipeline().last() instanceof ClientConnection client) {
            client.askToReconnect();
        }
    }

    private void copy(ListenerContext listener, EventLoopState state, HttpExchange exchange) {
        var queue = copies.of(listener, state, exchange.authenticated().routed());
        if (queue != null) {
            queue.offer(exchange);
        }
    }

    private void readProxyHeader(ListenerContext listener, Channel channel, Consumer<AdmittedConnection> next) {
        ClientReads.install(channel, loops.stateOf(channel.eventLoop()).http.loop);
        var peer = ConnectionAdmission.peer(channel);
        if (listener.sendsProxyHeaders(peer)) {
            awaitProxyHeader(listener, channel, client -> next.accept(AdmittedConnection.of(listener, peer, client)));
            return;
        }
        if (!listener.settings().http().proxyHeaderSenders().isEmpty()) {
            channel.pipeline().addLast(new ProxyHeaderDecoder(false, _ -> {
                listener.recordRejection(peer, RejectionCause.ACL_DENIED, ProxyHeaderDecoder.UNLISTED);
                channel.close();
            }));
        }
        next.accept(AdmittedConnection.of(listener, peer, peer));
    }

    /// Waits for the connection's PROXY header, and passes the client's address in it to `next`. The connection
    /// may be silent for as long as a direct one before its first request.
    private void awaitProxyHeader(ListenerContext listener, Channel channel, Consumer<IpAddress> next) {
        var state = loops.stateOf(channel.eventLoop());
        ChannelFutureListener onEarlyClose = _ -> listener.meters.connectionClosed();
        channel.closeFuture().addListener(onEarlyClose);
        var handler = new ProxyHeaderHandler(admission, listener, state, channel, addresses -> {
            channel.closeFuture().removeListener(onEarlyClose);
            next.accept(IpAddress.of(addresses.source().getAddress()));
        });
        handler.start(listener.settings().timeouts().header());
    }

    private static void terminateTls(AdmittedConnection connection, Channel channel, EventLoopState state) {
        var certificates = connection.setup().certificates();
        if (certificates == null) {
            return;
        }
        var timeout = connection.setup().settings().timeouts().handshake();
        var tls = certificates.tlsDetectingHandler(timeout, ctx -> rejectPlainHttp(connection, ctx));
        channel.pipeline().addLast(new ClientHandshake(connection, state, connection::recordRejection).around(tls));
    }

    /// Rejects plain HTTP on a TLS port, with a plain HTTP response, as that is all the client understands.
    private static void rejectPlainHttp(AdmittedConnection connection, ChannelHandlerContext ctx) {
        connection.recordRejection(RejectionCause.PLAIN_HTTP_ON_TLS, null);
        ctx.writeAndFlush(ErrorResponse.plainHttpOnTls(ctx.alloc())).addListener(ChannelFutureListener.CLOSE);
    }

    private record Dispatcher(
            Bulkhead bulkhead,
            Authoriser authoriser,
            EventLoopState state,
            ListenerTimeouts timeouts,
            @Nullable RequestTracer tracer,
            Consumer<HttpExchange> copier,
            DirectorSessions sessions)
            implements RequestDispatcher {

        @Override
        public void connectUpstream(HttpExchange exchange) {
            if (!exchange.triedDirectors().any()) {
                var admitted = exchange.authenticated();
                var noPlace = bulkhead.refusal(admitted.routed(), admitted.token(), true);
                if (noPlace != null) {
                    exchange.client().closeAfterExchange();
                    exchange.reject(RejectionCause.CONNECTION_LIMIT, noPlace);
                    return;
                }
                var limit = authoriser.checkRate(exchange.authenticated(), state.http.loop.clock.nanos());
                if (limit != null) {
                    exchange.summary().setDetail(limit);
                    exchange.reject(RejectionCause.RATE_LIMITED);
                    return;
                }
                if (!admitsShare(exchange)) {
                    exchange.reject(RejectionCause.OVER_FAIR_SHARE);
                    return;
                }
                var trial = state.fallbacks.forTrial(
                        exchange.authenticated(), exchange.requestHead().isUpload());
                if (trial != null && Authoriser.canSetHeaders(trial, exchange.requestHead())) {
                    exchange.sendAsTrial(trial);
                }
                copier.accept(exchange);
                startSpan(exchange);
            }
            new UpstreamConnector(state.clusters, state.splits, timeouts, exchange)
                    .within(sessions)
                    .tryNextDirector();
        }

        /// A relay's export is always admitted, because each of its parts is charged to its own tenant.
        @Override
        public boolean admitsShare(HttpExchange exchange) {
            return HeldExport.isSplitByTenant(exchange) || state.process.fairShares.admit(exchange);
        }

        @Override
        public void connectUpstreamAfter(Duration pause, HttpExchange exchange) {
            Timers.on(state.eventLoop).after(pause, () -> {
                try {
                    if (exchange.isLive()) {
                        connectUpstream(exchange);
                    }
                } catch (RuntimeException | OutOfMemoryError error) {
                    exchange.onInternalError(error);
                }
            });
        }

        @Override
        public void onEnded(HttpExchange exchange) {
            if (!HeldExport.isSplitByTenant(exchange)) {
                state.process.fairShares.onEnded(exchange);
            }
        }

        @Override
        public boolean endsSession(boolean challenge) {
            return sessions.closesClient(challenge);
        }

        @Override
        public void onConnectionEnd() {
            sessions.close();
        }

        private void startSpan(HttpExchange exchange) {
            if (tracer != null) {
                var span = tracer.start(name -> TraceContextFields.value(exchange.requestHead(), name));
                TraceContextFields.replace(exchange.requestHead(), span);
                exchange.summary().setSpan(span);
            }
        }

        @Override
        public boolean tryWithdrawRetry(HttpExchange exchange) {
            return state.clusters.tryWithdrawRetry(exchange);
        }

        @Override
        public void onRefusalOfSendersHost(HttpExchange exchange, int status) {
            state.process.hostHint.onRefusal(exchange, status);
        }

        @Override
        public void onDirectorFailure(InFlightSlot slot, String reason) {
            state.clusters.recordRequestFailure(slot.endpoint(), reason);
        }

        @Override
        public boolean hasFallback(HttpExchange exchange) {
            return exchange.authenticated().routed().target().fallback() != null;
        }

        @Override
        public void onOutcome(HttpExchange exchange, RequestOutcome outcome, String reason) {
            state.fallbacks.record(
                    exchange.authenticated(),
                    exchange.summary(),
                    exchange.requestHead().isUpload(),
                    outcome,
                    reason);
        }
    }
}
