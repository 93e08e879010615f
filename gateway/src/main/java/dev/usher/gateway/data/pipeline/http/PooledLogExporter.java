package dev.usher.gateway.data.pipeline.http;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.otlp.LogExporter;
import dev.usher.gateway.data.delivery.queue.ArrivalStamps;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.http.exchange.ClientConnectionContext;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.exchange.RequestStages;
import dev.usher.gateway.data.relay.http.logs.LogRequest;
import dev.usher.gateway.data.relay.http.logs.LogRequestHandle;
import dev.usher.gateway.data.relay.http.message.ForwardingHeaders;
import dev.usher.gateway.data.relay.http.message.IdentityFields;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import dev.usher.gateway.data.upstream.UpstreamConnector;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the OTLP exports of a syslog listener through the connection pools of HTTP. *Confined to one event
/// loop.*
public record PooledLogExporter(ListenerContext listener, EventLoopState state) implements LogExporter {
    private static final IpAddress NOBODY = IpAddress.v4(0);

    @Override
    public ArrivalStamps stamps() {
        return state.process.arrivalStamps;
    }

    @Override
    public String listenerName() {
        return listener.name.value();
    }

    @Override
    public @Nullable String deviceName(IpAddress source) {
        return state.clusters.appliedSnapshot().deviceName(source);
    }

    /// Sends one export on the event loop that its listener, endpoint and place determine, and reports the
    /// answer to `done` on this event loop. If every event loop sent its own few requests, their connections
    /// would expire in between.
    @Override
    public Request send(Target target, ByteBuf body, Consumer<Answer> done) {
        var sender = state.all.get(
                Math.floorMod(Objects.hash(listener.name, target.endpoint()) + target.place(), state.all.size()));
        var atSender = ((ServiceDirectorSelector) target.directors()).copyFor(sender.clusters);
        var handle = new LogRequestHandle(state.tasks, sender.tasks, done);
        sender.tasks.execute(() -> {
            try {
                new PooledLogExporter(listener, sender).sendHere(atSender, target, body, handle);
            } catch (RuntimeException | OutOfMemoryError error) {
                handle.onEnded(Answer.ofGateway(sender.process.reportInternalError(error)), false);
            }
        });
        return handle;
    }

    private void sendHere(DirectorSelector directors, Target target, ByteBuf body, LogRequestHandle handle) {
        var endpoint = target.endpoint();
        var connection = AdmittedConnection.of(listener, NOBODY, NOBODY);
        var authoriser = new Authoriser(listener, state, null);
        var dispatcher = new Dispatcher(listener, state, directors, endpoint, target.suspect());
        var stages = new RequestStages(
                new ListenerHttpConnection(connection, state, () -> false, null),
                authoriser,
                dispatcher,
                new HttpExchangeRecorder(connection, authoriser, state, false));
        var context = new ClientConnectionContext(
                state.http.loop,
                stages,
                listener.settings(),
                NOBODY,
                ForwardingHeaders.NONE,
                new IdentityFields.Cache());
        var request = new LogRequest(context, state.eventLoop, body, handle);
        var routed = directors.routed().withSenderAttributes(directors.attributes());
        var host = routed.cluster()
                .service(routed.service())
                .hostOfDirector(endpoint.address().host(), endpoint.address().port());
        request.send(new AuthenticatedExchange(routed, null), host, dispatcher);
    }

    /// Connects an export to the one endpoint that was chosen for it, and never retries. The backlogs choose
    /// the Director, and send again after a failure.
    private record Dispatcher(
            ListenerContext listener,
            EventLoopState state,
            DirectorSelector directors,
            EndpointHealth endpoint,
            boolean suspect)
            implements RequestDispatcher {
        @Override
        public void connectUpstream(HttpExchange exchange) {
            if (!directors.isSelectable(endpoint) || exchange.triedDirectors().any()) {
                exchange.reject(RejectionCause.ROUTE_CHANGED);
            } else if (Authoriser.canSetHeaders(exchange.authenticated(), exchange.requestHead())) {
                UpstreamConnector.connectTo(
                        endpoint.director(), state.clusters, listener.settings().timeouts(), exchange);
            } else {
                exchange.reject(RejectionCause.TOKEN_ATTRIBUTE_MISSING);
            }
        }

        @Override
        public boolean tryWithdrawRetry(HttpExchange exchange) {
            return false;
        }

        @Override
        public void onDirectorFailure(InFlightSlot slot, String reason) {
            if (!suspect) {
                state.clusters.recordRequestFailure(slot.endpoint(), reason);
            }
        }

        @Override
        public void onRefusalOfSendersHost(HttpExchange exchange, int status) {}
    }
}
