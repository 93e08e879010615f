package dev.usher.gateway.control.channel;

import dev.usher.foundation.time.Ticker;
import dev.usher.membership.channel.ControlChannelClient;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.GrpcControlChannelClient;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Welcome;
import dev.usher.membership.statemachine.SidecarAction;
import dev.usher.membership.statemachine.SidecarEvent;
import dev.usher.membership.statemachine.SidecarStateMachine;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;

/// A managed sidecar without Hazelcast: the real control channel client and state machine, with writes that
/// always succeed. *Thread-safe:* locks itself.
final class StateMachineSidecar implements ControlChannelClientListener, AutoCloseable {

    private final Ticker ticker = Ticker.system();
    private final Set<String> gateways = new HashSet<>();
    private final SidecarStateMachine stateMachine;
    private ControlChannelClient client = ControlChannelClient.NONE;

    StateMachineSidecar(Vertx vertx, ControlChannelClientSettings settings) {
        stateMachine = new SidecarStateMachine(
                new SidecarStateMachine.Settings(settings.director(), null, Duration.ZERO, false),
                SidecarStateMachine.stateForNewRun(SidecarState.getDefaultInstance()));
        synchronized (this) {
            client = GrpcControlChannelClient.open(vertx, settings, this);
        }
    }

    /// How many gateways it is connected with.
    synchronized int connectedGatewayCount() {
        return gateways.size();
    }

    /// The cluster that it runs, with its revision, as in `west 7`; empty while it runs none.
    synchronized String runningRevision() {
        var hello = stateMachine.hello();
        return hello.getCluster().isEmpty()
                ? ""
                : hello.getCluster() + " " + hello.getStatus().getConfigRevision();
    }

    synchronized Hello hello() {
        return stateMachine.hello();
    }

    private synchronized void on(SidecarEvent first) {
        var events = new ArrayDeque<SidecarEvent>();
        events.add(first);
        while (!events.isEmpty()) {
            for (var action : stateMachine.on(events.remove(), ticker.nanos())) {
                if (action instanceof SidecarAction.PersistState) {
                    events.add(new SidecarEvent.StatePersisted());
                } else if (action instanceof SidecarAction.SendAck(var gateway, var ack)) {
                    client.sendAck(gateway, ack);
                }
            }
        }
        client.reportStatus(stateMachine.hello());
    }

    @Override
    public void onEnrolled(SidecarIdentity identity) {
        on(new SidecarEvent.Enrolled(identity.estate()));
    }

    @Override
    public synchronized void onConnected(String gateway, Welcome welcome) {
        gateways.add(gateway);
        on(new SidecarEvent.GatewayConnected(gateway, gateway));
    }

    @Override
    public synchronized void onDisconnected(String gateway) {
        gateways.remove(gateway);
        on(new SidecarEvent.GatewayDisconnected(gateway));
    }

    @Override
    public void onDirective(String gateway, Directive directive) {
        on(new SidecarEvent.DirectiveReceived(gateway, directive, ticker.nanos(), null));
    }

    @Override
    public void onHeartbeat(String gateway, Heartbeat heartbeat) {}

    @Override
    public void onGoodbye(String gateway, Goodbye goodbye) {}

    @Override
    public void close() {
        client.close();
    }
}
