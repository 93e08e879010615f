package dev.usher.gateway.control.channel;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.channel.ControlChannelClient;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.GrpcControlChannelClient;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Welcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The real control channel client, with a listener that records all messages and answers directives as the
/// test wants.
final class RecordingSidecar implements ControlChannelClientListener, AutoCloseable {

    private final String director;
    private final ControlChannelClient client;
    private volatile Hello hello;

    final List<SidecarIdentity> identities = new CopyOnWriteArrayList<>();
    final Map<String, Welcome> connected = new ConcurrentHashMap<>();
    final AtomicInteger welcomes = new AtomicInteger();
    final AtomicInteger keyRefusals = new AtomicInteger();
    final List<Directive> directives = new CopyOnWriteArrayList<>();
    final List<Heartbeat> heartbeats = new CopyOnWriteArrayList<>();
    final List<String> goodbyes = new CopyOnWriteArrayList<>();

    /// The outcome that it answers a directive with; null for no answer.
    volatile Function<Directive, @Nullable Outcome> outcomeFor = _ -> Outcome.DONE;

    private RecordingSidecar(
            String director,
            Path folder,
            @Nullable String key,
            UnaryOperator<Hello.Builder> change,
            List<ControlChannelClientSettings.GatewayAddress> gateways) {
        this.director = director;
        this.hello = change.apply(Hello.newBuilder()
                        .setDirector(director)
                        .setStatus(Status.newBuilder()
                                .setState(DirectorState.HEALTHY)
                                .setVersion("2.5.0")))
                .build();
        this.client =
                GrpcControlChannelClient.open(new ControlChannelClientSettings(director, gateways, key, folder), this);
    }

    /// A sidecar that has enrolled before and has not reported a status yet.
    static RecordingSidecar withoutStatus(String director, Path folder, TestControlChannel control) {
        var gateway = new ControlChannelClientSettings.GatewayAddress("127.0.0.1", control.port(), control.caFile());
        return new RecordingSidecar(
                director, folder.resolve(director), null, UnaryOperator.identity(), List.of(gateway));
    }

    private RecordingSidecar reportingStatus() {
        client.reportStatus(hello);
        return this;
    }

    static RecordingSidecar of(String director, Path folder, @Nullable String key, TestControlChannel... controls) {
        return of(director, folder, key, UnaryOperator.identity(), controls);
    }

    /// A sidecar whose Hello is changed by `change`.
    static RecordingSidecar of(
            String director,
            Path folder,
            @Nullable String key,
            UnaryOperator<Hello.Builder> change,
            TestControlChannel... controls) {
        var gateways = List.of(controls).stream()
                .map(control ->
                        new ControlChannelClientSettings.GatewayAddress("127.0.0.1", control.port(), control.caFile()))
                .toList();
        return new RecordingSidecar(director, folder.resolve(director), key, change, gateways).reportingStatus();
    }

    static RecordingSidecar withGateways(
            String director,
            Path folder,
            @Nullable String key,
            List<ControlChannelClientSettings.GatewayAddress> gateways) {
        return new RecordingSidecar(director, folder.resolve(director), key, UnaryOperator.identity(), gateways)
                .reportingStatus();
    }

    /// Changes the Hello and reports it to the gateways.
    void changeHello(Function<Hello.Builder, Hello.Builder> change) {
        hello = change.apply(hello.toBuilder()).build();
        client.reportStatus(hello);
    }

    void changeStatus(Function<Status.Builder, Status.Builder> change) {
        changeHello(builder -> builder.setStatus(change.apply(builder.getStatus().toBuilder())));
    }

    SidecarIdentity identity() {
        return identities.getFirst();
    }

    /// Returns the result of `read` and closes this sidecar.
    <T> T readAndClose(Function<RecordingSidecar, T> read) {
        try (this) {
            return read.apply(this);
        }
    }

    ControlChannelClient client() {
        return client;
    }

    void awaitConnected(TestControlChannel control) {
        awaitConnected("127.0.0.1:" + control.port());
    }

    void awaitConnected(String gateway) {
        ConnectionFaults.await(director + " connected with " + gateway, () -> connected.containsKey(gateway));
    }

    @Override
    public void onEnrolled(SidecarIdentity identity) {
        identities.add(identity);
    }

    @Override
    public void onConnected(String gateway, Welcome welcome) {
        connected.put(gateway, welcome);
        welcomes.incrementAndGet();
    }

    @Override
    public void onDisconnected(String gateway) {
        connected.remove(gateway);
    }

    @Override
    public void onKeyRefused() {
        keyRefusals.incrementAndGet();
    }

    @Override
    public void onDirective(String gateway, Directive directive) {
        directives.add(directive);
        var outcome = outcomeFor.apply(directive);
        if (outcome != null) {
            client.sendAck(
                    gateway,
                    Ack.newBuilder()
                            .setId(directive.getId())
                            .setOutcome(outcome)
                            .setHighestEpoch(directive.getEpoch())
                            .build());
        }
    }

    @Override
    public void onHeartbeat(String gateway, Heartbeat heartbeat) {
        heartbeats.add(heartbeat);
    }

    @Override
    public void onGoodbye(String gateway, Goodbye goodbye) {
        goodbyes.add(goodbye.getReason());
    }

    @Override
    public void close() {
        client.close();
    }
}
