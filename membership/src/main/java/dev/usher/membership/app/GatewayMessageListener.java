package dev.usher.membership.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.Welcome;
import dev.usher.membership.statemachine.SidecarEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts messages of gateways into [SidecarEvent]s on the event loop. Drops directives while 64 are
/// waiting there; gateways repeat them. *Thread-safe: one atomic counter.*
final class GatewayMessageListener implements ControlChannelClientListener {

    private static final Logger LOG = System.getLogger(GatewayMessageListener.class.getName());
    private static final int PENDING_DIRECTIVES_MAX = 64;

    private final SidecarTaskExecutor loop;
    private final Ticker ticker;
    private final EnrolledKeyTracker keys;
    private final Function<Directive, @Nullable String> findProblem;
    private final Consumer<SidecarEvent> events;
    private final AtomicInteger pendingDirectives = new AtomicInteger();

    /// Creates the listener.
    ///
    /// @param findProblem returns why a directive cannot be carried out, or null if it can; called on the event
    ///     loop
    /// @param events receives each event, on the event loop
    GatewayMessageListener(
            SidecarTaskExecutor loop,
            Ticker ticker,
            EnrolledKeyTracker keys,
            Function<Directive, @Nullable String> findProblem,
            Consumer<SidecarEvent> events) {
        this.loop = loop;
        this.ticker = ticker;
        this.keys = keys;
        this.findProblem = findProblem;
        this.events = events;
    }

    @Override
    public void onEnrolled(SidecarIdentity identity) {
        post(new SidecarEvent.Enrolled(identity.estate()));
    }

    @Override
    public void onConnected(String gateway, Welcome welcome) {
        LOG.log(Level.INFO, "gateway {0} at {1}: connected", welcome.getGateway(), gateway);
        loop.post(() -> keys.onConnected(gateway));
        post(new SidecarEvent.GatewayConnected(gateway, welcome.getGateway()));
    }

    @Override
    public void onDisconnected(String gateway) {
        LOG.log(Level.WARNING, "gateway at {0}: not connected", gateway);
        loop.post(() -> keys.onDisconnected(gateway));
        post(new SidecarEvent.GatewayDisconnected(gateway));
    }

    @Override
    public void onKeyRefused() {
        loop.post(keys::onOwnKeyRefused);
    }

    @Override
    public void onDirective(String gateway, Directive directive) {
        var receivedNanos = ticker.nanos();
        if (pendingDirectives.incrementAndGet() > PENDING_DIRECTIVES_MAX) {
            pendingDirectives.decrementAndGet();
            LOG.log(
                    Level.WARNING,
                    "gateway at {0}: more than {1} directives waiting; dropped one",
                    gateway,
                    PENDING_DIRECTIVES_MAX);
            return;
        }
        loop.post(() -> {
            pendingDirectives.decrementAndGet();
            events.accept(new SidecarEvent.DirectiveReceived(
                    gateway, directive, receivedNanos, findProblem.apply(directive)));
        });
    }

    @Override
    public void onHeartbeat(String gateway, Heartbeat heartbeat) {
        loop.post(() -> keys.onHeartbeat(heartbeat));
        var inFlight = Integer.toUnsignedLong(heartbeat.getInFlight());
        post(new SidecarEvent.InFlightReported(
                gateway, inFlight, heartbeat.getOutOfRotation(), heartbeat.getHeldForStep()));
    }

    @Override
    public void onGoodbye(String gateway, Goodbye goodbye) {
        post(new SidecarEvent.GoodbyeReceived(gateway));
    }

    private void post(SidecarEvent event) {
        loop.post(() -> events.accept(event));
    }
}
